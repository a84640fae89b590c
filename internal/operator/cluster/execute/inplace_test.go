package execute_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// sized is a claim that asks for a size.
func sized(name, size string) *corev1.PersistentVolumeClaim {
	c := executortest.Claim(name)
	c.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
	return c
}

func sizeOf(t *testing.T, s *executortest.Server, name string) string {
	t.Helper()
	c := executortest.Claim(name)
	s.Exists(t, c)
	return c.Spec.Resources.Requests.Storage().String()
}

// TestExpandVolumes: what a claim asks for only ever grows.
func TestExpandVolumes(t *testing.T) {
	to := func(name string, size int64) state.Volume {
		v := executortest.Volume(name)
		v.WantedSize = size
		return v
	}
	s := executortest.NewServer(t, sized("data-demo-0-0", "1Gi"), sized("wal-demo-0-0", "3Gi"))
	expand := plan.ExpandVolumes{Member: "demo-0", Volumes: []state.Volume{to("gone", 2<<30), to("data-demo-0-0", 2<<30), to("wal-demo-0-0", 2<<30)}}
	for range 2 {
		if _, err := s.Do(executortest.Three(), expand); err != nil {
			t.Fatal(err)
		}
		if data, wal := sizeOf(t, s, "data-demo-0-0"), sizeOf(t, s, "wal-demo-0-0"); data != "2Gi" || wal != "3Gi" {
			t.Errorf("data %s, wal %s", data, wal)
		}
	}
	for name, want := range map[string]string{"data-demo-0-0": "2Gi", "wal-demo-0-0": ""} {
		if pvc := executortest.Claim(name); !s.Exists(t, pvc) || pvc.Annotations[naming.AnnotationExpandedTo] != want {
			t.Errorf("PVC %s has the annotations %v, want an expansion to %q", name, pvc.Annotations, want)
		}
	}
	again := sized("data-demo-0-0", "1Gi")
	again.UID = "made-again"
	s = executortest.NewServer(t, again)
	if _, err := s.Do(executortest.Three(), plan.ExpandVolumes{Volumes: []state.Volume{to("data-demo-0-0", 2<<30)}}); !executortest.IsStale(err) || len(s.Writes) > 0 {
		t.Errorf("%v, written %v", err, s.Writes)
	}
}

var resizeZero = plan.ResizeMember{Member: "demo-0", PodUID: "pod-of-demo-0"}

// small is the pod of a member that has less CPU than is asked for by now, and a container beside etcd.
func small() *corev1.Pod {
	p := executortest.Pod("demo-0")
	p.Annotations = map[string]string{naming.AnnotationMemberHash: "before"}
	less := corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("50m")}}
	p.Spec.Containers = []corev1.Container{{Name: "sidecar", Resources: less}, {Name: naming.ContainerName, Resources: less}}
	return p
}

// resizedPod gives the pod as it is by now.
func resizedPod(t *testing.T, s *executortest.Server) (cpu []string, hash, refused string) {
	t.Helper()
	p := executortest.Pod("demo-0")
	s.Exists(t, p)
	for i := range p.Spec.Containers {
		cpu = append(cpu, p.Spec.Containers[i].Resources.Requests.Cpu().String())
	}
	return cpu, p.Annotations[naming.AnnotationMemberHash], p.Annotations[naming.AnnotationResizeRefused]
}

// TestResize: etcd's container gets other CPU and memory; before, the pod says that it is not up to date, and then that it is.
func TestResize(t *testing.T) {
	wanted := executortest.Observed().Desired.MemberHash()
	s := executortest.NewServer(t, small())
	for range 2 {
		if _, err := s.Do(executortest.Three(), resizeZero); err != nil {
			t.Fatal(err)
		}
		if cpu, hash, refused := resizedPod(t, s); !slices.Equal(cpu, []string{"50m", "100m"}) || hash != wanted || refused != "" {
			t.Errorf("CPU %v, hash %s, refused %q", cpu, hash, refused)
		}
	}
	if !slices.Equal(s.Writes[:3], []string{"patch demo-0-0", "resize demo-0-0", "patch demo-0-0"}) || slices.Contains(s.Writes[3:], "resize demo-0-0") {
		t.Errorf("written %v", s.Writes)
	}
	bare := small()
	bare.Annotations = nil
	s = executortest.NewServer(t, bare)
	if _, err := s.Do(executortest.Three(), resizeZero); err != nil {
		t.Error(err)
	}
}

