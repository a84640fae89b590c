package observe

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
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

// maxOvershoot is more than the writes in flight add to a database that reaches its quota.
const maxOvershoot = 256 << 20

// dataSize is what is known about the size and the quota of the data that members will start on.
type dataSize struct {
	// exists is false for a cluster that has never had data.
	exists bool
	// database is 0 if the size is unknown, or may change before members start.
	database int64
	// quota is the largest one that members have or had.
	quota int64
	// legacy reports that the cluster was created before the budget existed.
	legacy bool
}

func observeDataSize(c resources.Cluster, recorded state.Report, held inventory.Objects, record lifecycle.Record) dataSize {
	life := c.Lifecycle()
	pvcs := slices.DeleteFunc(slices.Clone(held.Claims), func(pvc corev1.PersistentVolumeClaim) bool {
		return pvc.Annotations[naming.AnnotationClusterID] == "" || !life.Keeps(&pvc)
	})
	d := dataSize{exists: recorded.ClusterID != "" || c.Database > 0 || len(pvcs) > 0}
	// The status of a cluster that is starting has not announced a lower quota yet.
	if life.PinnedFor() == "" && life.StoppedFor() == "" && !hasStoppedMember(pvcs, held.Workloads) {
		d.database = cmp.Or(c.Database, reporting.ValueOf(recorded.DBSize))
	}
	if d.exists {
		d.quota, d.legacy = previousSizing(c, recorded, held, record, len(pvcs) > 0)
	}
	return d
}

// hasStoppedMember reports whether one of the PVCs has no StatefulSet with a replica.
func hasStoppedMember(pvcs []corev1.PersistentVolumeClaim, sets []appsv1.StatefulSet) bool {
	return slices.ContainsFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool {
		return !slices.ContainsFunc(sets, func(set appsv1.StatefulSet) bool {
			return set.Name == pvc.Labels[v1alpha1.LabelMember] && ptr.Deref(set.Spec.Replicas, 1) > 0
		})
	})
}

func previousSizing(c resources.Cluster, recorded state.Report, held inventory.Objects, record lifecycle.Record, onPVCs bool) (quota int64, legacy bool) {
	for _, pod := range held.PodSpecs(c) {
		if settings := settingsOf(held, pod); settings.Name != "" {
			quota, legacy = max(quota, resources.QuotaOf(settings)), legacy || !resources.BoundsWAL(settings)
		}
	}
	// If the settings are missing or come from the spec, a legacy cluster is one without any record of a quota.
	unrecorded := record.NextOrdinal == 0 && recorded.History().Quota == nil && c.Lifecycle().RestoredSize() == 0
	legacy = legacy || unrecorded && (quota == 0 && onPVCs || c.Spec.Config["max-wals"] != "")
	if quota = cmp.Or(quota, reporting.ValueOf(recorded.History().Quota), record.Quota); quota == 0 && legacy {
		quota = sizing.LegacyQuota(c.Settings().Budget().Data)
	}
	return quota, legacy
}

// keptSizing returns the rule and the minimum quota that a cluster keeps: from its status, from its PVCs, or else from the
// settings that an earlier release gave it.
func keptSizing(c resources.Cluster, held inventory.Objects, record lifecycle.Record, d dataSize) (rule v1alpha1.SizingRule, minQuota int64) {
	status, settings := state.Report(c.Status).History(), c.Settings()
	// PVCs can appear after the first reconcile, as in a restore with Velero.
	adopts := c.Status.ClusterID == "" && d.exists && status.Sizing == v1alpha1.SizingBudget && c.Lifecycle().HasEarlierClaims(held.Claims)
	switch {
	case status.Sizing != "" && !adopts:
		return status.Sizing, reporting.ValueOf(status.MinQuota)
	case record.Sizing != "":
		return record.Sizing, record.MinQuota
	case d.legacy:
		return v1alpha1.SizingLegacy, 0
	case d.quota > settings.Budget().Quota() && d.quota != settings.VolumeBudget().Quota() && !settings.QuotaConfigured():
		return v1alpha1.SizingBudget, d.quota
	}
	return v1alpha1.SizingBudget, 0
}

// setSizing sets the rule and the lower bound of a cluster's default quota. It returns the bound that the status keeps.
func setSizing(c *resources.Cluster, recorded state.Report, held inventory.Objects) (kept int64) {
	record := c.Lifecycle().Remembered(held.Claims)
	d, volume := observeDataSize(*c, recorded, held, record), c.Settings().VolumeBudget()
	limit := volume.QuotaLimit()
	c.Sizing, kept = keptSizing(*c, held, record, d)
	c.MinQuota = min(kept, limit)

	// Data that did not grow under the current quota gets space to grow by half.
	var arrived int64
	if recorded.History().Quota == nil {
		arrived = c.Lifecycle().RestoredSize()
	}
	if d.quota > 0 && c.Database > d.quota+maxOvershoot {
		arrived = c.Database
	}
	if arrived > c.Settings().DefaultQuota()/4*3 {
		wanted := arrived / 2 * 3 >> 20 << 20
		if c.MinQuota = min(wanted, limit); arrived > limit/10*9 {
			d.quota = max(d.quota, wanted)
		}
	}
	kept = c.MinQuota

	// A quota falls only if the database is known to be well below the new one. Not every driver enforces the size of a volume.
	switch {
	case d.database == 0, d.database > limit/10*9:
		c.MinQuota = max(kept, min(d.quota, largestQuota(volume)))
	case d.database > c.Settings().DefaultQuota()/4*3:
		c.MinQuota = max(kept, min(d.quota, limit))
	}
	return kept
}

// largestQuota is the most that the operator gives a database that is too large for its volume.
func largestQuota(volume sizing.Budget) int64 {
	return max(volume.Full, sizing.LegacyQuota(volume.Data))
}

// deferQuota replaces a configured quota that the data may not fit in, as [setSizing] does for the default. The previous value also
// keeps the members' hash, so they restart for the new quota only when the database fits.
func deferQuota(c *resources.Cluster, recorded state.Report, held inventory.Objects, etcd state.Etcd) state.DeferredQuota {
	life := c.Lifecycle()
	d := state.DeferredQuota{Configured: c.Settings().ConfiguredQuota(), Database: c.Database}
	if d.Configured == 0 {
		return state.DeferredQuota{}
	}
	d.Kept = observeDataSize(*c, recorded, held, life.Remembered(held.Claims)).quota
	for _, m := range recorded.Members { // An unreachable member may be the only one that was not defragmented.
		if !slices.ContainsFunc(etcd.Statuses, func(s state.MemberStatus) bool { return s.Member == m.Name && s.Answered }) {
			d.Database = max(d.Database, reporting.ValueOf(m.DBSize))
		}
	}
	d.Database = cmp.Or(d.Database, reporting.ValueOf(recorded.DBSize))
	mayChange := d.Database == 0 || life.PinnedFor() != "" || life.StoppedFor() != ""
	if d.Database == 0 && len(recorded.History().Sizes) == 0 {
		// No member has run on restored data yet. It did not grow under the previous quota, so it may need more.
		if d.Database = life.RestoredSize(); !state.FitsQuota(d.Database, max(d.Kept, d.Configured)) {
			d.Kept = max(d.Kept, min(d.Database/2*3>>20<<20, largestQuota(c.Settings().VolumeBudget())))
		}
	}
	if d.Kept <= d.Configured || !mayChange && state.FitsQuota(d.Database, d.Configured) {
		return state.DeferredQuota{}
	}
	*c = c.KeepingQuota(d.Kept, held.Workloads)
	return d
}
