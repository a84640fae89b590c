package observe

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// usesMemberServices reports whether new members are addressed by their Services. A cluster that uses the DNS names of its pods keeps them,
// so that an operator upgrade does not change how running members connect. Without StatefulSets, the PVCs tell which addresses are in their data.
func usesMemberServices(c render.Cluster, workloads []appsv1.StatefulSet, claims []corev1.PersistentVolumeClaim) bool {
	if !c.SupportsMemberServices() {
		return false
	}
	if len(workloads) > 0 {
		return !slices.ContainsFunc(workloads, func(w appsv1.StatefulSet) bool { return !c.AdvertisesService(w.Name, w.Spec.Template.Spec) })
	}
	return !slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
		return claim.Annotations[render.AnnotationMemberService] == "" && claim.Annotations[render.AnnotationRemoved] != render.Removed
	})
}

// withMemberAddresses returns the cluster with the kind of address that its members use, for callers that do not observe the whole cluster.
func (o *Observer) withMemberAddresses(ctx context.Context, c render.Cluster) (render.Cluster, error) {
	held, err := o.readObjects(ctx, c)
	c.MemberServices.Enabled = usesMemberServices(c, held.workloads, held.claims)
	return c, err
}

// requireServiceNames reports whether stopped members would dial each other's Services with TLS when they start. Their peer URLs cannot be
// changed while they are stopped, so a new peer certificate without those names would leave them without a quorum.
func (h clusterObjects) requireServiceNames() bool {
	usesTLS := func(w appsv1.StatefulSet) bool { return render.PeersOf(w.Spec.Template.Spec) != state.PeersPlain }
	return len(h.services) > 0 && slices.ContainsFunc(h.workloads, usesTLS) && !UsageOf(state.PlanePeer, h.pods, h.workloads).Any
}

// memberServices determines which members need a Service, and which Services are no longer used.
func memberServices(c render.Cluster, recorded state.Report, held clusterObjects, list state.MemberList) render.MemberServices {
	services := render.MemberServices{Enabled: usesMemberServices(c, held.workloads, held.claims), Required: held.requireServiceNames()}
	wanted := addressedByService(c, held, list)
	if services.Enabled && !list.Known {
		wanted = append(wanted, expectedMembers(c, recorded, held)...)
	}
	slices.SortFunc(wanted, state.CompareNames)
	services.Wanted = slices.Compact(wanted)
	for i := range held.services {
		name := held.services[i].Name
		// The Service of the next member is created before etcd lists that member.
		ordinal, _ := c.Ordinal(name)
		if list.Known && ordinal < recorded.NextOrdinal && !slices.Contains(services.Wanted, name) {
			services.Unused = append(services.Unused, name)
		}
	}
	return services
}

// addressedByService returns the members whose Service is named in etcd's member list, in a pod template or in a running pod.
func addressedByService(c render.Cluster, held clusterObjects, list state.MemberList) (members []string) {
	for _, l := range list.Members {
		if l.Name != "" && c.IsServiceURL(l.Name, l.PeerURL) {
			members = append(members, l.Name)
		}
	}
	for i := range held.workloads {
		if w := &held.workloads[i]; c.AdvertisesService(w.Name, w.Spec.Template.Spec) {
			members = append(members, w.Name)
		}
	}
	for i := range held.pods {
		if pod := &held.pods[i]; c.AdvertisesService(memberOf(pod), pod.Spec) {
			members = append(members, memberOf(pod))
		}
	}
	return members
}

// expectedMembers returns the members that may start next while there is no member list: those that have a PVC, and the initial members of a new cluster.
func expectedMembers(c render.Cluster, recorded state.Report, held clusterObjects) (members []string) {
	for i := range held.claims {
		if member, _ := c.MemberOfClaim(held.claims[i].Name); held.claims[i].Annotations[render.AnnotationRemoved] != render.Removed {
			members = append(members, member)
		}
	}
	switch {
	case recorded.ClusterID != "":
		return members
	case len(recorded.BootstrapMembers) == 0 && len(members) == 0:
		return c.FirstMembers()
	}
	return append(members, recorded.BootstrapMembers...)
}
