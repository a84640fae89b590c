package observe

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// takenNames returns [state.Observation.TakenNames]. A name that cannot be checked counts as free, so that other
// repairs continue. The step that adds the member checks it again, and reports the error.
func (r *Reader) takenNames(ctx context.Context, observed Observed) []string {
	if !observed.Etcd.List.Known {
		return nil
	}
	c := observed.Desired
	v := state.NewView(observed.Observation)
	isForeign := func(holder client.Object) bool { return !inventory.BelongsTo(c, holder) }
	for _, m := range v.ClusterMembers {
		if m.Listed == nil || !m.Listed.Learner || m.Workload.Exists() {
			continue
		}
		// The cache may not show the learner's own objects yet.
		if holders, _ := inventory.NameHolders(ctx, r.Live, c, m.Name); slices.ContainsFunc(holders, isForeign) {
			v.TakenNames = append(v.TakenNames, m.Name)
		}
	}
	for plan.MayAddMember(v) {
		name := plan.NewMemberName(v)
		if holders, _ := inventory.NameHolders(ctx, r.Live, c, name); len(holders) == 0 {
			break
		}
		v.TakenNames = append(v.TakenNames, name)
	}
	return v.TakenNames
}
