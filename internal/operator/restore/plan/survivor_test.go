package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestBest(t *testing.T) {
	state := func(name string, term, index uint64) Survivor {
		return Survivor{name, task.Survivor{ClusterID: "c", LastTerm: term, LastIndex: index}}
	}
	a, b, c := state("a", 4, 90), state("b", 5, 80), state("c", 5, 80)
	other, broken, cut, torn := state("d", 9, 9), state("e", 9, 9), state("f", 5, 90), state("g", 5, 80)
	other.ClusterID, broken.DatabaseDamage, cut.LogDamage, torn.LogDamage = "x", "db is gone", "a bit is wrong", "a bit is wrong"
	for _, row := range []struct {
		survivors []Survivor
		best      string
		reason    string
	}{
		{[]Survivor{a, b}, "b", "b has the most recent WAL, which ends at entry 80 of term 5; the WAL of a ends at entry 90 of term 4"},
		{[]Survivor{c, a, b}, "c", "c has the most recent WAL, which ends at entry 80 of term 5; the WAL of b ends at the same entry; the WAL of a ends at entry 90 of term 4"},
		{[]Survivor{a, other}, "a", "a has the most recent WAL, which ends at entry 90 of term 4; d cannot be used: it has the data of cluster x instead of c"},
		{[]Survivor{broken, a}, "a", "a has the most recent WAL, which ends at entry 90 of term 4; e cannot be used: db is gone"},
		{[]Survivor{b, cut}, "f", "f has the most recent WAL, which ends at entry 90 of term 5; the WAL of b ends at entry 80 of term 5; the WAL of f is usable only up to the corruption: a bit is wrong"},
		{[]Survivor{torn, b}, "b", "b has the most recent WAL, which ends at entry 80 of term 5; the WAL of g ends at the same entry; the WAL of g is usable only up to the corruption: a bit is wrong"},
		{[]Survivor{broken}, "", "no survivor can be used; e cannot be used: db is gone"},
		{[]Survivor{{"h", task.Survivor{ClusterID: "0", LogDamage: "there is no WAL"}}}, "", "no survivor can be used; h cannot be used: there is no WAL, but its database file is readable"},
		{nil, "", "no survivor can be used"},
	} {
		if best, reason := Best(row.survivors, "c"); best.Member != row.best || reason != row.reason {
			t.Errorf("of %+v, chosen is %q: %s", row.survivors, best.Member, reason)
		}
	}
}

// lost is a world in which two of three members have lost their nodes, and a person asks for the third one's data.
func lost(t *testing.T, change func(*Observation)) *world {
	t.Helper()
	w := newWorld(t, func(o *Observation) {
		o.Survivor, o.Places = &SurvivorWanted{}, map[string]Place{"demo-1": {Lost: "its node is gone"}, "demo-2": {Lost: "its node is gone"}}
		o.Cluster.NewName = "demo-3"
		if change != nil {
			change(o)
		}
	})
	w.noQuorum = true
	return w
}

// The cluster goes on with one member alone. The others stay behind, until the restore is rolled back.
func TestASurvivor(t *testing.T) {
	w := lost(t, nil)
	w.ends(v1alpha1.RestorePhaseCompleted, after, "Recovered 7 keys from demo-0 (last revision 41), now at revision 42",
		"writes that only the lost members had may be lost: the WALs of only 1 of 3 voters were read")
	if want := "[Pending Stopping Filling Starting Comparing Restored Confirming Completed]"; fmt.Sprint(w.phases) != want {
		t.Errorf("%v, want %s", w.phases, want)
	}
	r := w.Recorded
	if !slices.Equal(r.Members, []string{"demo-0"}) || !slices.Equal(r.LeftBehind, []string{"demo-1", "demo-2"}) || len(r.Survivors) != 1 || r.Survivors[0].LastIndex != 90 {
		t.Errorf("%+v", r)
	}
	for _, member := range r.LeftBehind {
		if w.left[member] != before || w.Claims[member] != (Claim{ClusterID: before, LeftBehind: true}) {
			t.Errorf("%s has the data of %q, and its claim is %+v", member, w.left[member], w.Claims[member])
		}
	}
}

