package resources

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Objects are the supporting objects of a cluster, in the order in which they are applied.
func (c Cluster) Objects() []client.Object {
	objects := []client.Object{c.configMap(), c.peerService(), c.clientService()}
	for _, member := range c.MemberServices.Wanted {
		objects = append(objects, c.MemberService(member))
	}
	if len(c.Planes()) > 0 {
		objects = append(objects, c.trust())
	}
	if c.HasDisruptionBudget() {
		objects = append(objects, c.disruptionBudget())
	}
	if c.isolated() {
		objects = append(objects, c.networkPolicy())
	}
	return objects
}

// Obsolete are the objects that a cluster may have had, and should not have any more.
func (c Cluster) Obsolete() []client.Object {
	var objects []client.Object
	if !c.HasDisruptionBudget() {
		objects = append(objects, c.disruptionBudget())
	}
	if !c.isolated() {
		objects = append(objects, c.networkPolicy())
	}
	for _, member := range c.MemberServices.Unused {
		objects = append(objects, c.MemberService(member))
	}
	return objects
}

// Meta is the metadata of an object of the cluster. The cluster controls it, so that it goes with the cluster.
func (c Cluster) Meta(name string, labels map[string]string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Name:      name,
		Namespace: c.Namespace,
		Labels:    overlay(Plain(c.Spec.CommonLabels), labels),
		OwnerReferences: []metav1.OwnerReference{
			*metav1.NewControllerRef(c.EtcdCluster, v1alpha1.GroupVersion.WithKind("EtcdCluster")),
		},
	}
}

// IsOfEarlier is whether an object belongs to an earlier cluster of the same name, and goes with it.
func (c Cluster) IsOfEarlier(object metav1.Object) bool {
	owner := metav1.GetControllerOf(object)
	return owner != nil && owner.Kind == "EtcdCluster" && owner.Name == c.Name && owner.UID != c.UID
}
