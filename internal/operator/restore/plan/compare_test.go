package plan

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// A comparison that cannot be made is no verdict: it is tried again, and nothing is given back. Meanwhile a person can confirm the restore.
func TestAComparisonThatCannotBeMade(t *testing.T) {
	for name, of := range map[string]func(*testing.T) *world{"in place": func(t *testing.T) *world { return newWorld(t, nil) }, "a new cluster": newCluster} {
		for _, completion := range []Completion{Automatic, Manual, ConfirmNow} {
			t.Run(fmt.Sprint(name, " ", completion), func(t *testing.T) {
				w := of(t)
				w.fails[Compare], w.Completion = "no member can be reached", completion
				tries := 0
				for range 40 {
					for _, action := range w.step().Actions {
						if start, is := action.(StartAgent); is && start.Kind == Compare {
							tries++
						}
					}
				}
				if completion == ConfirmNow {
					w.ends(v1alpha1.RestorePhaseCompleted, after)
					return
				}
				if want := "The cluster is available; retrying verification: no member can be reached"; w.Recorded.Phase != v1alpha1.RestorePhaseComparing || tries < 3 || !w.running || w.Recorded.Condition().Message != want {
					t.Errorf("%d tries, %+v", tries, w.Recorded)
				}
				delete(w.fails, Compare)
				w.ends(map[Completion]v1alpha1.RestorePhase{Automatic: v1alpha1.RestorePhaseCompleted, Manual: v1alpha1.RestorePhaseRestored}[completion], after)
			})
		}
	}
}

// compacted is a world whose cluster has compacted what is to be compared.
func compacted(w *world) *world {
	for w.Recorded.Phase != v1alpha1.RestorePhaseComparing {
		w.step()
	}
	w.Agents[AgentKey{Compare, 0}] = reporting.Job{Exists: true, Ended: true, Failed: true, Result: task.Result{Compacted: true}, SaidAt: w.Now.Add(-time.Hour), Message: "revision 42 has been compacted"}
	return w
}

// If the cluster has compacted the restored revision, nobody can compare its data any more. The restore is completed all the same, since each volume was read
// through when it was filled, and the status says that nothing was compared.
func TestAComparisonThatIsTooLate(t *testing.T) {
	for name, w := range map[string]*world{"in place": newWorld(t, nil), "a new cluster": newCluster(t), "a survivor": lost(t, nil)} {
		w = compacted(w)
		w.ends(v1alpha1.RestorePhaseCompleted, after, "the data was not verified: revision 42 has been compacted")
		if w.Recorded.NotCompared == "" || len(w.aside) > 0 {
			t.Errorf("%s: %+v, aside %v", name, w.Recorded, w.aside)
		}
	}
}

// As long as it is in doubt whether members have the right data, what the cluster had is kept.
func TestTooLateAndInDoubt(t *testing.T) {
	for name, doubt := range map[string]func(*Cluster){
		"members differ":       func(c *Cluster) { c.DataDiffers = true },
		"an alarm is raised":   func(c *Cluster) { c.Available = false },
		"it is another's data": func(c *Cluster) { c.ClusterID = before },
	} {
		w := compacted(newWorld(t, nil))
		w.settleCluster()
		doubt(&w.Cluster)
		if d := Decide(w.Observation); len(d.Actions) > 0 || d.Report.Phase != v1alpha1.RestorePhaseComparing || d.Report.Condition().Reason != v1alpha1.ReasonRestoreBlocked {
			t.Errorf("%s: %+v", name, d)
		}
		w.Cluster.DataDiffers = false
		w.ends(v1alpha1.RestorePhaseCompleted, after)
	}
}

// etcd compares its members a moment after it has compacted. What the cluster had is kept until it would have told of a difference.
func TestTooLateBeforeEtcdHasCompared(t *testing.T) {
	w := compacted(newWorld(t, nil))
	key := AgentKey{Compare, 0}
	agent, ended := w.Agents[key], w.Now
	agent.SaidAt, agent.ChangedAt = ended, ended.Add(5*time.Hour) // The clock of its node is ahead.
	w.Agents[key] = agent
	for w.Now.Before(ended.Add(2 * time.Minute)) {
		if d := w.step(); len(d.Actions) > 0 || d.Report.Phase != v1alpha1.RestorePhaseComparing {
			t.Fatalf("after %s: %+v", w.Now.Sub(ended), d)
		}
		// A sidecar kept the pod from ending. It was deleted, and with it the agent's own words.
		agent.Compacted, agent.Message = false, "Job has reached the specified backoff limit"
		w.Agents[key] = agent
	}
	w.Now = ended.Add(time.Hour)
	w.ends(v1alpha1.RestorePhaseCompleted, after, "revision 42 has been compacted")
}

// If a person is to decide, they do, and nobody tries for ever.
func TestTooLateForAPerson(t *testing.T) {
	w := compacted(newWorld(t, func(o *Observation) { o.Completion = Manual }))
	for range 5 {
		if d := w.step(); len(d.Actions) > 0 || d.Report.Phase != v1alpha1.RestorePhaseComparing || d.Report.Condition().Reason != v1alpha1.ReasonRestoreBlocked || !strings.Contains(d.Report.Condition().Message, "has been compacted; check the data") {
			t.Fatalf("%+v", d)
		}
	}
	w.Completion = ConfirmNow
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}
