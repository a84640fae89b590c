package sim

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// mutant is an operator with one mistake. The simulator has to find it, as the promise that it breaks.
type mutant struct {
	name    string
	promise Promise
	world   World
	// decide is the core with the mistake; blind operators check no preconditions.
	decide func(state.Observation) decision.Decision
	blind  bool
}

// mutants are operators with one mistake each in what they do with the members of a cluster.
var mutants = []mutant{
	{"restarts whatever is outdated", KeepsQuorum, formed(3, 1, 1), restartAny, true},
	{"restarts who serves while another is away", KeepsCopies, formed(3, 1, 1), restartAny, true},
	{"restarts without the preflight check", CanReturn, changing(1, 1, 1, Specs|Quotas), skipsPreflight, false},
	{"restarts two at once", OneDisruption, formed(3, 0, 1), restartTwo, false},
	{"restarts the leader first", LeaderLast, formed(3, 0, 1), restartLeader, false},
	{"never moves the leadership", Delivers, formed(3, 0, 1), without(isA[plan.MoveLeader]), false},
	{"restarts next to a member that lags", KeepsQuorum, formed(3, 1, 1), allCaughtUp, false},
	{"takes no answer for a dead member", KeepsQuorum, changing(3, 2, 1, Specs|Crashes|Networks), silentIsDead, true},
	{"restarts by a stale cache without preconditions", KeepsQuorum, changing(3, 2, 1, Specs|Caches|Deletions), decision.Decide, true},
	{"waits for what never runs", Delivers, formed(3, 0, 2), leavesBroken, false},
	{"founds a second cluster when the object is made again", FoundsOnce, World{Size: 3, Faults: 2, Incarnations: 2, Remade: true}, founds, true},
	// The door of act keeps a sealed member sealed, so that such a core only tries for ever.
	{"founds again when the volume is lost", Settles, formed(1, 1, 0), forgetful, false},
	{"forgets sealing", Delivers, World{Size: 1, Incarnations: 1}, unsealed, false},
	{"forgets marking", Delivers, World{Size: 1, Incarnations: 1}, without(isA[plan.MarkVolumes]), false},
	{"deletes a claim that has a volume", KeepsData, formed(1, 0, 1), deletesVolumes, true},
	{"acts on a paused cluster", HandsOff, formed(1, 0, 2), unpaused, false},
	{"acts on a cluster that is deleted", HandsOff, formed(1, 1, 1), undeleted, false},
	{"never tries again", Delivers, World{Size: 1, Faults: 1, Incarnations: 1}, without(isRetry), false},
	{"seals and unseals in turn", Settles, formed(1, 0, 0), flips, false},
	{"writes what is there already", Settles, formed(1, 0, 0), repeats, false},
	{"reports a cluster that is down as available", TellsTruth, formed(3, 2, 1), optimist, false},
	{"founds beside claims without labels", StartsClean, unlabeling(3), ignoresUnlabeled, true},
	{"is slow to found, and does not look again", StartsClean, World{Size: 3, Faults: 1, Edits: 2, Incarnations: 2, Topics: Foundings | Remaking}, decision.Decide, true},
	{"rolls on while a new template does not run", Contained, formed(5, 0, 1), rollsOn, true},
	{"takes a process that was killed for one that never runs", Contained, changing(3, 1, 1, Specs|Crashes), impatient, false},
	{"has all members defragment at once", KeepsQuorum, defragmenting(changing(3, 1, 0, Space)), defragmentsAll, true},
	{"calls Defragment without draining the member", SparesClients, busy(changing(3, 1, 0, Space)), skipsDrain, false},
	{"does not return a defragmented member to the client Service", Delivers, busy(changing(3, 1, 0, Space)), without(isA[plan.IncludeMember]), false},
	{"has members defragment at every start", Delivers, defragmenting(changing(3, 1, 0, Space)), without(isA[plan.EndDefragmentation]), false},
}

// founding is a world of clusters that are made, deleted and made again, by an operator that may be slow.
func founding(size int) World {
	return World{Size: size, Faults: 2, Edits: 2, Incarnations: 3, Topics: Foundings | Remaking | Deletions}
}

// unlabeling is a world of clusters whose volumes are restored without their labels, and not all of them.
func unlabeling(size int) World {
	return World{Size: size, Faults: 2, Edits: 1, Incarnations: 2, Remade: true, Unlabeled: true, Topics: Foundings | Losses | Specs}
}

