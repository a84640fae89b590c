package agent

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// storeProgress counts the work of a listing or a deletion.
type storeProgress struct {
	mutex    sync.Mutex
	activity string
	// total is 0 if it is unknown.
	done, total int
}

func (p *storeProgress) begin(activity string, total int) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.activity, p.done, p.total = activity, 0, total
}

func (p *storeProgress) add() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.done++
}

func (p *storeProgress) String() string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.total == 0 {
		return fmt.Sprintf("%s: %d", p.activity, p.done)
	}
	return fmt.Sprintf("%s: %d of %d", p.activity, p.done, p.total)
}

// print writes a line every second until stop is called.
func (p *storeProgress) print(ctx context.Context, out io.Writer) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var printing sync.WaitGroup
	printing.Go(func() {
		for timeutil.Sleep(ctx, time.Second) == nil {
			fmt.Fprintf(out, "%s%s\n", task.ProgressPrefix, p)
		}
	})
	return func() {
		cancel()
		printing.Wait()
	}
}

// countedReads is a store that adds each read to a progress.
type countedReads struct {
	objectstore.Store
	progress *storeProgress
}

// Get implements [objectstore.Store].
func (s countedReads) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	defer s.progress.add()
	return s.Store.Get(ctx, name, offset)
}
