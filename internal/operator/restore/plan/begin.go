package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// begin checks all that can be checked before anything is touched.
func (o Observation) begin(d *Decision) {
	c := o.Cluster
	if why := o.refusal(); why != "" {
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, why)
		return
	}
	if obstacle := o.obstacle(); obstacle != "" {
		o.report(d, v1alpha1.RestorePhasePending, v1alpha1.ReasonWaiting, obstacle)
		d.RequeueAfter = waitingInterval
		return
	}
	d.Report.ClusterUID, d.Report.EarlierClusterID, d.Report.StartedAt = c.UID, c.data(), reporting.TimeTo(o.Now)
	o.divide(&d.Report)
	if o.CheckWanted && o.Survivor == nil {
		o.report(d, v1alpha1.RestorePhaseChecking, v1alpha1.ReasonRestoring, "Checking the data to restore")
		d.RequeueAfter = immediately
		return
	}
	o.beginChanges(d)
}

// Reach compares the data that a restore brings with the data of the surviving members.
type Reach struct {
	// Revision is the requested revision, or 0 if it depends on the archive.
	Revision int64
	// Survivor is the member with the highest revision, SurvivorRevision. It is empty unless the quorum is lost and a member responds.
	Survivor         string
	SurvivorRevision int64
}

// loss describes the writes that a survivor has and the restored data lacks. Target is the last archived revision, if the check has resolved spec.latest.
func (r Reach) loss(target int64) string {
	switch end := cmp.Or(target, r.Revision); {
	case r.Survivor == "" || end >= r.SurvivorRevision:
		return ""
	case end == 0:
		return fmt.Sprintf("writes may be lost: member %s had revision %d, and the restored data may end earlier", r.Survivor, r.SurvivorRevision)
	default:
		return fmt.Sprintf("writes are lost: member %s had revision %d, but the restored data ends at revision %d", r.Survivor, r.SurvivorRevision, end)
	}
}

// withLoss appends the known loss of writes to a message.
func (r Report) withLoss(message string) string {
	return strings.TrimSuffix(message+"; "+r.Loss, "; ")
}

// beginChanges goes on to the first phase that changes something: the checks are done.
func (o Observation) beginChanges(d *Decision) {
	d.RequeueAfter = immediately
	d.Report.Loss = o.Reach.loss(d.Report.TargetRevision)
	switch {
	case o.Cluster.AwaitsFirstData:
		d.Report.RaisedTo = o.unseenRevision()
		o.recordAuth(&d.Report)
		o.recordLeaseTime(&d.Report)
		o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, "Restoring the volumes")
	case o.SafetyWanted && o.Survivor == nil:
		o.report(d, v1alpha1.RestorePhaseBackingUp, v1alpha1.ReasonRestoring, "Taking a safety backup")
	default:
		o.report(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonRestoring, d.Report.withLoss("Stopping the members"))
	}
}

// refusal is why the restore can never begin; empty if it can.
func (o Observation) refusal() string {
	c := o.Cluster
	switch {
	case o.Completion == RollBackNow:
		return "spec.completion was set to RollBack before the restore started"
	case !c.Exists:
		return ""
	case o.Unasked != "":
		return "No data was changed: " + o.Unasked
	case c.Deleting:
		return "the EtcdCluster is being deleted"
	case c.InMemory:
		return "the EtcdCluster stores its data in memory: create a cluster with spec.storage.medium Disk"
	case o.Survivor != nil:
		return o.survivorRefused()
	case o.majorityIsBack() != "":
		return "No data was changed: " + o.majorityIsBack()
	}
	return o.Refused.Message
}

// majorityIsBack is why a restore is not needed any more that was only made since the majority was lost; empty if it is. Hours may have passed since then,
// as when a backup is large, or its store does not answer.
func (o Observation) majorityIsBack() string {
	if (o.Survivor != nil || o.ByItself) && o.Cluster.QuorumAnswers {
		return "the cluster has a quorum again, with all its data"
	}
	if o.Survivor != nil || !o.ByItself {
		return "" // A restore that goes on with a survivor looks at all members that are back.
	}
	for _, member := range o.OutOfReach {
		if !o.isGivenUp(member) {
			return fmt.Sprintf("the volumes of %s are accessible again and may have newer data than the backup", member)
		}
	}
	return ""
}

// survivorRefused is why the cluster is not to go on with the data of one member.
func (o Observation) survivorRefused() string {
	c := o.Cluster
	switch {
	case c.AwaitsFirstData:
		return "the EtcdCluster has no data yet: it is bootstrapping from spec.bootstrap"
	case c.QuorumAnswers:
		return "the cluster has a quorum and all its data, and the operator replaces lost members. To return to earlier data, restore a backup"
	case o.Survivor.Member != "" && len(c.Members) > 0 && !slices.Contains(c.Members, o.Survivor.Member):
		return fmt.Sprintf("spec.survivor.member %s is not a member of the EtcdCluster: use one of %s", o.Survivor.Member, strings.Join(c.Members, ", "))
	}
	return ""
}

