package archive

import (
	"context"
	"sync"

	"golang.org/x/sync/semaphore"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

const (
	// aheadCount is how many segments are asked for at once: most are small, and a store takes longer to begin its answer than to send it. There may
	// be one for every few seconds of a day.
	aheadCount = 16
	// aheadBytes is how much of them is held in memory, unless a single one is larger.
	aheadBytes = 16 << 20
)

// fetched is a segment that was read.
type fetched struct {
	header  header
	content []byte
	err     error
}

// fetchAll reads the segments of a recovery and has them used in their order. It reads ahead.
func (r Recovery) fetchAll(ctx context.Context, s objectstore.Store, use func(segment, header, []byte) error) error {
	ctx, cancel := context.WithCancel(ctx)
	var fetching sync.WaitGroup
	defer fetching.Wait()
	defer cancel()
	room, answers := semaphore.NewWeighted(aheadBytes), make(chan chan fetched, aheadCount-1)
	fetching.Go(func() {
		defer close(answers)
		for _, seg := range r.segments {
			if room.Acquire(ctx, min(seg.size, aheadBytes)) != nil {
				return
			}
			answer := make(chan fetched, 1)
			fetching.Go(func() {
				h, content, err := fetch(ctx, s, r.Base.Cluster, r.History, seg)
				answer <- fetched{h, content, err}
			})
			select {
			case answers <- answer:
			case <-ctx.Done():
				return
			}
		}
	})
	for _, seg := range r.segments {
		answer, more := <-answers
		if !more {
			return ctx.Err()
		}
		got := <-answer
		if got.err != nil {
			return got.err
		}
		if err := use(seg, got.header, got.content); err != nil {
			return err
		}
		room.Release(min(seg.size, aheadBytes))
	}
	return ctx.Err()
}
