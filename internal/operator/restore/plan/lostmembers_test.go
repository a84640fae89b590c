package plan

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// nodesDieWhileFilling lets the nodes of some members die as soon as their Fill agents have started.
func (w *world) nodesDieWhileFilling(indexes ...int) {
	w.dead = map[AgentKey]string{}
	for _, i := range indexes {
		w.dead[AgentKey{Fill, i}], w.dead[AgentKey{RollBack, i}] = "worker", "worker"
	}
	for !w.Agents[AgentKey{Fill, 0}].Exists {
		w.step()
	}
	w.Places = map[string]Place{}
	for _, i := range indexes {
		w.Places[w.Recorded.Members[i]] = Place{Silent: "worker"}
	}
}

// runsWithout checks that the cluster runs, and that a member can never start again.
func (w *world) runsWithout(member string) {
	w.Helper()
	if !w.running || !w.Claims[member].LeftBehind || !slices.Equal(w.Recorded.LostMembers, []string{member}) {
		w.Errorf("running: %v, PVC of %s: %+v, lost: %v", w.running, member, w.Claims[member], w.Recorded.LostMembers)
	}
}

func TestNodeLoss_RestoreContinuesWithMajority(t *testing.T) {
	for name, w := range map[string]*world{"in place": newWorld(t, nil), "new cluster": newCluster(t)} {
		w.nodesDieWhileFilling(0)
		died := w.Now
		w.ends(v1alpha1.RestorePhaseCompleted, after, "continued without demo-0")
		w.runsWithout("demo-0")
		if down := w.resumed.Sub(died); down > 10*time.Second {
			t.Errorf("%s: members start %s after the node died", name, down)
		}
	}
}

// The lost member never runs again, so the revisions of the others can be raised.
func TestNodeLoss_ContinuedRestoreCanBeRolledBack(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion, o.Bump = Manual, 1000 })
	w.nodesDieWhileFilling(0)
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion = RollBackNow
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
	w.runsWithout("demo-0")
}

func TestNodeLoss_RollsBackWithoutMajorityOfVolumes(t *testing.T) {
	w := newWorld(t, nil)
	w.fails[Fill] = "the bucket is gone"
	w.nodesDieWhileFilling(1)
	w.ends(v1alpha1.RestorePhaseRolledBack, before, "the bucket is gone", "continued without demo-1")
	w.runsWithout("demo-1")
}

func TestNodeLoss_WhileMembersStop(t *testing.T) {
	for completion, end := range map[Completion]outcome{Automatic: {v1alpha1.RestorePhaseCompleted, after}, RollBackNow: {v1alpha1.RestorePhaseRolledBack, before}} {
		w := newWorld(t, nil)
		for w.Cluster.StoppedFor == "" {
			w.step()
		}
		w.Places, w.pods = map[string]Place{"demo-2": {Silent: "worker"}}, []string{"demo-2"}
		w.step()
		w.step()
		// Its pod was force-deleted, and etcd may still run: the member must not start elsewhere.
		w.Completion, w.Places = completion, map[string]Place{}
		w.ends(end.phase, end.data)
		w.runsWithout("demo-2")
	}
}

func TestNodeLoss_OfAMemberListedOnlyAfterTheStop(t *testing.T) {
	w := newWorld(t, nil)
	for w.Cluster.StoppedFor == "" {
		w.step()
	}
	w.Cluster.Members = append(slices.Clone(w.Cluster.Members), "demo-3")
	w.Claims["demo-3"] = Claim{ClusterID: before}
	w.Places, w.pods = map[string]Place{"demo-3": {Silent: "worker"}}, []string{"demo-3"}
	w.ends(v1alpha1.RestorePhaseCompleted, after, "continued without demo-3")
	w.runsWithout("demo-3")
}

func TestNodeLoss_WhileNewClusterIsRolledBack(t *testing.T) {
	w := newCluster(t)
	w.Completion = Manual
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion, w.Places, w.pods = RollBackNow, map[string]Place{"demo-2": {Silent: "worker"}}, []string{"demo-2"}
	w.ends(v1alpha1.RestorePhaseFailed, after, "the cluster is waiting for its initial data")
}

func TestNodeLoss_BeforeRollback(t *testing.T) {
	for _, place := range []Place{{Lost: "its node is gone"}, {Silent: "worker"}, {Doomed: true}} {
		w := newWorld(t, func(o *Observation) { o.Completion = Manual })
		w.ends(v1alpha1.RestorePhaseRestored, after)
		w.Completion, w.Places = RollBackNow, map[string]Place{"demo-1": place}
		w.ends(v1alpha1.RestorePhaseRolledBack, before)
		w.runsWithout("demo-1")
	}
}

func TestNodeLoss_AfterVolumeIsRestored(t *testing.T) {
	w := newWorld(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseStarting {
		w.step()
	}
	w.dead = map[AgentKey]string{{Fill, 1}: "worker"}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	w.runsWithout("demo-1")
}

// A deleted cloud disk has no node that is unreachable. Its agents never start.
func TestVolumeLoss_GivesMemberUpAfterTimeout(t *testing.T) {
	for kind, end := range map[Kind]outcome{Fill: {v1alpha1.RestorePhaseCompleted, after}, RollBack: {v1alpha1.RestorePhaseRolledBack, before}} {
		w := newWorld(t, nil)
		if w.dead = map[AgentKey]string{{kind, 1}: "worker"}; kind == RollBack {
			w.fails[Compare], w.differs = "it has other keys", true
		}
		for !w.Agents[AgentKey{kind, 0}].Ended {
			w.step()
		}
		done, began := w.Agents[AgentKey{kind, 0}], w.Now
		done.SaidAt = began
		w.Agents[AgentKey{kind, 0}] = done
		for len(w.Recorded.LostMembers) == 0 && w.Now.Sub(began) < time.Hour {
			w.step()
		}
		if waited := w.Now.Sub(began); (waited - idleLimit).Abs() > time.Minute {
			t.Errorf("%s: waited %s", kind, waited)
		}
		w.ends(end.phase, end.data)
		w.runsWithout("demo-1")
	}
}

// Without a majority of the voters, the only way back to a quorum is that a node returns.
func TestNodeLoss_NeverGivesUpMajority(t *testing.T) {
	for name, c := range map[string]struct {
		learners int
		dead     []int
	}{"two of three": {0, []int{1, 2}}, "one of two voters": {1, []int{1}}} {
		w := newWorld(t, func(o *Observation) { o.Cluster.Learners = c.learners })
		w.nodesDieWhileFilling(c.dead...)
		w.Cluster.Learners = 0
		for began := w.Now; w.Now.Sub(began) < 3*idleLimit; {
			w.step()
		}
		if w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || len(w.Recorded.LostMembers) > 0 || w.Claims["demo-1"] != (Claim{ClusterID: state.Unsettled}) {
			t.Errorf("%s: %+v, %+v", name, w.Recorded, w.Claims)
		}
	}
}

// outcome is the last phase of a restore, and the data that the cluster has then.
type outcome struct {
	phase v1alpha1.RestorePhase
	data  string
}
