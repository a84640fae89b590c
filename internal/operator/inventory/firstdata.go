package inventory

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// RestoredID is etcd's ID of the data that the cluster was last given, if a claim bears out what is noted. If somebody applies a file that was saved after
// an earlier restore, its note comes back, and the next restore would wait for ever until the status says the same.
func RestoredID(ctx context.Context, r *kube.Reader, c resources.Cluster) (string, error) {
	id := c.Lifecycle().RestoredClusterID()
	if id == "" || id == c.Status.ClusterID {
		return id, nil
	}
	claims, err := NamedClaims(ctx, r.Live, c)
	if err != nil {
		return id, err
	}
	if id == state.Unsettled && !waitsAgain(c, claims) || id != state.Unsettled && !anyHolds(claims, id) {
		return "", nil
	}
	return id, nil
}

// anyHolds is whether one of the claims says that it has the data of a cluster of etcd, and its member was not removed.
func anyHolds(claims []corev1.PersistentVolumeClaim, id string) bool {
	return slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
		return claim.Annotations[naming.AnnotationClusterID] == id && claim.Annotations[naming.AnnotationRemoved] != naming.Removed
	})
}

// waitsAgain is whether a cluster whose first data was wrong still waits for other data. Its claims say that nobody knows whose data they have, or are gone. The
// claim of a member that joined after the wrong data says the same as the status.
func waitsAgain(c resources.Cluster, claims []corev1.PersistentVolumeClaim) bool {
	unsettled := slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
		member, _ := c.Names().MemberOfClaim(claim.Name) // Claims that earlier tries to bring the first data have left are no member's.
		isMember := slices.ContainsFunc(c.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == member })
		return isMember && claim.Annotations[naming.AnnotationClusterID] == state.Unsettled
	})
	return !c.Lifecycle().HasEarlierClaims(claims) && (c.Status.ClusterID == "" || unsettled || !anyHolds(claims, c.Status.ClusterID))
}

// AwaitsFirstData is whether a cluster waits for its first data. The status of an EtcdCluster that was made again is as empty, but if an
// earlier one of its name has left volumes, nothing may be restored onto them. Volumes that the restore of the first data has left do not count. Nor does the note that the first
// data was wrong if somebody has put it back: a cluster that serves would be given the data of the backup.
func AwaitsFirstData(ctx context.Context, r *kube.Reader, c resources.Cluster) (bool, error) {
	if !c.Lifecycle().AwaitsFirstData() {
		return false, nil
	}
	if c.Lifecycle().FirstDataDiffers() {
		id, err := RestoredID(ctx, r, c)
		return id == state.Unsettled, err
	}
	claims, err := NamedClaims(ctx, r.Live, c)
	if err != nil || c.Lifecycle().HasEarlierClaims(claims) {
		return false, err
	}
	workloads, err := Workloads(ctx, r.Live, c)
	return len(workloads) == 0 && err == nil, err
}
