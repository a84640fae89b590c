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
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plainly"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// defaultClassAnnotations mark the StorageClass that claims without a class get; Kubernetes honors the older one too.
var defaultClassAnnotations = []string{"storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"}

// The fields that name StorageClasses.
const (
	classField    = "spec.storage.storageClassName"
	walClassField = "spec.storage.wal.storageClassName"
)

// longestMessage bounds what is quoted from elsewhere.
const longestMessage = 400

func shorten(text string) string {
	text = strings.TrimSpace(text)
	if len(text) > longestMessage {
		return strings.ToValidUTF8(text[:longestMessage], "") + "…"
	}
	return text
}

// claimProblem says why a claim gets no volume.
func (o *Observer) claimProblem(ctx context.Context, claim *corev1.PersistentVolumeClaim) state.Problem {
	field := classField
	if strings.HasPrefix(claim.Name, render.WALVolume+"-") {
		field = walClassField
	}
	if problem := o.classMissing(ctx, field, claim.Spec.StorageClassName); !problem.IsZero() {
		problem.Message = fmt.Sprintf("claim %s gets no volume: %s", claim.Name, problem.Message)
		return problem
	}
	if said := o.warnings(ctx, claim.Namespace, string(claim.UID), "ProvisioningFailed", warningsLast); len(said) > 0 {
		return state.Problem{Reason: state.ReasonVolumePending, Message: fmt.Sprintf("claim %s gets no volume: %s", claim.Name, said[0])}
	}
	return state.Problem{}
}

// classMissing says that there is no StorageClass as a field of the spec asks for it.
func (o *Observer) classMissing(ctx context.Context, field string, class *string) state.Problem {
	switch {
	case class == nil:
		if o.noDefaultClass(ctx) {
			return state.Problem{Reason: state.ReasonStorageClassMissing, Message: fmt.Sprintf("there is no default StorageClass: set %s to one of: %s", field, o.classes(ctx))}
		}
	case *class != "" && apierrors.IsNotFound(o.Live.Get(ctx, client.ObjectKey{Name: *class}, &storagev1.StorageClass{})):
		return state.Problem{Reason: state.ReasonStorageClassMissing, Message: fmt.Sprintf("StorageClass %s does not exist: make it, or set %s to one of: %s", *class, field, o.classes(ctx))}
	}
	return state.Problem{}
}

// classes lists the StorageClasses, for a message. Installed for single namespaces the operator may not read them.
func (o *Observer) classes(ctx context.Context) string {
	var list storagev1.StorageClassList
	if err := o.Live.List(ctx, &list); err != nil {
		return "(the operator may not list them)"
	}
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	if len(names) == 0 {
		return "(there are none)"
	}
	return strings.Join(names, ", ")
}

func (o *Observer) noDefaultClass(ctx context.Context) bool {
	var list storagev1.StorageClassList
	if err := o.Live.List(ctx, &list); err != nil {
		return false
	}
	return !slices.ContainsFunc(list.Items, func(class storagev1.StorageClass) bool {
		return slices.ContainsFunc(defaultClassAnnotations, func(name string) bool { return class.Annotations[name] == "true" })
	})
}

// explainMissingPod finds out why a StatefulSet has no pod. Its controller says that in events only. If it has made a pod since, that is over, and this one is about to be
// made.
func (o *Observer) explainMissingPod(ctx context.Context, c render.Cluster, m *state.Member) {
	if m.Pod.Exists || !m.Workload.Exists() {
		return
	}
	refused := o.events(ctx, c.Namespace, m.Workload.UID, "FailedCreate", corev1.EventTypeWarning, warningsLast)
	if len(refused) == 0 {
		return
	}
	made := o.events(ctx, c.Namespace, m.Workload.UID, "SuccessfulCreate", corev1.EventTypeNormal, warningsLast)
	switch message := shorten(refused[0].Message); {
	case len(made) > 0 && lastSeen(&made[0]).After(lastSeen(&refused[0])):
	case plainly.IsByQuota(message):
		m.Workload.Problem = state.Problem{Reason: state.ReasonQuotaExceeded, Message: fmt.Sprintf("member %s: %s", m.Name, message)}
	default:
		m.Workload.Problem = state.Problem{Reason: state.ReasonPodRefused, Message: fmt.Sprintf("member %s: %s", m.Name, message)}
	}
}

// folderGone recognizes what the kubelet says if the folder or the device of a local volume is not there: what is on a node's own disk is
// nowhere else (NewMounter in pkg/volume/local/local.go of Kubernetes).
var folderGone = regexp.MustCompile(`NewMounter initialization failed for volume .* path "[^"]*" does not exist`)

