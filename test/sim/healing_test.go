package sim

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// healers are operators with one mistake each in whom they take for gone. Those that are blind do not ask the leader who takes part.
var healers = []mutant{
	{"does not ask who was to have stopped", KeepsCopies, changing(3, 1, 0, Kubelets), forgetsOverdue, true},
	{"does not ask a leader who was to have stopped", Delivers, changing(3, 2, 0, Kubelets|Losses), forgetsOverdue, false},
	{"replaces by name who misses a question", KeepsCopies, changing(3, 1, 1, Networks|Replacing), impatient, true},
	{"replaces by name who is silent, whatever the leader says", KeepsCopies, changing(3, 1, 1, Networks|Replacing), deaf, true},
	{"removes one of two voters since it is silent", KeepsCopies, changing(3, 2, 0, Losses|Networks), removesOneOfTwo, false},
	{"adds no member next to one that hangs", Delivers, changing(3, 1, 1, Hangs|Replacing), waitsForHanging, false},
	{"does not say why a replacement waits", Explains, changing(3, 0, 2, Specs|Replacing), hidesRequests, false},
}

// deaf operators do not ask the leader whom it is connected with.
func deaf(o state.Observation) decision.Decision {
	o.Etcd.Connected = state.Connected{}
	return decision.Decide(o)
}

// forgetsOverdue leaves members alone whose pod is marked as deleted, however long ago that was, and so finds them ill.
func forgetsOverdue(o state.Observation) decision.Decision {
	stops := func(member string) bool { return memberNamed(o, member).Pod.Deleting }
	o.Etcd.Statuses = slices.DeleteFunc(slices.Clone(o.Etcd.Statuses), func(s state.MemberStatus) bool { return stops(s.Member) })
	o.Cluster.Recorded.Members = slices.Clone(o.Cluster.Recorded.Members)
	for i := range o.Cluster.Recorded.Members {
		m := &o.Cluster.Recorded.Members[i]
		m.Healthy = m.Healthy && !stops(m.Name)
	}
	return decision.Decide(o)
}

// removesOneOfTwo takes a voter that does not answer for one that is gone, also if the member list could not be read without it.
func removesOneOfTwo(o state.Observation) decision.Decision {
	voters, silent := 0, state.ListedMember{}
	for _, l := range o.Etcd.List.Members {
		if l.Learner {
			continue
		}
		voters++
		if !slices.ContainsFunc(o.Etcd.Statuses, func(s state.MemberStatus) bool { return s.Answered && s.Member == l.Name }) {
			silent = l
		}
	}
	d := decision.Decide(o)
	if voters == 2 && silent.Name != "" && leading(o) != "" {
		return instead(d, remove(o, silent))
	}
	return d
}

func waitsForHanging(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	if len(o.Etcd.Connected.IDs) > 0 {
		d.Actions = nil
	}
	return d
}

func hidesRequests(o state.Observation) decision.Decision {
	if o.Cluster.Spec.Paused {
		o.Cluster.Spec.Replace = nil
	}
	return decision.Decide(o)
}
