package resources

import (
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// GrownSize returns the size that a data volume should have. With autoGrow, it grows by half when the database reaches the
// threshold of the space that it may use. A volume that has grown does not shrink.
func (c Settings) GrownSize(wanted *resource.Quantity, has, database int64) *resource.Quantity {
	auto := c.Spec.Storage.AutoGrow
	if auto == nil || wanted == nil {
		return wanted
	}
	size := max(wanted.Value(), has)
	// A volume can be larger than its request.
	if limit, capacity := auto.Limit.Value(), max(size, c.VolumeSize); capacity < limit && database >= c.growsAt(capacity, int64(auto.ThresholdPercent)) {
		size = min(capacity/2*3, limit)
	}
	return resource.NewQuantity(size, resource.BinarySI)
}

// growsAt returns the size of the database at which autoGrow expands a volume.
func (c Settings) growsAt(size, percent int64) int64 {
	budget := c.BudgetFor(size)
	// Running members may still have etcd's default WAL.
	full := sizing.For(sizing.Volumes{Data: size, WAL: budget.WAL, WALFiles: sizing.DefaultWALFiles}).Full
	space := max(budget.Capacity(), min(max(c.LargestDatabase(), c.CurrentQuota()), full, size/5*4))
	return (space*percent + 99) / 100
}

// newVolumeSize is the size of the data volume of a new member. It copies the database, so that its volume is as large as those of the others if these are
// larger since their data needs that. Nor does it have to grow at once: where volumes cannot, the member would be exchanged for another one like it.
func (c Cluster) newVolumeSize() *resource.Quantity {
	storage, size := c.Spec.Storage, c.Spec.Storage.Size
	if c.VolumeSize > size.Value() && (storage.AutoGrow != nil || !c.Settings().BudgetFor(size.Value()).Holds(c.Database)) {
		size = resource.NewQuantity(c.VolumeSize, resource.BinarySI)
	}
	for {
		grown := c.Settings().GrownSize(size, size.Value(), c.Database)
		if grown.Cmp(*size) <= 0 {
			return size
		}
		size = grown
	}
}
