package clients

import (
	"slices"
	"sync"
	"time"
)

// Connection records what one process of a client observes.
type Connection struct {
	// Client is the name of the library or application.
	Client string
	// leasePrefix contains the keys that have its leases. It is empty if it holds none.
	leasePrefix string

	mutex           sync.Mutex
	writes, watches []sample
	failures        []sample
}

type sample struct {
	at   time.Time
	took time.Duration
	text string
}

func (c *Connection) record(to *[]sample, s sample) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	s.at = time.Now()
	*to = append(*to, s)
}

// Observed summarizes a period of a connection.
type Observed struct {
	// WriteGap and WatchGap are the longest times without an acknowledged write and without a watch event. They include the
	// pause between two writes, and are 0 for a client that never writes or never watches.
	WriteGap, WatchGap time.Duration
	// Writes and Events count the acknowledged writes and the watch events.
	Writes, Events int
	P90            time.Duration
	Errors         []string
}

// Since summarizes the period from a point in time until now.
func (c *Connection) Since(began time.Time) (o Observed) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	var latencies []time.Duration
	for _, s := range after(c.writes, began) {
		latencies = append(latencies, s.took)
	}
	if slices.Sort(latencies); len(latencies) > 0 {
		o.P90 = latencies[len(latencies)*9/10]
	}
	for _, s := range after(c.failures, began) {
		o.Errors = append(o.Errors, s.text)
	}
	o.Writes, o.Events = len(latencies), len(after(c.watches, began))
	o.WriteGap, o.WatchGap = longestGap(c.writes, began), longestGap(c.watches, began)
	return o
}

func after(samples []sample, began time.Time) []sample {
	first, _ := slices.BinarySearchFunc(samples, began, func(s sample, t time.Time) int { return s.at.Compare(t) })
	return samples[first:]
}

func longestGap(samples []sample, last time.Time) (longest time.Duration) {
	if len(samples) == 0 {
		return 0
	}
	for _, s := range after(samples, last) {
		longest, last = max(longest, s.at.Sub(last)), s.at
	}
	return max(longest, time.Since(last))
}
