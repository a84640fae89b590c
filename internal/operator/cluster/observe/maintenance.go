package observe

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// longestRequest is how much counts of what people write into an annotation.
	longestRequest = 64
	// archiverNoticed is how long it takes at most until the condition says that an archiver has ceased to keep up.
	archiverNoticed = 2 * time.Minute
)

// maintenance is what decides how databases are kept small. next is the cluster as it is to be next.
func maintenance(cluster *v1alpha1.EtcdCluster, next resources.Cluster, now time.Time) state.Maintenance {
	spec, config := cluster.Spec.Maintenance, cluster.Spec.Config
	m := state.Maintenance{
		Compaction: spec.Compaction.Mode, Retention: spec.Compaction.Retention.Duration,
		EtcdCompacts: resources.Compacts(string(config["auto-compaction-retention"])),
		Request:      cluster.Annotations[v1alpha1.AnnotationDefragment], Quota: next.Settings().LargestDatabase(),
		QuotaConfigured: next.Settings().ConfiguredQuota() > 0, Volumes: next.Settings().Budget().Volumes,
		HasBackups: cluster.Spec.Backup != nil || cluster.Status.Backup != nil,
	}
	m.Request = strings.ToValidUTF8(m.Request[:min(len(m.Request), longestRequest)], "")
	if b := cluster.Spec.Backup; b != nil && b.Continuous != nil {
		m.ArchiveBehind = !meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionArchived)
		m.ArchiveLag = task.MostLagIntervals*b.Continuous.FlushInterval.Duration + archiverNoticed
		if archive := cluster.Status.Archive; archive != nil && archive.ClusterID == cluster.Status.ClusterID {
			m.ArchivedRevision = archive.Revision
		}
	}
	general := readWindow(cluster, "spec.maintenance.window", spec.Window, now)
	if policy := spec.Defragmentation; policy != nil {
		window := general
		if policy.Window != nil {
			window = readWindow(cluster, "spec.maintenance.defragmentation.window", policy.Window, now)
		}
		m.FreePercent, m.HasWindow, m.WindowOpen, m.WindowProblem = int(cmp.Or(policy.FreePercent, 50)), window.exists, !window.closed, window.problem
	}
	m.WindowProblem = cmp.Or(general.problem, m.WindowProblem)
	return m
}

// measuredKeys are the keys that take most, as they were at a moment.
type measuredKeys struct {
	at   time.Time
	keys []v1alpha1.KeyPrefix
}

// measureEvery is how often members are asked for the largest keys.
const measureEvery = time.Hour

// mostMeasured is the most data that the operator reads for that. kubectl etcd usage measures larger databases.
const mostMeasured = 64 << 20

// largestKeys are the keys that take most, while the status says that the database fills. A follower is asked, if one answers.
func (r *Reader) largestKeys(ctx context.Context, observed Observed) []v1alpha1.KeyPrefix {
	filling := slices.ContainsFunc(observed.Cluster.Recorded.Conditions, func(c reporting.Condition) bool {
		return c.Type == v1alpha1.ConditionSpaceAvailable && c.Status == reporting.False
	})
	mem := r.memory(observed.Desired.EtcdCluster)
	if !filling || slices.ContainsFunc(observed.Etcd.Statuses, func(s state.MemberStatus) bool { return s.DBSizeInUse > mostMeasured }) {
		mem.largestKeys = measuredKeys{}
		return nil
	}
	last := mem.largestKeys
	if r.Now().Sub(last.at).Abs() < measureEvery {
		return last.keys
	}
	for _, leads := range []bool{false, true} {
		for _, s := range observed.Etcd.Statuses {
			endpoint := slices.IndexFunc(observed.Endpoints, func(e etcd.Endpoint) bool { return e.Member == s.Member })
			if !s.Answered || s.Learner || s.LeaderID == "" || (s.LeaderID == s.ID) != leads || endpoint < 0 {
				continue
			}
			// Without an answer it is asked again in an hour: nothing depends on it.
			keys, err := r.Etcd.LargestPrefixes(ctx, observed.Endpoints[endpoint].Address, observed.Desired.Memory)
			if err != nil {
				keys = last.keys
			}
			mem.largestKeys = measuredKeys{r.Now(), keys}
			return keys
		}
	}
	return last.keys
}
