package stream

import (
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

func TestBackpressure_AllowsLessTimeForMoreBytesAndForASlowReader(t *testing.T) {
	for name, c := range map[string]struct {
		size             int
		blocks, min, max time.Duration
	}{
		"20 KB per second":        {size: 200, min: maxBlocked, max: maxBlocked},
		"50 MB per second":        {size: 500_000, min: 150 * time.Millisecond, max: 200 * time.Millisecond},
		"a reader that keeps up":  {size: 200, blocks: 4 * time.Millisecond, min: maxBlocked, max: maxBlocked},
		"a reader that is slower": {size: 200, blocks: 9 * time.Millisecond, min: -time.Minute},
	} {
		var pressure backpressure
		var limit time.Duration
		response := &etcdserverpb.WatchResponse{Events: []*mvccpb.Event{{Kv: &mvccpb.KeyValue{ModRevision: 1, Value: make([]byte, c.size)}}}}
		for now, n := time.Now(), 0; n < 500; now, n = now.Add(10*time.Millisecond), n+1 {
			limit = pressure.received(now, response)
			pressure.delivered(now.Add(c.blocks))
		}
		if limit < c.min || limit > c.max {
			t.Errorf("%s: got %s, want %s to %s", name, limit, c.min, c.max)
		}
	}
}