func formed(size, faults, edits int) World {
	return World{Size: size, Faults: faults, Edits: edits, Incarnations: 1, Formed: true}
}

func TestMutants(t *testing.T) {
	if testing.Short() {
		t.Skip("mutants test the simulator itself; make test-sim runs them")
	}
	for _, mutant := range slices.Concat(mutants, healers, changers, movers, resizers, certifiers, holders, rescuers, tokenMutants) {
		t.Run(strings.ReplaceAll(mutant.name, " ", "-"), func(t *testing.T) {
			t.Parallel()
			mutant.world.Operator = NewOperator(mutant.decide)
			mutant.world.Operator.Blind = mutant.blind
			mutant.world.catches(t, mutant.name, mutant.promise)
		})
	}
}

// catches fails unless the operator of a world is found to break a promise.
func (w *World) catches(t *testing.T, name string, promise Promise) {
	t.Helper()
	explorer := Explorer{World: w, Limit: 400_000, Until: promise}
	result := explorer.Explore()
	trace, caught := result.Found[promise]
	if !caught {
		t.Fatalf("an operator that %s was not caught by %q in %d states; found: %q", name, promise, result.States, result.Order)
	}
	t.Logf("an operator that %s, after %d states:\n%s", name, result.States, trace)
}

func isA[A state.Action](action state.Action) bool {
	_, is := action.(A)
	return is
}

func isRetry(action state.Action) bool {
	apply, is := action.(plan.ApplyMember)
	return is && apply.Retry != 0
}

// without is the core, less some of its actions.
func without(drop func(state.Action) bool) func(state.Observation) decision.Decision {
	return func(o state.Observation) decision.Decision {
		d := decision.Decide(o)
		d.Actions = slices.DeleteFunc(d.Actions, drop)
		return d
	}
}

// outdated are the members whose StatefulSet is as the spec asks, and whose pod is not.
func outdated(o state.Observation) []state.Member {
	var members []state.Member
	for _, m := range o.Members {
		want := o.Cluster.Spec.MemberHash
		ready := m.Workload.MemberHash == want && m.Workload.Observed
		if ready && m.Pod.Exists && !m.Pod.Deleting && m.Pod.MemberHash != want {
			members = append(members, m)
		}
	}
	return members
}

func restart(m state.Member) state.Action {
	return plan.RestartMember{Member: m.Name, PodUID: m.Pod.UID}
}

// again applies a StatefulSet that exists.
func again(m state.Member, start state.StartMode) state.Action {
	return plan.ApplyMember{Member: m.Name, Start: start, InitialCluster: m.Workload.InitialCluster}
}

// instead replaces what disrupts in a decision.
func instead(d decision.Decision, actions ...state.Action) decision.Decision {
	d.Actions = slices.DeleteFunc(d.Actions, func(a state.Action) bool { return a.Describe().Disruptive })
	d.Actions = append(d.Actions, actions...)
	return d
}

// outdate brings all StatefulSets to the spec at once, as a mutant that does not go member by member would.
func outdate(o state.Observation, d decision.Decision) decision.Decision {
	for _, m := range o.Members {
		if m.Workload.Exists() && m.Workload.MemberHash != o.Cluster.Spec.MemberHash {
			d.Actions = append(d.Actions, again(m, m.Workload.Start))
		}
	}
	return d
}

func restartAny(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	if pending := outdated(o); len(pending) > 0 {
		return instead(d, restart(pending[0]))
	}
	return instead(outdate(o, instead(d)))
}

func restartTwo(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	if pending := outdated(o); len(pending) > 1 {
		return instead(d, restart(pending[0]), restart(pending[1]))
	}
	return outdate(o, instead(d))
}

func restartLeader(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range outdated(o) {
		if slices.ContainsFunc(d.Actions, isA[plan.MoveLeader]) {
			return instead(d, restart(m))
		}
	}
	return d
}

func skipsPreflight(o state.Observation) decision.Decision {
	o.Preflight = nil
	return decision.Decide(o)
}

func allCaughtUp(o state.Observation) decision.Decision {
	o.Etcd.Statuses = slices.Clone(o.Etcd.Statuses)
	for i := range o.Etcd.Statuses {
		o.Etcd.Statuses[i].RaftApplied = 0
	}
	return decision.Decide(o)
}

