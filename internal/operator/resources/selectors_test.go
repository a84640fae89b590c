package resources_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestSelectors_AreUniqueAndSelectEveryMember(t *testing.T) {
	c := resources.Cluster{EtcdCluster: readertest.NewSituation().Cluster, MemberPodsApart: true}
	c.Spec.Services.Aliases = []v1alpha1.ServiceAlias{{Name: "headless", Hostnames: []string{"a"}}, {Name: "first"}, {Name: "second"}}
	pod := corev1.Pod{ObjectMeta: c.StatefulSet(resources.Member{Name: "demo-0"}).Spec.Template.ObjectMeta, Spec: corev1.PodSpec{NodeName: "a"}}
	for _, step := range []struct {
		instance string
		distinct int
	}{{"demo", 4}, {"set-by-a-policy", 2}} {
		pod.Labels[naming.LabelInstance] = step.instance
		c.DistinctLabels = c.DistinctLabelsOf([]corev1.Pod{pod})
		selectors, seen := []labels.Set{c.AliasSelector("first"), c.AliasSelector("second")}, map[string]bool{}
		for _, object := range c.Objects() {
			if service, is := object.(*corev1.Service); is && service.Spec.Selector[v1alpha1.LabelMember] == "" {
				selectors = append(selectors, service.Spec.Selector)
			}
		}
		for _, selector := range selectors {
			if seen[selector.String()] = true; !selector.AsSelector().Matches(labels.Set(pod.Labels)) {
				t.Errorf("%v does not select %v", selector, pod.Labels)
			}
		}
		if len(seen) != step.distinct {
			t.Errorf("got %v, want %d different selectors", selectors, step.distinct)
		}
	}
}

func TestMembers_StayOutOfTheAmbientMeshByDefault(t *testing.T) {
	const key = "istio.io/dataplane-mode"
	for want, change := range map[string]func(*resources.Cluster){
		"none":    func(*resources.Cluster) {},
		"":        func(c *resources.Cluster) { c.InMesh = true },
		"ambient": func(c *resources.Cluster) { c.Spec.CommonLabels = map[string]v1alpha1.LabelValue{key: "ambient"} },
	} {
		c := resources.Cluster{EtcdCluster: readertest.NewSituation().Cluster}
		change(&c)
		if got := c.StatefulSet(resources.Member{Name: "demo-0"}).Spec.Template.Labels[key]; got != want {
			t.Errorf("the label is %q, want %q", got, want)
		}
	}
}
