// Package alerts evaluates the conditions of the alerts that kube-prometheus-stack has by default for pods, workloads,
// PDBs and volumes. Their source is https://github.com/kubernetes-monitoring/kubernetes-mixin/tree/master/alerts.
//
// The conditions are those of one point in time. The caller decides how long one must hold. The alerts that predict
// the usage of a volume from the last six hours are omitted.
package alerts

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// The mixin's default thresholds.
const (
	jobTimeout     = 12 * time.Hour
	minFreePercent = 3
)

// Objects are the objects of one namespace.
type Objects struct {
	Pods         []corev1.Pod
	StatefulSets []appsv1.StatefulSet
	Deployments  []appsv1.Deployment
	Jobs         []batchv1.Job
	Budgets      []policyv1.PodDisruptionBudget
	// Volumes are the PVs of the namespace's PVCs.
	Volumes []corev1.PersistentVolume
	Usage   []VolumeUsage
}

// VolumeUsage is the usage of a PVC, in the format of the kubelet's summary API.
type VolumeUsage struct {
	PVC            corev1.ObjectReference `json:"pvcRef"`
	AvailableBytes uint64                 `json:"availableBytes"`
	CapacityBytes  uint64                 `json:"capacityBytes"`
	InodesFree     uint64                 `json:"inodesFree"`
	Inodes         uint64                 `json:"inodes"`
}

// Alert is an alert whose condition an object meets.
type Alert struct{ Name, Object, Detail string }

// String returns the alert in one line.
func (a Alert) String() string { return fmt.Sprintf("%s for %s: %s", a.Name, a.Object, a.Detail) }

// Evaluate returns the alerts whose conditions the objects meet.
func Evaluate(o Objects, now time.Time) []Alert {
	return slices.Concat(
		each(o.Pods, podAlerts),
		each(o.StatefulSets, statefulSetAlerts),
		each(o.Deployments, deploymentAlerts),
		each(o.Jobs, func(job *batchv1.Job) []Alert { return jobAlerts(job, now) }),
		each(o.Budgets, budgetAlerts),
		each(o.Volumes, volumeAlerts),
		each(o.Usage, usageAlerts),
	)
}

// Persisting returns the current alerts that were also active earlier, for the same object.
func Persisting(earlier, current []Alert) []Alert {
	return slices.DeleteFunc(slices.Clone(current), func(a Alert) bool {
		return !slices.ContainsFunc(earlier, func(b Alert) bool { return a.Name == b.Name && a.Object == b.Object })
	})
}

func each[T any](items []T, evaluate func(*T) []Alert) (found []Alert) {
	for i := range items {
		found = append(found, evaluate(&items[i])...)
	}
	return found
}

func when(holds bool, name, object, format string, args ...any) []Alert {
	if !holds {
		return nil
	}
	return []Alert{{Name: name, Object: object, Detail: fmt.Sprintf(format, args...)}}
}

func podAlerts(pod *corev1.Pod) (found []Alert) {
	for _, container := range pod.Status.ContainerStatuses {
		reason := ptr.Deref(container.State.Waiting, corev1.ContainerStateWaiting{}).Reason
		name := "KubeContainerWaiting"
		if reason == "CrashLoopBackOff" {
			name = "KubePodCrashLooping"
		}
		found = append(found, when(reason != "", name, pod.Name, "container %s is in %s", container.Name, reason)...)
	}
	ready := slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
	phase := pod.Status.Phase
	ended := phase == corev1.PodSucceeded || phase == corev1.PodFailed
	ofJob := slices.ContainsFunc(pod.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Kind == "Job" })
	exempt := ended || ofJob || len(pod.Spec.SchedulingGates) > 0
	serves := phase == corev1.PodRunning && ready
	return append(found, when(!exempt && !serves, "KubePodNotReady", pod.Name, "it is %s and not ready", phase)...)
}

func statefulSetAlerts(set *appsv1.StatefulSet) []Alert {
	replicas := ptr.Deref(set.Spec.Replicas, 1)
	status := set.Status
	rolledOut := status.CurrentRevision == status.UpdateRevision || status.UpdatedReplicas == replicas
	return slices.Concat(
		when(status.ReadyReplicas != replicas, "KubeStatefulSetReplicasMismatch", set.Name,
			"%d of %d replicas are ready", status.ReadyReplicas, replicas),
		when(status.ObservedGeneration != set.Generation, "KubeStatefulSetGenerationMismatch", set.Name,
			"generation %d of %d is observed", status.ObservedGeneration, set.Generation),
		when(!rolledOut, "KubeStatefulSetUpdateNotRolledOut", set.Name,
			"%d of %d replicas are updated", status.UpdatedReplicas, replicas),
	)
}

func deploymentAlerts(deployment *appsv1.Deployment) []Alert {
	replicas := ptr.Deref(deployment.Spec.Replicas, 1)
	status := deployment.Status
	stuck := slices.ContainsFunc(status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse
	})
	return slices.Concat(
		when(status.AvailableReplicas < replicas, "KubeDeploymentReplicasMismatch", deployment.Name,
			"%d of %d replicas are available", status.AvailableReplicas, replicas),
		when(status.ObservedGeneration != deployment.Generation, "KubeDeploymentGenerationMismatch", deployment.Name,
			"generation %d of %d is observed", status.ObservedGeneration, deployment.Generation),
		when(stuck, "KubeDeploymentRolloutStuck", deployment.Name, "it is not progressing"),
	)
}

func jobAlerts(job *batchv1.Job, now time.Time) []Alert {
	status := job.Status
	failed := slices.ContainsFunc(status.Conditions, func(c batchv1.JobCondition) bool {
		return c.Type == batchv1.JobFailed && c.Status == corev1.ConditionTrue
	})
	overdue := status.Active > 0 && status.StartTime != nil && now.Sub(status.StartTime.Time) > jobTimeout
	return slices.Concat(
		when(failed, "KubeJobFailed", job.Name, "%d pods have failed", status.Failed),
		when(overdue, "KubeJobNotCompleted", job.Name, "it has been active for more than %s", jobTimeout),
	)
}

func budgetAlerts(budget *policyv1.PodDisruptionBudget) []Alert {
	status := budget.Status
	return when(status.DesiredHealthy > status.CurrentHealthy, "KubePdbNotEnoughHealthyPods", budget.Name,
		"%d of %d pods are healthy", status.CurrentHealthy, status.DesiredHealthy)
}

func volumeAlerts(volume *corev1.PersistentVolume) []Alert {
	phase := volume.Status.Phase
	broken := phase == corev1.VolumeFailed || phase == corev1.VolumePending
	return when(broken, "KubePersistentVolumeErrors", volume.Name, "it is %s", phase)
}

func usageAlerts(u *VolumeUsage) []Alert {
	return slices.Concat(
		when(100*u.AvailableBytes < minFreePercent*u.CapacityBytes, "KubePersistentVolumeFillingUp", u.PVC.Name,
			"%d of %d bytes are free", u.AvailableBytes, u.CapacityBytes),
		when(100*u.InodesFree < minFreePercent*u.Inodes, "KubePersistentVolumeInodesFillingUp", u.PVC.Name,
			"%d of %d inodes are free", u.InodesFree, u.Inodes),
	)
}
