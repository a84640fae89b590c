package restore_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// The Confirm agent of a member that runs, or is about to, is never a Job: that would mount the volume a second time.
func TestConfirmAgent_RunsInMemberPod(t *testing.T) {
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseConfirming, []string{"demo-0"}
	})
	container := restorectrl.Target{EtcdRestore: restore}.ConfirmContainer
	// pod has one ephemeral container for each exit code; -1 is one that still runs.
	pod := func(codes ...int32) *corev1.Pod {
		pod := &corev1.Pod{Spec: corev1.PodSpec{NodeName: "n0"}, ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "demo-0-0", Labels: map[string]string{v1alpha1.LabelCluster: "demo", v1alpha1.LabelMember: "demo-0"},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "demo-0", Controller: new(true)}},
		}}
		for i, code := range codes {
			state := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: `{"problem":"input/output error"}`}}
			if code < 0 {
				state = corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
			}
			added := corev1.EphemeralContainer{EphemeralContainerCommon: corev1.EphemeralContainerCommon{Name: container(i)}}
			pod.Spec.EphemeralContainers = append(pod.Spec.EphemeralContainers, added)
			pod.Status.EphemeralContainerStatuses = append(pod.Status.EphemeralContainerStatuses, corev1.ContainerStatus{Name: container(i), State: state})
		}
		return pod
	}
	removed := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "data-demo-0-0", Annotations: map[string]string{naming.AnnotationRemoved: naming.Removed},
	}}
	for name, c := range map[string]struct {
		objects []client.Object
		want    reporting.Job
		next    string
	}{
		"first attempt":             {[]client.Object{pod()}, reporting.Job{}, container(0)},
		"running":                   {[]client.Object{pod(-1)}, reporting.Job{Exists: true, Running: true}, ""},
		"failed once":               {[]client.Object{pod(1)}, reporting.Job{}, container(1)},
		"succeeded on retry":        {[]client.Object{pod(1, 0)}, reporting.Job{Exists: true, Ended: true}, ""},
		"out of attempts":           {[]client.Object{pod(1, 1, 1)}, reporting.Job{Exists: true, Message: "input/output error"}, ""},
		"member restarts":           {nil, reporting.Job{Exists: true, Message: "pod demo-0-0 is not running"}, ""},
		"removed member gets a Job": {[]client.Object{removed}, reporting.Job{}, ""},
		"Job of an earlier release": {[]client.Object{pod(), readertest.OwnJob("undo-confirm-0", "EtcdRestore", "r1")}, reporting.Job{Exists: true, Outdated: true}, ""},
	} {
		o := readertest.BackedUp().Add(c.objects...).Restore(t, restore)
		got := o.Agents[restoreplan.AgentKey{Kind: restoreplan.Confirm}]
		if got.Namespace, got.Name, got.UID = "", "", ""; got != c.want || o.InPod["demo-0"] != c.next {
			t.Errorf("%s: agent %+v, next container %q", name, got, o.InPod["demo-0"])
		}
	}
}

func TestFreeSpace_IsEstimatedWhileClusterIsAvailable(t *testing.T) {
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-demo-0-0"}}
	claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	for available, want := range map[metav1.ConditionStatus]int64{metav1.ConditionTrue: 424<<20 - 64_000_000, metav1.ConditionFalse: 0} {
		s := readertest.BackedUp().Add(claim)
		s.Cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: available}}
		s.Cluster.Status.Members[0].DBSize = new(resource.MustParse("600Mi"))
		o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseChecking, []string{"demo-0"}
		}))
		if got := o.Target.FreeSpace["demo-0"]; got != want {
			t.Errorf("Available=%s: %d bytes, want %d", available, got, want)
		}
	}
}
