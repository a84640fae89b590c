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

// ParseQuota returns the quota in bytes that etcd reads from a value of quota-backend-bytes, or 0 if the value is unset or
// invalid. To etcd, 0 means its default of 2 GiB, and a leading zero means octal.
func ParseQuota(value string) int64 {
	const etcdDefault = 2 << 30
	quota, err := strconv.ParseInt(value, 0, 64)
	if err != nil {
		return 0
	}
	return cmp.Or(quota, etcdDefault)
}

// QuotaOf returns the quota in these settings, or 0.
func QuotaOf(settings *corev1.ConfigMap) int64 { return ParseQuota(settings.Data[quotaVariable]) }

// LargestDatabase returns the quota that members start with.
func (c Settings) LargestDatabase() int64 {
	return cmp.Or(c.ConfiguredQuota(), c.Quota, c.Budget().Quota())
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

// ConfiguredQuota returns the quota in spec.config, or 0.
func (c Settings) ConfiguredQuota() int64 { return ParseQuota(string(c.Spec.Config[quotaFlag])) }

// KeepingQuota returns a copy of a cluster that has the members' quota instead of the one in spec.config. If they got it as the
// default, it stays a default, because a value in spec.config would change their hash and restart them.
func (c Cluster) KeepingQuota(quota int64, members []appsv1.StatefulSet) Cluster {
	c.EtcdCluster, c.Quota = c.DeepCopy(), quota
	delete(c.Spec.Config, quotaFlag)
	if hash := c.RestartHash(); !slices.ContainsFunc(members, func(set appsv1.StatefulSet) bool {
		return set.Spec.Template.Annotations[naming.AnnotationRestartHash] == hash
	}) {
		c.Spec.Config[quotaFlag] = v1alpha1.ConfigValue(strconv.FormatInt(quota, 10))
	}
	return c
}

// sizingFlags returns the defaults that depend on the volume.
func (c Settings) sizingFlags() map[string]string {
	budget := c.Budget()
	return map[string]string{
		quotaFlag: fmt.Sprint(c.LargestDatabase()), "max-wals": fmt.Sprint(budget.MaxWALs), "snapshot-count": fmt.Sprint(budget.SnapshotCount),
	}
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
