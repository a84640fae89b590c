package inventory

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// NameHolders returns the existing objects that have a name which a member needs. The cluster's own Service does not
// count, because it is created before its member. The reader must be live: no cache has the objects of others.
func NameHolders(ctx context.Context, live client.Reader, c resources.Cluster, member string) ([]client.Object, error) {
	var holders []client.Object
	for _, needed := range []struct {
		name   string
		object client.Object
	}{
		{member, &appsv1.StatefulSet{}},
		{member, &corev1.Service{}},
		{naming.PodName(member), &corev1.Pod{}},
		{naming.ClaimName(naming.DataVolume, member), &corev1.PersistentVolumeClaim{}},
		{naming.ClaimName(naming.WALVolume, member), &corev1.PersistentVolumeClaim{}},
	} {
		exists, err := kube.Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: needed.name}, needed.object)
		if err != nil {
			return nil, err
		}
		_, isService := needed.object.(*corev1.Service)
		if exists && (!isService || !BelongsTo(c, needed.object)) {
			holders = append(holders, needed.object)
		}
	}
	return holders, nil
}

// BelongsTo reports whether one of the [NameHolders] is the cluster's own, or was left by an earlier cluster with its
// name.
func BelongsTo(c resources.Cluster, holder client.Object) bool {
	switch object := holder.(type) {
	case *corev1.Pod:
		return IsMemberPod(c, object)
	case *corev1.PersistentVolumeClaim:
		return IsMemberClaim(c, object)
	}
	return metav1.IsControlledBy(holder, c.EtcdCluster) || c.IsOfEarlier(holder) || c.IsOrphan(holder)
}

// FreeMemberName returns the first name of a member, from an ordinal on, that has no [NameHolders]. A name that
// cannot be checked counts as free, so that a recovery does not wait for it.
func FreeMemberName(ctx context.Context, live client.Reader, c resources.Cluster, ordinal int) string {
	for ; ; ordinal++ {
		name := fmt.Sprintf("%s-%d", c.Name, ordinal)
		if holders, _ := NameHolders(ctx, live, c, name); len(holders) == 0 {
			return name
		}
	}
}
