package cluster

import (
	"sync/atomic"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// history is what the controller remembers of a cluster's earlier reconciles. After a restart, it retries a refused deletion first.
type history struct {
	uid types.UID

	// failure is the last failed step, and refused a failed deletion. The plan runs other steps before it retries a refused deletion, and restarts a
	// learner whose pod could not be sealed.
	failure, refused state.Failure
	// prioritized reports whether the next reconcile was queued for a deadline.
	prioritized bool
	// superseded is the resource version that the last status write replaced. The cache has it a little longer, and a plan from it would conflict.
	superseded  string
	clientCheck clientCheck

	// events counts the events from Kubernetes and etcd. idle is set while the cluster is settled.
	events atomic.Uint64
	idle   *idleState
}

// history returns the history of a cluster. It drops the history of an earlier cluster with the same name.
func (r *Reconciler) history(cluster *v1alpha1.EtcdCluster) *history {
	name := client.ObjectKeyFromObject(cluster)
	h := r.histories.Of(name)
	if h.uid != "" && h.uid != cluster.UID {
		r.setIdle(h, nil)
		r.histories.Forget(name)
		h = r.histories.Of(name)
	}
	h.uid = cluster.UID
	return h
}
