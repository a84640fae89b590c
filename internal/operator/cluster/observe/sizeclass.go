package observe

import (
	"cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// sizeClass returns the value for status.maintenance.sizeClass. It follows the size of the file, which shrinks only in a
// defragmentation, so that it does not change with every compaction.
func sizeClass(c resources.Cluster, recorded state.Report, held inventory.Objects) v1alpha1.SizeClass {
	life, size := c.Lifecycle(), max(c.Database, reporting.ValueOf(recorded.DBSize))
	status, record := state.Report(c.Status).History().SizeClass, life.Remembered(held.Claims).SizeClass
	switch {
	case size > task.MostHashed, size == 0 && len(recorded.History().Sizes) == 0 && life.RestoredSize() > task.MostHashed:
		return v1alpha1.SizeClassLarge
	case size > 0:
		return v1alpha1.SizeClassSmall
	case c.Status.ClusterID == "": // PVCs can appear after the first reconcile.
		return cmp.Or(record, v1alpha1.SizeClassSmall)
	}
	return cmp.Or(status, record, v1alpha1.SizeClassSmall)
}

// skipsInitialCheck reports whether the database is too large to hash when a member starts, and the next compaction compares the data instead.
func skipsInitialCheck(c resources.Cluster, class v1alpha1.SizeClass, history v1alpha1.MaintenanceStatus) bool {
	// Without writes there is no next compaction, and no write that hashing could block.
	idle := history.Compaction == v1alpha1.CompactionPeriodic && history.CompactedRevision > 0 && history.NextRevision == history.CompactedRevision
	return class == v1alpha1.SizeClassLarge && !idle && c.Settings().ComparedAtCompactions(history.Compaction)
}
