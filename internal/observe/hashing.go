package observe

import (
	"context"
	"errors"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// hashesAwaited is for how long a round waits for members that hash their data. Those that have little are done by then.
const hashesAwaited = time.Second

// ErrHashing says that nobody knows yet whether members hold the same data.
var ErrHashing = errors.New("the members still hash their data")

// Hashing has members hash their data while the rounds of their cluster go on. A member reads all that it has for that, which takes minutes if it has much
// or its disk hangs, and nothing else of the cluster would be healed until then.
type Hashing struct {
	// Tell, if there is one, is told of a cluster whose members are done after no round has waited for them any more.
	Tell func(client.ObjectKey)

	// underWay are the functions that end what goes on, by the UID of the cluster.
	underWay sync.Map
}

// Begin begins a comparison, which ends with the operator or with the cluster. It is whether that has ended already. If not, it has to leave its outcome
// where a later round finds it. Nothing is begun while another one of the cluster is under way. Without a Hashing it is waited for.
func (h *Hashing) Begin(ctx context.Context, c render.Cluster, compare func(context.Context)) (ended bool) {
	if h == nil {
		compare(ctx)
		return true
	}
	ctx, end := context.WithCancel(ctx) // The context of a round ends with the operator, not with the round.
	if _, busy := h.underWay.LoadOrStore(c.UID, end); busy {
		end()
		return false
	}
	began, done := time.Now(), make(chan struct{})
	go func() {
		defer end()
		compared := together.Alone("comparing the data of members", func() { compare(ctx) })
		h.underWay.Delete(c.UID)
		if !compared {
			return // Nothing is known, as if they still hashed their data.
		}
		close(done)
		if h.Tell != nil && ctx.Err() == nil && time.Since(began) >= hashesAwaited {
			h.Tell(client.ObjectKeyFromObject(c.EtcdCluster))
		}
	}()
	select {
	case <-done:
		return true
	case <-time.After(hashesAwaited):
		return false
	}
}

// end ends what is under way for a cluster that is gone.
func (h *Hashing) end(uid any) {
	known, _ := h.underWay.Load(uid)
	if end, ok := known.(context.CancelFunc); ok {
		end()
	}
}
