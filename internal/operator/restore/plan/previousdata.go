package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// withoutPreviousData returns the members on whose volumes an agent has found no previous data, or whose PVCs were
// deleted since.
func (o Observation) withoutPreviousData() []string {
	if o.hadNoData() {
		return nil
	}
	return o.membersWhere(func(i int, member string) bool {
		lacks := slices.Contains(o.Recorded.WithoutPreviousData, member)
		for _, kind := range []Kind{Fill, RollBack} {
			filled := o.Agents[AgentKey{kind, i}].Filled
			lacks = lacks || (filled != nil && filled.NoPreviousData)
		}
		pvc := o.Claims[member]
		return member != o.Recorded.NewMember && (lacks || pvc.Missing || pvc.Terminating)
	})
}

// previousDataRemains checks that a rollback would return the cluster to the state that it had. The user can accept a
// rollback to a minority by listing the other members in spec.leaveBehind.
func previousDataRemains(o Observation) Blocker {
	r := o.Recorded
	lacking := o.withoutPreviousData()
	if len(lacking) == 0 {
		return Blocker{}
	}
	keeping := o.membersWhere(func(_ int, member string) bool {
		return member != r.NewMember && !slices.Contains(lacking, member)
	})
	unaccepted := slices.ContainsFunc(lacking, func(member string) bool { return !o.doesWithout(RollBack, member) })
	learners := int(r.EarlierLearners) // They are assumed to be among the members that keep their data.
	hasQuorum := len(keeping)-learners >= state.Quorum(len(r.Members)+len(r.LeftBehind)-learners)
	switch {
	case len(keeping) == 0 && len(r.LeftBehind) == 0:
		return Blocker{Reason: previousDataGone, Members: lacking}
	case unaccepted && !r.EarlierQuorumLost && !hasQuorum:
		return Blocker{Reason: previousQuorumGone, Members: lacking}
	}
	return Blocker{}
}

// noRollback returns why the restored data cannot be replaced by the previous data, or "".
func (o Observation) noRollback() string {
	if !o.hasBegun() || !o.served() {
		return ""
	}
	return previousDataRemains(o).Message()
}

// refusesRollBack reports whether the restored data is in use, and there is nothing to return to.
func (o Observation) refusesRollBack() bool { return o.Recorded.NoRollback != "" && o.goesOn() }

// cancelRollBack returns to the restore, because the previous data was lost before the members stopped.
func (o Observation) cancelRollBack(d *Decision) {
	d.add(o.Discarded.cancellation()...)
	if o.Deleting || o.Completion == RollBackNow {
		d.Report.Verdict = ""
	}
	phase := v1alpha1.RestorePhaseComparing
	if o.Recorded.AvailableAt == nil {
		phase = v1alpha1.RestorePhaseStarting
	}
	o.report(d, phase, v1alpha1.ReasonRestoring, "Canceled the rollback, because "+previousDataRemains(o).Message())
}

// choices returns the commands with which the user ends the restore.
func (o Observation) choices() string {
	restore := &v1alpha1.EtcdRestore{Status: v1alpha1.EtcdRestoreStatus(o.Recorded)}
	restore.Namespace = string(o.Namespace)
	restore.Name = o.Name
	restore.Spec.ClusterRef.Name = o.Cluster.Name
	return lifecycle.RestoreChoices(restore)
}
