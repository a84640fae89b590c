package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestCorruption_OutlivesItsAgent(t *testing.T) {
	failed := reporting.Job{Exists: true, Ended: true, Failed: true, Result: task.Result{Corrupt: "base-1"}}
	o := Observation{Recorded: Report{Phase: v1alpha1.RestorePhaseFailed}}
	for _, agents := range []map[AgentKey]reporting.Job{{{Kind: Check}: failed}, nil} {
		o.Agents = agents
		o.Recorded = Decide(o).Report
		if o.Recorded.Corrupt != "base-1" {
			t.Errorf("with %d agents, status.corrupt is %q", len(agents), o.Recorded.Corrupt)
		}
	}
}
