package plan

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// unseenRevision is a revision above every one that clients of the cluster may have seen, whatever was restored before: the time in
// microseconds, as no etcd writes a million revisions a second. So nothing has to be remembered, and nothing that is lost can make it too
// low. Clocks may be wrong: hence it is also far above what is known. It is 0 if revisions are to stay.
func (o Observation) unseenRevision() int64 {
	if o.Bump == 0 {
		return 0
	}
	return max(o.Now.UnixMicro(), max(o.Cluster.Revision, o.Recorded.Revision)+o.Bump)
}

// served is whether clients may have seen the restored data.
func (o Observation) served() bool { return o.Recorded.ClusterID != "" }

// recordFreeze records the revision at which the previous data was frozen, and the members that did not stop there. It relies only on
// what the agents have found on the volumes, so it does not matter when a member was down, or how often the freeze was attempted.
func (o Observation) recordFreeze(r *Report) {
	frozenAt := func(i int) int64 { return ptr.Deref(o.Agents[AgentKey{Fill, i}].Filled, task.Filled{}).Earlier }
	r.EarlierRevision, r.UnfrozenMembers = 0, nil
	for i := range r.Members {
		r.EarlierRevision = max(r.EarlierRevision, frozenAt(i))
	}
	if r.EarlierRevision > 0 {
		lagging := o.membersWhere(func(i int, _ string) bool { return frozenAt(i) != r.EarlierRevision })
		r.UnfrozenMembers = slices.Concat(lagging, r.LeftBehind) // No agent works on the volumes of those left behind.
	}
}

// unfrozenMembers returns the members that did not stop at the frozen revision, and are still part of the restore.
func (o Observation) unfrozenMembers() []string {
	return slices.DeleteFunc(slices.Clone(o.Recorded.UnfrozenMembers), o.isLost)
}

// excludeUnfrozen keeps those members out of a rollback that bumps the revision, because they would continue from
// another one. If the rest is no majority, it cancels the bump instead. It runs once, before any volume changes.
func (o Observation) excludeUnfrozen(d *Decision) {
	r := o.Recorded
	unfrozen := o.unfrozenMembers()
	if o.keepsMajority(slices.Concat(r.Members, r.LeftBehind), int(r.EarlierLearners), unfrozen) {
		o.recordLost(d, unfrozen)
		return
	}
	d.Report.EarlierRevision = 0
	d.Report.UnfrozenMembers = nil
	o.Recorded.EarlierRevision = 0
	o.rollBack(d, r.Verdict) // Without a frozen revision, it changes nothing in the previous data.
}

// rollBackRevision is the revision that the earlier data is raised to when the cluster is given it back; 0 if it stays as it was. It can be
// raised only for members that have stopped with the same keys: each member's data is raised on its own, and etcd counts on from there.
func (o Observation) rollBackRevision() int64 {
	if !o.served() || o.Recorded.EarlierRevision == 0 {
		return 0
	}
	return o.unseenRevision()
}

// notRaised says what to do about clients that have seen later revisions than the cluster has again.
func (o Observation) notRaised() string {
	if o.Bump == 0 || !o.served() || o.Recorded.RaisedTo > 0 {
		return ""
	}
	return "; the revision could not be bumped because the members may have stopped at different revisions: restart clients that cache, such as kube-apiservers"
}

// untouched is whether the restore has stopped the cluster, and done nothing to its volumes: their claims still say whose data they have,
// which unsettledMarks changes before the first of them is touched.
func (o Observation) untouched() bool {
	for i, member := range o.Recorded.Members {
		if id := o.Claims[member].ClusterID; id != o.Recorded.EarlierClusterID || id == state.Unsettled || o.Agents[AgentKey{Fill, i}].Exists {
			return false
		}
	}
	for _, member := range o.Recorded.LeftBehind {
		if claim := o.Claims[member]; claim.LeftBehind || claim.LeftInPart {
			return false
		}
	}
	return !o.served() && o.Cluster.data() == o.Recorded.EarlierClusterID && len(o.Recorded.Members) > 0 && len(o.Recorded.LostMembers) == 0
}
