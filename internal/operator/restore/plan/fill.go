package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// authDisabled describes a restore of protected data into a cluster without authentication.
const authDisabled = "authentication was turned off, because the EtcdCluster disables it. To require the backup's passwords again, " +
	"set spec.security.auth.mode to Enabled, with its root password in rootSecret"

// fill has agents fill all volumes at the same time. Members may start only when all volumes, except those of lost members, have the same data.
func (o Observation) fill(d *Decision) {
	d.RequeueAfter = waitingInterval
	c := o.Cluster
	marks := o.unsettledMarks("")
	if len(marks) == 0 {
		marks = o.exclusionMarks()
	}
	switch {
	case !c.AwaitsFirstData && (c.StoppedFor != o.Name || !c.Stopped):
		o.stopAgain(d)
	case o.Survivor != nil && len(o.Recorded.Survivors) == 0:
		o.examine(d)
	case len(marks) > 0:
		d.add(marks...)
		o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, "Restoring the volumes")
		d.proceed()
	case len(o.outdatedMembers()) > 0:
		o.replaceOutdatedPVCs(d)
	case o.needsBinding():
		o.bindVolumes(d)
	case o.agentsRemain(Bind):
		o.removeBindAgents(d)
	default:
		d.add(o.removals(Bind)...) // The agents of lost members are not waited for.
		o.fillVolumes(d)
	}
}

// fillVolumes runs the Fill agents, once the PVCs are ready for them.
func (o Observation) fillVolumes(d *Decision) {
	if lost := o.lostWhileFilling(); o.canLose(lost) {
		o.recordLost(d, lost)
		return
	}
	if o.hadNoData() && len(o.refusedProtectedData(Fill)) > 0 {
		o.awaitAuthMode(d, Fill)
		return
	}
	filled, lacks, failed := o.fillEach(d)
	switch {
	case len(failed) > 0:
		o.rollBack(d, strings.Join(failed, "; "))
		return
	case len(lacks) > 0 && o.stalled():
		o.rollBack(d, o.notFilled(strings.Join(lacks, "; ")))
		return
	case len(lacks) > 0:
		message := fmt.Sprintf("%d of %d volumes restored%s", len(filled), len(o.Recorded.Members), o.estimate())
		message = join("; ", message, strings.Join(slices.Compact(lacks), "; "))
		o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, message)
		return
	}
	if slices.ContainsFunc(filled, func(f task.Filled) bool { return !f.HasSameData(filled[0]) }) {
		o.rollBack(d, fmt.Sprintf("the volumes were restored with different data: %+v", filled))
		return
	}
	if left := namesLast - o.lastsFor(reporting.TimeOf(o.Recorded.ForgottenAt)); !o.Recorded.ForgottenAt.IsZero() && left > 0 {
		o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, fmt.Sprintf("The members will start at %s, when DNS caches no longer let the excluded members find each other", moment(o.Now.Add(left))))
		d.RequeueAfter = min(left, waitingInterval)
		return
	}
	d.Report.ClusterID, d.Report.Revision, d.Report.Keys, d.Report.Digest = filled[0].ClusterID, filled[0].Content.Revision, filled[0].Content.Keys, filled[0].Content.Digest
	d.Report.LastRevision, d.Report.DataTime, d.Report.ExpiredLeases = filled[0].Last, o.dataTime(filled[0]), filled[0].ExpiredLeases
	if d.Report.AuthDisabled = !o.Drill && slices.ContainsFunc(filled, func(f task.Filled) bool { return f.AuthDisabled }); d.Report.AuthDisabled {
		d.Events = append(d.Events, reporting.Event{Warning: true, Reason: v1alpha1.ReasonRestoredWithoutAuth, Message: "The restored data is open to all clients: " + authDisabled})
	}
	o.recordFreeze(&d.Report)
	_, d.Report.WithoutPreviousData = o.previousMembers()
	d.Report.Loss = cmp.Or(d.Report.Loss, o.Safety.unsaved(d.Report.EarlierRevision))
	o.finish(d, v1alpha1.RestorePhaseStarting, v1alpha1.ReasonRestoring, "Starting the members")
}

