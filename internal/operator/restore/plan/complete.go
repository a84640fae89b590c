package plan

import (
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// awaitCompletion waits until the previous data of the cluster may be deleted.
func (o Observation) awaitCompletion(d *Decision) {
	if o.Completion != Manual && o.Completion != RollBackNow {
		message := o.content() + "; the previous data is deleted"
		o.report(d, v1alpha1.RestorePhaseConfirming, v1alpha1.ReasonRestored, message)
		return
	}
	o.keepNotes(d)
	kept := "; the previous data is kept"
	if o.Recorded.NoRollback != "" {
		kept = "; it cannot be rolled back, because " + o.Recorded.NoRollback
	}
	if len(o.Recorded.LeftBehind) > 0 {
		kept += ", and no member will be added"
	}
	reason := v1alpha1.ReasonRestored
	if o.Completion == RollBackNow {
		reason = v1alpha1.ReasonRestoreBlocked
		if previousDataRemains(o).Reason == previousQuorumGone {
			kept += ". To roll back to a cluster without a quorum, list the members without it in spec.leaveBehind"
		}
	}
	if o.Recorded.NoRollback != "" {
		kept += ". To keep the restored data"
	}
	o.askUser(d, reason, o.content()+kept+": ")
}

// confirm has agents delete the earlier data of the cluster. That only frees space, whereas the pinned spec keeps the cluster from growing back
// to its size and blocks the next restore. So the restore completes after confirmLimit even if some data is left.
func (o Observation) confirm(d *Decision) {
	work := o.onEachVolume(Confirm)
	d.add(work.actions...)
	switch began := reporting.TimeOf(o.Recorded.ProgressedAt); {
	case work.done:
		d.Report.CompletedAt = reporting.TimeTo(o.Now)
		o.finish(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, o.content())
	case !began.IsZero() && o.lastsFor(began) >= confirmLimit:
		left := "the previous data could not be deleted from " + strings.Join(o.unconfirmed(), ", ") +
			", and uses disk space until you replace the member"
		left = o.withAPIError(join("; ", left, work.trouble))
		d.Actions, d.Report.CompletedAt = nil, reporting.TimeTo(o.Now)
		d.Events = append(d.Events, reporting.Event{Warning: true, Reason: v1alpha1.ReasonCompleted, Message: left})
		o.finish(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, o.content()+"; "+left)
	default:
		d.RequeueAfter = stepInterval // Ephemeral containers are not watched.
		message := join("; ", o.content(), "deleting the previous data", work.trouble)
		o.report(d, v1alpha1.RestorePhaseConfirming, v1alpha1.ReasonRestored, message)
	}
}

// unconfirmed are the members whose previous data has not been deleted yet.
func (o Observation) unconfirmed() (members []string) {
	for i, member := range o.Recorded.Members {
		deleted := o.Agents[AgentKey{Confirm, i}].State() == reporting.JobSucceeded
		if !deleted && !o.doesWithout(Confirm, member) && !o.Claims[member].Missing {
			members = append(members, member)
		}
	}
	return members
}

// cleanUp removes the agents of a finished restore, unpins the cluster's spec, and lets the EtcdRestore be deleted.
func (o Observation) cleanUp(d *Decision) {
	for _, key := range o.agentKeys() {
		d.add(o.removeAgent(key)...)
	}
	d.add(o.Safety.cancellation()...)
	d.add(o.Discarded.cancellation()...)
	if o.Cluster.PinnedFor == o.Name && !o.clusterReplaced() || o.Cluster.PinnedFor == "" && o.Cluster.LacksOrigin {
		d.Actions = append(d.Actions, CommitRestore{})
	}
	if o.HasFinalizer {
		d.Actions = append(d.Actions, RemoveFinalizer{})
	}
}
