package controller

import (
	"context"
	"sync"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
)

// waitingRounds is how many rounds may wait for members, for each that may work at the same time. Those of clusters that do not answer wait for seconds.
const waitingRounds = 16

// places are those of the rounds that work at the same time. While one waits for members, another one has its place.
type places chan struct{}

func (p places) take()  { p <- struct{}{} }
func (p places) leave() { <-p }

// placedQueue hands out the next round only when there is a place for it. Otherwise all workers would take rounds out of the queue and then wait for a place: the
// queue's priorities would count for little, and a hundred rounds would be half done at a time, each with its objects and connections in memory.
type placedQueue struct {
	priorityqueue.PriorityQueue[reconcile.Request]
	places places
	// entrance lets one worker at a time wait for a place, so rounds that come back from their members wait for one new round at most.
	entrance sync.Mutex
}

// newQueue makes the queue of a controller whose rounds need these places.
func (p places) newQueue(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workqueue.TypedRateLimitingInterface[reconcile.Request] {
	return &placedQueue{places: p, PriorityQueue: priorityqueue.New(name, func(o *priorityqueue.Opts[reconcile.Request]) { o.RateLimiter = limiter })}
}

// GetWithPriority implements priorityqueue.PriorityQueue.
func (q *placedQueue) GetWithPriority() (cluster reconcile.Request, priority int, shutDown bool) {
	q.entrance.Lock()
	defer q.entrance.Unlock()
	q.places.take()
	q.places.leave() // The queue may stay empty for long, and other rounds need the place meanwhile.
	if cluster, priority, shutDown = q.PriorityQueue.GetWithPriority(); !shutDown {
		q.places.take()
	}
	return cluster, priority, shutDown
}

// Done implements priorityqueue.PriorityQueue.
func (q *placedQueue) Done(cluster reconcile.Request) {
	q.PriorityQueue.Done(cluster)
	q.places.leave()
}

// leavesPlace asks members what they may not answer for long, and leaves the place of the round to others meanwhile.
// Hashes are asked for in the background, see [observe.Hashing], where there is no place to leave.
type leavesPlace struct {
	observe.Etcd
	places places
}

// actsWithoutPlace does the same for steps, which look again before they take something away.
type actsWithoutPlace struct {
	act.Etcd
	places places
}

// Observe implements observe.Etcd.
func (l leavesPlace) Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd {
	l.places.leave()
	defer l.places.take()
	return l.Etcd.Observe(ctx, endpoints)
}

// Statuses implements observe.Etcd.
func (l leavesPlace) Statuses(ctx context.Context, endpoints []etcd.Endpoint) []state.MemberStatus {
	l.places.leave()
	defer l.places.take()
	return l.Etcd.Statuses(ctx, endpoints)
}

// Observe implements act.Etcd.
func (a actsWithoutPlace) Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd {
	a.places.leave()
	defer a.places.take()
	return a.Etcd.Observe(ctx, endpoints)
}
