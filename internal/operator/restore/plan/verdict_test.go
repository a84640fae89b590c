package plan

import "testing"

// Why a restore is rolled back, or how the data differs, is said to its end, whatever characters that has.
func TestTheVerdictStays(t *testing.T) {
	const verdict = "the cluster has 6 keys — and its volumes were filled with 7"
	w := newWorld(t, nil)
	w.fails[Compare], w.differs = verdict, true
	w.ends(RolledBack, before, verdict+" — the cluster has what it had")
	if w.Recorded.Verdict != verdict {
		t.Errorf("recorded is %q", w.Recorded.Verdict)
	}
	w = newCluster(t)
	w.fails[Compare], w.differs = verdict, true
	w.ends(Comparing, after, verdict+" — so that no member runs")
	// Also an agent that says nothing of it keeps the cluster from serving other data.
	w = newCluster(t)
	w.fails[Compare], w.differs = " ", true
	for w.Recorded.Phase != Comparing || !w.Agents[AgentKey{Kind: Compare}].Ended {
		w.step()
	}
	w.Agents[AgentKey{Kind: Compare}] = Agent{Exists: true, Ended: true, Failed: true, Differs: true}
	w.ends(Comparing, after, "the cluster has other data than its volumes were filled with — so that no member runs")
}
