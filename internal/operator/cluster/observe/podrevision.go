package observe

import (
	"cmp"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// createdFrom returns the revision of its StatefulSet from which a pod was created. Decisions use it instead of the
// pod's label, so [MarkUpdated] cannot change any of them.
func createdFrom(pod *corev1.Pod) string {
	return cmp.Or(pod.Annotations[naming.AnnotationCreatedFrom], pod.Labels[appsv1.ControllerRevisionHashLabelKey])
}

// lacksUpdateRevision reports whether [MarkUpdated] would change a pod.
func (r *Reader) lacksUpdateRevision(c resources.Cluster, pod *corev1.Pod, sets []appsv1.StatefulSet) bool {
	for i := range sets {
		if sets[i].Name == inventory.MemberOf(pod) {
			return mayMarkUpdated(c, pod, &sets[i], r.Now())
		}
	}
	return false
}

// MarkUpdated labels a pod with the update revision of its StatefulSet if it needs no restart to match that template.
// Kubernetes counts updated replicas by that label alone, and stock alerts fire for a StatefulSet that has too few.
func MarkUpdated(c resources.Cluster, pod *corev1.Pod, set *appsv1.StatefulSet, now time.Time) {
	if mayMarkUpdated(c, pod, set, now) {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, naming.AnnotationCreatedFrom, createdFrom(pod))
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = set.Status.UpdateRevision
	}
}

func mayMarkUpdated(c resources.Cluster, pod *corev1.Pod, set *appsv1.StatefulSet, now time.Time) bool {
	labeled := pod.Labels[appsv1.ControllerRevisionHashLabelKey]
	newest := set.Status.UpdateRevision
	if labeled == "" || newest == "" || labeled == newest || set.Status.ObservedGeneration != set.Generation {
		return false
	}
	return metav1.IsControlledBy(pod, set) && matchesTemplate(pod, set, now) && !hasEdits(c, set)
}

// matchesTemplate reports whether a pod runs with all that its template requires. It ignores the spec: while a
// rolling update waits, the template has the earlier revision too.
func matchesTemplate(pod *corev1.Pod, set *appsv1.StatefulSet, now time.Time) bool {
	observed := inventory.ObservePod(pod)
	compareTemplate(&observed, pod, set, now)
	_, restartRequested := requestedRestart(pod, set)
	resized := observed.Resizing == "" && !observed.ResizeRefused
	sameHash := observed.MemberHash != "" &&
		observed.MemberHash == set.Spec.Template.Annotations[naming.AnnotationMemberHash]
	return observed.Running && !observed.Deleting && sameHash && resized && !restartRequested
}

// hasEdits reports whether a StatefulSet has manual edits that the operator has yet to revert.
func hasEdits(c resources.Cluster, set *appsv1.StatefulSet) bool {
	wanted := c.FitTo(set).StatefulSet(resources.Member{Name: set.Name, Start: resources.StartOf(set)})
	edits, err := workloadEdits(set, wanted)
	return err != nil || len(edits.Paths()) > 0
}