// Of several that can be read the one with the latest log is taken; if they are a majority, nothing that was acknowledged is lost.
func TestTheLatestSurvivor(t *testing.T) {
	w := lost(t, func(o *Observation) { delete(o.Places, "demo-1") })
	w.logs["demo-1"] = 95
	w.ends(v1alpha1.RestorePhaseCompleted, after, "Recovered 7 keys from demo-1 (last revision 41), now at revision 42;", "no acknowledged write is lost: the WALs of 2 of 3 voters were read")
	if !slices.Equal(w.Recorded.LeftBehind, []string{"demo-0", "demo-2"}) {
		t.Errorf("%+v", w.Recorded)
	}
	w = lost(t, func(o *Observation) {
		delete(o.Places, "demo-1")
		o.Survivor.Member = "demo-0"
	})
	w.logs["demo-1"] = 95
	w.ends(v1alpha1.RestorePhaseCompleted, after, "Recovered 7 keys from demo-0 (last revision 41), now at revision 42;")
}

// A survivor can be given up again at each step: all members, those included that were left behind, have what they had. That is so although the operator is
// stopped between the claims of a member.
func TestASurvivorIsRolledBack(t *testing.T) {
	for n := range 80 {
		w := lost(t, func(o *Observation) { o.Completion = Manual })
		w.stumbles = n >= 40
		for range n % 40 {
			w.step()
		}
		phase := w.Recorded.Phase
		w.Completion = RollBackNow
		w.settle()
		if !w.Recorded.Phase.Finished() || w.HasFinalizer || w.Cluster.StoppedFor != "" {
			t.Errorf("after %d steps, in %s: %+v", n, phase, w.Recorded)
		}
		for member, claim := range w.Claims {
			if claim != (Claim{ClusterID: before}) || w.volumes[member] != before {
				t.Errorf("after %d steps, in %s: the claim of %s is %+v, its volume has the data of %q", n, phase, member, claim, w.volumes[member])
			}
		}
	}
}

// Nothing is stopped as long as anything is unknown, or if there is a better way.
func TestSurvivorsThatAreNotTaken(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Observation)
		phase  v1alpha1.RestorePhase
		says   string
	}{
		"a majority serves":       {func(o *Observation) { o.Cluster.QuorumAnswers = true }, v1alpha1.RestorePhaseFailed, "the cluster has a quorum and all its"},
		"the status does not say": {func(o *Observation) { o.Cluster.QuorumLost, o.Cluster.Message = false, "no answer" }, v1alpha1.RestorePhasePending, "does not report QuorumLost: no answer"},
		"pods are ready":          {func(o *Observation) { o.Cluster.ReadyPods = 2 }, v1alpha1.RestorePhasePending, "2 of 3 member pods are ready, so the cluster may have a quorum that"},
		"a name is mistyped": {func(o *Observation) {
			o.Places["demo-2"], o.LeaveBehind = Place{Silent: "worker-2"}, []string{"dmeo-2"}
		}, v1alpha1.RestorePhasePending, "It lists dmeo-2, but the members are demo-0, demo-1, demo-2"},
		"a node is silent":      {func(o *Observation) { o.Places["demo-2"] = Place{Silent: "worker-2"} }, v1alpha1.RestorePhasePending, "demo-2 on node worker-2. Recover the nodes, or add nodes that can access their volumes. If a machine is off, run: kubectl taint node worker-2 node.kubernetes.io/out-of-service"},
		"it is no member":       {func(o *Observation) { o.Survivor.Member = "demo-7" }, v1alpha1.RestorePhaseFailed, "spec.survivor.member demo-7 is not a member of the EtcdCluster: use one of demo-0, demo-1, demo-2"},
		"all volumes are lost":  {func(o *Observation) { o.Places["demo-0"] = Place{Lost: "its node is gone"} }, v1alpha1.RestorePhasePending, "no member has accessible volumes to recover from"},
		"its claim was deleted": {func(o *Observation) { o.Places["demo-0"] = Place{Doomed: true} }, v1alpha1.RestorePhasePending, "pods stop: save it"},
		"one of two was deleted": {func(o *Observation) {
			o.Places = map[string]Place{"demo-0": {Doomed: true}, "demo-2": {Lost: "its node is gone"}}
		}, v1alpha1.RestorePhasePending, "the PVCs of demo-0 are terminating, so their data will be deleted when the"},
		"a learner has no vote": {func(o *Observation) {
			o.Cluster.Members, o.Cluster.Learners, o.Cluster.ReadyPods = append(o.Cluster.Members, "demo-3"), 1, 2
		}, v1alpha1.RestorePhasePending, "2 of 4 member pods are ready, so the cluster may have a quorum that"},
		"it has had no data":        {func(o *Observation) { o.Cluster.AwaitsFirstData, o.Cluster.ClusterID = true, "" }, v1alpha1.RestorePhaseFailed, "has no data yet"},
		"the one that is named":     {func(o *Observation) { o.Survivor.Member = "demo-1" }, v1alpha1.RestorePhasePending, "no member has accessible volumes to recover from"},
		"another one holds the lot": {func(o *Observation) { o.Cluster.StoppedFor = "other" }, v1alpha1.RestorePhasePending, "EtcdRestore other is in progress"},
	} {
		t.Run(name, func(t *testing.T) {
			w := lost(t, nil)
			w.Cluster.QuorumLost = true
			c.change(&w.Observation)
			w.HasFinalizer = true
			if d := Decide(w.Observation); d.Report.Phase != c.phase || !strings.Contains(d.Report.Condition().Message, c.says) || len(d.Actions) > 0 {
				t.Errorf("%s: %s; %v", d.Report.Phase, d.Report.Condition().Message, d.Actions)
			}
		})
	}
	// The majority comes back at the last moment.
	w := lost(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseStopping {
		w.step()
	}
	w.Cluster.QuorumAnswers = true
	if d := Decide(w.Observation); d.Report.Phase != v1alpha1.RestorePhaseFailed || len(d.Actions) > 0 {
		t.Errorf("%+v", d)
	}
}

