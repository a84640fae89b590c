package decision_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestAddMember_FallsBackToFollowersIfTheLeaderKeepsRefusing(t *testing.T) {
	for refusedFor, want := range map[time.Duration][]string{10 * time.Second: nil, time.Minute: {"demo-0", "demo-2"}} {
		w := newWorld()
		w.tell("member demo-0..2 settled")
		w.tell("etcd leader=demo-1")
		o := w.observe()
		o.Cluster.Spec.Size, o.Failure = 5, state.Failure{Step: "AddMember", PostponedSince: o.Now.Add(-refusedFor)}
		if add, _ := disruption(decision.Decide(o)).(plan.AddMember); add.Via != "demo-1" || !slices.Equal(add.Fallbacks, want) {
			t.Errorf("after %s: got %+v, want the fallbacks %v", refusedFor, add, want)
		}
	}
}

func TestDegraded_ReportsAStalledMembershipChange(t *testing.T) {
	const refusal = "etcdserver: unhealthy cluster"
	for step, size := range map[string]int{"AddMember": 5, "RemoveMember": 1} {
		for refusedFor, stalled := range map[time.Duration]bool{time.Minute: false, 3 * time.Minute: true} {
			w := newWorld()
			w.tell("member demo-0..2 settled")
			w.tell("etcd leader=demo-0")
			o := w.observe()
			o.Cluster.Spec.Size = size
			o.Failure = state.Failure{Step: step, Problem: reporting.Problem{Message: refusal}, PostponedSince: o.Now.Add(-refusedFor)}
			got, _ := decision.Decide(o).Report.Condition(v1alpha1.ConditionDegraded)
			if (got.Reason == v1alpha1.ReasonStepFailed) != stalled || strings.Contains(got.Message, refusal+". Run: kubectl etcd move-leader demo") != stalled {
				t.Errorf("%s after %s: got %+v", step, refusedFor, got)
			}
		}
	}
}
