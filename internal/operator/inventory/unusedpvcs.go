package inventory

import (
	"context"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// labeledClaims lists the PVCs with the cluster's labels. It returns those of members, and the sorted names of those that no member uses.
func labeledClaims(ctx context.Context, reader client.Reader, c resources.Cluster) (ofMembers []corev1.PersistentVolumeClaim, unused []string, err error) {
	var found corev1.PersistentVolumeClaimList
	err = ListOurs(ctx, reader, c, "PVCs", &found)
	for i := range found.Items {
		if claim := &found.Items[i]; claim.DeletionTimestamp == nil && (isOfFurtherReplica(claim) || strings.HasSuffix(claim.Name, naming.CopySuffix)) {
			unused = append(unused, claim.Name)
		}
	}
	slices.Sort(unused)
	return slices.DeleteFunc(found.Items, func(p corev1.PersistentVolumeClaim) bool { return !IsMemberClaim(c, &p) }), unused, err
}

// isOfFurtherReplica reports whether a PVC has a name that a member's StatefulSet uses for a replica other than the first.
func isOfFurtherReplica(claim *corev1.PersistentVolumeClaim) bool {
	return slices.ContainsFunc([]string{naming.DataVolume, naming.WALVolume}, func(volume string) bool {
		ordinal, is := strings.CutPrefix(claim.Name, volume+"-"+claim.Labels[v1alpha1.LabelMember]+"-")
		n, err := strconv.Atoi(ordinal)
		return is && err == nil && n > 0
	})
}

// SplitUnused separates the temporary PVCs of kubectl etcd expand, by member, from the PVCs that can be deleted.
func SplitUnused(c resources.Cluster, names []string) (copies map[string]string, unused []string) {
	for _, name := range names {
		original, isCopy := strings.CutSuffix(name, naming.CopySuffix)
		if member, ours := c.Names().MemberOfClaim(original); isCopy && ours {
			copies = naming.Overlay(copies, map[string]string{member: name})
		} else if !isCopy {
			unused = append(unused, name)
		}
	}
	return copies, unused
}