// majorityMayServe is why it is not certain that the cluster has lost its majority; empty if it is.
func (o Observation) majorityMayServe() string {
	c := o.Cluster
	switch {
	case o.Survivor == nil && !o.ByItself:
		return ""
	case !c.QuorumLost:
		return "the EtcdCluster does not report QuorumLost: " + c.Message
	case c.ReadyPods >= state.Quorum(len(c.Members)-c.Learners):
		return fmt.Sprintf("%d of %d member pods are ready, so the cluster may have a quorum that the operator cannot reach: check the network between them", c.ReadyPods, len(c.Members))
	}
	return ""
}

// isPaused says why the EtcdCluster neither stops nor starts members.
const isPaused = "spec.paused of the EtcdCluster is true: set it to false"

// obstacle is what the restore waits for before it begins; empty if it can.
func (o Observation) obstacle() string {
	c := o.Cluster
	switch {
	case !c.Exists:
		return "the EtcdCluster in spec.clusterRef does not exist: create it, or delete this object"
	case !o.BlockedBy.IsZero():
		return o.BlockedBy.Message
	case !o.Backup.IsZero():
		return o.Backup.Message
	case c.StoppedFor != "" && c.StoppedFor != o.Name:
		return state.HeldBy(c.StoppedFor)
	case c.Paused:
		return isPaused
	case c.AwaitsFirstData && o.Request.awaitsStore():
		return "the EtcdCluster is checking its store for the data of an earlier cluster"
	case len(c.Members) == 0 && (c.AwaitsFirstData || c.ClusterID != ""):
		return "the EtcdCluster has no members: set spec.size"
	case c.AwaitsFirstData:
		return ""
	}
	return o.dataObstacle()
}

// dataObstacle is what the restore waits for before it replaces existing data.
func (o Observation) dataObstacle() string {
	switch c := o.Cluster; {
	case c.Restored != "" && c.Restored != c.ClusterID:
		return "the status of the EtcdCluster does not reflect an earlier restore yet"
	case c.ClusterID == "":
		return "the EtcdCluster has not been bootstrapped: see its status, which may ask for a decision. To start it from a backup, create it with spec.bootstrap"
	case o.majorityMayServe() != "":
		return o.majorityMayServe()
	case o.silentMembers() != "":
		return o.silentMembers()
	case o.Survivor != nil && !slices.ContainsFunc(c.Members, o.maySurvive):
		return "no member has accessible volumes to recover from: bring one back, or restore a backup with another EtcdRestore"
	case o.doomedData() != "":
		return o.doomedData()
	case o.SafetyWanted && o.Survivor == nil && !c.Serves:
		return "cannot take a safety backup because no voter is healthy: bring one back, or create another EtcdRestore with spec.safetyBackup Skip, which still keeps the previous data until it is confirmed"
	}
	return ""
}

// backUp waits for the safety backup.
func (o Observation) backUp(d *Decision) {
	d.RequeueAfter = waitingInterval
	switch s := o.Safety; {
	case !s.Exists:
		o.report(d, v1alpha1.RestorePhaseBackingUp, v1alpha1.ReasonRestoring, "Taking a safety backup")
		d.Report.SafetyBackup = s.Name
		d.Actions = append(d.Actions, BackUp{})
	case s.Failed:
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, fmt.Sprintf("No data was changed: the safety backup %s failed: %s", s.Name, s.Message))
	case s.Complete:
		d.Events = append(d.Events, s.event())
		o.report(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonRestoring, "Stopping the members")
		d.RequeueAfter = immediately
	default:
		reason := v1alpha1.ReasonRestoring
		if s.Waits {
			reason = v1alpha1.ReasonWaiting
		}
		o.report(d, v1alpha1.RestorePhaseBackingUp, reason, fmt.Sprintf("Waiting for the safety backup %s: %s", s.Name, s.Message))
	}
}

// event reports where a completed safety backup is, and that nothing deletes it automatically.
func (s Safety) event() reporting.Event {
	store := "the cluster's store"
	if s.InSourceStore {
		store = "the store of the restored backup, because the cluster has none"
	}
	return reporting.Event{Reason: v1alpha1.ReasonRestoring, Message: fmt.Sprintf(
		"Took the safety backup %s in %s. It stays there even if you delete its EtcdBackup; see %s", s.Name, store, kubectl.Help("backups delete"))}
}