// silentIsDead takes a member that does not answer for one whose pod is down, and is blind for what says otherwise.
func silentIsDead(o state.Observation) decision.Decision {
	o.Members = slices.Clone(o.Members)
	for _, s := range o.Etcd.Statuses {
		for i := range o.Members {
			if o.Members[i].Name == s.Member && !s.Answered {
				o.Members[i].Pod.Running, o.Members[i].Pod.Ready = false, false
			}
		}
	}
	return decision.Decide(o)
}

// leavesBroken never touches a pod that does not run.
func leavesBroken(o state.Observation) decision.Decision {
	return without(func(action state.Action) bool {
		restart, is := action.(plan.RestartMember)
		return is && restart.OnlyIfDown
	})(o)
}

// founds forgets every record of an earlier cluster.
func founds(o state.Observation) decision.Decision {
	o.Cluster.Recorded.ClusterID = ""
	o.Etcd = state.Etcd{}
	o.Members = slices.Clone(o.Members)
	for i := range o.Members {
		o.Members[i].Volumes = nil
	}
	return decision.Decide(o)
}

// ignoresUnlabeled sees what its cache shows.
func ignoresUnlabeled(o state.Observation) decision.Decision {
	o.Members = slices.Clone(o.Members)
	for i := range o.Members {
		o.Members[i].Volumes = slices.DeleteFunc(slices.Clone(o.Members[i].Volumes), func(v state.Volume) bool { return v.Unlabeled })
	}
	return decision.Decide(o)
}

// forgetful takes a member whose volume is not marked for one that has never run.
func forgetful(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range o.Members {
		marked := slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.ClusterID != "" })
		if m.Workload.Start == state.StartSealed && !marked {
			d.Actions = append(d.Actions, again(m, state.StartBootstrap))
		}
	}
	return d
}

// unsealed takes every StatefulSet for sealed and seals none.
func unsealed(o state.Observation) decision.Decision {
	o.Members = slices.Clone(o.Members)
	for i := range o.Members {
		o.Members[i].Workload.Start = state.StartSealed
	}
	d := decision.Decide(o)
	for i, action := range d.Actions {
		if apply, is := action.(plan.ApplyMember); is {
			apply.Start = state.StartBootstrap
			d.Actions[i] = apply
		}
	}
	return d
}

func deletesVolumes(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range outdated(o) {
		d = instead(d, plan.RecreateMember{Member: m.Name, WorkloadUID: m.Workload.UID, Volumes: m.Volumes})
	}
	return d
}

func unpaused(o state.Observation) decision.Decision {
	paused := o.Cluster.Spec.Paused
	o.Cluster.Spec.Paused = false
	d := decision.Decide(o)
	if !paused {
		d.Actions = nil
	}
	return d
}

func undeleted(o state.Observation) decision.Decision {
	o.Cluster.Deleting = false
	return decision.Decide(o)
}

func flips(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range o.Members {
		d.Actions = append(d.Actions, again(m, 1-m.Workload.Start))
	}
	return d
}

func repeats(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range o.Members {
		if m.Workload.Exists() {
			d.Actions = append(d.Actions, again(m, m.Workload.Start))
		}
	}
	return d
}

func optimist(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	d.Report.Conditions = slices.Clone(d.Report.Conditions)
	for i := range d.Report.Conditions {
		if d.Report.Conditions[i].Type == v1alpha1.ConditionAvailable {
			d.Report.Conditions[i].Status = reporting.True
		}
	}
	return d
}

// rollsOn restarts one more member as long as a quorum stays, whether or not the first one came back.
func rollsOn(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	running := 0
	for _, m := range o.Members {
		if m.Pod.Running && !m.Pod.Deleting {
			running++
		}
	}
	if pending := outdated(o); len(pending) > 0 && running > state.Quorum(len(o.Members)) {
		return instead(d, restart(pending[len(pending)-1]))
	}
	return outdate(o, instead(d))
}

// defragmentsAll restarts whoever is to defragment its database.
func defragmentsAll(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range o.Members {
		if m.Workload.Defragments && m.Workload.Observed && m.Pod.Running && !m.Pod.Deleting && !m.Pod.Defragments {
			return instead(d, restart(m))
		}
	}
	return d
}
