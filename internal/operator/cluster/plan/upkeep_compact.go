package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const (
	// usualRetention is for how long history is kept if the spec does not say it. A kube-apiserver needs the last five minutes.
	usualRetention = time.Hour
	// shortestRetention is for how long it is kept if the database fills: clients that have lost their connection can still go on where they were.
	// If little is left, it is urgentRetention: they can start over, and could not write at all otherwise.
	shortestRetention = time.Minute
	urgentRetention   = 10 * time.Second
	// compactAgainAfter is how long after a compaction it is repeated while etcd refuses writes.
	compactAgainAfter = 10 * time.Minute
	// firstRevision is that of a cluster to which nobody has written.
	firstRevision = 1
)

// compact removes the history of keys that is older than the spec asks for. Otherwise a database fills by and by, although the same keys are
// written again and again.
func compact(v *state.View) []state.Action {
	if _, revision := nextHistory(v); revision > 0 {
		return []state.Action{Compact{Revision: revision, Via: v.Leader().Name}}
	}
	return nil
}

// CompactionMode is whether the operator removes history. Clusters that were made before it did so keep theirs until their owner says otherwise:
// somebody may read it. If etcd has removed it by itself, and is not to any more, nobody else would: members still have that setting when the spec changes.
func CompactionMode(v *state.View) v1alpha1.CompactionMode {
	spec, isNew := v.Cluster.Spec.Maintenance, v.ClusterID == ""
	switch {
	case spec.Compaction != "":
		return spec.Compaction
	case spec.EtcdCompacts:
		return v1alpha1.CompactionDisabled
	case isNew, v.Cluster.Recorded.History().Compaction == v1alpha1.CompactionPeriodic,
		v.Cluster.Recorded.History().Compaction == "" && v.Cluster.CompactsByDefault,
		slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Workload.EtcdCompacts }):
		return v1alpha1.CompactionPeriodic
	}
	return v1alpha1.CompactionDisabled
}

// nextHistory is what there is to remember of the history after this round, and the revision up to which it is removed now; 0 if it is not.
//
// etcd does not say which revision it had at a time. So the operator marks one, removes what is before it when that is old enough, and marks the
// next. Of a cluster to which nobody writes it has nothing to remember.
func nextHistory(v *state.View) (next v1alpha1.MaintenanceStatus, compact int64) {
	next = v.Cluster.Recorded.History()
	next.Compaction = CompactionMode(v)
	if next.Compaction != v1alpha1.CompactionPeriodic || keepsHistory(v) {
		return next, 0
	}
	revision, inUse := v.Leader().Status.Revision, largestInUse(v)
	if next.CompactedRevision > revision {
		// It is a revision of other data: a restore was rolled back, or has kept the revisions of its backup. Beside it all history would seem removed, and the
		// database would fill.
		next.CompactedRevision, next.CompactedAt = 0, nil
	}
	if v.Failure.Step == stepCompact && next.CompactedRevision > 0 {
		// Only this operator knows that it has failed. If it is forgotten, the next compaction makes up for it.
		return next, next.CompactedRevision
	}
	gone := max(next.CompactedRevision, firstRevision)
	switch age := v.Now.Sub(reporting.TimeOf(next.NextRevisionAt)); {
	case next.NextRevision == 0, next.NextRevision > revision, age < 0, next.NextRevision <= gone && revision > next.NextRevision:
		// There is no mark that says anything.
	case next.NextRevision > gone && age >= retention(v, reporting.ValueOf(next.LeastInUse), inUse):
		compact = next.NextRevision
	case v.RaisedAlarm() == state.AlarmNoSpace && revision <= next.CompactedRevision && v.Now.Sub(reporting.TimeOf(next.CompactedAt)) >= compactAgainAfter:
		// The operator may have ended before it was done, and without writes there is no later one that makes up for it.
		compact = next.CompactedRevision
	default:
		if least := reporting.ValueOf(next.LeastInUse) - Quota(v)/20; Quota(v) > 0 && inUse < least {
			next.LeastInUse = reporting.InBytes(inUse)
		}
		return next, 0
	}
	next.NextRevision, next.NextRevisionAt, next.LeastInUse = revision, reporting.TimeTo(v.Now), reporting.InBytes(inUse)
	if compact > 0 {
		next.CompactedRevision, next.CompactedAt = compact, reporting.TimeTo(v.Now)
	}
	return next, compact
}