// Data that cannot be used, or only with a loss that nobody has accepted, is left as it is.
func TestDamagedSurvivors(t *testing.T) {
	for says, damage := range map[string]func(*task.Survivor){
		"demo-0 cannot be used: the database is empty; restore a backup":    func(s *task.Survivor) { s.DatabaseDamage = "the database is empty" },
		"create another EtcdRestore with spec.survivor.acceptDamage: true":  func(s *task.Survivor) { s.LogDamage = "a bit is wrong" },
		"it has the data of cluster cccc instead of aaaa; restore a backup": func(s *task.Survivor) { s.ClusterID = "cccc" },
	} {
		w := lost(t, nil)
		w.damage = damage
		w.ends(v1alpha1.RestorePhaseRolledBack, before, says)
		if proven := strings.Contains(says, "is empty"); w.Recorded.NoSurvivor != proven {
			t.Errorf("%s: it says that there is no survivor: %v", says, w.Recorded.NoSurvivor)
		}
		if w.Claims["demo-1"].LeftBehind {
			t.Errorf("%s: %+v", says, w.Claims)
		}
	}
	w := lost(t, func(o *Observation) { o.Survivor.AcceptDamage = true })
	w.damage = func(s *task.Survivor) { s.LogDamage = "a bit is wrong" }
	w.ends(v1alpha1.RestorePhaseCompleted, after, "0 of 3 voters were read")
}

