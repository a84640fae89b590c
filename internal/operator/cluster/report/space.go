package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

const (
	// fillingFrom is from what percentage of its quota on a database counts as filling, fillingUntil from which one it does no more.
	fillingFrom  = 80
	fillingUntil = 75
	// growthSpan is how far the two sizes are apart from which growth follows; less than briefGrowth says nothing.
	growthSpan  = 12 * time.Hour
	briefGrowth = 10 * time.Minute
	// farAway is when a full database is no news yet.
	farAway = 365 * 24 * time.Hour
)

// spaceAvailable tells in time that a database fills: at its quota etcd refuses writes. It has no type if nobody knows.
func spaceAvailable(v *state.View, p plan.Plan, largest []v1alpha1.KeyPrefix) reporting.Condition {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionSpaceAvailable)
	m, percent := fullest(v)
	if small := volumeProblem(v); !small.IsZero() && v.RaisedAlarm() != state.AlarmNoSpace && percent < fillingFrom {
		return reporting.Condition{Type: v1alpha1.ConditionSpaceAvailable, Status: reporting.False, Reason: small.Reason, Message: small.Message + lowerQuotaNotice(v)}
	}
	if m == nil {
		return before
	}
	c := quotaCondition(v, p, before, largest)
	c.Message = strings.TrimSuffix(c.Message, lowerQuotaNotice(v)) + lowerQuotaNotice(v)
	return c
}

// quotaCondition compares the fullest database with its quota.
func quotaCondition(v *state.View, p plan.Plan, before reporting.Condition, largest []v1alpha1.KeyPrefix) reporting.Condition {
	m, percent := fullest(v)
	from := fillingFrom
	if before.Status == reporting.False {
		from = fillingUntil
	}
	c := reporting.Condition{Type: v1alpha1.ConditionSpaceAvailable, Status: reporting.False, Reason: v1alpha1.ReasonDatabaseFilling}
	switch full := v.RaisedAlarm() == state.AlarmNoSpace; {
	case full:
		c.Reason, c.Message = v1alpha1.ReasonDatabaseFull, fmt.Sprintf("A database has reached its quota of %d MiB, so etcd rejects writes", plan.Quota(v)>>20)
	case percent >= from:
		c.Message = fmt.Sprintf("The database of member %s is at %d%% of its %d MiB quota, at which etcd rejects writes", m.Name, shownPercent(m), m.Pod.Quota>>20)
		if at := fullAt(v, m); !at.IsZero() {
			c.Message += fmt.Sprintf(" (expected on %s)", at.UTC().Format(time.DateOnly))
		}
	case before.Reason == v1alpha1.ReasonDatabaseFilling && lacksSize(v):
		return before // The database that fills may be one of which nobody hears.
	default:
		c.Status, c.Reason, c.Message = reporting.True, v1alpha1.ReasonEnoughSpace, fmt.Sprintf("All databases are below %d%% of their quota", fillingFrom)
	}
	if c.Status == reporting.False && p.Progress.Reason != v1alpha1.ReasonDefragmenting {
		c.Message += "; " + howToGetSpace(v, m)
	}
	if c.Status == reporting.False && len(largest) > 0 {
		c.Message += "; largest key prefixes: " + nameLargest(largest)
	}
	if spec := v.Cluster.Spec.Maintenance; spec.Compaction == "" && !spec.EtcdCompacts && plan.CompactionMode(v) == v1alpha1.CompactionDisabled {
		c.Message += "; the key history is not compacted: set spec.maintenance.compaction.mode to Periodic"
	}
	if spec := v.Cluster.Spec.Maintenance; c.Status == reporting.False && spec.ArchiveBehind && plan.CompactionMode(v) == v1alpha1.CompactionPeriodic {
		c.Message += "; compaction is waiting for the continuous archive (see the Archived condition) until the database is almost full"
	}
	return c
}

// deferredQuota reports a configured quota that members do not get. It stays out of a planned stop, which would then count as an outage.
func deferredQuota(v *state.View, p plan.Plan) reporting.Problem {
	if !v.Etcd.List.Known || p.FixedPhase == v1alpha1.PhaseRestoring || p.Progress.Reason == v1alpha1.ReasonWakingUp {
		return reporting.Problem{}
	}
	return v.Cluster.Spec.Maintenance.DeferredQuota.Problem(v.Commands())
}

// fullest is the member whose database is nearest to its quota, with the percentage of that; nil if none is known.
func fullest(v *state.View) (fullest *state.MemberView, percent int) {
	for _, m := range v.ClusterMembers {
		if !m.Status.Answered || m.Pod.Quota <= 0 {
			continue
		}
		if taken := int(m.Status.DBSize * 100 / m.Pod.Quota); fullest == nil || taken > percent {
			fullest, percent = m, taken
		}
	}
	return fullest, percent
}

// shownPercent is the share of the quota by the rounded size in the status, from which other tools compute it.
func shownPercent(m *state.MemberView) int64 {
	return state.RoundUp(m.Status.DBSize) * 100 / m.Pod.Quota
}

