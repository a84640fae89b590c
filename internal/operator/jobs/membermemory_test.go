package jobs_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func TestMemberMemory_IsTheLowestLimitThatAMemberCanHave(t *testing.T) {
	const gib = 1 << 30
	limit := func(bytes int64) *corev1.ResourceRequirements {
		return &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: *resource.NewQuantity(bytes, resource.BinarySI)}}
	}
	for name, c := range map[string]struct {
		spec, pod, running, inMemory int64
		want                         task.Memory
	}{
		"no limit":               {want: task.Memory{Quota: 2 * gib}},
		"a LimitRange":           {pod: gib, want: task.Memory{Limit: gib}},
		"a pending rollout":      {spec: 8 * gib, pod: gib, want: task.Memory{Limit: gib}},
		"a pending resize":       {spec: 8 * gib, pod: 8 * gib, running: gib, want: task.Memory{Limit: gib}},
		"a limit that will fall": {spec: gib, pod: 8 * gib, want: task.Memory{Limit: gib}},
		"in-memory storage":      {spec: 3 * gib, inMemory: 2 * gib, want: task.Memory{Limit: gib}},
	} {
		cluster := resources.Cluster{EtcdCluster: controllertest.Demo()}
		cluster.Spec.PodTemplate.Spec.Resources = limit(c.spec)
		cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "2147483648"}
		if c.inMemory > 0 {
			cluster.Spec.Storage.Medium, cluster.Spec.Storage.Size = v1alpha1.StorageMediumMemory, resource.NewQuantity(c.inMemory, resource.BinarySI)
		}
		api := controllertest.NewSituation(t, cluster.EtcdCluster, &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "demo-0-0", Labels: cluster.Names().Selector()},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "sidecar", Resources: *limit(1 << 20)}, {Name: naming.ContainerName, Resources: *limit(c.pod)}}},
			Status:     corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: naming.ContainerName, Resources: limit(c.running)}}},
		})
		if got, err := jobs.MemberMemory(t.Context(), api, cluster); err != nil || got != c.want {
			t.Errorf("%s: got %+v, want %+v: %v", name, got, c.want, err)
		}
	}
}

func TestMemoryOf_HasTheRequestSize(t *testing.T) {
	c := resources.Cluster{EtcdCluster: controllertest.Demo()}
	c.Spec.Config = map[string]v1alpha1.ConfigValue{"max-request-bytes": "10485760"}
	if got := jobs.MemoryOf(c, nil); got.Request != 10<<20 {
		t.Errorf("got %+v", got)
	}
}

// A change would restart the archiver.
func TestMemberMemory_IsUnchangedWhenARestoreClearsTheQuotaInTheStatus(t *testing.T) {
	c := resources.Cluster{EtcdCluster: controllertest.Demo()}
	api := controllertest.NewSituation(t, c.EtcdCluster)
	cleared, errCleared := jobs.MemberMemory(t.Context(), api, c)
	c.Status.Maintenance = &v1alpha1.MaintenanceStatus{Quota: resource.NewQuantity(8<<30, resource.BinarySI)}
	recorded, errRecorded := jobs.MemberMemory(t.Context(), api, c)
	if cleared != recorded || cleared.Quota == 0 || errCleared != nil || errRecorded != nil {
		t.Errorf("the task's memory changes from %+v to %+v: %v, %v", recorded, cleared, errCleared, errRecorded)
	}
}

// A limit of 0 would mean that the members have none.
func TestRoundMemory_NeverRaisesALimitAndKeepsOverHalfOfIt(t *testing.T) {
	for limit := int64(1); limit < 1<<42; limit += limit/7 + 1 {
		if got := jobs.RoundMemory(task.Memory{Limit: limit}).Limit; got > limit || 2*got <= limit {
			t.Errorf("rounded %d to %d", limit, got)
		}
	}
}
