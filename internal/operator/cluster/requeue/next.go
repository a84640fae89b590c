package requeue

import (
	"cmp"
	"time"
)

// Situation is the state of a cluster at the end of a reconcile.
type Situation struct {
	Need
	Now       time.Time
	FleetSize int
	// Retry is the shortest delay for a step that has been postponed since PostponedSince. It is 0 if none was.
	Retry          time.Duration
	PostponedSince time.Time
	// KeepsFailing reports that a step has failed again, and that no member waits for it.
	KeepsFailing bool
	// DiskInterval is how often the disks of an idle cluster are compared, or 0.
	DiskInterval time.Duration
}

// Next returns the time until the next reconcile, or 0 for none. It is urgent if it prepares or meets a healing deadline.
func Next(s Situation) (after time.Duration, urgent bool) {
	switch after = s.RequeueAfter; {
	case s.Retry > 0:
		after = min(max(s.Now.Sub(cmp.Or(s.PostponedSince, s.Now)).Truncate(time.Second)/5, s.Retry), maxRetry)
	case s.KeepsFailing:
		after = s.Meanwhile
	}
	if s.AwaitsDeadline { // The loss of a zone puts a whole fleet into this state.
		after = max(after, min(statusQuery.For(s.FleetSize), s.Deadline.Sub(s.Now)-deadlineLead))
	}
	after = min(after, cmp.Or(s.DiskInterval, after))
	for _, at := range []time.Time{s.WakeAt, s.Deadline} {
		if !at.IsZero() {
			after = min(after, max(at.Sub(s.Now), time.Millisecond))
		}
	}
	return after, !s.Deadline.IsZero() && s.Deadline.Sub(s.Now.Add(after)) <= deadlineLead
}
