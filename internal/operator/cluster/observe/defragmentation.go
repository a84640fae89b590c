package observe

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// Defragmenter runs the Defragment calls of one cluster in the background, because the cluster has to be reconciled meanwhile.
type Defragmenter struct {
	last atomic.Pointer[state.DefragmentCall]
}

// Start starts a call to a pod, whose database file has the given size. A later observation has the result.
func (d *Defragmenter) Start(ctx context.Context, podUID string, size int64, call func(context.Context) error) {
	running := &state.DefragmentCall{PodUID: podUID, SizeBefore: size, Running: true}
	d.last.Store(running)
	go func() {
		result := state.DefragmentCall{PodUID: podUID, SizeBefore: size, Error: "internal error; see the operator's log"}
		together.Alone("defragmenting a member", func() {
			// The context of a reconcile ends with the operator, not with the reconcile.
			if err := call(ctx); err != nil {
				result.Error = errtext.Line(err)
			} else {
				result.Error = ""
			}
		})
		d.last.CompareAndSwap(running, &result)
	}()
}

// Last returns the last call, which is zero if there was none.
func (d *Defragmenter) Last() state.DefragmentCall {
	if last := d.last.Load(); last != nil {
		return *last
	}
	return state.DefragmentCall{}
}

// loadTime is when a container was first observed to load its database, and how long it has been doing so.
type loadTime struct {
	since    time.Time
	took     time.Duration
	restarts int
}

// timeLoads measures how long the pods that defragment at startup take for that, by a clock that does not jump. A Defragment call on the
// same disk takes about as long.
func (mem *memory) timeLoads(members []state.Member, steady time.Time) {
	var loads map[string]loadTime
	for i := range members {
		pod := &members[i].Pod
		if !pod.Defragments || !pod.Running {
			continue
		}
		load, watched := mem.loads[pod.UID]
		if !watched || load.restarts != pod.Restarts {
			load = loadTime{since: steady, restarts: pod.Restarts}
		}
		if !pod.Started {
			load.took = steady.Sub(load.since)
		}
		if loads == nil {
			loads = map[string]loadTime{}
		}
		loads[pod.UID], pod.LoadDuration = load, load.took
	}
	mem.loads = loads
}

// isDefragmenting reports whether a Defragment call may be blocking a member. Its disk then only looks slow.
func isDefragmenting(o *state.Observation, m state.Member) bool {
	call, _ := o.DefragmentCallOf(m)
	return m.Pod.DrainedToDefragment || call.Running
}
