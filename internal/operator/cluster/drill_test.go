package cluster_test

import (
	"testing"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/clustertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// The metrics of a drill report its failure, so its temporary cluster must not raise alerts of its own.
func TestDrillCluster_HasNoMetrics(t *testing.T) {
	drill := controllertest.Demo()
	drill.Name = "demo-drill"
	drill.Labels = map[string]string{v1alpha1.LabelDrillOf: "demo"}
	s := clustertest.NewSituation(t, drill)
	s.FailOn("apply", "demo-drill-0", controllertest.ErrBroken)
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(drill)}
	if _, err := controllertest.Run(t.Context(), s.Controller, request); err == nil {
		t.Fatal("no step fails")
	}
	if metrics := controllertest.Published(t, drill.Name); len(metrics) > 0 {
		t.Errorf("the cluster has the metrics %v", metrics)
	}
}