// dataTime returns the time of the restored data, or nil if it is unknown. A survivor's data ends when the quorum was lost.
func (o Observation) dataTime(filled task.Filled) *metav1.Time {
	at := filled.Time
	if o.Survivor != nil {
		at = o.Cluster.LostSince
	}
	if at.IsZero() {
		return nil
	}
	return reporting.TimeTo(at)
}

// notFilled says that nothing has come of filling the volumes for too long.
func (o Observation) notFilled(lacks string) string {
	return fmt.Sprintf("restoring the volumes made no progress for %s: %s", o.fillLimit(), o.withAPIError(lacks))
}

// fillEach has an agent fill the volume of each member, and tells what was filled, what is waited for, and what has failed.
func (o Observation) fillEach(d *Decision) (filled []task.Filled, lacks, failed []string) {
	for i, member := range o.Recorded.Members {
		key, claim := AgentKey{Fill, i}, o.Claims[member]
		agent := o.Agents[key]
		if o.isLost(member) {
			continue
		}
		if claim.Terminating || claim.Missing {
			lacks = append(lacks, o.awaitPVCs(d, key, member))
			continue
		}
		switch agent.State() {
		case reporting.JobMissing:
			if blocker := backupIsReady(o); !blocker.IsZero() {
				lacks = append(lacks, blocker.Message())
				continue
			}
			d.add(startAgent(key, member))
			lacks = append(lacks, "starting an agent for "+member)
		case reporting.JobForeign:
			failed = append(failed, nameTaken(o.Name, key))
		case reporting.JobBlocked, reporting.JobRunning, reporting.JobOnLostNode:
			lacks = append(lacks, join("; ", "restoring the volume of "+member, agentState(agent)))
		case reporting.JobFailed:
			failed = append(failed, fmt.Sprintf("%s: %s", member, agent.Message))
		case reporting.JobSucceeded:
			if agent.Filled != nil {
				filled = append(filled, *agent.Filled)
				continue
			}
			// Its result is lost with its pod. Another agent finds the volume restored, and reports again.
			d.add(o.removeAgent(key)...)
			lacks = append(lacks, "restarting the agent for "+member)
		}
	}
	return filled, lacks, failed
}

// awaitPVCs replaces the missing or terminating PVCs of a member, and returns what the restore waits for.
func (o Observation) awaitPVCs(d *Decision, key AgentKey, member string) string {
	removal := o.removeAgent(key) // Kubernetes keeps a PVC while a pod names it, even one that has finished.
	switch {
	case !o.Claims[member].Terminating:
		d.add(MakeClaims{Member: member})
		d.proceed()
		return "creating the PVCs of " + member
	case o.Survivor != nil && len(removal) > 0:
		return fmt.Sprintf("the PVCs of %s are terminating, and have the only copy of the data: to "+
			"keep it, set the reclaim policy of their PVs to Retain. Then run: %s",
			member, o.Namespace.Delete("job", JobName(o.Name, key)))
	}
	d.add(removal...)
	return fmt.Sprintf("the PVCs of %s are terminating", member)
}

// estimate says how long it may take until agents have read everything, as far as that is known. It changes in tens of percent, since each change is told in
// several conditions.
func (o Observation) estimate() string {
	var known []string
	if p := o.Recorded.Progress; p != nil && !p.Total.IsZero() {
		known = append(known, fmt.Sprintf("%d%% read", p.Read.Value()*10/p.Total.Value()*10))
	}
	if o.TrialTook > 0 {
		known = append(known, fmt.Sprintf("verifying the backup took %s", o.TrialTook.Round(time.Millisecond)))
	}
	if len(known) == 0 {
		return ""
	}
	return " (" + strings.Join(known, "; ") + ")"
}

// RestoredSize returns the size of the largest restored database, or 0 if no agent has reported one.
func (o Observation) RestoredSize() (size int64) {
	for _, agent := range o.Agents {
		if agent.Filled != nil {
			size = max(size, agent.Filled.Size)
		}
	}
	return size
}
