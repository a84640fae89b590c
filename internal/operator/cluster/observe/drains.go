package observe

import (
	"context"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// readDrains marks the members whose nodes are being drained, if spec.maintenance.onNodeDrain is Replace.
func (r *Reader) readDrains(ctx context.Context, held inventory.Objects, observed *Observed) error {
	c, name := observed.Desired, client.ObjectKeyFromObject(observed.Desired.EtcdCluster)
	if !c.ReplacesOnDrain() {
		r.Drains.Forget(name)
		return nil
	}
	// The watch comes first, so that no drain starts unnoticed after the nodes were read.
	if err := r.Drains.follow(ctx, name, held.Pods); err != nil {
		return err
	}
	for i := range held.Pods {
		pod := &held.Pods[i]
		node, err := inventory.DrainedNode(ctx, r.Reader, r.memory(c.EtcdCluster).topology, pod, held.Claims, c.Spec.PodTemplate.Spec.Tolerations)
		switch {
		case apierrors.IsForbidden(err):
			observed.Cluster.Spec.DrainProblem = reporting.Problem{Reason: v1alpha1.ReasonNodesForbidden, Message: "spec.maintenance.onNodeDrain is Replace, " +
				"but the operator may not list nodes, so drains never finish: set the chart value rbac.storageClasses, or use Evict"}
			return nil
		case err != nil:
			return err
		case node != "":
			m := &observed.Members[slices.IndexFunc(observed.Members, func(m state.Member) bool { return m.Name == inventory.MemberOf(pod) })]
			m.Node.Name, m.Node.Draining = node, true
		}
	}
	return nil
}

// DrainWatch triggers a reconcile when the drain of a member's node starts or is canceled. It watches nodes only once a cluster needs that. A nil
// DrainWatch does nothing.
type DrainWatch struct {
	Nodes   cache.Informers
	Changed func(client.ObjectKey)

	mutex sync.Mutex
	// followed has the nodes of each cluster. It is nil until the watch has started.
	followed map[client.ObjectKey][]string
}

func (w *DrainWatch) follow(ctx context.Context, cluster client.ObjectKey, pods []corev1.Pod) error {
	if w == nil {
		return nil
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if w.followed == nil {
		informer, err := w.Nodes.GetInformer(ctx, &corev1.Node{}, cache.BlockUntilSynced(false))
		if err == nil {
			_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{AddFunc: func(node any) { w.compare(&corev1.Node{}, node) }, UpdateFunc: w.compare})
		}
		if err != nil {
			return fmt.Errorf("watching nodes: %w", err)
		}
		w.followed = map[client.ObjectKey][]string{}
	}
	var nodes []string
	for i := range pods {
		nodes = append(nodes, pods[i].Spec.NodeName)
	}
	w.followed[cluster] = nodes
	return nil
}

// Forget stops triggering reconciles for a cluster.
func (w *DrainWatch) Forget(cluster client.ObjectKey) {
	if w != nil {
		w.mutex.Lock()
		defer w.mutex.Unlock()
		delete(w.followed, cluster)
	}
}

func (w *DrainWatch) compare(before, after any) {
	old, _ := before.(*corev1.Node)
	node, _ := after.(*corev1.Node)
	if len(inventory.RemovalTaints(old)) == len(inventory.RemovalTaints(node)) {
		return
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	for cluster, nodes := range w.followed {
		if slices.Contains(nodes, node.Name) {
			w.Changed(cluster)
		}
	}
}
