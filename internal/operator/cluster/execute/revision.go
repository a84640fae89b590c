package execute

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// readRevision reads a current revision from the API server, without the fields that other clients have added.
func (w *Executor) readRevision(ctx context.Context, c resources.Cluster, step plan.ApplyMember) (resources.Revision, error) {
	r := resources.Revision{StatefulSet: &appsv1.StatefulSet{}, Settings: &corev1.ConfigMap{}}
	read := func(name string, object client.Object) error {
		exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, object)
		if err == nil && (!exists || !metav1.IsControlledBy(object, c.EtcdCluster) && !c.IsOrphan(object)) {
			return &kube.StaleError{What: fmt.Sprintf("%s %s was deleted", naming.KindOf(object), name)}
		}
		return err
	}
	if err := read(step.Revision, r.StatefulSet); err != nil {
		return r, err
	}
	edits, err := c.MemberAdditions(r.StatefulSet)
	if err == nil && len(edits.Added) > 0 {
		r.StatefulSet = &appsv1.StatefulSet{}
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(edits.Reverted.Object, r.StatefulSet)
	}
	if err == nil && step.Urgent.Quota {
		err = read(r.SettingsName(), r.Settings)
	}
	return r, err
}
