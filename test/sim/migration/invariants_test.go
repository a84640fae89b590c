package migration

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Invariants of a migration.
const (
	neverBootstraps     = "no member bootstraps a cluster"
	keepsQuorum         = "no step loses the quorum"
	sourceKeepsMajority = "the source keeps its majority until the confirmation"
	sourceUntouched     = "the source's members, pods and Services stay until the confirmation"
	clientsHaveAddress  = "clients have followed the aliases before the members behind them stop"
	peersHaveAddress    = "the name of a source member resolves to it as long as the quorum may need it"
	noDataErased        = "without a fault, no source pod erases its data"
	converges           = "without further faults, the migration reaches its stage"
)

// violated returns the invariant that one step of the operator breaks.
func (s scenario) violated(before, after *world, taken step) string {
	own := func(w *world) int { return w.voters() - w.sourceVoters() }
	sourceList := func(w *world) uint16 { return w.listed() & (1<<sourceSlots - 1) }
	confirmed, migrating := before.stage == state.StageConfirm, before.status.step != v1alpha1.ReasonMigrated
	switch {
	case taken.name == "ApplyMember" && taken.start == state.StartBootstrap:
		return neverBootstraps
	case before.keepsQuorum() && !after.keepsQuorum():
		return keepsQuorum
	case !confirmed && own(after) > own(before) && after.sourceVoters() > 0 && after.sourceVoters() < state.Quorum(after.voters()):
		return sourceKeepsMajority
	case !confirmed && (sourceList(after) != sourceList(before) || after.replicas != before.replicas || after.locked || after.service.owned || after.headless.owned):
		return sourceUntouched
	case s.external || !migrating || before.faults < s.faults:
		// A member that returns may find its name already switched.
	case after.replicas < before.replicas && (!before.service.waited || after.replicas == 0 && !before.headless.waited):
		return clientsHaveAddress
	case after.sourceVoters() == 1 && own(after) >= state.Quorum(after.voters()):
	case uint16(after.published)&sourceList(after) != 0 || !after.selectsSource && sourceList(after) != 0:
		return peersHaveAddress
	}
	return ""
}

// hasArrived reports whether a world in which nothing more happens is what its stage asks for.
func (s scenario) hasArrived(w *world) bool {
	own := w.count(func(slot int, m member) bool { return !isSource(slot) && m.role != unlisted })
	objects := w.count(func(slot int, m member) bool { return !isSource(slot) && (m.workload || m.pvc) })
	switch w.stage {
	case state.StageAbort:
		return w.status.step == v1alpha1.ReasonAborted && !w.status.hasID && own == 0 && objects == 0
	case state.StageConfirm:
		switched := w.replicas == 0 && w.service.owned && !w.selectsSource && w.published == 1<<s.source-1
		return w.status.step == v1alpha1.ReasonMigrated && w.sourceVoters() == 0 && w.voters() == s.size && own == s.size && objects == s.size && (switched || s.external)
	case state.StageJoin:
	}
	return w.status.step == v1alpha1.ReasonAwaitingConfirmation
}

// needsRestore reports whether lost volumes, or a source that has removed itself, leave no way forward without the user.
func (s scenario) needsRestore(w *world) bool {
	lost := w.count(func(_ int, m member) bool { return m.role == voter && m.lost })
	scaledAway := w.count(func(slot int, m member) bool { return m.role == voter && isSource(slot) && slot >= int(w.replicas) })
	// After the confirmation, two of three new members are as fatal as in any cluster. While a source pod stops, the operator leaves room
	// for one failure. So a lost volume is also fatal if another fault has just taken a voter out of the member list.
	lostTwo := lost > 1 || lost == 1 && s.faults > 1 && w.voters() <= s.size+scaledAway && scaledAway > 0 && !w.hasQuorum()
	return w.voters()-lost < state.Quorum(w.voters()) || w.stage == state.StageConfirm && lostTwo || w.stage == state.StageAbort && w.sourceVoters() == 0
}
