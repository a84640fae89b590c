package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Why a restore is rolled back, or how the data differs, is said to its end, whatever characters that has.
func TestTheVerdictStays(t *testing.T) {
	const verdict = "the cluster has 6 keys — and its volumes were filled with 7"
	w := newWorld(t, nil)
	w.fails[Compare], w.differs = verdict, true
	w.ends(v1alpha1.RestorePhaseRolledBack, before, verdict+" — rolled back to the previous data")
	if w.Recorded.Verdict != verdict {
		t.Errorf("recorded is %q", w.Recorded.Verdict)
	}
	w = newCluster(t)
	w.fails[Compare], w.differs = verdict, true
	w.ends(v1alpha1.RestorePhaseComparing, after, verdict+" — all members are stopped. To restore the volumes again")
	// Also an agent that says nothing of it keeps the cluster from serving other data.
	w = newCluster(t)
	w.fails[Compare], w.differs = " ", true
	for w.Recorded.Phase != v1alpha1.RestorePhaseComparing || !w.Agents[AgentKey{Kind: Compare}].Ended {
		w.step()
	}
	w.Agents[AgentKey{Kind: Compare}] = reporting.Job{Exists: true, Ended: true, Failed: true, Result: task.Result{Differs: true}}
	w.ends(v1alpha1.RestorePhaseComparing, after, "the cluster's data differs from the restored data — all members are stopped. To restore the volumes again")
}
