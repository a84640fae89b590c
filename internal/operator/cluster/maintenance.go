package cluster

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	archiverplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// windowField is the part of the spec that says when members may defragment their databases.
const windowField = "spec.maintenance.defragmentation.window"

const (
	// longestRequest is how much counts of what people write into an annotation.
	longestRequest = 64
	// archiverNoticed is how long it takes at most until the condition says that an archiver has ceased to keep up.
	archiverNoticed = 2 * time.Minute
	// usualWindow is for how long a window is open if the spec does not say it.
	usualWindow = time.Hour
)

// maintenance is what decides how databases are kept small. next is the cluster as it is to be next.
func maintenance(cluster *v1alpha1.EtcdCluster, next resources.Cluster, now time.Time) state.Maintenance {
	spec, config := cluster.Spec.Maintenance, cluster.Spec.Config
	m := state.Maintenance{
		Compaction: state.CompactionMode(spec.Compaction.Mode), Retention: spec.Compaction.Retention.Duration,
		EtcdCompacts: removesHistory(string(config["auto-compaction-retention"])),
		Request:      cluster.Annotations[resources.AnnotationDefragment], Quota: next.LargestDatabase(),
	}
	m.Request = strings.ToValidUTF8(m.Request[:min(len(m.Request), longestRequest)], "")
	if b := cluster.Spec.Backup; b != nil && b.Continuous != nil {
		m.ArchiveBehind = !meta.IsStatusConditionTrue(cluster.Status.Conditions, archiverplan.Archived)
		m.ArchiveLag = task.MostLagIntervals*b.Continuous.FlushInterval.Duration + archiverNoticed
	}
	if policy := spec.Defragmentation; policy != nil {
		m.FreePercent, m.HasWindow = int(cmp.Or(policy.FreePercent, 50)), policy.Window != nil
		m.WindowOpen = !m.HasWindow
		if m.HasWindow {
			m.WindowOpen, m.WindowProblem = windowOpen(*policy.Window, now)
		}
	}
	return m
}

// windowOpen is whether a window is open, or why nobody knows.
func windowOpen(window v1alpha1.MaintenanceWindow, now time.Time) (bool, state.Problem) {
	opens, err := schedule.Parse(windowField, window.Schedule, window.TimeZone)
	if err != nil {
		return false, state.Problem{Reason: state.ReasonWindowInvalid, Message: err.Error()}
	}
	return now.Sub(schedule.Latest(opens, now)) < cmp.Or(window.Duration.Duration, usualWindow), state.Problem{}
}

// removesHistory is whether etcd removes history by itself if it was told to keep it for so long: a number, or a duration.
func removesHistory(retention string) bool {
	if count, err := strconv.Atoi(retention); err == nil {
		return count > 0
	}
	period, err := time.ParseDuration(retention)
	return err == nil && period > 0
}

// quotaOf is etcd's quota by the settings that a pod runs with, in bytes; 0 if they are not known.
func quotaOf(h inventory.Objects, pod corev1.PodSpec) int64 {
	names := inventory.ConfigsOf(pod)
	for i := range h.Configs {
		if quota := resources.QuotaOf(&h.Configs[i]); quota > 0 && slices.Contains(names, h.Configs[i].Name) {
			return quota
		}
	}
	return 0
}

// etcdCompacts is whether etcd removes history by itself by the settings that a pod runs with.
func etcdCompacts(h inventory.Objects, pod corev1.PodSpec) bool {
	names := inventory.ConfigsOf(pod)
	return slices.ContainsFunc(h.Configs, func(c corev1.ConfigMap) bool {
		return slices.Contains(names, c.Name) && removesHistory(resources.RetentionOf(&c))
	})
}

// measuredKeys are the keys that take most, as they were at a moment.
type measuredKeys struct {
	at   time.Time
	keys []state.KeyPrefix
}

// measureEvery is how often members are asked for the largest keys.
const measureEvery = time.Hour

// largestKeys are the keys that take most, while the status says that the database fills. A follower is asked, if one answers.
func (r *Reader) largestKeys(ctx context.Context, observed Observed) []state.KeyPrefix {
	filling := slices.ContainsFunc(observed.Cluster.Recorded.Conditions, func(c state.Condition) bool { return c.Type == state.SpaceAvailable && c.Status == state.False })
	mem := r.memory(observed.Desired.EtcdCluster)
	if !filling {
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
			keys, err := r.Etcd.LargestPrefixes(ctx, observed.Endpoints[endpoint].Address)
			if err != nil {
				keys = last.keys
			}
			mem.largestKeys = measuredKeys{r.Now(), keys}
			return keys
		}
	}
	return last.keys
}
