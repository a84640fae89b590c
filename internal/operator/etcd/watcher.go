package etcd

import (
	"context"
	"errors"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// watchedKey is a key that nobody writes: the watch on it is there to be cut off. etcd ends it when the member stops
// and, with a leader required, when the member loses its leader.
const watchedKey = "\x00etcd-operator"

// rewatchEvery is how soon a watch that ended is made again.
const rewatchEvery = 250 * time.Millisecond

// Watcher tells when something happens to a member: that it begins to answer as a learner, that it begins to serve with a leader, and that it
// stops to.
type Watcher struct {
	pool   *Pool
	notify func(cluster string)
	mu     sync.Mutex
	// watches are by cluster, then by address. Those of members that are left alone are nil: what the pool knows of them goes when they do.
	watches map[string]map[string]context.CancelFunc
	closed  bool
	wg      sync.WaitGroup
}

// NewWatcher makes a watcher that calls notify with the cluster's key. notify must not block.
func NewWatcher(pool *Pool, notify func(cluster string)) *Watcher {
	return &Watcher{pool: pool, notify: notify, watches: map[string]map[string]context.CancelFunc{}}
}

// Watch watches exactly these endpoints of a cluster from now on. With none the cluster is forgotten. Others are there, and are left alone until they are
// asked again.
func (w *Watcher) Watch(cluster string, endpoints []Endpoint, others ...Endpoint) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.closed {
		return
	}
	w.pool.SetCredentials(endpoints)
	current := w.watches[cluster]
	wanted := make(map[string]context.CancelFunc, len(endpoints))
	for _, endpoint := range endpoints {
		wanted[endpoint.Address] = current[endpoint.Address]
		delete(current, endpoint.Address)
		if wanted[endpoint.Address] == nil {
			ctx, cancel := context.WithCancel(context.Background())
			wanted[endpoint.Address] = cancel
			w.wg.Go(func() {
				if !together.Alone("watching a member", func() { w.follow(ctx, cluster, endpoint.Address, endpoint.Serves) }) {
					w.giveUp(ctx, cluster, endpoint.Address)
				}
			})
		}
	}
	for _, other := range others {
		end(current[other.Address])
		delete(current, other.Address)
		wanted[other.Address] = nil
	}
	w.watches[cluster] = wanted
	if len(wanted) == 0 {
		delete(w.watches, cluster)
	}
	for address, watch := range current {
		end(watch)
		if !w.isKnown(address) {
			w.pool.Forget(address)
		}
	}
}

// giveUp notes that nobody watches a member any more, so that it is watched anew from the next round on.
func (w *Watcher) giveUp(ctx context.Context, cluster, address string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if watch := w.watches[cluster][address]; watch != nil && ctx.Err() == nil {
		watch()
		w.watches[cluster][address] = nil
	}
}

// isKnown is whether a member of any cluster has an address: Kubernetes may have given that of a pod that is gone to another one.
func (w *Watcher) isKnown(address string) bool {
	for _, watches := range w.watches {
		if _, known := watches[address]; known {
			return true
		}
	}
	return false
}

// end ends a watch, if there is one.
func end(watch context.CancelFunc) {
	if watch != nil {
		watch()
	}
}

// Close ends all watches and waits for them. There are no new ones afterwards.
func (w *Watcher) Close() {
	w.mu.Lock()
	for _, watches := range w.watches {
		for _, watch := range watches {
			end(watch)
		}
	}
	w.watches, w.closed = map[string]map[string]context.CancelFunc{}, true
	w.mu.Unlock()
	w.wg.Wait()
}

// follow keeps one watch up and tells of its beginning and its end. If the member is known to serve, only a first watch that is long in coming is told of:
// an operator that has just started would look at each of its clusters twice.
func (w *Watcher) follow(ctx context.Context, cluster, address string, serves bool) {
	up, learns, began := false, false, time.Now()
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		err := w.stream(ctx, address, func() {
			up = true
			if !serves || time.Since(began) > callTimeout {
				w.notify(cluster)
			}
		})
		serves = false
		learned := learns
		learns = isLearner(err)
		if (up || learns && !learned) && ctx.Err() == nil {
			w.notify(cluster)
		}
		up = false
	}, rewatchEvery)
}

// isLearner is whether a member refuses a watch since it has no vote yet. Nothing else tells that it has begun to answer: it does so seconds after
// its pod has started, or at once.
func isLearner(err error) bool {
	return err != nil && rpctypes.ErrorDesc(err) == rpctypes.ErrorDesc(rpctypes.ErrGRPCNotSupportedForLearner)
}

// stream returns when the watch ends, and why. It uses the stream directly, because etcd's client would hide a lost
// connection by creating the watch again.
func (w *Watcher) stream(ctx context.Context, address string, created func()) error {
	c, done, err := w.pool.client(address)
	if err != nil {
		return err
	}
	defer done()
	watching, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	token := w.pool.token(address)
	stream, err := etcdserverpb.NewWatchClient(c.ActiveConnection()).Watch(watching)
	if err != nil {
		return err
	}
	create := &etcdserverpb.WatchCreateRequest{Key: []byte(watchedKey)}
	// If this fails, Recv returns the cause.
	_ = stream.Send(&etcdserverpb.WatchRequest{RequestUnion: &etcdserverpb.WatchRequest_CreateRequest{CreateRequest: create}})
	for {
		switch answer, err := stream.Recv(); {
		case err != nil:
			return err
		case answer.Canceled:
			if isAboutLogin(errors.New(answer.CancelReason)) {
				w.pool.refresh(ctx, address, token)
			}
			return nil
		case answer.Created:
			if w.pool.checkResponds(ctx, address) != nil {
				w.pool.unshare(address, c) // With max-concurrent-streams=1, the watch blocks all other requests.
			}
			created()
		}
	}
}
