package resources

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// A member's data has the addresses of its peers, so a copy of its pod and volume in another namespace would join the original cluster.
// To prevent that, the data volume is mounted a second time, at a path with the cluster's namespace, and --data-dir is built from the
// pod's namespace. In a copy, etcd exits before it contacts a peer, because it cannot create that directory: the root file system is
// read-only, the parent belongs to root, and members never run as root. The error names both namespaces:
//
//	cannot access data directory: mkdir /var/lib/etcd-only-in-shop/shop-copy: read-only file system
const (
	guardPrefix       = dataMount + "-only-in-"
	namespaceVariable = "ETCDMEMBER_NAMESPACE" // Users' variables often have the name POD_NAMESPACE, and etcd reads ETCD_*.
)

// guardedPath is the path of the data volume for a pod in the given namespace.
func (c Cluster) guardedPath(namespace string) string {
	return guardPrefix + c.Namespace + "/" + namespace
}

func (c Cluster) dataMounts() []corev1.VolumeMount {
	return []corev1.VolumeMount{
		{Name: naming.DataVolume, MountPath: dataMount},
		{Name: naming.DataVolume, MountPath: c.guardedPath(c.Namespace)},
	}
}

func namespaceVariables() []corev1.EnvVar {
	source := &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.namespace"}}
	return []corev1.EnvVar{{Name: namespaceVariable, ValueFrom: source}}
}

// HasNamespaceGuard reports whether a member's pod can start only in the namespace that it was built for.
func HasNamespaceGuard(pod corev1.PodSpec) bool {
	return slices.ContainsFunc(args(pod), func(arg string) bool { return strings.HasPrefix(arg, "--data-dir="+guardPrefix) })
}
