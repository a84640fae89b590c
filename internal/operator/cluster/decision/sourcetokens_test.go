package decision_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
)

func TestRejectedSourceToken_AdvisesSettingsAndNoReplacement(t *testing.T) {
	w := newWorld()
	for _, line := range []string{
		"member demo-0..2 settled", "etcd leader=demo-0", "cluster size=4", "listed demo-3 learner", "member demo-3 made",
		"volume demo-3 bound", "pod demo-3 running", "answer demo-3 rejects",
	} {
		w.tell(line)
	}
	for range 3 {
		o := w.observe()
		awaitConfirmation(&o)
		for i, status := range o.Etcd.Statuses {
			o.Etcd.Statuses[i].TokenRejected = status.Rejects
		}
		w.Cluster.Recorded = decision.Decide(o).Report
		w.Now = w.Now.Add(time.Minute)
	}
	conditions := fmt.Sprint(w.Cluster.Recorded.Conditions)
	for advice, want := range map[string]bool{"tokens.type to Simple": true, "raise tokens.keyVersion": true, "etcd replace": false} {
		if strings.Contains(conditions, advice) != want {
			t.Errorf("contains %q: got %t, want %t: %s", advice, !want, want, conditions)
		}
	}
}
