package objects

import (
	"cmp"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
)

// controlPlane is the --etcd-prefix of a kube-apiserver, without a trailing slash.
type controlPlane string

// stored is a version of a Kubernetes object. Object is nil if the value is encrypted at rest.
type stored struct {
	// path is the etcd key.
	path string
	key  kubeobject.Key
	past.Value
	*kubeobject.Object
}

// flag returns the prefix as a value of --etcd-prefix, in which the root must not be empty.
func (c controlPlane) flag() string { return cmp.Or(string(c), "/") }

func (c controlPlane) path(key kubeobject.Key) string { return key.In(string(c)) }

func (c controlPlane) parse(path string, value past.Value) stored {
	key, _ := kubeobject.ParseKey(string(c), path)
	return stored{path: path, key: key, Value: value, Object: kubeobject.Parse(value.Bytes)}
}

// containersOf returns the etcd keys of the Namespace and the CRD whose deletion deletes an object.
func (c controlPlane) containersOf(key kubeobject.Key) (paths []string) {
	if key.Namespace != "" {
		paths = append(paths, c.path(kubeobject.Key{Directory: kubeobject.Namespaces, Name: key.Namespace}))
	}
	if !key.IsBuiltIn() {
		paths = append(paths, c.path(kubeobject.Key{Directory: kubeobject.CRDs, Name: key.Resource()}))
	}
	return paths
}

// ownerPaths returns the etcd keys that the owners of an object can have. They identify an encrypted owner, whose UID cannot be read.
func (c controlPlane) ownerPaths(s stored) (paths []string) {
	if s.Object == nil {
		return nil
	}
	for _, owner := range s.OwnerReferences {
		kind := kubeobject.ParseKind(owner.Kind + "." + strings.Split(owner.APIVersion, "/")[0])
		directories := kind.Guess()
		if directory, is := kind.BuiltIn(); is {
			directories = []string{directory}
		}
		for _, directory := range directories {
			for _, namespace := range []string{s.key.Namespace, ""} {
				paths = append(paths, c.path(kubeobject.Key{Directory: directory, Namespace: namespace, Name: owner.Name}))
			}
		}
	}
	return paths
}

func (s stored) String() string {
	if s.Object == nil {
		return s.key.Resource() + "/" + s.key.Name
	}
	return s.Object.String()
}

// nameOutside returns the object's name for a reader who assumes a namespace.
func (s stored) nameOutside(namespace string) string {
	if s.key.Namespace == "" || s.key.Namespace == namespace {
		return s.String()
	}
	return s.String() + " in " + s.key.Namespace
}

func (s stored) exists() bool { return s.Revision > 0 }

func (s stored) isContainer() bool {
	return s.key.Directory == kubeobject.Namespaces || s.key.Directory == kubeobject.CRDs
}

// namespace returns the namespace that an object is in, or that it is.
func (s stored) namespace() string {
	if s.key.Directory == kubeobject.Namespaces {
		return s.key.Name
	}
	return s.key.Namespace
}

// orderingFinalizers only order deletions in Kubernetes. Any other finalizer may delete external data.
var orderingFinalizers = []string{
	metav1.FinalizerDeleteDependents, metav1.FinalizerOrphanDependents, batchv1.JobTrackingFinalizer,
	"kubernetes.io/pvc-protection", "kubernetes.io/pv-protection", "customresourcecleanup.apiextensions.k8s.io",
}

// cleanupFinalizer returns a finalizer that may delete external data, if the object has one.
func cleanupFinalizer(object *kubeobject.Object) string {
	if object == nil || object.Is("Pod", "PersistentVolume") { // The reclaim policy decides for a volume.
		return ""
	}
	for _, name := range object.Finalizers {
		if !slices.Contains(orderingFinalizers, name) {
			return name
		}
	}
	return ""
}

// transientDirectories have objects that describe running processes, and that Kubernetes recreates.
var transientDirectories = []string{
	"events", "leases", "ipaddresses", "volumeattachments", "csistoragecapacities", "resourceslices", "podcertificaterequests", "leasecandidates",
}

func isTransientKind(key kubeobject.Key) bool {
	return key.Directory == kubeobject.Pods || slices.Contains(transientDirectories, key.Directory)
}

// isTransient reports whether an object is left to its controller. EndpointSlices that a user wrote are not.
func (s stored) isTransient() bool {
	if s.key.Directory == "endpointslices" {
		return s.Object == nil || strings.HasSuffix(s.Labels["endpointslice.kubernetes.io/managed-by"], "-controller.k8s.io")
	}
	return s.Lease != 0 || isTransientKind(s.key)
}

// isBarePod reports whether an object is a pod that no controller recreates.
func (s stored) isBarePod() bool {
	return s.Object != nil && s.Is("Pod") && len(s.OwnerReferences) == 0
}

// parentsOf returns the objects after whose deletion Kubernetes deletes this one: its owners, the PVC of a volume, and the ServiceAccount of a token.
func parentsOf(object *kubeobject.Object) []types.UID {
	parents := kubeobject.OwnersOf(object)
	if object == nil {
		return nil
	}
	for _, uid := range []types.UID{claimOf(object).UID, types.UID(object.Annotations[corev1.ServiceAccountUIDKey])} {
		if uid != "" {
			parents = append(parents, uid)
		}
	}
	return parents
}

func claimOf(object *kubeobject.Object) corev1.ObjectReference {
	if claim := kubeobject.VolumeOf(object).Spec.ClaimRef; claim != nil {
		return *claim
	}
	return corev1.ObjectReference{}
}

// volumeNameOf returns the PersistentVolume of a PVC.
func volumeNameOf(object *kubeobject.Object) string {
	return kubeobject.Decode[corev1.PersistentVolumeClaim](object, "PersistentVolumeClaim").Spec.VolumeName
}

func serviceOf(object *kubeobject.Object) corev1.ServiceSpec {
	return kubeobject.Decode[corev1.Service](object, "Service").Spec
}
