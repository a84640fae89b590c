package stream

import (
	"math"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
)

// etcd buffers what is written while a reader holds up its watch, and loads the rest at once when the reader continues. A reader
// may therefore block for maxBlocked, or for as long as clients need to write blockedBytes.
const maxBlocked, blockedBytes = 2 * time.Second, 8 << 20

// backpressure tracks by how much a reader is slower than its watch.
type backpressure struct {
	// backlogEnd is the last revision that was written before the watch. Those arrive faster than clients write.
	backlogEnd int64
	// blocked is the time that the watch has waited for the reader, less the time that the reader has waited for the watch.
	blocked time.Duration
	// rate is the bytes of values per second, averaged over about a second.
	rate                    float64
	receivedAt, deliveredAt time.Time
}

// received returns how long the reader may take to accept a response.
func (p *backpressure) received(now time.Time, response *etcdserverpb.WatchResponse) time.Duration {
	p.rate *= math.Exp(-now.Sub(p.receivedAt).Seconds())
	for _, event := range response.Events {
		if event.Kv.ModRevision > p.backlogEnd {
			p.rate += float64(len(event.Kv.Value))
		}
	}
	p.blocked, p.receivedAt = max(p.blocked-now.Sub(p.deliveredAt), 0), now
	return time.Duration(min(float64(maxBlocked), float64(time.Second)*blockedBytes/max(p.rate, 1))) - p.blocked
}

// delivered records that the reader has accepted the last response.
func (p *backpressure) delivered(now time.Time) {
	p.blocked, p.deliveredAt = p.blocked+now.Sub(p.receivedAt), now
}
