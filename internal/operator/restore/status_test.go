package restore_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
)

// TestTheVerdictOfAnEarlierOperator: operators without status.verdict have put the verdict into the message only. An operator that goes on with
// their restores finds it there.
func TestTheVerdictOfAnEarlierOperator(t *testing.T) {
	for name, c := range map[string]struct {
		phase           v1alpha1.RestorePhase
		reason          reporting.Reason
		message, stored string
		want            string
	}{
		"rolled back":          {v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, "the bucket is away — starting the members with the previous data", "", "the bucket is away"},
		"other data":           {v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, "it has other keys — so that no member is running: set spec.completion", "", "it has other keys"},
		"compared":             {v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, "the cluster serves — it is compared", "", ""},
		"completed":            {v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, "the cluster has 7 keys — all of them", "", ""},
		"by this operator":     {v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, "a — b — starting the members with the previous data", "a — b", "a — b"},
		"nothing was said yet": {"", "", "", "", ""},
	} {
		restore := &v1alpha1.EtcdRestore{Status: v1alpha1.EtcdRestoreStatus{
			Phase: c.phase, Verdict: c.stored,
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Reason: c.reason, Message: c.message}},
		}}
		if got := restorectrl.Recorded(restore).Verdict; got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
