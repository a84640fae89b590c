package plan

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// etcdCompares is how long it takes at most until etcd has compared its members after it has compacted, and the status of the EtcdCluster says so if they differ:
// its leader looks every minute (DefaultCompactHashCheckTime in server/embed/config.go).
const etcdCompares = 3 * time.Minute

const verifying = "The cluster is available; verifying the restored data"

// compare has an agent compare what the cluster serves with what its volumes were filled with. If the data differs, that is the verdict,
// and stays. A comparison that cannot be made is no verdict, and is tried again, unless the cluster has compacted what is to be compared.
func (o Observation) compare(d *Decision) {
	d.RequeueAfter = waitingInterval
	o.keepNotes(d)
	key := AgentKey{Compare, 0}
	d.Report.Verdict = cmp.Or(o.Recorded.Verdict, failedVerification(o).Message())
	if d.Report.Verdict != "" {
		o.differs(d)
		return
	}
	if o.deletionWaits() { // Otherwise the last error stays while the agent is started again.
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, verifying)
	}
	switch agent := o.Agents[key]; {
	case o.awaitsVerification(agent):
		d.RequeueAfter = stepInterval
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, "The cluster is available; waiting for the verification of its backup")
	case o.Completion == ConfirmNow && !agent.Ended && o.comparisonIsStuck():
		o.confirmUnverified(d, cmp.Or(agent.Message, nameTaken(o.Name, key)))
	default:
		o.runComparison(d, key)
	}
}

// runComparison takes the next step for the Job of the Compare agent.
func (o Observation) runComparison(d *Decision, key AgentKey) {
	switch agent := o.Agents[key]; agent.State() {
	case reporting.JobMissing:
		d.add(startAgent(key, ""))
	case reporting.JobForeign:
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonWaiting, nameTaken(o.Name, key))
	case reporting.JobBlocked, reporting.JobRunning:
		if agent.Message != "" {
			o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, verifying+": "+agent.Message)
		}
	case reporting.JobOnLostNode:
		d.add(o.removeAgent(key)...)
	case reporting.JobFailed:
		o.judgeComparison(d, agent)
	case reporting.JobSucceeded:
		o.finish(d, v1alpha1.RestorePhaseRestored, v1alpha1.ReasonRestored, o.content())
	}
}

// judgeComparison acts on the result of a Compare agent that has failed.
func (o Observation) judgeComparison(d *Decision, agent reporting.Job) {
	switch {
	case agent.Differs:
		d.Report.Verdict = cmp.Or(agent.Message, "the cluster's data differs from the restored data")
		o.differs(d)
	case o.Completion == ConfirmNow:
		o.confirmUnverified(d, agent.Message)
	case agent.Compacted, o.Recorded.NotCompared != "": // The pod that reported that may be gone.
		o.comesTooLate(d, agent)
	default:
		d.add(o.removeAgent(AgentKey{Kind: Compare})...)
		message := "The cluster is available; retrying verification: " + agent.Message
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, message)
	}
}

func (o Observation) confirmUnverified(d *Decision, why string) {
	d.Report.NotCompared = reporting.Brief(why)
	o.report(d, v1alpha1.RestorePhaseConfirming, v1alpha1.ReasonRestored, "Confirmed without verification: "+why)
}

// comesTooLate decides about a cluster that has compacted what was to be compared: a kube-apiserver has it do so every five minutes, and a large cluster takes
// longer to read. Each volume was read through when it was filled, and all had the same. That is enough if the members run with this data and agree, which
// etcd itself finds out after it has compacted. Until then, and if they do not, the way back stays open.
func (o Observation) comesTooLate(d *Decision, agent reporting.Job) {
	const late = "The cluster is available, but the restored data can no longer be verified: "
	why := cmp.Or(o.Recorded.NotCompared, agent.Message)
	d.Report.NotCompared = reporting.Brief(why)
	switch c := o.Cluster; {
	case o.Completion == Manual, o.Completion == RollBackNow:
		o.askUser(d, v1alpha1.ReasonRestoreBlocked, late+why+"; check the data, then ")
	case !c.Available || c.DataDiffers || c.ClusterID != o.Recorded.ClusterID:
		why += "; waiting for all members to agree: " + c.Message
		o.askUser(d, v1alpha1.ReasonRestoreBlocked, late+why+"; or check the data, then ")
	case len(o.Recorded.Members) > 1 && (agent.SaidAt.IsZero() || o.lastsFor(agent.SaidAt) < etcdCompares):
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, late+why+"; waiting for etcd's consistency check")
	default:
		o.Recorded.NotCompared = why
		o.finish(d, v1alpha1.RestorePhaseRestored, v1alpha1.ReasonRestored, o.content())
	}
}

