package decision_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestASilentNodeWhoseMemberIsHeard: a member is not given up for its node if another one hears of it. It runs, and may serve others.
func TestASilentNodeWhoseMemberIsHeard(t *testing.T) {
	for _, heard := range []bool{false, true} {
		w := newWorld()
		for _, line := range []string{"cluster quorum-loss=FromSurvivor quorum-loss-after=10m", "member demo-0..2 settled", "etcd leader=demo-0"} {
			w.tell(line)
		}
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		for _, line := range []string{"node demo-1..2 gone", "pod demo-1..2 down", "pod demo-0 running", "etcd leaderless"} {
			w.tell(line)
		}
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		w.Now = w.Now.Add(time.Hour)
		o := w.observe()
		if heard {
			o.Etcd.Readings = []state.Reading{{Member: "demo-0", Hears: []string{memberID("demo-1")}}}
		}
		acts := slices.ContainsFunc(decision.Decide(o).Actions, func(a state.Action) bool { _, is := a.(plan.BeginRestore); return is })
		if acts == heard {
			t.Errorf("heard of: %v, and given up: %v", heard, acts)
		}
	}
}

// TestAMajorityThatIsNotGivenUp: two of three volumes are lost, which is enough to go on without them, unless anything says that a majority may serve or come
// back, or that it was tried before.
func TestAMajorityThatIsNotGivenUp(t *testing.T) {
	for name, change := range map[string]func(*state.Observation){
		"": func(*state.Observation) {},
		"their nodes are silent, and etcd may run on": func(o *state.Observation) {
			for i := range o.Members[1:] {
				o.Members[i+1].Node = state.Node{Gone: true, Name: "worker", Since: o.Now.Add(-time.Hour)}
			}
		},
		"another member hears of one": func(o *state.Observation) {
			o.Etcd.Readings = []state.Reading{{Member: "demo-0", Hears: []string{memberID("demo-1")}}}
		},
		"etcd had members that are not ours": func(o *state.Observation) { o.Cluster.Recorded.MemberCount = 5 },
		"a learner may have got its vote": func(o *state.Observation) {
			o.Cluster.Recorded.Members[2].Role = state.RoleLearner
			for i := range o.Members[2].Volumes {
				o.Members[2].Volumes[i].Problem = reporting.Problem{}
			}
		},
		"the last restore was rolled back": func(o *state.Observation) {
			o.Restores.All = []state.RestoreSeen{{Name: "demo-s-1", Made: o.Now.Add(-3 * time.Hour), Over: true, RolledBackAt: reporting.TimeOf(o.Cluster.Recorded.QuorumLostSince).Add(-time.Second)}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld()
			for _, line := range []string{"cluster quorum-loss=FromSurvivor", "member demo-0..2 settled", "etcd leader=demo-0"} {
				w.tell(line)
			}
			w.Cluster.Recorded = decision.Decide(w.observe()).Report
			for _, line := range []string{"pod demo-1..2 none", "volume demo-1..2 problem VolumeLost the claim has lost its volume", "pod demo-0 running", "etcd leaderless"} {
				w.tell(line)
			}
			w.Cluster.Recorded = decision.Decide(w.observe()).Report
			w.Now = w.Now.Add(time.Hour)
			o := w.observe()
			change(&o)
			if acts := slices.ContainsFunc(decision.Decide(o).Actions, func(a state.Action) bool { _, is := a.(plan.BeginRestore); return is }); acts != (name == "") {
				t.Errorf("given up: %v", acts)
			}
		})
	}
}
