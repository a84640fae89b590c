package restore

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// Places are the places of a cluster's members, and how many of their pods are ready.
func (r *Reader) Places(ctx context.Context, c resources.Cluster) (places map[string]restoreplan.Place, ready int, err error) {
	var seen Observed
	err = r.places(ctx, c, &seen)
	return seen.Places, seen.Cluster.ReadyPods, err
}

// places finds out where the pods and volumes of members are, how many pods are ready, and a name that no member ever had.
func (r *Reader) places(ctx context.Context, c resources.Cluster, observed *Observed) error {
	pods, err := inventory.Pods(ctx, r.Live, c)
	if err != nil {
		return err
	}
	workloads, err := inventory.Workloads(ctx, r.Live, c)
	if err != nil {
		return err
	}
	claims, err := inventory.NamedClaims(ctx, r.Live, c)
	if err != nil {
		return err
	}
	observed.Places = map[string]restoreplan.Place{}
	for i := range claims {
		member, _ := c.Names().MemberOfClaim(claims[i].Name)
		place := observed.Places[member]
		if err := r.placeVolume(ctx, &claims[i], &place); err != nil {
			return err
		}
		observed.Places[member] = place
	}
	for i := range pods {
		pod := &pods[i]
		if !inventory.IsMemberPod(c, pod) {
			continue
		}
		place := observed.Places[inventory.MemberOf(pod)]
		place.Doomed = slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
			member, _ := c.Names().MemberOfClaim(claim.Name)
			return member == inventory.MemberOf(pod) && claim.DeletionTimestamp != nil
		})
		if inventory.ObservePod(pod).Ready && pod.DeletionTimestamp == nil {
			observed.Cluster.ReadyPods++
		} else if err := r.placePod(ctx, pod, &place); err != nil {
			return err
		}
		observed.Places[inventory.MemberOf(pod)] = place
	}
	ordinal := unusedOrdinal(c, observed.Cluster.Members, workloads, claims)
	observed.Cluster.NewName = inventory.FreeMemberName(ctx, r.Live, c, ordinal)
	return nil
}

// placeVolume adds where one of a member's volumes can be reached.
func (r *Reader) placeVolume(ctx context.Context, claim *corev1.PersistentVolumeClaim, place *restoreplan.Place) error {
	place.Removed = place.Removed || claim.Annotations[naming.AnnotationRemoved] == naming.Removed
	// A restore stops the members only if all nodes answer. So it waits if that cannot be found out.
	node, err := inventory.OnlyNode(ctx, r.Reader, nil, claim)
	if err != nil {
		return fmt.Errorf("finding the node of PVC %s/%s: %w", claim.Namespace, claim.Name, err)
	}
	place.Adrift = place.Adrift || inventory.IsGoneForGood(node)
	switch {
	case claim.Status.Phase == corev1.ClaimLost:
		place.Lost = fmt.Sprintf("PVC %s has lost its volume %s", claim.Name, claim.Spec.VolumeName)
	case inventory.IsGoneForGood(node):
		place.Lost = fmt.Sprintf("its volume is on node %s, which is deleted or tainted out-of-service", node.Name)
	case node.Gone:
		place.Silent = node.Name
	}
	return nil
}

// placePod adds where a member's pod is that is not ready.
func (r *Reader) placePod(ctx context.Context, pod *corev1.Pod, place *restoreplan.Place) error {
	if place.Overdue = kube.Overdue(pod, r.Now()); pod.Spec.NodeName == "" {
		return nil
	}
	node, err := inventory.NodeByName(ctx, r.Reader, pod.Spec.NodeName)
	if err != nil {
		return fmt.Errorf("finding the node of pod %s/%s: %w", pod.Namespace, pod.Name, err)
	}
	if node.Gone && !inventory.IsGoneForGood(node) { // Kubernetes itself deletes pods whose node is gone for good.
		place.Silent = node.Name
	}
	return nil
}

// unusedOrdinal is an ordinal that no member ever had, as far as anything shows it.
func unusedOrdinal(
	c resources.Cluster, members []string, workloads []appsv1.StatefulSet, claims []corev1.PersistentVolumeClaim,
) int {
	names := slices.Clone(members)
	for i := range workloads {
		names = append(names, workloads[i].Name)
	}
	for i := range claims {
		member, _ := c.Names().MemberOfClaim(claims[i].Name)
		names = append(names, member)
	}
	next := int(c.Status.NextOrdinal)
	for _, name := range names {
		if ordinal, ours := c.Names().Ordinal(name); ours {
			next = max(next, ordinal+1)
		}
	}
	return next
}
