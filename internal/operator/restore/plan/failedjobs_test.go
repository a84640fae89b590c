package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestFailedComparison_LeavesItsCauseButNoJob(t *testing.T) {
	const cause = "the cluster has 6 keys instead of 7"
	for name, end := range map[string]func(*world){
		"a day passes":   func(w *world) { w.Now = w.Now.Add(24 * time.Hour) },
		"a rollback":     func(w *world) { w.Completion = RollBackNow },
		"a confirmation": func(w *world) { w.Completion = ConfirmNow },
	} {
		w := newWorld(t, func(o *Observation) { o.Completion = Manual })
		w.fails, w.differs = map[Kind]string{Compare: cause}, true
		for range 60 {
			w.step()
		}
		key := AgentKey{Kind: Compare}
		if w.Recorded.Phase != v1alpha1.RestorePhaseComparing || !w.Agents[key].Failed {
			t.Fatalf("%s: the phase is %s, and the Jobs are %+v", name, w.Recorded.Phase, w.Agents)
		}
		end(w)
		for range 60 {
			w.step()
		}
		if w.Agents[key].Exists || !strings.Contains(w.Recorded.Verdict, cause) {
			t.Errorf("%s: the Jobs are %+v, and the verdict is %q", name, w.Agents, w.Recorded.Verdict)
		}
	}
}
