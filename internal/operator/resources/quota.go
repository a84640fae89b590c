package resources

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// quotaFlag and quotaVariable are the setting of etcd's quota.
const (
	quotaFlag     = "quota-backend-bytes"
	quotaVariable = "ETCD_QUOTA_BACKEND_BYTES"
)

// QuotaOf is etcd's quota by these settings, in bytes. etcd takes 0 for its default of 2 GiB.
func QuotaOf(settings *corev1.ConfigMap) int64 {
	const usual = 2 << 30
	quota, err := strconv.ParseInt(settings.Data[quotaVariable], 10, 64)
	if err != nil {
		return 0
	}
	return cmp.Or(quota, usual)
}

// earlierQuotas are those that members may have been made with, and none. The volumes may have grown since, and so may their size in the
// spec: what a pod had then is in its settings, unless the user has set another quota there. The operator's quota followed the smallest of the volumes.
func (c Settings) earlierQuotas(made Made) []string {
	quotas := []string{""}
	for _, settings := range made.Settings {
		quotas = append(quotas, settings[quotaVariable])
	}
	size := c.Spec.Storage.Size.Value()
	for _, volume := range append([]int64{0}, made.Volumes...) {
		quotas = append(quotas, fmt.Sprint(earlierQuota(min(size, cmp.Or(volume, size)))))
	}
	slices.Sort(quotas)
	return slices.Compact(quotas)
}

// LargestDatabase is what the database of a member can grow to, in bytes: etcd's quota, or the whole volume if that is none.
func (c Settings) LargestDatabase() int64 {
	if quota, err := strconv.ParseInt(c.settings()[quotaVariable], 10, 64); err == nil && quota > 0 {
		return quota
	}
	return max(c.Spec.Storage.Size.Value(), c.VolumeSize)
}

// Budget divides the smallest data volume. A volume that is larger than the spec says counts only with autoGrow.
func (c Settings) Budget() sizing.Budget {
	size := reporting.ValueOf(c.Spec.Storage.Size)
	if c.VolumeSize > 0 && (c.VolumeSize < size || c.Spec.Storage.AutoGrow != nil) {
		size = c.VolumeSize
	}
	return c.BudgetFor(size)
}

// BudgetFor divides a data volume of any size, with the cluster's WAL settings.
func (c Settings) BudgetFor(size int64) sizing.Budget {
	volumes := sizing.Volumes{Data: size}
	if wal := c.Spec.Storage.WAL; wal != nil {
		volumes.WAL = reporting.ValueOf(wal.Size)
	}
	volumes.WALFiles, _ = strconv.ParseInt(string(c.Spec.Config["max-wals"]), 10, 64) // Unset is 0.
	return sizing.For(volumes)
}

// defaultQuota is the quota of the budget, or more for data that has already outgrown it.
func (c Settings) defaultQuota() int64 {
	budget := c.Budget()
	return max(budget.Quota(), min(c.MinQuota, earlierQuota(max(budget.Data, c.VolumeSize))))
}

// earlierQuota is the default quota of releases up to d875e75f.
func earlierQuota(volume int64) int64 { return min(volume/5*4, sizing.MaxQuota) }

// CurrentQuota is the quota in the status, or else the one that members start with.
func (c Settings) CurrentQuota() int64 {
	return cmp.Or(reporting.ValueOf(state.Report(c.Status).History().Quota), c.LargestDatabase())
}

// WALFilesOf returns max-wals of these settings, or 0 if they do not set it.
func WALFilesOf(settings *corev1.ConfigMap) int64 {
	files, _ := strconv.ParseInt(settings.Data[variableOf("max-wals")], 10, 64)
	return files
}
