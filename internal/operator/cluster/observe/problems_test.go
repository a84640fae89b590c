package observe_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func waiting(reason, message string) corev1.ContainerStatus {
	return corev1.ContainerStatus{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}}
}

func ended(code int32, message string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Reason: "Error", Message: message}}
}

// TestWhyAPodDoesNotRun: each of these needs a person, and is told in the words that Kubernetes has for it.
func TestWhyAPodDoesNotRun(t *testing.T) {
	const pullError = `rpc error: code = NotFound desc = failed to pull "etcd:v3.6.18": not found`
	backOff := waiting("CrashLoopBackOff", "back-off 10s restarting failed container")
	backOff.RestartCount, backOff.LastTerminationState = 3, ended(1, "first line\nbad flag\n")
	exited := corev1.ContainerStatus{State: ended(2, "panic: oh no")}
	again := corev1.ContainerStatus{RestartCount: 1, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}, LastTerminationState: ended(1, "x")}
	stopped := corev1.ContainerStatus{State: ended(0, "")}
	// As recorded from 3.6.18, but for what is before.
	unsaved := corev1.ContainerStatus{RestartCount: 1, State: ended(2, `go.uber.org/zap.(*Logger).Panic(0x10d2b0476000?, {0x12d2de0?, 0x2000?}, {0x10d2b02b4440, 0x1, 0x1})
	go.uber.org/zap@v1.27.0/logger.go:285 +0x4b
go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).snapshot(0x10d2afd7d508, 0x10d2afb7a360, 0x1)
	go.etcd.io/etcd/server/v3@v3.6.18/etcdserver/server.go:2253 +0x987
created by go.etcd.io/etcd/pkg/v3/schedule.NewFIFOScheduler in goroutine 133
	go.etcd.io/etcd/pkg/v3@v3.6.18/schedule/schedule.go:101 +0x16f`)}
	full := corev1.ContainerStatus{RestartCount: 1, State: ended(1, `{"level":"fatal","msg":"failed to create WAL","error":"write wal: no space left on device"}`)}

	for name, test := range map[string]struct {
		status  corev1.ContainerStatus
		reason  reporting.Reason
		message string
	}{
		"pull fails":                    {waiting("ErrImagePull", pullError), v1alpha1.ReasonImagePullFailed, "pod demo-0-0: image etcd:v3.6.18 cannot be pulled: " + pullError},
		"pull waits, in the same words": {waiting("ImagePullBackOff", `Back-off pulling image "etcd:v3.6.18": ErrImagePull: `+pullError), v1alpha1.ReasonImagePullFailed, "pod demo-0-0: image etcd:v3.6.18 cannot be pulled: " + pullError},
		"image name":                    {waiting("InvalidImageName", "couldn't parse"), v1alpha1.ReasonImagePullFailed, "pod demo-0-0: image etcd:v3.6.18 cannot be pulled: couldn't parse"},
		"a Secret is missing":           {waiting("CreateContainerConfigError", `secret "s" not found`), v1alpha1.ReasonContainerConfigError, `pod demo-0-0: its container cannot be created: secret "s" not found`},
		"it crashes":                    {backOff, v1alpha1.ReasonCrashLooping, "pod demo-0-0: etcd exited with code 1 (Error): last log line: \"bad flag\""},
		"it has just ended":             {exited, v1alpha1.ReasonCrashLooping, "pod demo-0-0: etcd exited with code 2 (Error): last log line: \"panic: oh no\""},
		"its volume is full":            {full, v1alpha1.ReasonDiskFull, "pod demo-0-0: etcd exited because its volume is full: increase spec.storage.size, or spec.storage.wal.size for a separate WAL volume"},
		"no snapshot can be saved":      {unsaved, v1alpha1.ReasonDiskFull, "pod demo-0-0: etcd exited because its volume is full: increase spec.storage.size, or spec.storage.wal.size for a separate WAL volume"},
		"it is being created":           {waiting("ContainerCreating", ""), "", ""},
		"it runs again":                 {again, "", ""},
		"it was asked to stop":          {stopped, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			pod := s.Pod("demo-0")
			readertest.SetContainer(pod, test.status)
			got := s.Add(pod).Member(t, "demo-0").Pod.Problem
			if want := (reporting.Problem{Reason: test.reason, Message: test.message}); got != want {
				t.Errorf("got  %v\nwant %v", got, want)
			}
		})
	}
}

