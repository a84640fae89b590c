package observe

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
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

// setQuota gives a cluster the quota that [sizing.QuotaFacts.Decide] returns, and returns what the status reports about it.
func setQuota(c *resources.Cluster, recorded state.Report, held inventory.Objects, etcd state.Etcd) (minQuota int64, deferred state.DeferredQuota) {
	facts := quotaFacts(*c, recorded, held, etcd)
	quota, minQuota := facts.Decide()
	switch {
	case facts.Configured == 0:
		c.Quota = quota
	case facts.Configured != quota:
		*c = c.KeepingQuota(quota, held.Workloads)
		deferred = state.DeferredQuota{Configured: facts.Configured, Kept: quota, Database: facts.Database}
	}
	return minQuota, deferred
}

func quotaFacts(c resources.Cluster, recorded state.Report, held inventory.Objects, etcd state.Etcd) sizing.QuotaFacts {
	life, settings := c.Lifecycle(), c.Settings()
	f := sizing.QuotaFacts{
		Configured: settings.ConfiguredQuota(), Requested: settings.Budget(), Actual: settings.VolumeBudget(),
		Database: c.Database, Measured: c.Database > 0 && allVotersResponded(etcd) && life.PinnedFor() == "" && life.StoppedFor() == "",
	}
	if f.Database == 0 && len(recorded.History().Sizes) == 0 {
		f.Database, f.Restored = life.RestoredSize(), true
	}
	pvcs := slices.DeleteFunc(slices.Clone(held.Claims), func(pvc corev1.PersistentVolumeClaim) bool {
		return pvc.Annotations[naming.AnnotationClusterID] == "" || !life.Keeps(&pvc)
	})
	if recorded.ClusterID != "" || c.Database > 0 || len(pvcs) > 0 { // Otherwise, there is no data that has to fit.
		f.Previous = previousQuota(c, recorded, held, pvcs)
	}
	for i := range held.Workloads {
		set := held.Workloads[i].Spec
		if quota := resources.QuotaOf(settingsOf(held, set.Template.Spec)); quota > 0 && ptr.Deref(set.Replicas, 1) > 0 {
			f.Next = append(f.Next, quota)
		}
	}
	f.Shrinks = f.Previous > f.Requested.Data || slices.ContainsFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool {
		return strings.HasPrefix(pvc.Name, naming.DataVolume+"-") && pvc.Spec.Resources.Requests.Storage().Value() > f.Requested.Data
	})
	f.Min = recordedMinQuota(c, held, f)
	return f
}

func allVotersResponded(etcd state.Etcd) bool {
	return etcd.List.Known && !slices.ContainsFunc(etcd.List.Members, func(l state.ListedMember) bool {
		return !l.Learner && !slices.ContainsFunc(etcd.Statuses, func(s state.MemberStatus) bool { return s.Answered && s.ID == l.ID })
	})
}

// previousQuota returns the largest quota in the members' settings, or else the one in the status or on the PVCs with data.
func previousQuota(c resources.Cluster, recorded state.Report, held inventory.Objects, pvcs []corev1.PersistentVolumeClaim) (quota int64) {
	for _, pod := range held.PodSpecs(c) {
		quota = max(quota, resources.QuotaOf(settingsOf(held, pod)))
	}
	life := c.Lifecycle()
	record := life.Remembered(held.Claims)
	quota = cmp.Or(quota, reporting.ValueOf(recorded.History().Quota), record.Quota)
	if quota == 0 && len(pvcs) > 0 && life.RestoredSize() == 0 && (record.NextOrdinal == 0 || life.HasEarlierClaims(pvcs)) {
		return sizing.UnrecordedQuota(c.Settings().Budget().Data)
	}
	return quota
}

// recordedMinQuota returns the lower bound of the default quota, from the status or the PVCs. If neither has the sizing
// Budget, the data is from an earlier build or was recovered manually, and keeps its previous default.
func recordedMinQuota(c resources.Cluster, held inventory.Objects, f sizing.QuotaFacts) int64 {
	status, record := state.Report(c.Status).History(), c.Lifecycle().Remembered(held.Claims)
	// PVCs can appear after the first reconcile, as in a restore with Velero.
	adopts := c.Status.ClusterID == "" && f.Previous > 0 && c.Lifecycle().HasEarlierClaims(held.Claims)
	switch {
	case status.Sizing == v1alpha1.SizingBudget && !adopts:
		return reporting.ValueOf(status.MinQuota)
	case record.Sizing == v1alpha1.SizingBudget:
		return record.MinQuota
	case f.Previous > f.Requested.Quota() && f.Configured == 0:
		return f.Previous
	}
	return 0
}
