package resources

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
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
		quotas = append(quotas, fmt.Sprint(sizing.LegacyQuota(min(size, cmp.Or(volume, size)))))
	}
	slices.Sort(quotas)
	return slices.Compact(quotas)
}

// LargestDatabase is what the database of a member can grow to, in bytes: etcd's quota, or the whole volume if that is none.
func (c Settings) LargestDatabase() int64 {
	if quota, err := strconv.ParseInt(c.settings()[quotaVariable], 10, 64); err == nil && quota > 0 {
		return quota
	}
	return max(reporting.ValueOf(c.Spec.Storage.Size), c.VolumeSize)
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

// VolumeBudget is like [Settings.Budget], but counts a volume that is larger than the spec says.
func (c Settings) VolumeBudget() sizing.Budget {
	return c.BudgetFor(max(c.Budget().Data, c.VolumeSize))
}

// QuotaConfigured reports whether spec.config sets the quota.
func (c Settings) QuotaConfigured() bool { return c.Spec.Config[quotaFlag] != "" }

// ConfiguredQuota returns the quota in spec.config, or 0.
func (c Settings) ConfiguredQuota() int64 {
	return QuotaOf(&corev1.ConfigMap{Data: map[string]string{quotaVariable: string(c.Spec.Config[quotaFlag])}})
}

// KeepingQuota returns a copy of a cluster that has the members' quota instead of the one in spec.config. If they got it as the
// default, it stays a default, because a value in spec.config would change their hash and restart them.
func (c Cluster) KeepingQuota(quota int64, members []appsv1.StatefulSet) Cluster {
	c.EtcdCluster, c.MinQuota = c.DeepCopy(), max(c.MinQuota, quota)
	delete(c.Spec.Config, quotaFlag)
	if hash := c.RestartHash(); !slices.ContainsFunc(members, func(set appsv1.StatefulSet) bool {
		return set.Spec.Template.Annotations[naming.AnnotationRestartHash] == hash
	}) {
		c.Spec.Config[quotaFlag] = v1alpha1.ConfigValue(strconv.FormatInt(quota, 10))
	}
	return c
}

// DefaultQuota is the quota unless spec.config sets one.
func (c Settings) DefaultQuota() int64 {
	if c.Legacy {
		return max(c.MinQuota, min(sizing.LegacyQuota(c.Budget().Data), c.VolumeBudget().QuotaLimit()))
	}
	return max(c.MinQuota, c.Budget().Quota())
}

// sizingFlags returns the defaults that depend on the volume. A legacy cluster gets the WAL settings of the budget only if its
// volume cannot hold its quota, so that the quota falls as little as possible.
func (c Settings) sizingFlags() map[string]string {
	flags, budget := map[string]string{quotaFlag: fmt.Sprint(c.DefaultQuota())}, c.Budget()
	switch {
	case !c.Legacy, !c.QuotaConfigured() && c.VolumeBudget().QuotaLimit() < sizing.LegacyQuota(budget.Data):
		flags["max-wals"], flags["snapshot-count"] = fmt.Sprint(budget.MaxWALs), fmt.Sprint(budget.SnapshotCount)
	case c.Minor() == "3.6":
		flags["snapshot-count"] = fmt.Sprint(sizing.MaxSnapshotCount)
	}
	return flags
}

// BoundsWAL reports whether these settings have both flags that the budget sets for the WAL.
func BoundsWAL(settings *corev1.ConfigMap) bool {
	return settings.Data[variableOf("max-wals")] != "" && settings.Data[variableOf("snapshot-count")] != ""
}

// CurrentQuota is the quota in the status, or else the one that members start with.
func (c Settings) CurrentQuota() int64 {
	return cmp.Or(reporting.ValueOf(state.Report(c.Status).History().Quota), c.LargestDatabase())
}

// WALFilesOf returns max-wals of these settings, or 0 if they do not set it.
func WALFilesOf(settings *corev1.ConfigMap) int64 {
	files, _ := strconv.ParseInt(settings.Data[variableOf("max-wals")], 10, 64)
	return files
}
