package resources

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Objects are the supporting objects of a cluster, in the order in which they are applied.
func (c Cluster) Objects() []client.Object {
	objects := []client.Object{c.Settings().Object(), c.peerService(), c.clientService()}
	for _, member := range c.MemberServices.Wanted {
		objects = append(objects, c.MemberService(member))
	}
	if len(c.TLS().Planes()) > 0 {
		objects = append(objects, c.TLS().trust())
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
	for _, member := range slices.Concat(c.MemberServices.Unused, c.MemberServices.Reserved) {
		objects = append(objects, c.MemberService(member))
	}
	return objects
}

// IsOfEarlier is whether an object belongs to an earlier cluster of the same name, and goes with it.
func (c Cluster) IsOfEarlier(object metav1.Object) bool {
	owner := metav1.GetControllerOf(object)
	return naming.RefersTo(owner, "EtcdCluster") && owner.Name == c.Name && owner.UID != c.UID
}
