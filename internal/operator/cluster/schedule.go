package cluster

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
)

// deadlinePriority is the queue priority of a reconcile at a healing deadline. Events have 0.
const deadlinePriority = 1

// schedule makes the next reconcile start no later than a deadline, ahead of other clusters, or when the maintenance window opens.
func (r *Reconciler) schedule(mem *memory, result *reconcile.Result, decided decision.Decision) {
	now := r.Reader.Now()
	regular := soonest(decided.PollInterval(result.RequeueAfter, r.Reader.memories.Len(), now), decided.WindowOpensAt, now)
	result.RequeueAfter = soonest(regular, decided.Deadline, now)
	if due := result.RequeueAfter != regular; due {
		result.Priority, mem.prioritized = new(deadlinePriority), true
	} else if mem.prioritized {
		result.Priority, mem.prioritized = new(0), false // A priority lasts until it is changed.
	}
}

// soonest shortens an interval so that it ends no later than a time. A zero time changes nothing.
func soonest(interval time.Duration, at, now time.Time) time.Duration {
	if at.IsZero() {
		return interval
	}
	return min(interval, max(at.Sub(now), time.Millisecond))
}
