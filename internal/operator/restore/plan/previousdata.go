package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// lacksPreviousData reports whether an agent has found no previous data on a member's volumes, or whether its PVCs
// were deleted.
func (o Observation) lacksPreviousData(member string) bool {
	lacks := slices.Contains(o.Recorded.WithoutPreviousData, member)
	for _, kind := range []Kind{Fill, RollBack} {
		filled := o.Agents[AgentKey{kind, slices.Index(o.Recorded.Members, member)}].Filled
		lacks = lacks || (filled != nil && filled.NoPreviousData)
	}
	return lacks || o.Claims[member].Missing || o.Claims[member].Terminating
}

// previousMembers divides the members from before the restore, except for lost ones, by whether their data remains.
func (o Observation) previousMembers() (keeping, lacking []string) {
	for _, member := range slices.Concat(o.Recorded.Members, o.Recorded.LeftBehind) {
		switch {
		case o.hadNoData(), member == o.Recorded.NewMember, o.isLost(member):
		case o.lacksPreviousData(member):
			lacking = append(lacking, member)
		default:
			keeping = append(keeping, member)
		}
	}
	return keeping, lacking
}

// previousDataRemains checks that a rollback would return the cluster to the state that it had. The user can accept a
// rollback to a minority by listing the other members in spec.leaveBehind.
func previousDataRemains(o Observation) Blocker {
	keeping, lacking := o.previousMembers()
	if len(lacking) == 0 {
		return Blocker{}
	}
	if len(keeping) == 0 {
		return Blocker{Reason: previousDataGone, Members: lacking}
	}
	accepted := !slices.ContainsFunc(lacking, func(member string) bool { return !o.doesWithout(RollBack, member) })
	if o.previousQuorumRemains() || accepted || o.Recorded.EarlierQuorumLost {
		return Blocker{}
	}
	return Blocker{Reason: previousQuorumGone, Members: lacking}
}

// previousQuorumRemains reports whether a majority of the previous voters would run after a rollback.
func (o Observation) previousQuorumRemains() bool {
	r := o.Recorded
	keeping, _ := o.previousMembers()
	running := slices.DeleteFunc(keeping, func(member string) bool {
		isLearner := slices.Contains(r.Learners, member)
		return isLearner || slices.Contains(r.LeftBehind, member) || o.doesWithout(RollBack, member)
	})
	return len(running) >= state.Quorum(len(r.Members)+len(r.LeftBehind)-len(r.Learners))
}

// quorumAdvice is appended to the result of a rollback from which the user has excluded a majority.
func (o Observation) quorumAdvice() string {
	excluded := slices.ContainsFunc(o.Recorded.Members, func(member string) bool {
		return slices.Contains(o.LeaveBehind, member)
	})
	if !excluded || o.Recorded.EarlierQuorumLost || o.previousQuorumRemains() {
		return ""
	}
	return ". If the cluster reports QuorumLost without the members in spec.leaveBehind, run " +
		kubectl.Cluster(string(o.Namespace), o.Cluster.Name).RestoreSurvivor()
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