func TestUnschedulable(t *testing.T) {
	s := readertest.NewSituation()
	pod := s.Pod("demo-0")
	pod.Status.ContainerStatuses = nil
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable", Message: " 0/3 nodes are available "}}
	got := s.Add(pod).Member(t, "demo-0").Pod
	if got.Running || got.Ready || got.Problem != (reporting.Problem{Reason: v1alpha1.ReasonUnschedulable, Message: "pod demo-0-0 cannot be scheduled: 0/3 nodes are available"}) {
		t.Errorf("%+v", got)
	}

	// The claim was made a moment ago.
	pod.Status.Conditions[0].Message = `0/3 nodes are available: persistentvolumeclaim "data-demo-0-0" not found`
	if got := readertest.NewSituation().Add(pod).Member(t, "demo-0").Pod; !got.Problem.IsZero() {
		t.Errorf("a claim that the scheduler has not seen yet is told as %+v", got.Problem)
	}
}

// TestLongMessages: what is quoted from elsewhere is bounded, and still text.
func TestLongMessages(t *testing.T) {
	s := readertest.NewSituation()
	pod := s.Pod("demo-0")
	readertest.SetContainer(pod, waiting("CreateContainerError", strings.Repeat("ö", 5000)))
	message := s.Add(pod).Member(t, "demo-0").Pod.Problem.Message
	if len(message) > 500 || !strings.HasSuffix(message, "ö…") {
		t.Errorf("%d bytes, ending in %q", len(message), message[len(message)-10:])
	}
}

func TestWhyAClaimHasNoVolume(t *testing.T) {
	oldDefault := readertest.Class("fast", false)
	oldDefault.Annotations = map[string]string{"storageclass.beta.kubernetes.io/is-default-class": "true"}
	event := readertest.Warning("e", "claim-of-demo-0", "ProvisioningFailed", "disk quota reached", time.Minute)
	for name, test := range map[string]struct {
		class   *string
		others  []client.Object
		reason  reporting.Reason
		message string
	}{
		"class missing": {
			new("fsat"), []client.Object{readertest.Class("fast", true), readertest.Class("slow", false)}, v1alpha1.ReasonStorageClassMissing,
			`PVC data-demo-0-0 is not bound: StorageClass fsat does not exist: create it, or set spec.storage.storageClassName to one of: fast, slow; without a provisioner, create a PersistentVolume for it`,
		},
		"there is no class at all": {
			new("fsat"), nil, v1alpha1.ReasonStorageClassMissing,
			`PVC data-demo-0-0 is not bound: StorageClass fsat does not exist: create it, or set spec.storage.storageClassName to one of: (none exist); without a provisioner, create a PersistentVolume for it`,
		},
		"no default": {
			nil, []client.Object{readertest.Class("slow", false)}, v1alpha1.ReasonStorageClassMissing,
			"PVC data-demo-0-0 is not bound: there is no default StorageClass: set spec.storage.storageClassName to one of: slow; without a provisioner, create a PersistentVolume for it",
		},
		"provisioner fails":                                  {new("fast"), []client.Object{readertest.Class("fast", true), event}, v1alpha1.ReasonVolumePending, "PVC data-demo-0-0 is not bound: disk quota reached"},
		"it waits for its pod":                               {new("fast"), []client.Object{readertest.Class("fast", true)}, "", ""},
		"it waits for the default class":                     {nil, []client.Object{readertest.Class("fast", true)}, "", ""},
		"it waits for the default class, marked the old way": {nil, []client.Object{oldDefault}, "", ""},
		"a volume without class is meant":                    {new(""), nil, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.others...)
			volume := s.Add(s.PendingClaim("demo-0", test.class)).Member(t, "demo-0").Volumes[0]
			if want := (reporting.Problem{Reason: test.reason, Message: test.message}); volume.Problem != want || volume.Bound {
				t.Errorf("got  %+v\nwant %v", volume, want)
			}
		})
	}
}