// TestResizeCutOff: between the resize and the note the operator ends. The pod does not say that it is what it was: the spec may
// be put back now. The next pass has only the note left to write.
func TestResizeCutOff(t *testing.T) {
	s := executortest.NewServer(t, small())
	resized := false
	s.Fail = func(verb string, _ client.Object) error {
		resized = resized || verb == "resize"
		if verb == "patch" && resized {
			return executortest.ErrBroken
		}
		return nil
	}
	if _, err := s.Do(executortest.Three(), resizeZero); err == nil || err.Error() != "ResizeMember: updating Pod default/demo-0-0: the server is on fire" {
		t.Error(err)
	}
	if cpu, hash, _ := resizedPod(t, s); cpu[1] != "100m" || hash != naming.Resizing {
		t.Errorf("CPU %v, hash %s", cpu, hash)
	}
	s.Fail, s.Writes = nil, nil
	if _, err := s.Do(executortest.Three(), resizeZero); err != nil || !slices.Equal(s.Writes, []string{"patch demo-0-0"}) {
		t.Errorf("%v, written %v", err, s.Writes)
	}
	if _, hash, refused := resizedPod(t, s); hash != executortest.Observed().Desired.MemberHash() || refused != "" {
		t.Errorf("hash %s, refused %q", hash, refused)
	}
}

// TestResizeRefused: what Kubernetes does not do in place is noted on the pod. The pod is not up to date then.
func TestResizeRefused(t *testing.T) {
	pods := schema.GroupResource{Resource: "pods"}
	for name, test := range map[string]struct {
		err              error
		noted, isPassing bool
	}{
		"another class of service":    {apierrors.NewInvalid(schema.GroupKind{Kind: "Pod"}, "demo-0-0", nil), true, false},
		"Kubernetes knows no resize":  {apierrors.NewNotFound(pods, "demo-0-0"), true, false},
		"nor its verb":                {apierrors.NewMethodNotSupported(pods, "patch"), true, false},
		"the operator may not":        {apierrors.NewForbidden(pods, "demo-0-0", errors.New("no")), true, false},
		"a quota: it may be raised":   {apierrors.NewForbidden(pods, "demo-0-0", errors.New("exceeded quota: cpu")), false, false},
		"a quota that lacks a limit":  {apierrors.NewForbidden(pods, "demo-0-0", errors.New("failed quota: cpu: must specify limits.cpu for: etcd")), false, false},
		"the kubelet was faster":      {apierrors.NewConflict(pods, "demo-0-0", errors.New("another version")), false, true},
		"something else, for a while": {executortest.ErrBroken, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := executortest.NewServer(t, small())
			s.Fail = func(verb string, _ client.Object) error {
				if verb == "resize" {
					return test.err
				}
				return nil
			}
			for range 2 {
				_, err := s.Do(executortest.Three(), resizeZero)
				if (err == nil) != test.noted || err != nil && (!errors.Is(err, test.err) || kube.IsRetryable(err) != test.isPassing) {
					t.Errorf("%v", err)
				}
				cpu, hash, refused := resizedPod(t, s)
				if (refused == executortest.Observed().Desired.MemberHash()) != test.noted || cpu[1] != "50m" || hash != naming.Resizing {
					t.Errorf("CPU %v, hash %s, refused %q", cpu, hash, refused)
				}
			}
		})
	}
}