// differs decides about a cluster that has other data than its volumes were filled with. It is given back its earlier data. If it had none,
// its members stop, until a person decides.
func (o Observation) differs(d *Decision) {
	d.RequeueAfter = waitingInterval
	stopped := o.Cluster.StoppedFor == o.Name
	switch {
	case o.Completion == ConfirmNow && stopped:
		d.Actions, d.RequeueAfter = append(d.Actions, ResumeCluster{ClusterID: o.Recorded.ClusterID, KeepPinned: true}), stepInterval
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, d.Report.judged("confirmed, so the members are starting"))
	case o.Completion == ConfirmNow:
		o.report(d, v1alpha1.RestorePhaseConfirming, v1alpha1.ReasonRestored, "Confirmed although verification failed: "+d.Report.Verdict)
	case o.hadNoData():
		if o.Cluster.StoppedFor == "" {
			d.Actions, d.RequeueAfter = append(d.Actions, StopCluster{}), stepInterval
		}
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, d.Report.judged("all members are stopped. To restore the volumes again, set spec.completion to RollBack or delete this object. To keep the data, set it to Confirm"))
	case o.Recorded.NoRollback != "":
		message := "it cannot be rolled back, because " + o.Recorded.NoRollback + ". To keep the data, "
		o.askUser(d, v1alpha1.ReasonRestoreFailed, d.Report.judged(message))
	case o.Completion == Automatic:
		o.rollBack(d, d.Report.Verdict)
	default:
		o.report(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, d.Report.judged("set spec.completion to RollBack, or to Confirm to keep the data"))
	}
}

// together warns if all members came to one node, with which all would be lost.
func (o Observation) together() string {
	if o.OneNodeClaim == "" {
		return ""
	}
	return fmt.Sprintf("; all members may be on one node because PVC %s is not ReadWriteMany: replace them one at a time to spread them", o.OneNodeClaim)
}

// content says what the restored cluster has.
func (o Observation) content() string {
	r, late := o.Recorded, ""
	if r.NotCompared != "" {
		late = "; the data was not verified: " + r.NotCompared
	}
	if r.AuthDisabled {
		late += "; " + authDisabled
	}
	if o.Survivor != nil && len(r.Members) == 1 {
		late = r.dated("; the data is from ") + late
		return fmt.Sprintf("Recovered %[2]s from %[3]s (last revision %[4]d), now at revision %[1]d; %[5]s%[6]s", r.Revision, reporting.Keys(r.Keys), r.Members[0], r.LastRevision, r.Loss, late)
	}
	restored := fmt.Sprintf("Restored %s at revision %d%s", reporting.Keys(r.Keys), r.Revision, r.dated(", backed up at "))
	if r.SafetyBackup != "" {
		late += "; the safety backup is EtcdBackup " + r.SafetyBackup
	}
	return r.withLoss(restored + r.expiredLeases() + o.together() + o.lostNote() + late)
}

// dated returns the time of the restored data after a prefix, or "" if it is unknown.
func (r Report) dated(prefix string) string {
	if r.DataTime == nil {
		return ""
	}
	return prefix + moment(r.DataTime.Time)
}

// awaitsVerification reports whether only the deferred verification of the backup is left.
func (o Observation) awaitsVerification(comparison reporting.Job) bool {
	return o.Backup.Verifying && comparison.State() == reporting.JobSucceeded
}