// TestClassesMayBeHidden: installed for single namespaces the operator may not read StorageClasses. Then it does not
// claim anything about them.
func TestClassesMayBeHidden(t *testing.T) {
	s := readertest.NewSituation()
	s.Breaks(&storagev1.StorageClassList{}, errors.New("forbidden"))
	if problem := s.Add(s.PendingClaim("demo-0", nil)).Member(t, "demo-0").Volumes[0].Problem; !problem.IsZero() {
		t.Errorf("%v", problem)
	}
	s.Objects = []client.Object{s.PendingClaim("demo-0", new("fast"))}
	if problem := s.Member(t, "demo-0").Volumes[0].Problem; !strings.Contains(problem.Message, "(the operator has no RBAC permission to list them)") {
		t.Errorf("%v", problem)
	}
}

func TestWhyThereIsNoPod(t *testing.T) {
	const uid = "workload-of-demo-0"
	old := readertest.Warning("old", uid, "FailedCreate", "an old story", 30*time.Minute)
	series := readertest.Warning("series", uid, "FailedCreate", "still so", 40*time.Minute)
	series.Series = &corev1.EventSeries{LastObservedTime: metav1.NewMicroTime(readertest.Now.Add(-time.Second))}
	newStyle := readertest.Warning("new-style", uid, "FailedCreate", "said the new way", 0)
	newStyle.LastTimestamp, newStyle.EventTime = metav1.Time{}, metav1.NewMicroTime(readertest.Now.Add(-time.Minute))
	normal := readertest.Warning("normal", uid, "FailedCreate", "not a warning", 0)
	normal.Type = corev1.EventTypeNormal

	made := func(ago time.Duration) client.Object {
		event := readertest.Warning("made", uid, "SuccessfulCreate", "create Pod demo-0-0 in StatefulSet demo-0 successful", ago)
		event.Type = corev1.EventTypeNormal
		return event
	}
	for name, test := range map[string]struct {
		events []client.Object
		want   reporting.Problem
	}{
		"quota":                 {[]client.Object{readertest.Warning("e", uid, "FailedCreate", "exceeded quota: q", time.Minute)}, reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: "member demo-0: exceeded quota: q"}},
		"quota asks for":        {[]client.Object{readertest.Warning("e", uid, "FailedCreate", "failed quota: q: must specify limits.cpu for: etcd", time.Minute)}, reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: "member demo-0: failed quota: q: must specify limits.cpu for: etcd"}},
		"no quota for it":       {[]client.Object{readertest.Warning("e", uid, "FailedCreate", "insufficient quota to match these scopes", time.Minute)}, reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: "member demo-0: insufficient quota to match these scopes"}},
		"a pod was made since":  {[]client.Object{readertest.Warning("e", uid, "FailedCreate", "exceeded quota: q", 2*time.Minute), made(time.Minute)}, reporting.Problem{}},
		"a pod was made before": {[]client.Object{readertest.Warning("e", uid, "FailedCreate", "exceeded quota: q", time.Minute), made(2 * time.Minute)}, reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: "member demo-0: exceeded quota: q"}},
		"policy":                {[]client.Object{readertest.Warning("e", uid, "FailedCreate", "violates PodSecurity", time.Minute)}, reporting.Problem{Reason: v1alpha1.ReasonPodRefused, Message: "member demo-0: violates PodSecurity"}},
		"the newest counts":     {[]client.Object{readertest.Warning("a", uid, "FailedCreate", "first", 3*time.Minute), readertest.Warning("b", uid, "FailedCreate", "last", time.Minute), readertest.Warning("c", uid, "FailedCreate", "second", 2*time.Minute)}, reporting.Problem{Reason: v1alpha1.ReasonPodRefused, Message: "member demo-0: last"}},
		"a series goes on":      {[]client.Object{series}, reporting.Problem{Reason: v1alpha1.ReasonPodRefused, Message: "member demo-0: still so"}},
		"a new-style event":     {[]client.Object{newStyle}, reporting.Problem{Reason: v1alpha1.ReasonPodRefused, Message: "member demo-0: said the new way"}},
		"old events do not":     {[]client.Object{old}, reporting.Problem{}},
		"others' do not":        {[]client.Object{readertest.Warning("e", "another", "FailedCreate", "x", 0), readertest.Warning("f", uid, "Other", "x", 0), normal}, reporting.Problem{}},
		"there is no reason":    {nil, reporting.Problem{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.events...)
			if got := s.Add(s.Workload(t, "demo-0")).Member(t, "demo-0").Workload.Problem; got != test.want {
				t.Errorf("got %v, want %v", got, test.want)
			}
		})
	}
}

