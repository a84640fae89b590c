package archive

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

func TestCheckBacklog_KeepsAWatchThatGainsAfterABurst(t *testing.T) {
	t.Parallel()
	for burst, wantLosing := range map[time.Duration]bool{4 * time.Minute: false, 6 * time.Minute: true} {
		a, err := New(nil, nil, Options{})
		if err != nil {
			t.Fatal(err)
		}
		r := &run{a: a, backlogTracker: backlogTracker{noSnapshot: snapshot.ErrNoScratch}}
		r.stream = stream.Open(t.Context(), &r.starting, etcdtest.Connect(t, "http://"+loopback.FreeAddress(t)), 1)
		start, revision := time.Now(), int64(2*stream.MaxBacklog)
		for elapsed := time.Duration(0); elapsed < 20*time.Minute && !r.losing; elapsed += 5 * time.Second {
			if r.position.revision += 1000; elapsed < burst {
				revision += 20_000
			}
			r.checkBacklog(answer{at: start.Add(elapsed), revision: revision})
		}
		if r.losing != wantLosing {
			t.Errorf("after a burst of %s, losing is %t", burst, r.losing)
		}
	}
}
