package observe

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
)

// memberServices determines which members need a Service, and which Services are no longer used.
func memberServices(c resources.Cluster, recorded state.Report, held inventory.Objects, list state.MemberList) resources.MemberServices {
	services := resources.MemberServices{Enabled: inventory.UsesMemberServices(c, held.Workloads, held.Claims), Required: tls.RequireServiceNames(held)}
	wanted := addressedByService(c, held, list)
	if services.Enabled && !list.Known {
		wanted = append(wanted, expectedMembers(c, recorded, held)...)
	}
	slices.SortFunc(wanted, state.CompareNames)
	services.Wanted = slices.Compact(wanted)
	for i := range held.Services {
		name := held.Services[i].Name
		switch ordinal, _ := c.Names().Ordinal(name); {
		case !list.Known || slices.Contains(services.Wanted, name):
		case ordinal < int(recorded.NextOrdinal):
			services.Unused = append(services.Unused, name)
		default:
			// The Service of the next member is created before etcd lists that member.
			services.Reserved = append(services.Reserved, name)
		}
	}
	return services
}

// addressedByService returns the members whose Service is named in etcd's member list, in a pod template or in a running pod.
func addressedByService(c resources.Cluster, held inventory.Objects, list state.MemberList) (members []string) {
	for _, l := range list.Members {
		if l.Name != "" && c.Names().IsServiceURL(l.Name, l.PeerURL) {
			members = append(members, l.Name)
		}
	}
	for i := range held.Workloads {
		if w := &held.Workloads[i]; c.AdvertisesService(w.Name, w.Spec.Template.Spec) {
			members = append(members, w.Name)
		}
	}
	for i := range held.Pods {
		if pod := &held.Pods[i]; c.AdvertisesService(inventory.MemberOf(pod), pod.Spec) {
			members = append(members, inventory.MemberOf(pod))
		}
	}
	return members
}

// expectedMembers returns the members that may start next while there is no member list: those that have a PVC, and the initial members of a new cluster.
func expectedMembers(c resources.Cluster, recorded state.Report, held inventory.Objects) (members []string) {
	for i := range held.Claims {
		if member, _ := c.Names().MemberOfClaim(held.Claims[i].Name); held.Claims[i].Annotations[naming.AnnotationRemoved] != naming.Removed {
			members = append(members, member)
		}
	}
	switch {
	case recorded.ClusterID != "":
		return members
	case len(recorded.BootstrapMembers) == 0 && len(members) == 0:
		return c.Names().FirstMembers()
	}
	return append(members, recorded.BootstrapMembers...)
}