// TestWhyAVolumeIsNotMounted: the kubelet says so in events. A local volume whose folder is gone is a lost one.
func TestWhyAVolumeIsNotMounted(t *testing.T) {
	const uid, gone = "pod-of-demo-0", `MountVolume.NewMounter initialization failed for volume "pv-demo-0" : path "/mnt/disks/1" does not exist`
	const formatted = `MountVolume.MountDevice failed for volume "pv-demo-0" : wrong fs type`
	timeout := readertest.Warning("timeout", uid, "FailedMount", "Unable to attach or mount volumes: unmounted volumes=[data]", time.Second)
	for name, test := range map[string]struct {
		events []client.Object
		waits  time.Duration
		want   reporting.Problem
	}{
		"its folder is gone": {[]client.Object{readertest.Warning("e", uid, "FailedMount", gone, time.Minute), timeout}, time.Minute, reporting.Problem{
			Reason: v1alpha1.ReasonVolumeLost, Message: "PVC data-demo-0-0 has lost its volume: the directory of PersistentVolume pv-demo-0 is missing on node ",
		}},
		"it has another file system": {[]client.Object{readertest.Warning("e", uid, "FailedMount", formatted, time.Minute)}, time.Minute, reporting.Problem{
			Reason: v1alpha1.ReasonMemberDown, Message: "pod demo-0-0: PVC data-demo-0-0 cannot be mounted: " + formatted,
		}},
		"the newest counts":               {[]client.Object{readertest.Warning("a", uid, "FailedMount", gone, time.Minute), readertest.Warning("b", uid, "FailedMount", formatted, time.Second)}, time.Minute, reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: "pod demo-0-0: PVC data-demo-0-0 cannot be mounted: " + formatted}},
		"it has just begun":               {[]client.Object{readertest.Warning("e", uid, "FailedMount", gone, time.Second)}, 9 * time.Second, reporting.Problem{}},
		"that was long ago":               {[]client.Object{readertest.Warning("e", uid, "FailedMount", gone, 11*time.Minute)}, time.Hour, reporting.Problem{}},
		"it is another volume":            {[]client.Object{readertest.Warning("e", uid, "FailedMount", strings.ReplaceAll(gone, "pv-demo-0", "pv-demo-01"), time.Minute)}, time.Minute, reporting.Problem{}},
		"nobody knows which volume it is": {[]client.Object{timeout}, time.Minute, reporting.Problem{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.events...)
			pod := s.Pod("demo-0")
			pod.CreationTimestamp, pod.Status.Conditions = metav1.NewTime(readertest.Now.Add(-test.waits)), nil
			readertest.SetContainer(pod, waiting("ContainerCreating", ""))
			got := s.Add(pod, s.Claim("demo-0")).Member(t, "demo-0").Pod
			if got.Problem != test.want || got.ProblemSince.IsZero() != test.want.IsZero() {
				t.Errorf("got  %v since %s\nwant %v", got.Problem, got.ProblemSince, test.want)
			}
		})
	}
}

