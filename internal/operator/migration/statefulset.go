package migration

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// PodNames returns the pods that a StatefulSet should have, in the order of their ordinals.
func PodNames(set *appsv1.StatefulSet) (names []string) {
	first := ptr.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start
	for i := range ptr.Deref(set.Spec.Replicas, 1) {
		names = append(names, fmt.Sprintf("%s-%d", set.Name, first+i))
	}
	return names
}

func observeStatefulSet(c resources.Cluster, live *appsv1.StatefulSet) state.SourceStatefulSet {
	seen := state.SourceStatefulSet{Name: live.Name, UID: string(live.UID), Exists: true, Pods: PodNames(live), Locked: live.Labels[naming.LabelMigratedTo] == c.Name}
	if owner := metav1.GetControllerOf(live); owner != nil {
		seen.Controller = owner.Kind + " " + owner.Name
	}
	return seen
}

// statefulSet reads the source's StatefulSet and its pods. The caches contain only the operator's own objects. podIPs are keyed by
// <pod>.<headless Service>.
func (r *Reader) statefulSet(ctx context.Context, c resources.Cluster) (seen state.SourceStatefulSet, podIPs map[string]string, err error) {
	seen, live := state.SourceStatefulSet{Name: c.Spec.Migration.StatefulSet}, &appsv1.StatefulSet{}
	if seen.Name == "" {
		return seen, nil, nil
	}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: seen.Name}, live); !exists {
		return seen, nil, err
	}
	seen = observeStatefulSet(c, live)
	var pods corev1.PodList
	if err := r.Live.List(ctx, &pods, client.InNamespace(c.Namespace), client.MatchingLabels(live.Spec.Selector.MatchLabels)); err != nil {
		return seen, nil, fmt.Errorf("listing the pods of StatefulSet %s/%s: %w", c.Namespace, live.Name, err)
	}
	podIPs, seen.InMesh = map[string]string{}, resources.AnyInMesh(pods.Items)
	onHost := func(pod corev1.Pod) bool { return pod.Spec.HostNetwork }
	if !live.Spec.Template.Spec.HostNetwork && !slices.ContainsFunc(pods.Items, onHost) {
		seen.Selector = metav1.FormatLabelSelector(live.Spec.Selector)
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		podIPs[pod.Name+"."+live.Spec.ServiceName] = pod.Status.PodIP
		// A pod whose kubelet is gone is never restarted, so it cannot add itself again.
		if stops := pod.DeletionTimestamp != nil || !slices.Contains(seen.Pods, pod.Name); stops && metav1.IsControlledBy(pod, live) && !kube.Overdue(pod, r.Now()) {
			seen.Stopping = append(seen.Stopping, pod.Name)
		}
	}
	return seen, podIPs, nil
}

// SourcePods returns a selector that matches every member of the source, or nil if there is none.
func SourcePods(set state.SourceStatefulSet, list state.MemberList) *metav1.LabelSelector {
	outside := func(l state.ListedMember) bool { return l.Source != "" && !set.Owns(l.Source) }
	selector, err := metav1.ParseToLabelSelector(set.Selector)
	if err != nil || set.Selector == "" || slices.ContainsFunc(list.Members, outside) {
		return nil
	}
	return selector
}

// StopSourceMember scales the source's StatefulSet down by one, unless its size has changed since the plan.
func StopSourceMember(ctx context.Context, w *kube.Writer, c resources.Cluster, step plan.StopSourceMember) error {
	return changeStatefulSet(ctx, w, c, step.StatefulSet, step.UID, func(set *appsv1.StatefulSet) error {
		if len(PodNames(set)) != step.Replicas {
			return &kube.StaleError{What: fmt.Sprintf("StatefulSet %s has been scaled", set.Name)}
		}
		set.Spec.Replicas = new(ptr.Deref(set.Spec.Replicas, 1) - 1)
		if step.RemoveVia != "" {
			// The StatefulSet must be scaled even if this fails, or the removed member is restarted.
			if err := killPod(ctx, w, set, step.Pod); err != nil {
				log.FromContext(ctx).Error(err, "the pod of the removed member stops with its own grace period", "pod", step.Pod)
			}
		}
		return nil
	})
}

// killPod deletes the pod of a removed member with the shortest grace period. After SIGTERM, etcd keeps open watches
// for 7 s, although a removed member has no events for them. The kubelet may ignore a grace period that is shortened
// later, so this runs before the StatefulSet deletes the pod.
func killPod(ctx context.Context, w *kube.Writer, set *appsv1.StatefulSet, name string) error {
	pod := &corev1.Pod{}
	exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: set.Namespace, Name: name}, pod)
	if !exists || !metav1.IsControlledBy(pod, set) {
		return err
	}
	return w.DeleteExactly(ctx, "Pod", pod, pod.UID, client.GracePeriodSeconds(1))
}

// changeStatefulSet patches the source's StatefulSet. Every patch also retains its PVCs, which Kubernetes could otherwise delete with the pods.
func changeStatefulSet(ctx context.Context, w *kube.Writer, c resources.Cluster, name, uid string, change func(*appsv1.StatefulSet) error) error {
	live := &appsv1.StatefulSet{}
	switch exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, live); {
	case err != nil:
		return err
	case !exists || string(live.UID) != uid:
		return &kube.StaleError{What: fmt.Sprintf("StatefulSet %s was deleted", name)}
	}
	changed := live.DeepCopy()
	if err := change(changed); err != nil {
		return err
	}
	const retain = appsv1.RetainPersistentVolumeClaimRetentionPolicyType
	changed.Spec.PersistentVolumeClaimRetentionPolicy = &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{WhenDeleted: retain, WhenScaled: retain}
	return w.Patch(ctx, live, changed)
}
