package observe

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// defaultClassAnnotations mark the StorageClass that claims without a class get; Kubernetes honors the older one too.
var defaultClassAnnotations = []string{"storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"}

// The fields that name StorageClasses.
const (
	classField    = "spec.storage.storageClassName"
	walClassField = "spec.storage.wal.storageClassName"
)

// claimProblem says why a claim gets no volume.
func (r *Reader) claimProblem(ctx context.Context, claim *corev1.PersistentVolumeClaim) reporting.Problem {
	field := classField
	if strings.HasPrefix(claim.Name, naming.WALVolume+"-") {
		field = walClassField
	}
	if problem := r.classMissing(ctx, field, claim.Spec.StorageClassName); !problem.IsZero() {
		problem.Message = fmt.Sprintf("PVC %s is not bound: %s; without a provisioner, create a PersistentVolume for it", claim.Name, problem.Message)
		return problem
	}
	if said := r.Warnings(ctx, claim.Namespace, string(claim.UID), "ProvisioningFailed", kube.WarningsLast); len(said) > 0 {
		return reporting.Problem{Reason: v1alpha1.ReasonVolumePending, Message: fmt.Sprintf("PVC %s is not bound: %s", claim.Name, said[0])}
	}
	return reporting.Problem{}
}

// classMissing says that there is no StorageClass as a field of the spec asks for it.
func (r *Reader) classMissing(ctx context.Context, field string, class *string) reporting.Problem {
	switch {
	case class == nil:
		if r.noDefaultClass(ctx) {
			return reporting.Problem{Reason: v1alpha1.ReasonStorageClassMissing, Message: fmt.Sprintf("there is no default StorageClass: set %s to one of: %s", field, r.classes(ctx))}
		}
	case *class != "" && apierrors.IsNotFound(r.Live.Get(ctx, client.ObjectKey{Name: *class}, &storagev1.StorageClass{})):
		return reporting.Problem{Reason: v1alpha1.ReasonStorageClassMissing, Message: fmt.Sprintf("StorageClass %s does not exist: create it, or set %s to one of: %s", *class, field, r.classes(ctx))}
	}
	return reporting.Problem{}
}

// classes lists the StorageClasses, for a message. Installed for single namespaces the operator may not read them.
func (r *Reader) classes(ctx context.Context) string {
	var list storagev1.StorageClassList
	if err := r.Live.List(ctx, &list); err != nil {
		return "(the operator has no RBAC permission to list them)"
	}
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	if len(names) == 0 {
		return "(none exist)"
	}
	return strings.Join(names, ", ")
}

func (r *Reader) noDefaultClass(ctx context.Context) bool {
	var list storagev1.StorageClassList
	if err := r.Live.List(ctx, &list); err != nil {
		return false
	}
	return !slices.ContainsFunc(list.Items, func(class storagev1.StorageClass) bool {
		return slices.ContainsFunc(defaultClassAnnotations, func(name string) bool { return class.Annotations[name] == "true" })
	})
}

// explainMissingPod finds out why a StatefulSet has no pod. Its controller says that in events only. If it has made a pod since, that is over, and this one is about to be
// made.
func (r *Reader) explainMissingPod(ctx context.Context, c resources.Cluster, m *state.Member) {
	if m.Pod.Exists || !m.Workload.Exists() {
		return
	}
	refused := r.Events(ctx, c.Namespace, m.Workload.UID, "FailedCreate", corev1.EventTypeWarning, kube.WarningsLast)
	if len(refused) == 0 {
		return
	}
	made := r.Events(ctx, c.Namespace, m.Workload.UID, "SuccessfulCreate", corev1.EventTypeNormal, kube.WarningsLast)
	switch message := kube.Shorten(refused[0].Message); {
	case len(made) > 0 && kube.LastSeen(&made[0]).After(kube.LastSeen(&refused[0])):
	case errtext.IsQuota(message):
		m.Workload.Problem = reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: fmt.Sprintf("member %s: %s", m.Name, message)}
	default:
		m.Workload.Problem = reporting.Problem{Reason: v1alpha1.ReasonPodRefused, Message: fmt.Sprintf("member %s: %s", m.Name, message)}
	}
}

// folderGone recognizes what the kubelet says if the folder or the device of a local volume is not there: what is on a node's own disk is
// nowhere else (NewMounter in pkg/volume/local/local.go of Kubernetes).
var folderGone = regexp.MustCompile(`NewMounter initialization failed for volume .* path "[^"]*" does not exist`)

// mountProblem says why the volume of a member cannot be mounted. The kubelet says so in events only, each time that it has tried. Events from before
// the container last ran do not count: the volume was mounted then.
func (r *Reader) mountProblem(ctx context.Context, pod *corev1.Pod, container *corev1.ContainerStatus, claims []corev1.PersistentVolumeClaim) reporting.Problem {
	if r.Now().Sub(pod.CreationTimestamp.Time) < kube.MountGracePeriod {
		return reporting.Problem{}
	}
	recent := 10 * time.Minute
	if ran := container.LastTerminationState.Terminated; ran != nil {
		recent = min(recent, r.Now().Sub(ran.StartedAt.Time))
	}
	for _, said := range r.Warnings(ctx, pod.Namespace, string(pod.UID), "FailedMount", recent) {
		for i := range claims {
			claim := &claims[i]
			if claim.Spec.VolumeName == "" || !strings.Contains(said, strconv.Quote(claim.Spec.VolumeName)) {
				continue
			}
			if folderGone.MatchString(said) {
				message := fmt.Sprintf("PVC %s has lost its volume: the directory of PersistentVolume %s is missing on node %s", claim.Name, claim.Spec.VolumeName, pod.Spec.NodeName)
				return reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: message}
			}
			return reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: fmt.Sprintf("pod %s: PVC %s cannot be mounted: %s", pod.Name, claim.Name, said)}
		}
	}
	return r.attachProblem(ctx, pod, claims, recent)
}

// attachProblem reports a volume that cannot be attached to the pod's node. The attach/detach controller reports that only in events.
func (r *Reader) attachProblem(ctx context.Context, pod *corev1.Pod, claims []corev1.PersistentVolumeClaim, recent time.Duration) reporting.Problem {
	failed := r.Events(ctx, pod.Namespace, string(pod.UID), "FailedAttachVolume", corev1.EventTypeWarning, recent)
	if len(failed) == 0 {
		return reporting.Problem{}
	}
	attached := r.Events(ctx, pod.Namespace, string(pod.UID), "SuccessfulAttachVolume", corev1.EventTypeNormal, recent)
	for i := range claims {
		about := func(event corev1.Event) bool {
			return strings.Contains(event.Message, strconv.Quote(claims[i].Spec.VolumeName))
		}
		failure, success := slices.IndexFunc(failed, about), slices.IndexFunc(attached, about)
		if claims[i].Spec.VolumeName == "" || failure < 0 || success >= 0 && !kube.LastSeen(&attached[success]).Before(kube.LastSeen(&failed[failure])) {
			continue
		}
		reason := v1alpha1.ReasonVolumeAttachFailed
		if !strings.HasPrefix(failed[failure].Message, "AttachVolume.") {
			reason = v1alpha1.ReasonMemberDown // The volume is still attached to the previous node, which is normal when a pod moves.
		}
		return reporting.Problem{Reason: reason, Message: fmt.Sprintf("pod %s: PVC %s cannot be attached: %s", pod.Name, claims[i].Name, kube.Shorten(failed[failure].Message))}
	}
	return reporting.Problem{}
}