// keepsHistory is whether no history is removed for now, however old it is.
func keepsHistory(v *state.View) bool {
	spec, leader := v.Cluster.Spec, v.Leader()
	switch {
	case leader == nil, !v.Etcd.List.Known, leader.Status.Revision <= 0, doubtsData(v):
		return true
	case spec.Maintenance.ArchiveBehind:
		return !isAlmostFull(v)
	}
	// An earlier operator may have written what the status says of the archive, and another clock the time of the mark.
	return !v.WatchedSince.IsZero() && v.Now.Sub(v.WatchedSince) < archiveLag(v)
}

// archiveLag returns how old the marked revision must be to count as archived. It is 0 once the archiver has confirmed that revision.
func archiveLag(v *state.View) time.Duration {
	spec, marked, leader := v.Cluster.Spec.Maintenance, v.Cluster.Recorded.History().NextRevision, v.Leader()
	if marked > 0 && marked <= spec.ArchivedRevision && leader != nil && spec.ArchivedRevision <= leader.Status.Revision {
		return 0
	}
	return spec.ArchiveLag
}

// isAlmostFull is whether etcd refuses writes, or is about to. A full database is worse than a gap in the archive, which may be behind for days if its store fails.
func isAlmostFull(v *state.View) bool {
	return v.RaisedAlarm() == state.AlarmNoSpace || Quota(v) > 0 && largestInUse(v)*100 >= Quota(v)*spacePercent
}

// retention is for how long history is kept. It is less if a database is full, or if history fills it.
func retention(v *state.View, least, inUse int64) time.Duration {
	spec := v.Cluster.Spec.Maintenance
	keep := spec.Retention
	if keep <= 0 {
		keep = usualRetention
	}
	filling := historyFills(v, least, inUse) || spec.ArchiveBehind // Then there is all that was kept for it.
	switch {
	case filling && inUse >= Quota(v)/10*7:
		keep = min(keep, urgentRetention)
	case filling, v.RaisedAlarm() == state.AlarmNoSpace:
		keep = min(keep, shortestRetention)
	}
	return max(keep, archiveLag(v))
}

// historyFills is whether half of the quota is in use, and history has come to a tenth of it since there was least.
func historyFills(v *state.View, least, inUse int64) bool {
	quota := Quota(v)
	return quota > 0 && inUse >= quota/2 && inUse-least >= quota/10
}

// CompactsSoon is whether history fills the database, and there is some to remove.
func CompactsSoon(v *state.View) bool {
	history, leader := v.Cluster.Recorded.History(), v.Leader()
	return history.Compaction == v1alpha1.CompactionPeriodic && leader != nil && leader.Status.Revision > history.CompactedRevision &&
		historyFills(v, reporting.ValueOf(history.LeastInUse), largestInUse(v))
}

// HistoryReport is what is remembered after this round. If something kept the history from being removed, that is still to be done.
func HistoryReport(v *state.View, p Plan) v1alpha1.MaintenanceStatus {
	next, compact := nextHistory(v)
	if compact > 0 && !slices.ContainsFunc(p.Actions, func(a state.Action) bool { _, is := a.(Compact); return is }) {
		mode := next.Compaction
		next = v.Cluster.Recorded.History()
		next.Compaction = mode
	}
	return next
}

// largestInUse is how much is in use of the fullest database, in steps as the status has them.
func largestInUse(v *state.View) (largest int64) {
	for _, m := range v.ClusterMembers {
		largest = max(largest, state.RoundUp(m.Status.DBSizeInUse))
	}
	return largest
}

// Quota is the smallest that a member runs with, in bytes; 0 if it is not known.
func Quota(v *state.View) (smallest int64) {
	for _, m := range v.ClusterMembers {
		if has := m.Pod.Quota; has > 0 && (smallest == 0 || has < smallest) {
			smallest = has
		}
	}
	return smallest
}