// An agent that does not get to a volume keeps the cluster stopped for a while only.
func TestASurvivorThatCannotBeLookedAt(t *testing.T) {
	w := lost(t, func(o *Observation) { delete(o.Places, "demo-1") })
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.settleCluster()
	w.Agents[AgentKey{Examine, 0}], w.Agents[AgentKey{Examine, 1}] = reporting.Job{Exists: true, Ended: true, Result: task.Result{Survivor: &task.Survivor{ClusterID: before}}}, reporting.Job{Exists: true, Message: "cannot be scheduled"}
	if waited := w.decides(time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit || !strings.Contains(w.Recorded.Verdict, "demo-1; cannot be scheduled; to continue without them, list them in spec.leaveBehind") {
		t.Errorf("after %s: %+v", waited, w.Recorded)
	}
	// One that fails to read data does not say that they are bad: they may be the best.
	w = lost(t, func(o *Observation) { delete(o.Places, "demo-1") })
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.settleCluster()
	w.Agents[AgentKey{Examine, 0}], w.Agents[AgentKey{Examine, 1}] = reporting.Job{Exists: true, Ended: true, Result: task.Result{Survivor: &task.Survivor{ClusterID: before}}}, reporting.Job{Exists: true, Ended: true, Failed: true, Message: "input/output error"}
	if waited := w.decides(time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit || !strings.Contains(w.Recorded.Verdict, "the data of demo-1 cannot be read: input/output error") ||
		!strings.Contains(strings.Join(w.messages, "\n"), "input/output error; to continue without a member, list it in spec.leaveBehind") {
		t.Errorf("after %s: %+v", waited, w.Recorded)
	}
	// Somebody says meanwhile that it can be done without.
	w = lost(t, func(o *Observation) { delete(o.Places, "demo-1") })
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.LeaveBehind = []string{"demo-1"}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// Members on nodes that do not answer are left behind only if somebody says so. Their pods are deleted when they were to have stopped.
func TestNodesThatDoNotAnswer(t *testing.T) {
	for _, survivor := range []*SurvivorWanted{nil, {}} {
		w := lost(t, func(o *Observation) {
			o.Survivor, o.SafetyWanted = survivor, false
			o.Places = map[string]Place{"demo-1": {Silent: "worker-1"}, "demo-2": {Silent: "worker-2"}}
		})
		w.settle()
		if w.Recorded.Phase != v1alpha1.RestorePhasePending || !strings.Contains(w.Recorded.Condition().Message, "demo-1 on node worker-1, demo-2 on node worker-2") || !w.running {
			t.Errorf("%+v", w.Recorded)
		}
		w.LeaveBehind, w.pods = []string{"demo-1", "demo-2"}, []string{"demo-1", "demo-2"}
		w.ends(v1alpha1.RestorePhaseCompleted, after)
		if len(w.pods) > 0 || !slices.Equal(w.Recorded.Members, []string{"demo-0"}) || !slices.Equal(w.Recorded.LeftBehind, w.LeaveBehind) {
			t.Errorf("pods %v, %+v", w.pods, w.Recorded)
		}
		if took := w.resumed.Sub(w.abandoned); took < 30*time.Second {
			t.Errorf("the members start %s after the pods of others are gone, who may still find each other by their names", took)
		}
	}
}

// A backup fills the volumes that can be reached. If there are none, a new member begins with it.
func TestABackupWithoutSomeVolumes(t *testing.T) {
	gone := Place{Lost: "its node is gone"}
	for _, completion := range []Completion{Automatic, RollBackNow} {
		for _, places := range []map[string]Place{{"demo-1": gone, "demo-2": gone}, {"demo-0": gone, "demo-1": gone, "demo-2": gone}} {
			w := lost(t, func(o *Observation) { o.Survivor, o.SafetyWanted, o.Completion, o.Places = nil, false, Manual, places })
			w.ends(v1alpha1.RestorePhaseRestored, after)
			wantMembers, wantNew := []string{"demo-0"}, ""
			if len(places) == 3 {
				wantMembers, wantNew = []string{"demo-3"}, "demo-3"
			}
			if !slices.Equal(w.Recorded.Members, wantMembers) || w.Recorded.NewMember != wantNew || len(w.Recorded.LeftBehind) != len(places) {
				t.Errorf("%+v", w.Recorded)
			}
			if w.Completion = completion; completion == Automatic {
				w.ends(v1alpha1.RestorePhaseCompleted, after)
				continue
			}
			w.settle()
			if w.Recorded.Phase != v1alpha1.RestorePhaseRolledBack {
				t.Errorf("%+v", w.Recorded)
			}
			for member, claim := range w.Claims {
				if want := (Claim{ClusterID: before}); claim != want && member != "demo-3" || member == "demo-3" && !claim.LeftBehind {
					t.Errorf("the claim of %s is %+v", member, claim)
				}
			}
		}
	}
}

// Two of three nodes are lost before a rollback. Only the user can decide to roll back without them, and until then the cluster keeps running.
func TestRollBackWithoutAVolume(t *testing.T) {
	for says, place := range map[string]Place{
		"demo-1: its node is gone; recover the node, or list the member in spec.leaveBehind to roll back without it": {Lost: "its node is gone"},
		"demo-1: its PVCs are terminating, so its previous data will be deleted when its pod stops; list the member": {Doomed: true},
		"demo-2 on node worker-1. Recover the nodes":                                                                 {Silent: "worker-1"},
	} {
		w := newWorld(t, func(o *Observation) { o.Completion = Manual })
		w.ends(v1alpha1.RestorePhaseRestored, after)
		w.Completion, w.Places = RollBackNow, map[string]Place{"demo-1": place, "demo-2": place}
		w.ends(v1alpha1.RestorePhaseRollingBack, after, "the members keep running until all of them can be rolled back", says)
		if !w.running {
			t.Errorf("no member runs: %+v", w.Recorded)
		}
		w.LeaveBehind = []string{"demo-1", "demo-2"}
		for w.Recorded.Phase != v1alpha1.RestorePhaseRolledBack {
			w.step()
		}
		w.ends(v1alpha1.RestorePhaseRolledBack, before)
		if claim := w.Claims["demo-1"]; claim != (Claim{ClusterID: state.Unsettled, LeftBehind: true}) {
			t.Errorf("%+v", claim)
		}
	}
}

// Claims of members that run may be deleted until they are to stop, and only then their data goes. That of a few can be done without, or a person says so.
func TestClaimsThatAreDeletedBeforeAStop(t *testing.T) {
	doomed := Place{Doomed: true}
	for name, c := range map[string]struct {
		places      map[string]Place
		leaveBehind []string
		phase       v1alpha1.RestorePhase
	}{
		"most of them":               {map[string]Place{"demo-0": doomed, "demo-1": doomed}, nil, v1alpha1.RestorePhaseStopping},
		"one of them":                {map[string]Place{"demo-1": doomed}, nil, v1alpha1.RestorePhaseCompleted},
		"one of two that are left":   {map[string]Place{"demo-1": doomed, "demo-2": {Lost: "its node is gone"}}, nil, v1alpha1.RestorePhaseStopping},
		"somebody can do without it": {map[string]Place{"demo-0": doomed, "demo-1": doomed}, []string{"demo-0", "demo-1"}, v1alpha1.RestorePhaseCompleted},
	} {
		w := newWorld(t, nil)
		for w.Recorded.Phase != v1alpha1.RestorePhaseStopping {
			w.step()
		}
		w.Places, w.LeaveBehind = c.places, c.leaveBehind
		if w.settle(); w.Recorded.Phase != c.phase || w.Cluster.StoppedFor != "" {
			t.Errorf("%s: %+v", name, w.Recorded)
		}
	}
}

// A node that does not answer keeps a restore from its end, and with it the next one, which may be what brings the cluster back. It is told what to do.
func TestConfirmedWithoutAVolume(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion, w.Places, w.dead = ConfirmNow, map[string]Place{"demo-1": {Silent: "worker-1"}}, map[AgentKey]string{{Confirm, 1}: "worker-1"}
	w.ends(v1alpha1.RestorePhaseConfirming, after, "demo-1: node worker-1 is unreachable; recover the node, or list the member in spec.leaveBehind to leave its previous data in place")
	w.LeaveBehind = []string{"demo-1"}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// Two nodes die under Fill agents. The cluster is rolled back as soon as the user names those members.
func TestANodeThatDiesUnderAnAgent(t *testing.T) {
	fill := AgentKey{Fill, 1}
	w := newWorld(t, nil)
	w.dead = map[AgentKey]string{fill: "worker-1", {Fill, 2}: "worker-2"}
	for !w.Agents[fill].Exists {
		w.step()
	}
	w.Completion = RollBackNow
	w.settle()
	if want := "waiting for the restore agents to exit; demo-1: node worker-1 is unreachable; recover the node, or list the member in spec.leaveBehind"; w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || !strings.Contains(w.Recorded.Condition().Message, want) {
		t.Errorf("%+v", w.Recorded)
	}
	w.LeaveBehind = []string{"demo-1", "demo-2"}
	for range 20 {
		w.step()
	}
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
	if claim := w.Claims["demo-1"]; !claim.LeftBehind || !w.running {
		t.Errorf("%+v, it runs: %v", claim, w.running)
	}

	// One that only looks at a volume is not waited for.
	examine := AgentKey{Examine, 1}
	w = lost(t, func(o *Observation) { delete(o.Places, "demo-1") })
	w.dead = map[AgentKey]string{examine: "worker-1"}
	for !w.Agents[examine].Exists {
		w.step()
	}
	w.Completion = RollBackNow
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
}

// Kubernetes has lost the volume of a member whose node does not answer. Its etcd may run on there, and serve with another one.
func TestALostVolumeOnASilentNode(t *testing.T) {
	w := lost(t, func(o *Observation) {
		silent := Place{Lost: "its claim has lost its volume", Silent: "worker-1"}
		o.Places = map[string]Place{"demo-1": silent, "demo-2": silent}
	})
	w.settle()
	if w.Recorded.Phase != v1alpha1.RestorePhasePending || !strings.Contains(w.Recorded.Condition().Message, "members may still be running on unreachable nodes: demo-1 on node worker-1, demo-2 on node worker-1") {
		t.Errorf("%+v", w.Recorded)
	}
	w.LeaveBehind = []string{"demo-1", "demo-2"}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// What an earlier roll-back has left behind has other data than the cluster, and is not taken back with the others.
func TestMembersThatWereLeftBehindBefore(t *testing.T) {
	w := lost(t, func(o *Observation) { o.Completion = Manual })
	w.Claims["demo-1"], w.left["demo-1"] = Claim{ClusterID: state.Unsettled, LeftBehind: true}, after
	delete(w.volumes, "demo-1")
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion = RollBackNow
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
	if claim := w.Claims["demo-1"]; !claim.LeftBehind || w.Claims["demo-2"].LeftBehind {
		t.Errorf("%+v", w.Claims)
	}
}

// Clients have written to the new data, and before there was no majority: who deletes the EtcdRestore does not ask for that again.
func TestADeletionWhileASurvivorServes(t *testing.T) {
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseStarting, v1alpha1.RestorePhaseComparing, v1alpha1.RestorePhaseRestored} {
		w := lost(t, func(o *Observation) { o.Completion = Manual })
		for w.Recorded.Phase != phase || w.Cluster.Restored == "" {
			w.step()
		}
		w.Deleting = true
		w.awaitsDecision()
		w.Completion = ConfirmNow
		w.ends(v1alpha1.RestorePhaseCompleted, after)
		if !w.running || !w.gone || !w.Claims["demo-1"].LeftBehind {
			t.Errorf("in %s: it runs: %v, gone %v, %+v", phase, w.running, w.gone, w.Claims)
		}
	}
	w := lost(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.Deleting = true
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
}

// Only what cannot be missing is said not to be lost.
func TestWhatIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		members, read, voters int
		none                  bool
	}{
		"one of one":                      {1, 1, 1, true},
		"one of two: each write has both": {2, 1, 2, true},
		"one of three":                    {3, 1, 3, false},
		"two of four":                     {4, 2, 4, true},
		"two of five":                     {5, 2, 5, false},
		"etcd 3.5 takes two for learners": {3, 1, 1, false},
		"a database without members":      {3, 1, 0, false},
	} {
		found := make([]Survivor, c.read)
		for i := range found {
			found[i].Voters = c.voters
		}
		o := Observation{Recorded: Report{Members: make([]string, c.members)}, Cluster: Cluster{LostSince: time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)}, LeaveBehind: []string{"demo-1"}}
		loss := o.loss(found[0], found)
		if none := strings.HasPrefix(loss, "no acknowledged write is lost"); none != c.none ||
			!none && !strings.Contains(loss, "the cluster has been unavailable since 2026-03-01T03:15:00Z; members in spec.leaveBehind may have served clients for longer") {
			t.Errorf("%s: %s", name, loss)
		}
	}
}

// As long as no member was told to stop, a restore ends without that.
func TestARestoreThatHasStoppedNobody(t *testing.T) {
	waits := map[string]func(*world){
		"a majority may serve": func(w *world) { w.Survivor, w.Cluster.QuorumLost, w.Cluster.ReadyPods = &SurvivorWanted{}, true, 2 },
		"a node is silent":     func(w *world) { w.Places = map[string]Place{"demo-2": {Silent: "worker-2"}} },
	}
	for name, change := range waits {
		for _, deleted := range []bool{true, false} {
			w := newWorld(t, nil)
			for w.Recorded.Phase != v1alpha1.RestorePhaseStopping {
				w.step()
			}
			change(w)
			for range 3 {
				d := Decide(w.Observation)
				if w.Recorded = d.Report; len(d.Actions) > 0 || d.Report.Phase != v1alpha1.RestorePhaseStopping || d.Report.Condition().Reason != v1alpha1.ReasonWaiting {
					t.Errorf("%s: %+v", name, d)
				}
			}
			if w.Deleting = deleted; !deleted {
				w.Completion = RollBackNow
			}
			for range 5 {
				for _, action := range w.step().Actions {
					if _, stops := action.(StopCluster); stops {
						t.Errorf("%s, deleted: %v: the members are stopped", name, deleted)
					}
				}
			}
			if w.gone != deleted || !deleted && w.Recorded.Phase != v1alpha1.RestorePhaseFailed {
				t.Errorf("%s, deleted: %v: %+v", name, deleted, w.Recorded)
			}
		}
	}
}

// The pod of a member that was removed long ago stays for as long as its node does not answer. It holds no restore up.
func TestPodsOfRemovedMembers(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Places = map[string]Place{"demo-9": {Silent: "worker-9", Removed: true}} })
	w.pods = []string{"demo-9"}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// An operator that may not read nodes does not know which of them are silent. A person does.
func TestMembersOnNodesThatCannotBeRead(t *testing.T) {
	w := lost(t, func(o *Observation) { o.Places, o.LeaveBehind = map[string]Place{}, []string{"demo-1", "demo-2"} })
	w.pods = []string{"demo-1", "demo-2"}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// The operator restores a backup by itself since all is lost. While that is read through, members come back: theirs is the data that counts.
func TestABackupThatIsNotNeededAnyMore(t *testing.T) {
	for says, change := range map[string]func(*Observation){
		"the cluster has a quorum again":                     func(o *Observation) { o.Cluster.QuorumAnswers = true },
		"the volumes of demo-2 are accessible again":         func(o *Observation) { delete(o.Places, "demo-2") },
		"does not report":                                    func(o *Observation) { o.Cluster.QuorumLost = false },
		"so the cluster may have a quorum that the operator": func(o *Observation) { o.Cluster.ReadyPods = 2 },
	} {
		w := lost(t, func(o *Observation) {
			o.Survivor, o.SafetyWanted, o.ByItself, o.OutOfReach = nil, false, true, []string{"demo-1", "demo-2"}
		})
		w.Cluster.QuorumLost = true
		for range 20 {
			if w.Recorded.Phase != v1alpha1.RestorePhaseStopping {
				w.step()
			}
		}
		if w.Recorded.Phase != v1alpha1.RestorePhaseStopping || w.Cluster.StoppedFor != "" {
			t.Fatalf("%+v", w.Recorded)
		}
		w.Cluster.QuorumLost = true
		clear(w.Agents) // Those that have checked are removed in any case.
		change(&w.Observation)
		d := Decide(w.Observation)
		if len(d.Actions) > 0 || !strings.Contains(d.Report.Condition().Message, says) {
			t.Errorf("%s: %+v, %v", says, d.Report, d.Actions)
		}
		// The restore ends as soon as the majority is back. It does not wait for its backup, which it needs no more.
		w.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: "its store is gone"}
		if without := Decide(w.Observation); d.Report.Phase == v1alpha1.RestorePhaseFailed && without.Report.Phase != v1alpha1.RestorePhaseFailed || len(without.Actions) > 0 {
			t.Errorf("%s, and there is no backup: %+v, %v", says, without.Report, without.Actions)
		}
	}
}
