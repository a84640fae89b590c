package inventory

import (
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// statefulSetClaim matches the PVCs of a StatefulSet, with the volume names that etcd charts use. Its group is the StatefulSet's name.
var statefulSetClaim = regexp.MustCompile(`^(?:data|datadir|etcd-data)-(.+)-\d+$`)

// isPredecessorClaim reports whether a PVC may have the data of another etcd, whose StatefulSet had the name of a Service that the cluster takes.
// Charts give both the same name. The cluster's own name is no sign, because applications often share it.
func isPredecessorClaim(c resources.Cluster, claim *corev1.PersistentVolumeClaim) bool {
	match := statefulSetClaim.FindStringSubmatch(claim.Name)
	if match == nil || claim.Spec.VolumeName == "" || claim.Labels[v1alpha1.LabelCluster] != "" || claim.Annotations[v1alpha1.AnnotationDismiss] == "true" {
		return false
	}
	return match[1] == c.Spec.Services.Client.Name ||
		slices.ContainsFunc(c.Spec.Services.Aliases, func(alias v1alpha1.ServiceAlias) bool { return alias.Name == match[1] })
}