// TestResizeOfAStaleDecision: the pod is gone, or another one.
func TestResizeOfAStaleDecision(t *testing.T) {
	again := small()
	again.UID = "made-again"
	for name, objects := range map[string][]client.Object{"gone": nil, "another one": {again}} {
		s := executortest.NewServer(t, objects...)
		if _, err := s.Do(executortest.Three(), resizeZero); !executortest.IsStale(err) || len(s.Writes) > 0 {
			t.Errorf("%s: %v, written %v", name, err, s.Writes)
		}
	}
	// The kubelet writes its status between the reading and the resize.
	s := executortest.NewServer(t, small())
	raced := false
	s.Before = func(verb string, _ client.Object) {
		if verb != "resize" || raced {
			return
		}
		raced = true
		other := small()
		s.Exists(t, other)
		other.Labels = map[string]string{"someone": "else"}
		if err := s.Update(context.Background(), other); err != nil {
			t.Error(err)
		}
	}
	if _, err := s.Do(executortest.Three(), resizeZero); !kube.IsRetryable(err) {
		t.Errorf("over someone else's write: %v", err)
	}
	if _, hash, refused := resizedPod(t, s); hash != naming.Resizing || refused != "" {
		t.Errorf("hash %s, refused %q", hash, refused)
	}
}

var (
	dropBudget = plan.DeleteObject{Kind: "PodDisruptionBudget", Name: "demo"}
	dropPolicy = plan.DeleteObject{Kind: "NetworkPolicy", Name: "demo"}
)

// ours is the metadata of a supporting object that is called as the cluster.
func ours() metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: "default", Name: "demo", UID: "b",
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "etcd.etcd.io/v1alpha1", Kind: "EtcdCluster", Name: "demo", UID: "uid-1", Controller: new(true)}},
	}
}

func policy() *networkingv1.NetworkPolicy { return &networkingv1.NetworkPolicy{ObjectMeta: ours()} }

// TestDeleteObject: a disruption budget and a NetworkPolicy go, if they are ours and the cluster should have none.
func TestDeleteObject(t *testing.T) {
	lone := executortest.Observed()
	lone.Desired.Voters = 1
	for action, object := range map[plan.DeleteObject]client.Object{
		dropBudget: &policyv1.PodDisruptionBudget{ObjectMeta: ours()},
		dropPolicy: policy(),
	} {
		s := executortest.NewServer(t, object)
		for range 2 {
			if _, err := s.DoFor(lone, executortest.Three(), action); err != nil {
				t.Fatal(err)
			}
		}
		if p := s.Preconditions["demo"]; s.Exists(t, object) || p.UID == nil || *p.UID != "b" {
			t.Errorf("%s: preconditions %+v", action.Kind, p)
		}
		for what, owners := range map[string][]metav1.OwnerReference{"an earlier cluster's": ours().OwnerReferences, "someone's": nil} {
			for i := range owners {
				owners[i].UID = "uid-0"
			}
			object.SetOwnerReferences(owners)
			object.SetResourceVersion("")
			s = executortest.NewServer(t, object)
			if _, err := s.DoFor(lone, executortest.Three(), action); !executortest.IsStale(err) || len(s.Writes) > 0 {
				t.Errorf("%s %s: %v, written %v", what, action.Kind, err, s.Writes)
			}
		}
	}
	s := executortest.NewServer(t)
	needed := []plan.DeleteObject{{Kind: "Service", Name: "demo-client"}, {Kind: "NetworkPolicy", Name: "demo-0"}}
	for _, action := range needed {
		if _, err := s.Do(executortest.Three(), action); err == nil || kube.IsRetryable(err) || len(s.Writes) > 0 {
			t.Errorf("%s %s is never to be deleted of three members: %v", action.Kind, action.Name, err)
		}
	}
}

func TestDeleteObject_KeepsTheBudgetOfRunningMembers(t *testing.T) {
	for replicas := range int32(2) {
		set := executortest.Observed().Desired.StatefulSet(resources.Member{Name: "demo-0", Stopped: replicas == 0})
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: ours()}
		s := executortest.NewServer(t, set, budget)
		_, err := s.Do(executortest.Three(), dropBudget)
		if kept := s.Exists(t, budget); kept != (replicas > 0) || executortest.IsStale(err) != kept {
			t.Errorf("with %d replicas, the PDB is kept: %t, error: %v", replicas, kept, err)
		}
	}
}

