package schedule

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab"
)

// failuresKept is how many of the backups that have failed, or are not what the cluster had, stay for people to see.
const failuresKept = 3

func newestFirst(backups []Backup) []Backup {
	sorted := slices.Clone(backups)
	slices.SortStableFunc(sorted, func(a, b Backup) int { return b.Scheduled.Compare(a.Scheduled) })
	return sorted
}

// earlierPeriod is how long the backups of an earlier EtcdCluster of the name count by themselves, too. Then one of them has no need of a rule.
const earlierPeriod = 30 * 24 * time.Hour

// surplus are the names of the backups that nothing keeps. The rules count all that have the name of the EtcdCluster: those that it keeps for a year
// stay although it was made anew. Those of each EtcdCluster of the name count by themselves as well: one that was lost can only be brought back by
// its own.
func (o Observation) surplus() (names []string) {
	ofAll, latest := map[string]bool{}, latestMade(o.Backups, o.Now)
	for _, name := range o.surplusAmong() {
		ofAll[name] = true
	}
	clusters := map[string][]Backup{o.UID: make([]Backup, 0, len(o.Backups))}
	for _, b := range o.Backups {
		uid := cmp.Or(b.Cluster, o.UID)
		clusters[uid] = append(clusters[uid], b)
	}
	for _, uid := range slices.Sorted(maps.Keys(clusters)) {
		of := o
		of.Backups = clusters[uid]
		if uid != o.UID && latest.Sub(latestMade(of.Backups, o.Now)) > earlierPeriod {
			of.Spec.Retention = Retention{Last: 1}
		}
		names = append(names, slices.DeleteFunc(of.surplusAmong(), func(name string) bool { return !ofAll[name] })...)
	}
	return names
}

// deletedAtOnce is how many backups are deleted at the same time.
const deletedAtOnce = 10

// nextToDelete are those that nothing keeps, the oldest, as far as they are deleted now. Each has an agent of its own that removes its data, and a rule that was
// changed may let go of thousands: their pods would fill all nodes.
func (o Observation) nextToDelete() []string {
	names, room := o.Expired(), deletedAtOnce
	for _, b := range o.Backups {
		if b.Deleting && !b.Stuck {
			room--
		}
	}
	return names[max(0, len(names)-max(0, room)):]
}

// latestMade is when the newest backup was made; now if all are from later. So a backup that is removed for its age is old by two clocks: that of the API server
// has dated the backups, and the operator's may be wrong, too. One that was dated in the future does not count: all others would age, also if no more are made.
func latestMade(backups []Backup, now time.Time) (latest time.Time) {
	for _, b := range backups {
		if b.Made.After(latest) && !b.Made.After(now) {
			latest = b.Made
		}
	}
	if latest.IsZero() {
		return now
	}
	return latest
}

// surplusAmong are those that the rules do not keep if nothing else counts. The newest that is complete, and the newest that was verified, always
// stay. A backup that failed verification does not count towards retention. One that is doubtful stays as long as it would otherwise, but takes the place of none
// that is not.
func (o Observation) surplusAmong() (names []string) {
	good, bad := o.splitByOutcome()
	kept := o.Spec.Retention.keeps(good, o.Spec.TimeZone, o.Now)
	certain := slices.DeleteFunc(slices.Clone(good), func(b Backup) bool { return b.Doubtful })
	for name, keep := range o.Spec.Retention.keeps(certain, o.Spec.TimeZone, o.Now) {
		kept[name] = kept[name] || keep
	}
	// A missing backup replaces no other, but it is not deleted early either: the store may only be mounted or configured wrongly.
	missing := slices.DeleteFunc(slices.Clone(bad), func(b Backup) bool { return !b.Missing })
	for name, keep := range o.Spec.Retention.keeps(newestFirst(slices.Concat(good, missing)), o.Spec.TimeZone, o.Now) {
		kept[name] = kept[name] || keep
	}
	keepFirst(kept, certain, func(Backup) bool { return true })
	keepFirst(kept, good, func(Backup) bool { return true })
	keepFirst(kept, good, func(b Backup) bool { return b.Verified })
	for i, b := range bad {
		// A failure is of interest until a later backup is good, and a while after. Its data in the store may be needed as long as there is nothing else.
		if i < failuresKept || len(good) == 0 && b.Cluster != "" {
			kept[b.Name] = true
		}
	}
	for _, b := range slices.Concat(good, bad) {
		if !kept[b.Name] && !b.Kept && !b.Used {
			names = append(names, b.Name)
		}
	}
	return names
}

// splitByOutcome tells backups that can be restored from those that cannot, the newest first. Those that are being made, or deleted, are neither.
// One that is complete, and waits to be tried out, is not bad.
func (o Observation) splitByOutcome() (good, bad []Backup) {
	good = make([]Backup, 0, len(o.Backups))
	for _, b := range newestFirst(o.Backups) {
		switch {
		case b.Deleting:
		case b.Failed, b.Complete && b.VerificationFailed:
			bad = append(bad, b)
		case b.Complete:
			good = append(good, b)
		}
	}
	return good, bad
}

func keepFirst(kept map[string]bool, backups []Backup, fits func(Backup) bool) {
	if i := slices.IndexFunc(backups, fits); i >= 0 {
		kept[backups[i].Name] = true
	}
}

// keeps are the backups that one of the rules keeps. With no rule all are kept. Ages count from the newest: if none can be made any more, as of a cluster
// that is lost, those from before the loss stay.
func (r Retention) keeps(backups []Backup, zone string, now time.Time) map[string]bool {
	kept, newest := map[string]bool{}, latestMade(backups, now)
	location, err := crontab.Location(Field, zone)
	if err != nil {
		location = time.UTC // The zone was read before.
	}
	periods := []struct {
		count int
		name  func(time.Time) string
	}{
		{r.Daily, func(t time.Time) string { return t.Format(time.DateOnly) }},
		{r.Weekly, func(t time.Time) string { year, week := t.ISOWeek(); return fmt.Sprint(year, " ", week) }},
		{r.Monthly, func(t time.Time) string { return t.Format("2006-01") }},
	}
	for i, b := range backups {
		kept[b.Name] = r == Retention{} || i < r.Last || r.Within > 0 && newest.Sub(b.Made) <= r.Within
	}
	for _, period := range periods {
		seen := map[string]bool{}
		for _, b := range backups {
			if name := period.name(b.Scheduled.In(location)); !seen[name] && len(seen) < period.count {
				seen[name], kept[b.Name] = true, true
			}
		}
	}
	return kept
}
