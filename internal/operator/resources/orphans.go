package resources

import (
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// IsOrphan reports whether an object has the labels of this cluster and no controller, as after kubectl delete --cascade=orphan. The caller checks
// its name.
func (c Cluster) IsOrphan(object metav1.Object) bool {
	labels := object.GetLabels()
	ours := labels[LabelManagedBy] == ManagedBy && (labels[LabelCluster] == c.Name || labels[LabelAgentOf] == c.Name)
	return ours && metav1.GetControllerOf(object) == nil
}

// Adopt makes the cluster the controller of an object.
func (c Cluster) Adopt(object metav1.Object) {
	object.SetOwnerReferences(append(object.GetOwnerReferences(), c.Meta("", nil).OwnerReferences...))
}

// configSuffix matches what [Cluster.ConfigMap] and [Cluster.TrustConfigMap] append to the name of the cluster.
var configSuffix = regexp.MustCompile(`^-(config|trust)-[0-9a-f]{10}$`)

// IsConfigName reports whether the operator gives this name to a ConfigMap of the cluster, for any content.
func (c Cluster) IsConfigName(name string) bool {
	suffix, is := strings.CutPrefix(name, c.Name)
	return is && configSuffix.MatchString(suffix)
}
