package restore_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// The first pod that uses a PVC decides where its volume is provisioned.
func TestRestoreAgents_AreScheduledLikeMembers(t *testing.T) {
	restore := resourcetest.Restored(resourcetest.PlainBackup())
	if restorectrl.RequiresPlacement(restore.Cluster) {
		t.Error("the default placement counts as required")
	}
	members := &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelCluster: restore.Cluster.Name}}
	other := &metav1.LabelSelector{MatchLabels: map[string]string{"app": "database"}}
	spec := &restore.Cluster.Spec.PodTemplate.Spec
	spec.SchedulerName, spec.PriorityClassName = "stork", "critical"
	spec.Resources = &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("8Gi")}}
	spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{MaxSkew: 1, TopologyKey: corev1.LabelTopologyZone, WhenUnsatisfiable: corev1.DoNotSchedule}}
	if !restorectrl.RequiresPlacement(restore.Cluster) {
		t.Error("DoNotSchedule does not count as required")
	}
	spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{
		{TopologyKey: "rack", LabelSelector: members}, {TopologyKey: "row", LabelSelector: other},
	}}}
	restore.Spec.Agent = &v1alpha1.AgentSpec{Resources: &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("256Mi")}}}
	for kind, spreads := range map[restoreplan.Kind]int{restoreplan.Bind: 1, restoreplan.Fill: 0} {
		job, err := restore.Agent(restoreplan.AgentKey{Kind: kind}, "demo-1").Job()
		if err != nil {
			t.Fatal(err)
		}
		pod := job.Spec.Template.Spec
		resources := pod.Containers[0].Resources
		if pod.SchedulerName != "stork" || pod.PriorityClassName != "critical" || resources.Requests.Memory().String() != "8Gi" || resources.Limits.Memory().String() != "8Gi" {
			t.Errorf("%s: scheduler %q, priority class %q, %+v", kind, pod.SchedulerName, pod.PriorityClassName, resources)
		}
		terms := pod.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution
		if len(pod.TopologySpreadConstraints) != spreads || len(terms) != 3*spreads {
			t.Fatalf("%s: %+v, %+v", kind, pod.TopologySpreadConstraints, terms)
		}
		selectsAgents := func(selector *metav1.LabelSelector) bool {
			return labels.SelectorFromSet(selector.MatchLabels).Matches(labels.Set(job.Spec.Template.Labels))
		}
		if spreads > 0 && (!selectsAgents(pod.TopologySpreadConstraints[0].LabelSelector) || !selectsAgents(terms[0].LabelSelector) || selectsAgents(terms[2].LabelSelector)) {
			t.Errorf("%s: %+v, %+v", kind, pod.TopologySpreadConstraints, terms)
		}
	}
	if terms := spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution; len(terms) != 2 {
		t.Errorf("the spec was modified: %+v", terms)
	}
}
