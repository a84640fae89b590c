// Package requeue decides when a cluster is reconciled next, if no event comes first. [NeedOf] derives what a cluster needs
// from its plan, and [Next] combines that with the result of its steps and the size of the fleet. It does no I/O.
package requeue

import (
	"time"
)

// Intervals that depend only on the cluster.
const (
	unwatched = 20 * time.Millisecond // after a step that causes no event
	busy      = time.Second           // during a change
	blocked   = 5 * time.Second       // with a problem, or while a user has to act
	settled   = 15 * time.Second
	// A cluster that has been unreachable for unreachableAfter is polled less and less often, up to unreachable.
	unreachableAfter, unreachable = 2 * time.Minute, time.Minute
	// maxRetry limits the backoff of a postponed step.
	maxRetry = 10 * time.Second
	// deadlineLead is the time between a deadline and the reconcile before it, which waits for the lost member to time out.
	deadlineLead = 5 * time.Second
	// An idle cluster gets a full reconcile after longIdle, because Secrets are not watched. With users, or with a certificate
	// that expires within expiryHorizon, it gets one after shortIdle.
	longIdle, shortIdle, expiryHorizon = 2 * time.Minute, 30 * time.Second, time.Hour
)

// Intervals that grow with the fleet.
var (
	fullReconcile = Scaled{PerCluster: 600 * time.Millisecond, Max: 10 * time.Minute}
	statusQuery   = Scaled{PerCluster: 60 * time.Millisecond, Max: time.Minute}
	// Figures is for status writes that only update sizes and revisions.
	Figures = Scaled{Min: time.Minute, PerCluster: 600 * time.Millisecond, Max: 10 * time.Minute}
	// Metrics is for reading the metrics of a cluster that is written to. Min applies with a problem, and Max without writes.
	Metrics = Scaled{Min: blocked, PerCluster: 300 * time.Millisecond, Max: 5 * time.Minute, Step: time.Second}
)

// Scaled is an interval that is proportional to the number of clusters.
type Scaled struct{ Min, PerCluster, Max, Step time.Duration }

// For returns the interval in a fleet of that size.
func (s Scaled) For(fleetSize int) time.Duration {
	return min(max(time.Duration(fleetSize)*s.PerCluster, s.Min), s.Max).Truncate(s.Step)
}
