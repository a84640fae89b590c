package past

import (
	"fmt"
	"math"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Hole is a range of revisions that is not archived. They were written between two times, of which a zero one is unknown.
type Hole struct {
	etcdID        string
	First, Last   int64
	after, Before time.Time
	// Replaced reports that a restore replaced the data in that period.
	Replaced bool
}

// holesBetween returns the holes before and between spans, which are in the order of time.
func holesBetween(spans []archive.Span) (holes []Hole) {
	const emptyRevision = 1
	previous, reached := archive.Span{Last: emptyRevision}, map[string]int64{}
	for _, span := range spans {
		last, known := reached[span.EtcdID]
		if !known {
			last = previous.Last
		}
		h := Hole{etcdID: span.EtcdID, First: last + 1, Last: span.First - 1, after: previous.Until, Before: span.From}
		if h.Replaced = previous.EtcdID != "" && previous.EtcdID != span.EtcdID; h.Replaced || h.First <= h.Last {
			holes = append(holes, h)
		}
		if reached[span.EtcdID] = span.Last; known {
			reached[span.EtcdID] = max(last, span.Last)
		}
		if h.Replaced || span.Until.After(previous.Until) {
			previous = span
		}
	}
	return holes
}

// Gap describes the hole for users.
func (h Hole) Gap() task.Gap {
	gap := task.Gap{From: h.after, Until: h.Before, Cause: fmt.Sprintf("revisions %d to %d are compacted and not archived", h.First, h.Last)}
	if h.Replaced {
		gap.Cause = "a restore replaced the cluster's data"
	} else if h.Last >= math.MaxInt64-1 {
		gap.Cause = fmt.Sprintf("the store ends at revision %d", h.First-1)
	}
	return gap
}
