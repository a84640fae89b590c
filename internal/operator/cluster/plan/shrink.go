package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// shrinkRefused says which volumes would be too small.
func shrinkRefused(v *state.View) reporting.Problem {
	for _, m := range v.ClusterMembers {
		for _, volume := range sizedVolumes(v, m) {
			if problem := ShrinkRefused(m.Name, volume, m.Status.DBSize, v.Cluster.Spec.Maintenance.Volumes); !problem.IsZero() {
				return problem
			}
		}
	}
	return reporting.Problem{}
}

// ShrinkRefused reports a smaller volume that would not hold a member's database.
func ShrinkRefused(member string, volume state.Volume, database int64, wanted sizing.Volumes) reporting.Problem {
	wanted.Data = volume.WantedSize
	budget := sizing.For(wanted)
	if volume.OnlyLog || volume.WantedSize <= 0 || volume.WantedSize >= volume.Size || budget.Holds(database) {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonStorageChangeRefused, Message: fmt.Sprintf(
		"spec.storage.size is %d MiB, but the database of member %s is %d MiB: %s, or compact and defragment first",
		volume.WantedSize>>20, member, database>>20, state.SizeAdvice(budget, database))}
}