// mountGracePeriod is for how long a volume may fail to be mounted before that is told: it may have to be detached from another node first.
const mountGracePeriod = 10 * time.Second

// mountProblem says why the volume of a member cannot be mounted. The kubelet says so in events only, each time that it has tried. Events from before
// the container last ran do not count: the volume was mounted then.
func (o *Observer) mountProblem(ctx context.Context, pod *corev1.Pod, container *corev1.ContainerStatus, claims []corev1.PersistentVolumeClaim) state.Problem {
	if o.Now().Sub(pod.CreationTimestamp.Time) < mountGracePeriod {
		return state.Problem{}
	}
	recent := 10 * time.Minute
	if ran := container.LastTerminationState.Terminated; ran != nil {
		recent = min(recent, o.Now().Sub(ran.StartedAt.Time))
	}
	for _, said := range o.warnings(ctx, pod.Namespace, string(pod.UID), "FailedMount", recent) {
		for i := range claims {
			claim := &claims[i]
			if claim.Spec.VolumeName == "" || !strings.Contains(said, strconv.Quote(claim.Spec.VolumeName)) {
				continue
			}
			if folderGone.MatchString(said) {
				message := fmt.Sprintf("claim %s has lost its volume: the folder of volume %s is gone from node %s", claim.Name, claim.Spec.VolumeName, pod.Spec.NodeName)
				return state.Problem{Reason: state.ReasonVolumeLost, Message: message}
			}
			return state.Problem{Reason: state.ReasonMemberDown, Message: fmt.Sprintf("pod %s: the volume of claim %s cannot be mounted: %s", pod.Name, claim.Name, said)}
		}
	}
	return o.attachProblem(ctx, pod, claims, recent)
}

// attachProblem reports a volume that cannot be attached to the pod's node. The attach/detach controller reports that only in events.
func (o *Observer) attachProblem(ctx context.Context, pod *corev1.Pod, claims []corev1.PersistentVolumeClaim, recent time.Duration) state.Problem {
	failed := o.events(ctx, pod.Namespace, string(pod.UID), "FailedAttachVolume", corev1.EventTypeWarning, recent)
	if len(failed) == 0 {
		return state.Problem{}
	}
	attached := o.events(ctx, pod.Namespace, string(pod.UID), "SuccessfulAttachVolume", corev1.EventTypeNormal, recent)
	for i := range claims {
		about := func(event corev1.Event) bool {
			return strings.Contains(event.Message, strconv.Quote(claims[i].Spec.VolumeName))
		}
		failure, success := slices.IndexFunc(failed, about), slices.IndexFunc(attached, about)
		if claims[i].Spec.VolumeName == "" || failure < 0 || success >= 0 && !lastSeen(&attached[success]).Before(lastSeen(&failed[failure])) {
			continue
		}
		reason := state.ReasonAttachFailed
		if !strings.HasPrefix(failed[failure].Message, "AttachVolume.") {
			reason = state.ReasonMemberDown // The volume is still attached to the previous node, which is normal when a pod moves.
		}
		return state.Problem{Reason: reason, Message: fmt.Sprintf("pod %s: PVC %s cannot be attached: %s", pod.Name, claims[i].Name, shorten(failed[failure].Message))}
	}
	return state.Problem{}
}

// warningsLast is for how long a warning counts.
const warningsLast = 20 * time.Minute

// warnings are the recent warnings about an object with the given reason, the newest first.
func (o *Observer) warnings(ctx context.Context, namespace, uid, reason string, recent time.Duration) []string {
	var messages []string
	for _, event := range o.events(ctx, namespace, uid, reason, corev1.EventTypeWarning, recent) {
		messages = append(messages, shorten(event.Message))
	}
	return messages
}

// events are those about an object with the given reason, the newest first.
func (o *Observer) events(ctx context.Context, namespace, uid, reason, kind string, recent time.Duration) []corev1.Event {
	var list corev1.EventList
	selector := fields.Set{"involvedObject.uid": uid, "reason": reason, "type": kind}.AsSelector()
	if err := o.Live.List(ctx, &list, client.InNamespace(namespace), client.MatchingFieldsSelector{Selector: selector}); err != nil {
		return nil
	}
	slices.SortStableFunc(list.Items, func(a, b corev1.Event) int { return lastSeen(&b).Compare(lastSeen(&a)) })
	return slices.DeleteFunc(list.Items, func(event corev1.Event) bool { return !lastSeen(&event).After(o.Now().Add(-recent)) })
}

func lastSeen(event *corev1.Event) time.Time {
	at := event.LastTimestamp.Time
	if event.Series != nil && event.Series.LastObservedTime.After(at) {
		at = event.Series.LastObservedTime.Time
	}
	if event.EventTime.After(at) {
		at = event.EventTime.Time
	}
	return at
}