// TestAttachFailure_IsReported uses the events of the attach/detach controller.
func TestAttachFailure_IsReported(t *testing.T) {
	const uid, prefix = "pod-of-demo-0", "pod demo-0-0: PVC data-demo-0-0 cannot be attached: "
	const deleted = `AttachVolume.Attach failed for volume "pv-demo-0" : rpc error: code = NotFound desc = Volume not found`
	const moving = `Multi-Attach error for volume "pv-demo-0" Volume is already exclusively attached to one node and can't be attached to another`
	failed := func(message string) client.Object {
		return readertest.Warning("failed", uid, "FailedAttachVolume", message, time.Minute)
	}
	attached := func(volume string, ago time.Duration) client.Object {
		event := readertest.Warning("attached", uid, "SuccessfulAttachVolume", `AttachVolume.Attach succeeded for volume "`+volume+`" `, ago)
		event.Type = corev1.EventTypeNormal
		return event
	}
	timeout := readertest.Warning("timeout", uid, "FailedMount", "Unable to attach or mount volumes: unmounted volumes=[data]", time.Second)
	reported := reporting.Problem{Reason: v1alpha1.ReasonVolumeAttachFailed, Message: prefix + deleted}
	for name, test := range map[string]struct {
		events []client.Object
		want   reporting.Problem
	}{
		"the disk was deleted":        {[]client.Object{failed(deleted), timeout}, reported},
		"it waits for a detach":       {[]client.Object{failed(moving)}, reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: prefix + moving}},
		"a retry succeeded":           {[]client.Object{failed(deleted), attached("pv-demo-0", time.Second)}, reporting.Problem{}},
		"only the WAL was attached":   {[]client.Object{failed(deleted), attached("pv-wal", time.Second)}, reported},
		"it was attached before that": {[]client.Object{failed(deleted), attached("pv-demo-0", 2*time.Minute)}, reported},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.events...)
			pod := s.Pod("demo-0")
			pod.CreationTimestamp, pod.Status.Conditions = metav1.NewTime(readertest.Now.Add(-time.Hour)), nil
			readertest.SetContainer(pod, waiting("ContainerCreating", ""))
			if got := s.Add(pod, s.Claim("demo-0")).Member(t, "demo-0").Pod.Problem; got != test.want {
				t.Errorf("got  %v\nwant %v", got, test.want)
			}
		})
	}
}

// TestVolumesMountedSince: after a restart of its node, a pod says how its container ended. What the kubelet said before that one ran is over.
func TestVolumesMountedSince(t *testing.T) {
	const gone = `MountVolume.NewMounter initialization failed for volume "pv-demo-0" : path "/mnt/disks/1" does not exist`
	for ran, lost := range map[time.Duration]bool{4 * time.Minute: false, 6 * time.Minute: true} {
		s := readertest.NewSituation(readertest.Warning("e", "pod-of-demo-0", "FailedMount", gone, 5*time.Minute))
		pod, container := s.Pod("demo-0"), waiting("ContainerCreating", "")
		pod.CreationTimestamp = metav1.NewTime(readertest.Now.Add(-time.Hour))
		container.LastTerminationState = ended(255, "")
		container.LastTerminationState.Terminated.StartedAt = metav1.NewTime(readertest.Now.Add(-ran))
		readertest.SetContainer(pod, container)
		if got := s.Add(pod, s.Claim("demo-0")).Member(t, "demo-0").Pod.Problem; (got.Reason == v1alpha1.ReasonVolumeLost) != lost {
			t.Errorf("it last ran %s ago: %v", ran, got)
		}
	}
}

// TestEventsMayBeHidden: without events there is no explanation; nothing else depends on them.
func TestEventsMayBeHidden(t *testing.T) {
	s := readertest.NewSituation()
	s.Breaks(&corev1.EventList{}, errors.New("forbidden"))
	if m := s.Add(s.Workload(t, "demo-0")).Member(t, "demo-0"); !m.Workload.Problem.IsZero() || m.Workload.State != state.Current {
		t.Errorf("%+v", m.Workload)
	}
}
