package past

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// clockResolution is the interval in which every kube-apiserver renews its Lease, plus the precision of its timestamps.
const clockResolution = 11 * time.Second

// Period limits when a revision was written. Both limits are equal if the archive has the time, and Earliest is zero if nothing is known.
type Period struct{ Earliest, Latest time.Time }

// Estimated reports whether the time is not known exactly.
func (p Period) Estimated() bool { return !p.Earliest.Equal(p.Latest) }

func (p Period) String() string { return task.DescribeTime(p.Earliest, p.Estimated()) }

// Follows reports whether a change came soon enough after another one to belong to the same command.
func (p Period) Follows(other Period) bool { return p.Earliest.Sub(other.Earliest) <= BurstGap }

// Clock estimates the times of revisions that are not archived, from the timestamps that kube-apiserver writes into objects.
type Clock struct {
	// Seen has the first revision with each timestamp, in Unix seconds.
	Seen map[int64]int64
	// ticks ascend in both revision and time.
	ticks []tick
	now   time.Time
}

type tick struct {
	revision int64
	at       time.Time
}

// Observe records a timestamp that was written at a revision.
func (c *Clock) Observe(revision int64, at time.Time) {
	if first, known := c.Seen[at.Unix()]; !at.IsZero() && (!known || revision < first) {
		c.Seen[at.Unix()] = revision
	}
}

// Finish must be called between the last observation and the first estimate.
func (c *Clock) Finish() {
	c.now = time.Now()
	var all []tick
	for second, revision := range c.Seen {
		all = append(all, tick{revision, time.Unix(second, 0)})
	}
	slices.SortFunc(all, func(a, b tick) int { return cmp.Compare(a.revision, b.revision) })
	for _, t := range all {
		if n := len(c.ticks); (n == 0 || t.at.After(c.ticks[n-1].at)) && t.at.Before(c.now.Add(time.Minute)) {
			c.ticks = append(c.ticks, t)
		}
	}
}

// PeriodOf combines the estimate for a revision with what its source has recorded.
func (c *Clock) PeriodOf(revision int64, recorded task.Change) Period {
	if !recorded.Time.IsZero() {
		return Period{recorded.Time, recorded.Time}
	}
	p := Period{recorded.After, cmp.Or(recorded.Before, c.now)}
	next, _ := slices.BinarySearchFunc(c.ticks, revision+1, func(t tick, revision int64) int { return cmp.Compare(t.revision, revision) })
	if next > 0 {
		p.Earliest = timeutil.Later(p.Earliest, c.ticks[next-1].at)
	}
	if next < len(c.ticks) && c.ticks[next].at.After(p.Earliest) && c.ticks[next].at.Before(p.Latest) {
		p.Latest = c.ticks[next].at.Add(time.Second)
		p.Earliest = timeutil.Later(p.Earliest, p.Latest.Add(-clockResolution))
	}
	return p
}

// BurstGap is the longest pause within a burst. It is longer than [clockResolution].
const BurstGap = 15 * time.Second
