package decision_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestBootstrap_CreatesNoBudgetBeforeItsDataIsRestored(t *testing.T) {
	o := restored()
	o.Cluster.Restored = ""
	o.Cluster.Recorded = state.Report{}
	o.Cluster.Spec.Bootstrap = "nightly"
	o.Members = nil
	o.Objects = []state.Object{
		{Kind: "Service", Name: "demo", State: state.Missing},
		{Kind: plan.KindBudget, Name: "demo", State: state.Missing},
	}
	actions := decision.Decide(o).Actions
	if len(actions) != 1 || actions[0] != (plan.ApplyObject{Kind: "Service", Name: "demo"}) {
		t.Errorf("got %+v, want only the Service", actions)
	}
}
