package decision_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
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
