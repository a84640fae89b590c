package sim

import (
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// rescuers are operators with one mistake each in when they go on without the majority.
var rescuers = []mutant{
	{"gives up members whose nodes are silent", TakesBest, helping(restored(changing(3, 2, 0, Restoring|Surviving|Networks), 1)), silentIsGone, true},
	{"gives up members that are only down", TakesBest, helping(restored(changing(3, 2, 0, Restoring|Surviving|Crashes), 1)), downIsLost, false},
}

// silentIsGone takes a node that does not answer for one that does not exist.
func silentIsGone(o state.Observation) decision.Decision {
	return losing(o, func(m state.Member) bool { return m.Node.Gone })
}

// downIsLost takes a member that does not run for one without a volume.
func downIsLost(o state.Observation) decision.Decision {
	return losing(o, func(m state.Member) bool { return !m.Pod.Running })
}

// losing is the decision about members of which some have lost their volumes.
func losing(o state.Observation, lost func(state.Member) bool) decision.Decision {
	o.Members = slices.Clone(o.Members)
	for i := range o.Members {
		if m := &o.Members[i]; lost(*m) {
			m.Node = state.Node{}
			m.Volumes = slices.Clone(m.Volumes)
			for n := range m.Volumes {
				m.Volumes[n].Problem = reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: "it is lost"}
			}
		}
	}
	return decision.Decide(o)
}

// The volumes of two of three members are lost. The operator goes on with the third one by itself, and the cluster becomes complete again.
func TestAClusterThatHelpsItself(t *testing.T) {
	w := helping(restored(changing(3, 0, 0, Restoring|Surviving|Losses), 1))
	w.Operator = NewOperator(decision.Decide)
	s := w.initial()
	var p Pass
	for m := range 2 {
		loseVolume(&w, &s, m, &p)
		w.settle(&s)
	}
	for range longestSuffix {
		w.round(&s, &p)
	}
	if r := &s.Restore; !r.ByOperator || r.phase() != v1alpha1.RestorePhaseCompleted || s.Leader == 0 || s.Voters.size() != 3 || len(p.Broken) > 0 {
		t.Errorf("%+v, led by %d of %s; %v", r, s.Leader, join(s.Voters), p.Broken)
	}
}