// lacksSize is whether it is not known of every member how full its database is.
func lacksSize(v *state.View) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return !m.Status.Answered || m.Pod.Quota <= 0 })
}

// howToGetSpace is what helps most.
func howToGetSpace(v *state.View, m *state.MemberView) string {
	free, quota := m.Status.DBSize-m.Status.DBSizeInUse, v.Cluster.Spec.Maintenance.Quota
	switch restore, failure := v.Cluster.Spec.PinnedFor, defragmentationFailure(v.Cluster.Recorded.Members); {
	case free >= m.Status.DBSize/3 && restore != "":
		return fmt.Sprintf("it is mostly free pages, but defragmentation has to wait for EtcdRestore %s. When it is Restored, run: %s",
			restore, kubectl.Namespace(v.Cluster.Namespace).ConfirmRestore(restore))
	case free >= m.Status.DBSize/3 && v.Cluster.Spec.InMemory && advisory.SafeDefragmentPatch(m.Status.Version) != "":
		return "it is mostly free pages, but etcdctl defrag is unsafe with this version: update spec.version first"
	case free >= m.Status.DBSize/3 && v.Cluster.Spec.InMemory:
		return "it is mostly free pages, but in-memory members cannot restart to defragment: run etcdctl defrag in one pod at a time"
	case free >= m.Status.DBSize/3 && plan.LacksRoom(v, m):
		return "it is mostly free pages, but the volume lacks free space to defragment: increase spec.storage.size"
	case free >= m.Status.DBSize/3 && failure != "":
		return "it is mostly free pages, but " + failure
	case free >= m.Status.DBSize/3:
		return "it is mostly free pages: set spec.maintenance.defragmentation, or run " + v.Commands().Defrag()
	case quota > m.Pod.Quota:
		return fmt.Sprintf("members get a quota of %d MiB at their next restart: run %s", quota>>20, v.Commands().Restart())
	}
	budget := sizing.For(v.Cluster.Spec.Maintenance.Volumes)
	more := state.SizeAdvice(budget, m.Pod.Quota)
	if v.Cluster.Spec.Maintenance.QuotaConfigured || m.Pod.Quota >= sizing.MaxQuota {
		more = "increase quota-backend-bytes in spec.config"
	}
	return fmt.Sprintf("%s, or find unneeded keys with %s, delete them, and run %s && %s", more, v.Commands().Usage(), v.Commands().Compact(), v.Commands().Defrag())
}

func nameLargest(largest []v1alpha1.KeyPrefix) string {
	var names []string
	for _, p := range largest {
		names = append(names, fmt.Sprintf("%s (%d keys, %s)", p.Prefix, p.Keys, human.Size(p.Size.Value())))
	}
	return strings.Join(names, ", ")
}

// largestDatabase is the size of the largest database that a member reports, in steps as the status has them.
func largestDatabase(v *state.View) (largest int64) {
	for _, m := range v.ClusterMembers {
		largest = max(largest, state.RoundUp(m.Status.DBSize))
	}
	return largest
}

// growth is what there is to remember of earlier sizes: one of the last hours, and one before that. A database that has become much smaller begins
// anew.
func growth(v *state.View) []v1alpha1.DatabaseSize {
	size, before := largestDatabase(v), v.Cluster.Recorded.History().Sizes
	if size == 0 {
		return before
	}
	present := v1alpha1.DatabaseSize{At: metav1.NewTime(v.Now), DBSize: *reporting.InBytes(size)}
	switch {
	case len(before) != 2, v.Now.Before(before[1].At.Time), size < before[1].DBSize.Value()/4*3:
		return []v1alpha1.DatabaseSize{present, present}
	case v.Now.Sub(before[1].At.Time) >= growthSpan && size != before[1].DBSize.Value():
		return []v1alpha1.DatabaseSize{before[1], present}
	}
	return before
}

// fullAt is when a database reaches its quota if it goes on growing as in the last hours, or as before if that was faster. It is zero if that is far
// away. While the database does not grow it stays the same, so that the status rests.
func fullAt(v *state.View, m *state.MemberView) time.Time {
	size, at, perSecond := largestDatabase(v), v.Now, 0.0
	if size == reporting.ValueOf(largestSize(v.Cluster.Recorded.Members)) {
		at = reporting.TimeOf(v.Cluster.Recorded.MeasuredAt)
	}
	for _, then := range v.Cluster.Recorded.History().Sizes {
		if passed := at.Sub(then.At.Time); !then.At.IsZero() && passed >= briefGrowth {
			perSecond = max(perSecond, float64(size-then.DBSize.Value())/passed.Seconds())
		}
	}
	left := max(0, float64(m.Pod.Quota-m.Status.DBSize))
	if perSecond <= 0 || left/perSecond > farAway.Seconds() {
		return time.Time{}
	}
	return at.Add(time.Duration(left / perSecond * float64(time.Second)))
}
