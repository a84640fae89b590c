package archive

import (
	"io"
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
		r.stream = stream.Open(t.Context(), &r.starting, etcdtest.Connect(t, "http://"+loopback.FreeAddress(t)), 1, stream.Limited)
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

// The cluster may have been set back while no stream was open.
func TestOpen_RereadsThePositionUnlessTheArchiveIsCurrent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		end    func(*run)
		answer answer
		reread bool
	}{
		"current":         {end: (*run).reopenSoon, answer: answer{revision: 7}},
		"lagging":         {end: (*run).reopenSoon, answer: answer{revision: 8}, reread: true},
		"a failed query":  {end: (*run).reopenSoon, answer: answer{err: io.EOF}, reread: true},
		"a failed stream": {end: func(r *run) { r.reopenLater(io.EOF) }, answer: answer{revision: 7}, reread: true},
	} {
		a, err := New(nil, nil, Options{})
		if err != nil {
			t.Fatal(err)
		}
		a.client = etcdtest.Connect(t, "http://"+loopback.FreeAddress(t))
		r := &run{a: a, work: t.Context(), receiver: receiver{position: position{revision: 7, shape: "known"}}}
		r.open()
		r.verified = true
		c.end(r)
		if err := r.takeAnswer(c.answer); err != nil {
			t.Fatal(err)
		}
		if r.open(); r.verified == c.reread {
			t.Errorf("%s: the new stream starts with verified=%t", name, r.verified)
		}
	}
}
