package act

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// adoptObject adopts an object if it is still an orphan.
func (a *Actor) adoptObject(ctx context.Context, c render.Cluster, step plan.AdoptObject) error {
	kinds := slices.Concat(c.Objects(), c.Obsolete(), []client.Object{&appsv1.StatefulSet{}, &corev1.Secret{}})
	i := slices.IndexFunc(kinds, func(object client.Object) bool { return render.KindOf(object) == step.Kind })
	if i < 0 {
		return fmt.Errorf("cannot adopt %s %s/%s: a cluster has no objects of this kind", step.Kind, c.Namespace, step.Name)
	}
	live, err := render.Empty(kinds[i])
	if err != nil {
		return err
	}
	_, err = a.readAndAdopt(ctx, c, client.ObjectKey{Namespace: c.Namespace, Name: step.Name}, live)
	return err
}

// readAndAdopt reads an object from the API server, and adopts it if it is an orphan.
func (a *Actor) readAndAdopt(ctx context.Context, c render.Cluster, name client.ObjectKey, live client.Object) (exists bool, err error) {
	if exists, err = observe.Read(ctx, a.Live, name, live); exists && c.IsOrphan(live) {
		err = a.adopt(ctx, c, live)
	}
	return exists, err
}

// adopt makes the cluster the controller of an orphan, and updates live. It reads the EtcdCluster after the object was read: if a cluster
// that is being deleted with --cascade=orphan adopted its objects again, the garbage collector would delete them.
func (a *Actor) adopt(ctx context.Context, c render.Cluster, live client.Object) error {
	cluster := &v1alpha1.EtcdCluster{}
	switch exists, err := observe.Read(ctx, a.Live, client.ObjectKeyFromObject(c.EtcdCluster), cluster); {
	case err != nil:
		return err
	case !exists || cluster.UID != c.UID || cluster.DeletionTimestamp != nil:
		return &StaleError{What: fmt.Sprintf("EtcdCluster %s has been deleted", c.Name)}
	}
	before, _ := live.DeepCopyObject().(client.Object)
	c.Adopt(live)
	var err error
	if _, isSecret := live.(*corev1.Secret); isSecret {
		err = a.Client.Update(ctx, live, client.FieldOwner(render.FieldManager)) // The operator has no permission to patch Secrets.
	} else {
		err = a.patch(ctx, before, live)
	}
	if err != nil {
		return fmt.Errorf("adopting %s %s/%s: %w", render.KindOf(live), live.GetNamespace(), live.GetName(), err)
	}
	return nil
}
