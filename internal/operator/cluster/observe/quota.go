package observe

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// settingsOf returns the ConfigMap with a pod's etcd settings, or an empty one.
func settingsOf(held inventory.Objects, pod corev1.PodSpec) *corev1.ConfigMap {
	names := inventory.ConfigsOf(pod)
	for i := range held.Configs {
		if config := &held.Configs[i]; resources.QuotaOf(config) > 0 && slices.Contains(names, config.Name) {
			return config
		}
	}
	return &corev1.ConfigMap{}
}

// minQuota returns the quota that existing or restored data needs. A quota only falls if the database is known to be well below it.
func minQuota(c resources.Cluster, recorded state.Report, held inventory.Objects) (quota int64) {
	restored, budget := c.Lifecycle().RestoredSize(), c.Settings().Budget()
	database := max(c.Database, reporting.ValueOf(recorded.DBSize))
	if c.Lifecycle().PinnedFor() != "" || database == 0 {
		quota = restored + restored/4
	}
	if database > 0 && budget.Holds(database) {
		return quota
	}
	var previous int64
	for _, pod := range held.PodSpecs(c) {
		previous = max(previous, resources.QuotaOf(settingsOf(held, pod)))
	}
	if previous == 0 && restored == 0 && slices.ContainsFunc(held.Claims, func(pvc corev1.PersistentVolumeClaim) bool {
		return pvc.Annotations[naming.AnnotationClusterID] != "" && pvc.Annotations[naming.AnnotationRemoved] == "" && pvc.DeletionTimestamp == nil
	}) {
		// Earlier releases did not record the quota on the PVCs.
		previous = cmp.Or(c.Lifecycle().Remembered(held.Claims).Quota, sizing.MaxQuota)
	}
	return max(quota, cmp.Or(previous, reporting.ValueOf(recorded.History().Quota)))
}
