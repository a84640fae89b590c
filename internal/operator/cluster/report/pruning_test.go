package report

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestFailedPruning_IsOneIncident(t *testing.T) {
	for kind, reason := range map[string]string{
		v1alpha1.ConditionArchived: v1alpha1.ReasonPruningFailed,
		v1alpha1.ConditionCopied:   v1alpha1.ReasonCopyPruningFailed,
	} {
		cluster := &v1alpha1.EtcdCluster{}
		cluster.Status.Conditions = []reporting.Condition{
			{Type: kind, Status: reporting.True, Reason: reason, Message: "denied"},
		}
		v := &state.View{}
		v.Now = time.Now()
		v.Cluster.BackupFailures = state.BackupFailuresOf(cluster)
		recorded := &v.Cluster.Recorded
		recorded.Conditions = []reporting.Condition{{Type: v1alpha1.ConditionAvailable, Status: reporting.True}}
		for range 2 {
			recorded.Incidents = trackIncidents(*recorded, withBackupFailures(v, *recorded), 1, v.Now)
			got := recorded.Incidents
			if len(got) != 1 || got[0].Reason != reason || got[0].Message != "denied" || got[0].Severity != "warning" {
				t.Errorf("%s: got the incidents %+v", kind, got)
			}
			v.Now = v.Now.Add(time.Hour)
		}
	}
}
