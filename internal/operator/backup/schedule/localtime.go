package schedule

import (
	"time"

	"github.com/robfig/cron/v3"
)

// everyHour is set in a field of a schedule that is a star.
const everyHour = 1 << 63

// searched is how far ahead a schedule is searched for its next time, as the library does.
const searched = 5 * 366 * 24 * time.Hour

// localTime is a schedule in the time of a place. When clocks go forward there, an hour does not exist: what was due in it is due when clocks have
// changed. When they go back, an hour comes twice: what is due in it is due once. So does cron(8). Otherwise a nightly run would be left out, and a
// weekly one leave two weeks.
type localTime struct {
	*cron.SpecSchedule
	// hands is the same schedule by the hands of a clock that never jumps.
	hands cron.SpecSchedule
}

// inLocalTime is a schedule that leaves nothing out. One that is due every hour has no need of that.
func inLocalTime(parsed cron.Schedule) cron.Schedule {
	spec, is := parsed.(*cron.SpecSchedule)
	if !is || spec.Hour&everyHour != 0 {
		return parsed
	}
	hands := *spec
	hands.Location = time.UTC
	return localTime{spec, hands}
}

// Next implements cron.Schedule.
func (l localTime) Next(after time.Time) time.Time {
	next := l.SpecSchedule.Next(after)
	for !next.IsZero() && l.repeats(next) {
		next = l.SpecSchedule.Next(next)
	}
	end := next
	if next.IsZero() {
		end = after.Add(searched)
	}
	for _, change := after.In(l.Location).ZoneBounds(); !change.IsZero() && change.Before(end); _, change = change.ZoneBounds() {
		leaves, lands := readings(change)
		if lands.After(leaves) && l.hands.Next(leaves.Add(-time.Second)).Before(lands) {
			return change.In(after.Location())
		}
	}
	return next
}

// repeats is whether a clock has shown the same time before it was put back.
func (l localTime) repeats(at time.Time) bool {
	change, _ := at.In(l.Location).ZoneBounds()
	if change.IsZero() {
		return false
	}
	leaves, lands := readings(change)
	return at.Sub(change) < leaves.Sub(lands)
}

// readings are what a clock shows right before it is changed, and after that, as times of UTC.
func readings(change time.Time) (before, after time.Time) {
	reading := func(at time.Time) time.Time {
		_, east := at.Zone()
		return change.UTC().Add(time.Duration(east) * time.Second)
	}
	return reading(change.Add(-time.Second)), reading(change)
}
