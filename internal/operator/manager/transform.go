package manager

import (
	"maps"
	"reflect"
	"strings"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// largeSize is the size in bytes above which the cache drops what the operator has not written. It is also the limit of
// an annotation in the spec.
const largeSize = 4096

// trimForCache drops the parts of an object that the operator does not read. Any user can label an object in their own
// namespace, and so add it to the cache. An object that is already trimmed is not modified, because the cache may transform it again
// while others read it.
func trimForCache(cached any) (any, error) {
	object, is := cached.(client.Object)
	if !is {
		return cached, nil
	}
	keepForeignEdits(object)
	size := 0
	for key, value := range object.GetAnnotations() {
		size += len(key) + len(value)
	}
	if size > largeSize {
		dropForeignAnnotations(object)
	}
	// Only Kubernetes' own kinds have this method.
	if sized, is := object.(interface{ Size() int }); is && sized.Size() > largeSize && !isOurs(object) {
		return identityOf(object), nil
	}
	return object, nil
}

// keepForeignEdits drops the managed fields, except those that show an edit of an object that the operator applies.
func keepForeignEdits(object client.Object) {
	var edits []metav1.ManagedFieldsEntry
	for _, entry := range object.GetManagedFields() {
		if isApplied(object) && resources.IsForeignEdit(entry) {
			edits = append(edits, entry)
		}
	}
	if len(edits) != len(object.GetManagedFields()) {
		object.SetManagedFields(edits)
	}
}

// dropForeignAnnotations drops the annotations that neither the operator nor the spec of a cluster can have set.
func dropForeignAnnotations(object client.Object) {
	_, builtIn := object.(interface{ Size() int })
	maps.DeleteFunc(object.GetAnnotations(), func(key, value string) bool {
		return !strings.HasPrefix(key, v1alpha1.GroupVersion.Group+"/") && (!builtIn || utf8.RuneCountInString(value) > largeSize)
	})
}

func isApplied(object client.Object) bool {
	return object.GetAnnotations()[naming.AnnotationAppliedHash] != ""
}

// isOurs reports whether an object has more in common with the operator's objects than a label.
func isOurs(object client.Object) bool {
	c := naming.Of(&v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: object.GetLabels()[v1alpha1.LabelCluster]}})
	owner := metav1.GetControllerOfNoCopy(object)
	written := isApplied(object) || owner != nil && owner.APIVersion == v1alpha1.GroupVersion.String()
	switch object := object.(type) {
	case *corev1.ConfigMap:
		return written && c.IsConfigName(object.Name) || object.Name == kube.ShareConfigMap
	case *appsv1.StatefulSet:
		_, member := c.Ordinal(object.Name)
		return member
	case *corev1.Pod:
		return c.MemberNamed(object.Name) != object.Name
	case *corev1.PersistentVolumeClaim:
		_, member := c.MemberOfClaim(object.Name)
		return member
	}
	return written || object.GetLabels()[naming.LabelAlias] != ""
}

// identityOf returns only as much of an object as is needed to report that its name is taken.
func identityOf(object client.Object) client.Object {
	identity, _ := reflect.New(reflect.TypeOf(object).Elem()).Interface().(client.Object)
	identity.SetNamespace(object.GetNamespace())
	identity.SetName(object.GetName())
	identity.SetUID(object.GetUID())
	identity.SetResourceVersion(object.GetResourceVersion())
	identity.SetDeletionTimestamp(object.GetDeletionTimestamp())
	labels := map[string]string{}
	for _, label := range []string{v1alpha1.LabelCluster, naming.LabelAgentFor} {
		if value, has := object.GetLabels()[label]; has {
			labels[label] = value
		}
	}
	identity.SetLabels(labels)
	return identity
}

// trimAgentPod keeps what shows that an agent has exited. Controllers read the rest from the API server.
func trimAgentPod(cached any) (any, error) {
	pod, is := cached.(*corev1.Pod)
	if !is {
		return cached, nil
	}
	trimmed, _ := identityOf(pod).(*corev1.Pod)
	trimmed.Spec.RestartPolicy = pod.Spec.RestartPolicy
	trimmed.Status = corev1.PodStatus{
		Phase: pod.Status.Phase, ContainerStatuses: pod.Status.ContainerStatuses, InitContainerStatuses: pod.Status.InitContainerStatuses,
	}
	return trimmed, nil
}
