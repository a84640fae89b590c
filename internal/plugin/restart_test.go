package plugin

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestRestart(t *testing.T) {
	demo := clusterOf("demo", 3)
	demo.Spec.PodTemplate.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"team": "a"}
	k := kubeWith(t, demo, clusterOf("asleep", 0))
	if said, err := run(t, k, "restart demo"); err != nil || !strings.Contains(said, "rolling restart requested") {
		t.Errorf("%s, %v", said, err)
	}
	cluster, err := k.cluster(t.Context(), "demo")
	if err != nil {
		t.Fatal(err)
	}
	pods := cluster.Spec.PodTemplate.Metadata.Annotations
	if _, err := time.Parse(time.RFC3339, string(pods[annotationRestarted])); err != nil || pods["team"] != "a" {
		t.Errorf("%v, %v", pods, err)
	}
	if _, err := run(t, k, "restart asleep"); err == nil || !strings.Contains(err.Error(), "EtcdCluster default/asleep is hibernated (spec.size is 0), so no member is running. Run: kubectl etcd wake asleep --namespace") {
		t.Error(err)
	}
}
