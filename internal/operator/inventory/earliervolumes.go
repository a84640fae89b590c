package inventory

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// VolumeSearch finds volumes that may have the data which the clients of a new cluster expect.
type VolumeSearch struct {
	// emptyFor is the generation of the cluster for which no PV matched. PVs are not cached, so they are not listed again.
	emptyFor *int64
}

// Find returns the volumes that the user has not dismissed, sorted by name. It returns none for a cluster that has
// members, or gets newer data from elsewhere.
//
// Call it before reading the members' PVCs: a user who binds a PV again first creates the PVC, and then changes the PV.
func (s *VolumeSearch) Find(ctx context.Context, r *kube.Reader, c resources.Cluster) ([]state.EarlierVolume, error) {
	life := c.Lifecycle()
	confirmed := c.Spec.Bootstrap != nil && life.Choice(task.Origin{}) != "" // The plugin's recovery does that.
	if c.Status.ClusterID != "" || life.RestoredClusterID() != "" || c.Spec.Migration != nil || confirmed ||
		life.Recovery().InitialData == v1alpha1.InitialDataLatest {
		return nil, nil
	}
	if workloads, err := Workloads(ctx, r.Cache, c); err != nil || len(workloads) > 0 {
		return nil, err
	}
	pvs, err := s.retainedPVs(ctx, r.Live, c)
	if err != nil {
		return nil, err
	}
	var pvcs corev1.PersistentVolumeClaimList
	if err := r.Live.List(ctx, &pvcs, client.InNamespace(c.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the PVCs in namespace %s: %w", c.Namespace, err)
	}
	found := undismissedVolumes(c, pvs, pvcs.Items)
	if len(found) == 0 {
		return nil, nil
	}
	var sets appsv1.StatefulSetList
	if err := r.Live.List(ctx, &sets, client.InNamespace(c.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the StatefulSets in namespace %s: %w", c.Namespace, err)
	}
	return slices.DeleteFunc(found, func(v state.EarlierVolume) bool { return ofOtherStatefulSet(c, v.PVC, sets.Items) }), nil
}

// retainedPVs returns the PVs with the reclaim policy Retain whose PVC is, or was, a member's or a predecessor's.
func (s *VolumeSearch) retainedPVs(ctx context.Context, live client.Reader, c resources.Cluster) ([]corev1.PersistentVolume, error) {
	if c.Lifecycle().IsDisposable() || s.emptyFor != nil && *s.emptyFor == c.Generation {
		return nil, nil
	}
	var list corev1.PersistentVolumeList
	if err := live.List(ctx, &list); err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("listing PersistentVolumes: %w", err)
	}
	pvs := slices.DeleteFunc(list.Items, func(pv corev1.PersistentVolume) bool {
		ref := pv.Spec.ClaimRef // It has no UID if the PV is only reserved for a PVC.
		if ref == nil || ref.UID == "" || ref.Namespace != c.Namespace || pv.DeletionTimestamp != nil ||
			pv.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain {
			return true
		}
		if _, ofMember := c.Names().MemberOfClaim(ref.Name); ofMember {
			return pv.CreationTimestamp.After(c.CreationTimestamp.Time) // This cluster's own restore has left it.
		}
		return !isPredecessorName(c, ref.Name)
	})
	if len(pvs) == 0 {
		s.emptyFor = new(c.Generation)
	}
	return pvs, nil
}

func undismissedVolumes(c resources.Cluster, pvs []corev1.PersistentVolume, pvcs []corev1.PersistentVolumeClaim) []state.EarlierVolume {
	var found []state.EarlierVolume
	exists := map[types.UID]bool{}
	for i := range pvcs {
		pvc := &pvcs[i]
		// A member's PVC that is being deleted can be gone when the caller reads the PVCs.
		_, ofMember := c.Names().MemberOfClaim(pvc.Name)
		leaves := pvc.DeletionTimestamp != nil || len(pvc.OwnerReferences) > 0 && !resources.OwnedBy(pvc, c.UID)
		exists[pvc.UID] = !ofMember || !leaves
		if isPredecessorName(c, pvc.Name) && pvc.Spec.VolumeName != "" && pvc.Labels[v1alpha1.LabelCluster] == "" &&
			pvc.Annotations[v1alpha1.AnnotationDismiss] != "true" {
			found = append(found, state.EarlierVolume{ID: lifecycle.VolumeID(pvc.UID), PVC: pvc.Name})
		}
	}
	for i := range pvs {
		// The phase can still be Bound just after the PVC was deleted.
		if ref := pvs[i].Spec.ClaimRef; !exists[ref.UID] {
			_, ofMember := c.Names().MemberOfClaim(ref.Name)
			found = append(found, state.EarlierVolume{ID: lifecycle.VolumeID(ref.UID), PVC: ref.Name, PV: pvs[i].Name, OfMember: ofMember})
		}
	}
	slices.SortFunc(found, func(a, b state.EarlierVolume) int { return strings.Compare(a.PVC+" "+a.PV, b.PVC+" "+b.PV) })
	return slices.DeleteFunc(found, func(v state.EarlierVolume) bool { return c.Lifecycle().HasDismissed(v.ID) })
}

// isPredecessorName reports whether a PVC may be another etcd's, whose StatefulSet had the name of a Service that the
// cluster takes. Charts give both the same name. The cluster's own name is no sign, because applications often share it.
// A cluster with spec.bootstrap has no predecessor, because that is how the data is imported.
func isPredecessorName(c resources.Cluster, pvc string) bool {
	_, ofMember := c.Names().MemberOfClaim(pvc)
	return !ofMember && c.Spec.Bootstrap == nil &&
		slices.ContainsFunc(serviceNames(c), func(name string) bool { return strings.HasSuffix(withoutOrdinal(pvc), "-"+name) })
}

// ofOtherStatefulSet reports whether a PVC belongs to a StatefulSet whose name only ends like one of the cluster's Services.
func ofOtherStatefulSet(c resources.Cluster, pvc string, sets []appsv1.StatefulSet) bool {
	_, ofMember := c.Names().MemberOfClaim(pvc)
	return !ofMember && slices.ContainsFunc(sets, func(set appsv1.StatefulSet) bool {
		return !slices.Contains(serviceNames(c), set.Name) && slices.ContainsFunc(set.Spec.VolumeClaimTemplates,
			func(template corev1.PersistentVolumeClaim) bool {
				return withoutOrdinal(pvc) == template.Name+"-"+set.Name
			})
	})
}

func serviceNames(c resources.Cluster) (names []string) {
	if name := c.Spec.Services.Client.Name; name != "" {
		names = append(names, name)
	}
	for _, alias := range c.Spec.Services.Aliases {
		names = append(names, alias.Name)
	}
	return names
}

// withoutOrdinal returns VOLUME-STATEFULSET for a PVC named VOLUME-STATEFULSET-ORDINAL, and "" for any other.
func withoutOrdinal(pvc string) string {
	rest := strings.TrimRight(pvc, "0123456789")
	if name, cut := strings.CutSuffix(rest, "-"); cut && rest != pvc {
		return name
	}
	return ""
}
