package controller

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
)

// manyClusters is how many settled clusters there are before the operator watches no member of those that rest for long, and asks only their leaders: each open
// connection takes some 90 KB. Kubernetes reports members that fail their readiness probes, and lost nodes. The operator notices other failures when it asks again.
const manyClusters = 100

// resting remembers the clusters that have settled. Until something happens to one, only its members are asked how they are: to look at all of it takes
// many times as long.
type resting struct {
	// mutex guards the maps. Each look is for the rounds of its cluster, of which there is one at a time.
	mutex sync.Mutex
	// news counts what the operator was told of each cluster, by Kubernetes or by a member.
	news  map[client.ObjectKey]uint64
	looks map[client.ObjectKey]*lookedAt
}

// lookedAt is the last look at all of a cluster after which nothing was left to do.
type lookedAt struct {
	decision.Rest
	// counts is whether nothing is known to have happened since.
	counts bool
	// version and generation are those of the EtcdCluster, and news is how much there had been when the look began.
	version    string
	generation int64
	news       uint64
	// asked are the members that are asked until then.
	asked []etcd.Endpoint
	// next is how soon to ask the members again.
	next time.Duration
}

// note notes that there is news of a cluster. The caches show it already.
func (r *resting) note(cluster client.ObjectKey) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.news == nil {
		r.news = map[client.ObjectKey]uint64{}
	}
	r.news[cluster]++
}

// noting notes the clusters that a handler starts rounds of.
func (r *resting) noting(clusters handler.MapFunc) handler.MapFunc {
	return func(ctx context.Context, object client.Object) []reconcile.Request {
		requests := clusters(ctx, object)
		for _, request := range requests {
			r.note(request.NamespacedName)
		}
		return requests
	}
}

// heard is how much news there has been of a cluster. A round asks for it before it reads the caches.
func (r *resting) heard(cluster client.ObjectKey) uint64 {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	return r.news[cluster]
}

// lasts is whether a cluster is still at rest, and how soon to ask again. If not, all of it has to be looked at.
func (r *resting) lasts(ctx context.Context, cluster *v1alpha1.EtcdCluster, by *observe.Observer) (next time.Duration, lasts bool) {
	name := client.ObjectKeyFromObject(cluster)
	r.mutex.Lock()
	look := r.looks[name]
	known := look != nil && look.counts && look.version == cluster.ResourceVersion && look.news == r.news[name]
	r.mutex.Unlock()
	if known && look.Lasts(by.Now(), by.Etcd.Statuses(ctx, look.asked)) {
		return look.next, true
	}
	if look != nil {
		look.counts = false
	}
	return 0, false
}

// remember keeps a look at all of a cluster. news is how much there had been before it. It returns the members that are to be watched from now on, and the
// others, with which there need be no connection until they are asked.
func (r *resting) remember(cluster *v1alpha1.EtcdCluster, observed observe.Observed, decided decision.Decision, news uint64) (watched, others []etcd.Endpoint) {
	name := client.ObjectKeyFromObject(cluster)
	r.mutex.Lock()
	defer r.mutex.Unlock()
	before := r.looks[name]
	delete(r.looks, name)
	many := len(r.looks) >= manyClusters
	if many && decided.IsLongSilent() && len(observed.Endpoints) > 0 {
		// Each watch would begin a TLS handshake again and again, and wait with it in memory. One is enough to hear when the silence ends.
		return observed.Endpoints[:1], observed.Endpoints[1:]
	}
	if decided.RestsFor == 0 || r.news[name] != news {
		return observed.Endpoints, nil
	}
	if r.looks == nil {
		r.looks = map[client.ObjectKey]*lookedAt{}
	}
	clusters, chance := len(r.looks)+1, rand.Float64() //nolint:gosec // It only spreads looks over time.
	look := &lookedAt{
		Rest: decision.Rest{Since: observed.Now, LookedAt: observed.Now, AtMost: decided.RestsAmong(clusters, chance), Statuses: observed.Etcd.Statuses}, counts: true,
		version: cluster.ResourceVersion, generation: cluster.Generation, news: news, next: decided.AsksAmong(clusters, before != nil && before.WasQuiet(observed.Etcd.Statuses)),
	}
	if before != nil && before.news == news && before.generation == cluster.Generation {
		look.Since = before.Since
	}
	if many {
		look.Statuses = look.Asks()
	}
	for _, endpoint := range observed.Endpoints {
		if slices.ContainsFunc(look.Statuses, func(s state.MemberStatus) bool { return s.Member == endpoint.Member }) {
			endpoint.Credentials = nil // The connection has them since this look. A second copy for each cluster would take much memory.
			endpoint.Serves = true
			look.asked = append(look.asked, endpoint)
		} else {
			others = append(others, endpoint)
		}
	}
	r.looks[name] = look
	if many && look.IsLong() {
		return nil, observed.Endpoints
	}
	return look.asked, others
}

// forget drops what is remembered of a cluster that is gone.
func (r *resting) forget(cluster client.ObjectKey) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	delete(r.news, cluster)
	delete(r.looks, cluster)
}