var sealZero = plan.SealPod{Member: "demo-0", PodUID: "pod-of-demo-0"}

// founding is the pod of a member that founds the cluster if it starts on an empty volume.
func founding() *corev1.Pod {
	p := executortest.Pod("demo-0")
	made := executortest.Observed().Desired.StatefulSet(resources.Member{Name: "demo-0", Start: state.StartBootstrap, InitialCluster: []string{"demo-0", "demo-1"}})
	p.Annotations, p.Spec = made.Spec.Template.Annotations, made.Spec.Template.Spec
	return p
}

// TestSealPod: a pod is sealed by its annotations, once. Nothing else of it changes, and what it is compared by least of all.
func TestSealPod(t *testing.T) {
	s := executortest.NewServer(t, founding())
	for range 2 {
		if _, err := s.Do(executortest.Three(), sealZero); err != nil {
			t.Fatal(err)
		}
	}
	got, before := executortest.Pod("demo-0"), founding()
	s.Exists(t, got)
	if start, fixed := resources.PodStart(got); start != state.StartSealed || fixed || !slices.Equal(s.Writes, []string{"patch demo-0-0"}) {
		t.Errorf("it starts as %d, fixed: %t; written %v", start, fixed, s.Writes)
	}
	for _, hash := range []string{naming.AnnotationMemberHash, naming.AnnotationRestartHash} {
		if got.Annotations[hash] == "" || got.Annotations[hash] != before.Annotations[hash] {
			t.Errorf("%s has become %q", hash, got.Annotations[hash])
		}
	}
	if !equality.Semantic.DeepEqual(got.Spec, before.Spec) {
		t.Errorf("%+v", got.Spec)
	}
}

// TestSealPodNoMore: the pod is another one by now, or cannot be sealed, or changes at that very moment.
func TestSealPodNoMore(t *testing.T) {
	again, fixed, stopping := founding(), founding(), founding()
	again.UID = "made-again"
	fixed.Spec.Containers[0].Args = []string{"--initial-cluster=demo-0=u,demo-1=u", "--initial-cluster-state=new"}
	stopping.DeletionTimestamp, stopping.Finalizers = new(metav1.Now()), []string{"test/stays"}
	for name, objects := range map[string][]client.Object{"again": {again}, "fixed": {fixed}, "stopping": {stopping}, "gone": nil} {
		s := executortest.NewServer(t, objects...)
		if _, err := s.Do(executortest.Three(), sealZero); !executortest.IsStale(err) || len(s.Writes) > 0 {
			t.Errorf("%s: %v, written %v", name, err, s.Writes)
		}
	}
	s := executortest.NewServer(t, founding())
	s.Before = func(string, client.Object) {
		s.Before = nil
		changed := executortest.Pod("demo-0")
		s.Exists(t, changed)
		metav1.SetMetaDataAnnotation(&changed.ObjectMeta, "test/changed", "meanwhile")
		if err := s.Update(context.Background(), changed); err != nil {
			t.Error(err)
		}
	}
	if _, err := s.Do(executortest.Three(), sealZero); !apierrors.IsConflict(err) || !kube.IsRetryable(err) {
		t.Error(err)
	}
}

// TestSealPodRefused: that is said, and keeps nobody from being replaced.
func TestSealPodRefused(t *testing.T) {
	for _, verb := range []string{"get", "patch"} {
		s, l := executortest.NewServer(t, founding()), executortest.Three()
		s.Fail = func(what string, object client.Object) error {
			if _, isPod := object.(*corev1.Pod); isPod && what == verb {
				return executortest.ErrBroken
			}
			return nil
		}
		ended, err := s.Do(l, sealZero, plan.MoveLeader{From: "demo-0", ToID: "b"})
		if !errors.Is(err, executortest.ErrBroken) || !slices.Equal(ended, []string{"SealPod failed", "MoveLeader done"}) {
			t.Errorf("%s: %v, %v", verb, ended, err)
		}
	}
}
