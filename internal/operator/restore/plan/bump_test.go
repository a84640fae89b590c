package plan

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Whatever is restored, and rolled back, one after the other, a cluster never serves revisions that its clients have seen before with other
// data: they would hear of no change any more. So it is too with a clock that stands in 1970.
func TestRevisionsOnlyRise(t *testing.T) {
	for name, now := range map[string]time.Time{"a clock": time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC), "a clock that is wrong": time.Unix(10, 0)} {
		t.Run(name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			w := newWorld(t, func(o *Observation) { o.Now, o.Bump, o.Completion = now, 1_000_000_000, Manual })
			w.revision = 100
			ends := map[v1alpha1.RestorePhase]int{}
			for n := range 50 {
				for range random.IntN(30) {
					w.step()
				}
				w.Completion = []Completion{ConfirmNow, RollBackNow, Automatic}[random.IntN(3)]
				w.settle()
				if !w.Recorded.Phase.Finished() {
					t.Fatalf("restore %d: %+v", n, w.Recorded)
				}
				ends[w.Recorded.Phase]++
				// The next one is of the same backup.
				w.Recorded, w.Agents, w.HasFinalizer, w.frozen, w.Completion = Report{}, map[AgentKey]reporting.Job{}, false, false, Manual
				w.Name, w.Safety = fmt.Sprint("undo-", n), Safety{Name: "safety"}
				for member := range w.volumes {
					w.volumes[member], w.Claims[member] = before, Claim{ClusterID: before}
				}
				w.Cluster.Restored, w.Cluster.ClusterID = before, before
			}
			if ends[v1alpha1.RestorePhaseCompleted] < 5 || ends[v1alpha1.RestorePhaseRolledBack] < 5 {
				t.Errorf("they ended as %v", ends)
			}
		})
	}
}

// Members stop with different data if the cluster could not be frozen: each of them would count on from another point. So it is given back as it
// was, and a person is told whom that leaves with old data.
func TestRevisionsThatCannotBeRaised(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Bump, o.Completion = 1_000_000_000, Manual })
	for w.Recorded.Phase != v1alpha1.RestorePhaseRestored {
		w.step()
		w.frozen = false
	}
	w.Completion, w.seen = RollBackNow, 0
	for w.Recorded.Phase != v1alpha1.RestorePhaseRolledBack {
		w.step()
		w.seen = 0
	}
	if w.Recorded.RaisedTo != 0 || !strings.Contains(w.Recorded.Condition().Message, "the revision could not be bumped because the members may have stopped at different revisions: restart clients that cache, such as kube-apiservers") {
		t.Errorf("%+v", w.Recorded)
	}
	// Nobody has seen what was never served.
	w = newWorld(t, func(o *Observation) { o.Bump = 1_000_000_000 })
	w.fails[Fill] = "the bucket is away"
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
	if w.Recorded.RaisedTo != 0 || strings.Contains(w.Recorded.Condition().Message, "restart clients") {
		t.Errorf("%+v", w.Recorded)
	}
}

// Revisions that are to stay do.
func TestRevisionsThatAreToStay(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	if w.Recorded.RaisedTo != 0 || w.Recorded.Revision != 42 {
		t.Errorf("%+v", w.Recorded)
	}
	w.Completion = RollBackNow
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
	if w.Recorded.RaisedTo != 0 || strings.Contains(w.Recorded.Condition().Message, "restart clients") {
		t.Errorf("%+v", w.Recorded)
	}
}

// restoredWithLagging is a restore that serves and can be rolled back. The world fails a test if a lagging member returns beside bumped ones.
func restoredWithLagging(t *testing.T, lagging map[string]int64, change func(*Observation)) *world {
	t.Helper()
	w := newWorld(t, func(o *Observation) {
		o.Bump, o.Completion, o.Cluster.Auth.SimpleTokens = 1_000_000_000, Manual, true
		change(o)
	})
	w.lagging = lagging
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion = RollBackNow
	return w
}

func TestRollback_BumpsRevisionWithoutUnfrozenMinority(t *testing.T) {
	for name, c := range map[string]struct {
		frozenAt int64
		change   func(*Observation)
	}{
		"down":                            {0, func(*Observation) {}},
		"frozen only by an earlier try":   {7, func(*Observation) {}},
		"left behind":                     {0, func(o *Observation) { o.LeaveBehind = []string{"demo-1"} }},
		"with a volume that is not there": {0, func(o *Observation) { o.Places = map[string]Place{"demo-1": {Lost: "its node is gone"}} }},
	} {
		t.Run(name, func(t *testing.T) {
			w := restoredWithLagging(t, map[string]int64{"demo-1": c.frozenAt}, c.change)
			w.Places = nil // The member is reachable again.
			w.ends(v1alpha1.RestorePhaseRolledBack, before, "continued without demo-1 (down or lagging")
			w.runsWithout("demo-1")
			if r := w.Recorded; r.RaisedTo <= r.Revision || r.RaftIndex < r.RaisedTo {
				t.Errorf("revision %d and raft index %d after a restore to revision %d", r.RaisedTo, r.RaftIndex, r.Revision)
			}
		})
	}
}

func TestRollback_KeepsUnfrozenMembersThatTheQuorumNeeds(t *testing.T) {
	for name, c := range map[string]struct {
		lagging map[string]int64
		places  map[string]Place
		lost    []string
	}{
		"a frozen minority":       {lagging: map[string]int64{"demo-1": 0, "demo-2": 0}},
		"a frozen member is lost": {map[string]int64{"demo-1": 0}, map[string]Place{"demo-2": {Lost: "its node is gone"}}, []string{"demo-2"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := restoredWithLagging(t, c.lagging, func(*Observation) {})
			for w.Cluster.StoppedFor == "" {
				w.step()
			}
			w.Places = c.places
			for n := 0; n < 100 && !w.Recorded.Phase.Finished(); n++ {
				w.seen = 0 // The revision goes back.
				w.step()
			}
			w.ends(v1alpha1.RestorePhaseRolledBack, before, "the revision could not be bumped")
			if r := w.Recorded; r.RaisedTo != 0 || r.RaftIndex != 0 || !slices.Equal(r.LostMembers, c.lost) {
				t.Errorf("%+v", r)
			}
		})
	}
}
