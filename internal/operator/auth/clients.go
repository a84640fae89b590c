package auth

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// BlocksClients reports whether the client Services must not select the members. Blocking only starts while no client is
// being served, and lasts until etcd enforces authentication with the current passwords. A migration by joining serves its source's clients throughout.
func BlocksClients(c resources.Cluster, held inventory.Objects, enforced bool) bool {
	life, recorded := c.Lifecycle(), c.Status.Auth
	switch restored := life.RestoredClusterID(); {
	case !c.WantsAuth() || life.Migrating():
		return false
	case life.StoppedFor() != "":
		return true // Members that still respond have the previous data.
	case enforced:
		return false
	case restored != "" && c.Status.ClusterID != "" && restored != c.Status.ClusterID:
		return true
	case recorded != nil && (recorded.ClientsBlocked || recorded.Mode == v1alpha1.AuthEnabled):
		return recorded.ClientsBlocked
	case recorded == nil && held.ClientService != nil && isBlocked(held.ClientService):
		return true // The status was lost.
	}
	return !slices.ContainsFunc(held.Workloads, func(w appsv1.StatefulSet) bool { return ptr.Deref(w.Spec.Replicas, 1) > 0 })
}

// OutdatedService returns a client Service or an alias whose selector has not been changed to block or admit clients yet.
func OutdatedService(c resources.Cluster, held inventory.Objects) string {
	services := slices.Clone(held.Aliases)
	if held.ClientService != nil {
		services = append(services, *held.ClientService)
	}
	var outdated []string
	for i := range services {
		s := &services[i]
		// Every Service that selects the members exposes them, but the operator only opens its own.
		counts := c.BlocksClients || metav1.IsControlledBy(s, c.EtcdCluster) && s.DeletionTimestamp == nil
		if counts && s.Spec.Selector[v1alpha1.LabelCluster] == c.Name && isBlocked(s) != c.BlocksClients {
			outdated = append(outdated, s.Name)
		}
	}
	slices.Sort(outdated)
	return cmp.Or(outdated...)
}

func isBlocked(service *corev1.Service) bool {
	return service.Spec.Selector[naming.LabelAwaitsAuth] != ""
}
