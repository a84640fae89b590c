package manager

import (
	"context"
	"sync/atomic"
	"time"

	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// priorityOfNew is that of a new cluster's first round. Those of other clusters have 0.
const priorityOfNew = -1

// beginsEvery is how soon one new cluster more begins although others want rounds: if many of those go wrong, there is always one that does.
const beginsEvery = time.Second

// newcomers are new clusters that have yet to begin.
type newcomers struct{ waiting atomic.Int64 }

// beginLast starts the first round of a new cluster when no other one wants a round, or when it is its turn. So the first of a thousand that are made at once are
// soon done, and the operator has few in motion at a time, which take several times the memory of settled ones.
func (n *newcomers) beginLast(_ context.Context, made event.CreateEvent, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) {
	cluster, priority := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(made.Object)}, priorityOfNew
	if made.IsInInitialList {
		priority = handler.LowPriority
	} else {
		time.AfterFunc(time.Duration(n.waiting.Add(1))*beginsEvery, func() {
			n.waiting.Add(-1)
			queue.Add(cluster)
		})
	}
	if ordered, is := queue.(priorityqueue.PriorityQueue[ctrl.Request]); is {
		ordered.AddWithOpts(priorityqueue.AddOpts{Priority: &priority}, cluster)
	}
}
