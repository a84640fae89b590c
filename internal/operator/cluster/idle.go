package cluster

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// manyClusters is the number of clusters from which the operator closes its connections to the idle ones and queries only their leaders. An open
// connection takes about 90 KB. Kubernetes still reports failed readiness probes and lost nodes.
const manyClusters = 100

// idleState is the last full observation of a cluster after which nothing was left to do. Until something happens, the controller only queries the
// status of the members, which is many times cheaper.
type idleState struct {
	requeue.Rest
	// valid is false once something is known to have happened.
	valid bool
	// version and generation are those of the EtcdCluster, and events the count at the start of the observation.
	version    string
	generation int64
	events     uint64
	// queried are the members that are queried, once per interval.
	queried  []etcd.Endpoint
	interval time.Duration
	// queriesAll reports that all members are queried, so that their disks can be compared.
	queriesAll bool
	// watchesDisks reports that the interval was shortened for that.
	watchesDisks bool
}

func (r *Reconciler) setIdle(mem *history, idle *idleState) {
	if mem.idle != nil {
		r.idleClusters.Add(-1)
	}
	if mem.idle = idle; idle != nil {
		r.idleClusters.Add(1)
	}
}

// staysIdle reports whether a cluster needs no full observation.
func (r *Reconciler) staysIdle(ctx context.Context, mem *history, cluster *v1alpha1.EtcdCluster) bool {
	idle := mem.idle
	if idle == nil {
		return false
	}
	if idle.valid = idle.valid && idle.version == cluster.ResourceVersion && idle.events == mem.events.Load(); !idle.valid {
		return false
	}
	statuses := r.Reader.Etcd.Statuses(ctx, idle.queried)
	idle.valid = idle.Lasts(r.Reader.Now(), statuses) && (!idle.queriesAll || r.Reader.DisksUnchanged(ctx, cluster, idle.queried, statuses))
	idle.watchDisks(!idle.WasQuiet(statuses))
	return idle.valid
}

// watchDisks shortens the interval of a cluster that is written to, so that a slow disk is noticed in time.
func (idle *idleState) watchDisks(written bool) {
	if written && idle.queriesAll && len(idle.queried) > 1 {
		idle.interval, idle.watchesDisks = min(idle.interval, requeue.Metrics.For(idle.FleetSize)), true
	}
}

// updateIdle records whether a cluster is idle after a full observation that began at an event count. It returns the members to watch from now
// on, and the others, whose connections may be closed.
func (r *Reconciler) updateIdle(mem *history, cluster *v1alpha1.EtcdCluster, observed observe.Observed,
	decided decision.Decision, events uint64) (watched, others []etcd.Endpoint) {
	before := mem.idle
	r.setIdle(mem, nil)
	clusters := observed.FleetSize
	many := clusters > manyClusters
	if many && decided.IsUnreachable() && len(observed.Endpoints) > 0 {
		// Each watch would retry its TLS handshake and hold it in memory. One is enough to notice that the cluster is reachable again.
		return observed.Endpoints[:1], observed.Endpoints[1:]
	}
	if decided.RestsFor == 0 || mem.events.Load() != events {
		if active := clusters - 1 - int(r.idleClusters.Load()); active > manyClusters {
			return nil, observed.Endpoints // Their connections would take more memory than the whole idle fleet. They are polled instead.
		}
		return observed.Endpoints, nil
	}
	jitter, statuses := rand.Float64(), observed.Etcd.Statuses //nolint:gosec // It only spreads reconciles over time.
	quiet := before != nil && before.WasQuiet(statuses)
	idle := &idleState{
		Rest: requeue.Rest{
			Since: observed.Now, LookedAt: observed.Now, AtMost: decided.RestsAmong(clusters, jitter), Statuses: statuses,
			Until: decided.WakeAt, FleetSize: observed.FleetSize,
		},
		valid: true, version: cluster.ResourceVersion, generation: cluster.Generation, events: events,
		interval: decided.AsksAmong(clusters, quiet),
	}
	if before != nil && before.events == events && before.generation == cluster.Generation {
		idle.Since = before.Since
	}
	if many {
		idle.Statuses = idle.Asks()
	}
	for _, endpoint := range observed.Endpoints {
		if slices.ContainsFunc(idle.Statuses, func(s state.MemberStatus) bool { return s.Member == endpoint.Member }) {
			endpoint.Credentials = nil // The connection already has them, and a second copy for each cluster takes memory.
			endpoint.Serves = true
			idle.queried = append(idle.queried, endpoint)
		} else {
			others = append(others, endpoint)
		}
	}
	idle.queriesAll = len(others) == 0
	idle.watchDisks(!quiet || slices.ContainsFunc(observed.Etcd.Disks, func(d state.Disk) bool { return d.Progresses }))
	r.setIdle(mem, idle)
	if many && idle.IsLong() {
		return nil, observed.Endpoints
	}
	return idle.queried, others
}
