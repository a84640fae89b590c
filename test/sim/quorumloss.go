package sim

import (
	"fmt"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ownRestore is the name that the core gives to the EtcdRestore by which it goes on with a survivor.
var ownRestore = fmt.Sprintf("etcd-s-%s", strconv.FormatInt(longAgo.Unix(), 36))

// readLoss adds to a view what the status says of votes, in Earlier, and what has become of the restore.
func (s *State) readLoss(v *State) {
	r := &s.Restore
	v.Earlier.Voters, v.Restore = s.Voters, Restore{Exists: r.Exists, Number: r.Number, Phase: r.Phase, ByOperator: r.ByOperator}
}

// observeLoss is what the core needs to know to go on by itself when the majority is lost. It has been lost for long as soon as that is recorded.
func (w *World) observeLoss(v *State, o *state.Observation) {
	r := &v.Restore
	if int(r.Number) < w.Restores || r.ByOperator {
		o.Cluster.Spec.QuorumLoss = state.FromSurvivor
	}
	if v.Live.Cluster.Status.Lost {
		o.Cluster.Recorded.QuorumLostSince = reporting.TimeTo(longAgo)
		lost := reporting.Condition{Type: v1alpha1.ConditionAvailable, Status: reporting.False, Reason: v1alpha1.ReasonQuorumLost, LastTransitionTime: metav1.NewTime(longAgo)}
		o.Cluster.Recorded.Conditions = append(o.Cluster.Recorded.Conditions, lost)
	}
	for i := range o.Cluster.Recorded.Members {
		m := &o.Cluster.Recorded.Members[i]
		if m.Role = state.RoleLearner; v.Earlier.Voters.has(memberOf(m.Name)) {
			m.Role = state.RoleVoter
		}
	}
	if o.Restores.Known = true; r.Exists {
		seen := state.RestoreSeen{Name: restoreName(r.Number), Made: now, Over: r.phase().Finished()}
		if r.ByOperator {
			seen.Name = ownRestore
		}
		o.Restores.All = []state.RestoreSeen{seen}
	}
}

// goOn makes the EtcdRestore by which the operator goes on with a survivor, under the preconditions of the executor.
func (w *World) goOn(s *State, a Late, p *Pass) bool {
	r, c := &s.Restore, &s.Live.Cluster
	stands := c.Exists && !c.Deleting && !c.Paused && c.Size > 0 && c.Holder == 0 && c.PinnedSpec.By == 0 && c.Status.Lost && c.Status.Members == a.Expect &&
		s.Leader == 0 && s.away()&a.Expect == a.Named
	if !stands && !w.Operator.Blind || int(r.Number) >= w.Restores || r.Exists && !r.phase().Finished() || s.anyJob() {
		return false
	}
	left := 0
	for m := range s.members() {
		if claim := &s.Live.Members[m].Claim; s.Voters.has(m) && s.hasData(m) && !claim.Deleting && claim.Harm == Intact {
			left++
		}
	}
	if left >= s.quorum() {
		p.broke(TakesBest, "the operator goes on with one member, and %d of %d voters may come back with their data", left, s.Voters.size())
	}
	s.newRestore(Restore{Survives: true, ByOperator: true, Named: a.Named})
	return true
}
