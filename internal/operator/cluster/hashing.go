package cluster

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// hashesAwaited is for how long a round waits for members that hash their data. Those that have little are done by then.
const hashesAwaited = time.Second

// ErrHashing says that nobody knows yet whether members hold the same data.
var ErrHashing = errors.New("the members are still hashing their data")

// Hashing compares the data of one cluster's members in the background. A member reads its whole database for that, which can take minutes, and
// the cluster has to be reconciled meanwhile.
type Hashing struct {
	// Done, if set, is called when a comparison ends that no reconcile waits for any more.
	Done func()

	// cancel stops the running comparison; nil if there is none.
	cancel atomic.Pointer[context.CancelFunc]
	// forPlan is the result of the last comparison of the reader, and forStep the result for the executor.
	forPlan atomic.Pointer[comparison]
	forStep atomic.Pointer[hashed]
}

// Begin starts a comparison unless one is running, waits briefly, and reports whether it has ended. The function has to store its result where
// a later reconcile finds it.
func (h *Hashing) Begin(ctx context.Context, compare func(context.Context)) (ended bool) {
	ctx, cancel := context.WithCancel(ctx) // The context of a reconcile ends with the operator, not with the reconcile.
	if !h.cancel.CompareAndSwap(nil, &cancel) {
		cancel()
		return false
	}
	began, done := time.Now(), make(chan struct{})
	go func() {
		defer cancel()
		compared := together.Alone("comparing the data of members", func() { compare(ctx) })
		h.cancel.Store(nil)
		if !compared {
			return // It has panicked, so the result stays unknown.
		}
		close(done)
		if h.Done != nil && ctx.Err() == nil && time.Since(began) >= hashesAwaited {
			h.Done()
		}
	}()
	select {
	case <-done:
		return true
	case <-time.After(hashesAwaited):
		return false
	}
}

// stop cancels the running comparison.
func (h *Hashing) stop() {
	if cancel := h.cancel.Load(); cancel != nil {
		(*cancel)()
	}
}
