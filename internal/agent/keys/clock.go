package keys

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// clockResolution is the interval in which every kube-apiserver renews its Lease, plus the precision of its timestamps.
const clockResolution = 11 * time.Second

// period limits when a revision was written. Both limits are equal if the archive has the time, and earliest is zero if nothing is known.
type period struct{ earliest, latest time.Time }

func (p period) estimated() bool { return !p.earliest.Equal(p.latest) }

func (p period) String() string { return task.DescribeTime(p.earliest, p.estimated()) }

// follows reports whether a change came soon enough after another one to belong to the same command.
func (p period) follows(other period) bool { return p.earliest.Sub(other.earliest) <= burstGap }

// clock estimates the times of revisions that are not archived, from the timestamps that kube-apiserver writes into objects.
type clock struct {
	// seen has the first revision with each timestamp, in Unix seconds.
	seen map[int64]int64
	// ticks ascend in both revision and time.
	ticks []tick
	now   time.Time
}

type tick struct {
	revision int64
	at       time.Time
}

func (c *clock) observe(revision int64, at time.Time) {
	if first, known := c.seen[at.Unix()]; !at.IsZero() && (!known || revision < first) {
		c.seen[at.Unix()] = revision
	}
}

// finish must be called between the last observation and the first estimate.
func (c *clock) finish() {
	c.now = time.Now()
	var all []tick
	for second, revision := range c.seen {
		all = append(all, tick{revision, time.Unix(second, 0)})
	}
	slices.SortFunc(all, func(a, b tick) int { return cmp.Compare(a.revision, b.revision) })
	for _, t := range all {
		if n := len(c.ticks); (n == 0 || t.at.After(c.ticks[n-1].at)) && t.at.Before(c.now.Add(time.Minute)) {
			c.ticks = append(c.ticks, t)
		}
	}
}

// periodOf combines the estimate for a revision with what its source has recorded.
func (c *clock) periodOf(revision int64, recorded task.Change) period {
	if !recorded.Time.IsZero() {
		return period{recorded.Time, recorded.Time}
	}
	p := period{recorded.After, cmp.Or(recorded.Before, c.now)}
	next, _ := slices.BinarySearchFunc(c.ticks, revision+1, func(t tick, revision int64) int { return cmp.Compare(t.revision, revision) })
	if next > 0 {
		p.earliest = later(p.earliest, c.ticks[next-1].at)
	}
	if next < len(c.ticks) && c.ticks[next].at.After(p.earliest) && c.ticks[next].at.Before(p.latest) {
		p.latest = c.ticks[next].at.Add(time.Second)
		p.earliest = later(p.earliest, p.latest.Add(-clockResolution))
	}
	return p
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
