package observe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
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

	// current is the running comparison; nil if there is none.
	current atomic.Pointer[runningComparison]
	// forPlan is the result of the last comparison of the reader, and forStep the result for the executor.
	forPlan atomic.Pointer[comparison]
	forStep atomic.Pointer[Hashed]
}

type runningComparison struct {
	pods   ComparedPods
	cancel context.CancelCauseFunc
}

// errInterrupted ends a comparison whose member has stopped. A request to a deleted pod would only time out.
var errInterrupted = errors.New("the comparison was interrupted")

func (h *Hashing) running() bool { return h != nil && h.current.Load() != nil }

// Begin starts a comparison unless one is running, waits briefly, and reports whether it has ended. The function has to store its result where
// a later reconcile finds it.
func (h *Hashing) Begin(ctx context.Context, pods ComparedPods, compare func(context.Context)) (ended bool) {
	// The context of a reconcile ends with the operator, not with the reconcile.
	ctx, cancel := context.WithCancelCause(ctx)
	if !h.current.CompareAndSwap(nil, &runningComparison{pods: pods, cancel: cancel}) {
		cancel(nil)
		return false
	}
	began, done := time.Now(), make(chan struct{})
	go func() {
		defer cancel(nil)
		compared := together.Alone("comparing the data of members", func() { compare(ctx) })
		h.current.Store(nil)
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
	if running := h.current.Load(); running != nil {
		running.cancel(nil)
	}
}

// interrupt cancels the running comparison if one of its members has stopped.
func (h *Hashing) interrupt(o state.Observation) {
	running := h.current.Load()
	if running == nil {
		return
	}
	if member := cmp.Or(running.pods.evicted(o), running.pods.stopped(o)); member != "" {
		running.cancel(fmt.Errorf("%w: member %s has stopped", errInterrupted, member))
	}
}

// Hashed is what members said of their data.
type Hashed struct {
	// of are the IDs of the members.
	of       string
	Hashes   []state.DataHash
	Revision int64
	Err      error
	at       time.Time
}

// hashesCount is how long a result stays valid that no reconcile has waited for. The next reconcile starts within seconds.
const hashesCount = time.Minute

// ForStep returns the hashes of the members with these IDs. If they take long to compute, it returns [ErrHashing], and a later call gets them.
func (h *Hashing) ForStep(
	ctx context.Context, ids string, pods ComparedPods, revision int64,
	hash func(context.Context) ([]state.DataHash, error),
) Hashed {
	if result, done := h.take(ids); done {
		return result
	}
	h.Begin(ctx, pods, func(ctx context.Context) {
		if hashes, err := hash(ctx); ctx.Err() == nil { // Otherwise the cluster or a member is gone.
			h.forStep.Store(&Hashed{ids, hashes, revision, err, time.Now()})
		}
	})
	if result, done := h.take(ids); done {
		return result
	}
	return Hashed{Err: ErrHashing}
}

// take returns the hashes that the members with these IDs have computed since the last attempt of a step, and forgets them.
func (h *Hashing) take(of string) (Hashed, bool) {
	last := h.forStep.Swap(nil)
	if last == nil {
		return Hashed{}, false
	}
	return *last, last.of == of && time.Since(last.at) < hashesCount
}
