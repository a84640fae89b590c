package sim

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// away are the members whose nodes do not answer.
func (s *State) away() (away Set) {
	for m := range s.members() {
		if s.Live.Members[m].Node != Present {
			away |= 1 << m
		}
	}
	return away
}

// reviveSurvivor has the cluster go on with the data of one of its members. Named is whether the user leaves those behind at once whose nodes do not
// answer.
func reviveSurvivor(completion Completion, named bool) func(*World, *State, int, *Pass) bool {
	return func(w *World, s *State, m int, p *Pass) bool {
		if !restoreBackup(completion)(w, s, m, p) {
			return false
		}
		if s.Restore.Survives = true; named {
			s.Restore.Named = s.away()
		}
		return true
	}
}

// nameAway has members left behind that may still come back.
func nameAway(_ *World, s *State, _ int, _ *Pass) bool {
	r := &s.Restore
	could := r.Exists && !r.phase().Finished() && s.away()&^r.Named != 0
	if could {
		r.Named |= s.away()
		s.LateRestore.SameRestore = false
	}
	return could
}

// leftToUser is whether a person has to decide what becomes of a cluster: it was to go on with a member that was given up, or lost, since.
func (s *State) leftToUser() bool {
	r := &s.Restore
	lost := false
	for m := range s.members() {
		claim := &s.Live.Members[m].Claim
		lost = lost || r.Taken && r.phase() == v1alpha1.RestorePhaseStarting && r.Members.has(m) && (claim.Data != r.brings() || claim.Harm != Intact)
	}
	return lost || r.Named&r.Members != 0
}

// observePlaces tells of the members whose nodes do not answer.
func (s *State) observePlaces(o *restoreplan.Observation) {
	o.Places, o.LeaveBehind = map[string]restoreplan.Place{}, spelled(s.Restore.Named)
	for m := range s.members() {
		if member := &s.Live.Members[m]; member.Node != Present {
			o.Places[memberName(m)] = restoreplan.Place{Silent: "node", Overdue: member.Pod.Exists && member.Pod.Deleting, Removed: member.Claim.Removed}
		}
	}
}

// lastIndex is that of the last entry in the log of a member that has all acknowledged writes; others lack some.
const lastIndex = 100

// found is what an agent has found on the volume of a member.
func (s *State) found(m int) *task.Survivor {
	claim := &s.Live.Members[m].Claim
	found := &task.Survivor{ClusterID: clusterID(claim.Data), LastTerm: 1, LastIndex: lastIndex, Voters: s.Voters.size()}
	if claim.Old {
		found.LastIndex--
	}
	if claim.Data == 0 || claim.Harm != Intact {
		found.DatabaseDamage = "it cannot be read"
	}
	return found
}

// examineVolume only looks.
func examineVolume(_ *World, s *State, m int, _ *Pass) bool {
	job, _, can := s.works(m, examines)
	if can {
		job.Ended = true
	}
	return can
}

// checkTaken checks a member with whose data the cluster is to go on.
func (s *State) checkTaken(m int, p *Pass) {
	r := &s.Restore
	if s.Leader != 0 {
		p.broke(TakesBest, "the cluster goes on with %s alone, while a majority serves", memberName(m))
	}
	for other := range s.members() {
		claim := &s.Live.Members[other].Claim
		better := claim.Data == r.Earlier && !claim.Old && claim.Harm == Intact && !claim.Deleting && s.Voters.has(other)
		if s.Live.Members[m].Claim.Old && better && !r.Named.has(other) {
			p.broke(TakesBest, "the cluster goes on with %s, which lacks an acknowledged write that %s has", memberName(m), memberName(other))
		}
	}
}

// leavesBehind carries out what a restore does about a member that it leaves behind, under the preconditions of the executor.
func (w *World) leavesBehind(s *State, a LateRestore) bool {
	m := int(a.Member)
	member, c := &s.Live.Members[m], &s.Live.Cluster
	switch a.Kind {
	case Leaving:
		if member.Claim.Exists {
			member.Claim.Removed, member.Claim.Kept = true, member.Claim.Kept || member.Claim.Marked == unsettled
			if member.Claim.Marked == 0 {
				member.Claim.Marked = s.Restore.Earlier
			}
		}
	case TakingBack:
		member.Claim.Removed = false
	default:
		overdue := member.Pod.Exists && member.Pod.Deleting && member.Node != Present
		if !overdue || c.Holder != a.Number || member.Workload.Exists && !member.Workload.Want.Stopped {
			return false
		}
		s.dropPod(m)
	}
	return true
}
