package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// KindBudget is the kind of the PDB in observations and actions.
const KindBudget = "PodDisruptionBudget"

// dropUnusedBudget leaves a cluster without a PDB while no member runs or is being started. Such a PDB protects
// nothing, and stock alerts report that it lacks pods. The plan that starts the first member applies it first.
func dropUnusedBudget(v *state.View, p *Plan) {
	untouched := p.FixedPhase == v1alpha1.PhaseDeleting || p.FixedPhase == v1alpha1.PhasePaused
	if untouched || slices.ContainsFunc(v.Members, mayRun) || slices.ContainsFunc(p.Actions, startsMember) {
		return
	}
	p.Actions = slices.DeleteFunc(p.Actions, func(action state.Action) bool {
		apply, is := action.(ApplyObject)
		return is && apply.Kind == KindBudget
	})
	for _, object := range v.Objects {
		owned := object.State == state.Current || object.State == state.Drifted || object.State == state.Obsolete
		var deletion state.Action = DeleteObject{Kind: object.Kind, Name: object.Name}
		if object.Kind == KindBudget && owned && !slices.Contains(p.Actions, deletion) {
			p.Actions = append([]state.Action{deletion}, p.Actions...)
		}
	}
}

func mayRun(m state.Member) bool {
	return (m.Workload.Exists() && !m.Workload.Stopped) || (m.Pod.Exists && !m.Pod.Deleting)
}

func startsMember(action state.Action) bool {
	apply, is := action.(ApplyMember)
	return is && !apply.Stopped
}
