// Package preflight checks, before healthy members are stopped, whether the pods that are needed afterwards could start: the API server would
// admit them, the quotas have capacity for them, and a node can reach their volumes.
//
// Each check returns the cause and its remedy, or nothing. A question that gets no answer, for example without the RBAC permission, counts as
// passed: a check that cannot run must not block a cluster.
package preflight

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Check checks the pods of one cluster. It writes only in dry runs.
type Check struct {
	Reader  *kube.Reader
	API     client.Writer
	Cluster resources.Cluster

	anyNode bool
}

// Restart checks the pod that would replace the pod of one member.
func (c Check) Restart(ctx context.Context, next state.Successor) string {
	set, current := &appsv1.StatefulSet{}, corev1.Pod{}
	if c.isSkipped() || !c.read(ctx, next.Member, set) {
		return ""
	}
	var stopping []corev1.Pod
	if c.anyNode = next.AnyNode; c.read(ctx, naming.PodName(next.Member), &current) {
		stopping = append(stopping, current)
	}
	if next.FromSpec {
		set.Spec.Template = c.Cluster.FitTo(set).StatefulSet(resources.Member{Name: next.Member, Start: state.StartSealed}).Spec.Template
	}
	return c.members(ctx, stopping, []appsv1.StatefulSet{*set})
}

// Stop checks the pods that are needed after all members have stopped: the Jobs' pods, which can run one at a time, and then the
// named members' pods together. A member that is not ready has nothing to lose.
func (c Check) Stop(ctx context.Context, members []string, jobs []*batchv1.Job) string {
	if c.isSkipped() {
		return ""
	}
	pods, err := inventory.Pods(ctx, c.Reader.Live, c.Cluster)
	if !answered(ctx, err) {
		return ""
	}
	pods = slices.DeleteFunc(pods, func(pod corev1.Pod) bool { return !inventory.IsMemberPod(c.Cluster, &pod) })
	sets, err := inventory.Workloads(ctx, c.Reader.Live, c.Cluster)
	if !answered(ctx, err) {
		return ""
	}
	sets = slices.DeleteFunc(sets, func(set appsv1.StatefulSet) bool {
		isReady := func(pod corev1.Pod) bool {
			return inventory.MemberOf(&pod) == set.Name && inventory.ObservePod(&pod).Ready
		}
		return !slices.Contains(members, set.Name) || !slices.ContainsFunc(pods, isReady)
	})
	if cause := c.members(ctx, pods, sets); cause != "" {
		return cause
	}
	for _, job := range jobs {
		if cause := c.job(ctx, pods, job.DeepCopy()); cause != "" {
			return cause
		}
	}
	return ""
}

func (c Check) isSkipped() bool {
	return c.Cluster.Annotations[v1alpha1.AnnotationSkipPreflight] == "true"
}

func (c Check) members(ctx context.Context, stopping []corev1.Pod, sets []appsv1.StatefulSet) string {
	var pods []*corev1.Pod
	for i := range sets {
		pod := memberPod(&sets[i])
		if missing := c.Reader.MissingForMember(ctx, c.Cluster, &pod.Spec); !missing.IsZero() {
			return missing.Message
		}
		pods = append(pods, pod)
	}
	return c.pods(ctx, stopping, pods...)
}

// job also checks the Job itself, since a policy may reject it or change its template.
func (c Check) job(ctx context.Context, stopping []corev1.Pod, job *batchv1.Job) string {
	if err := c.API.Create(ctx, job, client.DryRunAll); isRejection(ctx, err) {
		return rejected("Job "+job.Name, err)
	}
	pod := kube.PodFor(job, &job.Spec.Template)
	if job.UID != "" {
		pod.OwnerReferences = ownedBy(job, "batch/v1", "Job")
	}
	cause := c.pods(ctx, stopping, pod)
	if cause == "" {
		return ""
	}
	// The Job does not exist, so a webhook that reads a pod's owner fails. Another policy may require an owner.
	pod.OwnerReferences = nil
	switch ownerless := c.pods(ctx, stopping, pod); {
	case !aboutOwner.MatchString(ownerless):
		return ownerless
	case strings.Contains(cause, "not found") && cause != ownerless:
		return ""
	}
	return cause
}

var aboutOwner = regexp.MustCompile(`(?i)owner|naked|bare pod|standalone|controller`)

// pods checks pods that run at the same time, after others have stopped.
func (c Check) pods(ctx context.Context, stopping []corev1.Pod, pods ...*corev1.Pod) string {
	var needs demand
	for _, pod := range pods {
		admitted, err := kube.DryRunPod(ctx, c.API, pod)
		if !needs.add(cmp.Or(admitted, pod), err) && isRejection(ctx, err) {
			return rejected("pod "+pod.Name, err)
		}
		if admitted == nil {
			// An admission plugin may have added tolerations to the running pods, and would add them again.
			admitted = pod
			for i := range stopping {
				admitted.Spec.Tolerations = append(admitted.Spec.Tolerations, stopping[i].Spec.Tolerations...)
			}
		}
		if cause := c.nodes(ctx, admitted); cause != "" {
			return cause
		}
	}
	return c.quotas(ctx, needs, stopping)
}

// memberPod returns the pod that the StatefulSet controller would create.
func memberPod(set *appsv1.StatefulSet) *corev1.Pod {
	pod := kube.PodFor(set, &set.Spec.Template)
	pod.Name, pod.OwnerReferences = naming.PodName(set.Name), ownedBy(set, "apps/v1", "StatefulSet")
	pod.Spec.Hostname, pod.Spec.Subdomain = pod.Name, set.Spec.ServiceName
	pod.Labels = naming.Overlay(pod.Labels, map[string]string{
		appsv1.StatefulSetPodNameLabel: pod.Name, appsv1.PodIndexLabel: "0", appsv1.ControllerRevisionHashLabelKey: set.Status.UpdateRevision,
	})
	for i := range set.Spec.VolumeClaimTemplates {
		name := set.Spec.VolumeClaimTemplates[i].Name
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: naming.ClaimName(name, set.Name)},
		}})
	}
	return pod
}

// ownedBy does not set blockOwnerDeletion, which would need another RBAC permission.
func ownedBy(owner client.Object, apiVersion, kind string) []metav1.OwnerReference {
	return []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Name: owner.GetName(), UID: owner.GetUID(), Controller: new(true)}}
}

func (c Check) read(ctx context.Context, name string, object client.Object) bool {
	exists, err := kube.Read(ctx, c.Reader.Live, client.ObjectKey{Namespace: c.Cluster.Namespace, Name: name}, object)
	return answered(ctx, err) && exists
}

// answered reports whether a request has succeeded, and logs it otherwise.
func answered(ctx context.Context, err error) bool {
	if err != nil {
		log.FromContext(ctx).V(1).Info("Skipping a part of the preflight check", "error", err)
	}
	return err == nil
}
