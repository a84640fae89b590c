package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// removeUnneeded removes members that are not wanted any more and that a rollout would otherwise wait for: those that have not
// joined yet, and those that do not serve. One that is being restarted for a change is back in a moment, and not to be removed for that.
func removeUnneeded(v *state.View, p *Plan) bool {
	exchanges := Replacements(v)
	count := len(v.Etcd.List.Members)
	if !v.Etcd.List.Known || v.Cluster.Spec.Size == 0 || !ForeignMember(v).IsZero() {
		return false
	}
	if m := stuckLearner(v); m != nil && v.Leader() != nil {
		p.Progress = scalingProgress(v, count, exchanges)
		p.Progress.Next, p.Progress.NextCannotJoin = m.Name, true
		removeMember(v, p, m)
		return true
	}
	if count <= targetSize(v) {
		return false
	}
	next := nextToRemove(v, exchanges)
	if next == nil || !next.Listed.Learner && (next.Serves || next == RestartedFor(v, v1alpha1.ReasonRollingOut, v1alpha1.ReasonDowngrading, v1alpha1.ReasonDefragmenting)) {
		return false
	}
	p.Progress = scalingProgress(v, count, exchanges)
	// Another rule may mend the reason for which this has to wait.
	return scaleIn(v, p, exchanges)
}

// stuckLearner is a learner that cannot join: only its next pod could be sealed, and it keeps its data in memory; or its pod was to have stopped;
// or its PVC was deleted, on which nothing is recorded any more;
// or another object has taken its name since it was added;
// or its pod finds no node that reaches its volume
// any more. It has no vote, and another one joins as is asked for by now. One that has never reached its volume is left to a person until other volumes are asked for:
// its StorageClass makes them where no node is asked for, and the next member would get such a one, too.
func stuckLearner(v *state.View) *state.MemberView {
	for _, m := range v.ClusterMembers {
		away := (m.Marked() || waitsForOtherStorage(m, v.Cluster.Spec.StorageHash)) && m.Pod.Problem.Reason == v1alpha1.ReasonUnschedulable && outOfReach(m)
		fixed := v.Cluster.Spec.InMemory && m.Pod.StartFixed && m.Pod.Start != state.StartSealed
		taken := slices.Contains(v.TakenNames, m.Name)
		if m.Listed != nil && m.Listed.Learner && (fixed || away || taken || m.Pod.Overdue || m.LosesVolume()) {
			return m
		}
	}
	return nil
}
