package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestVerified_EndsForGoodWhenADrillFindsCorruption(t *testing.T) {
	const found = "A drill has found the backup corrupt"
	w := verifiedBackup(t)
	w.RecoveryPoint = true
	for _, corruption := range []string{found, ""} { // A later drill overwrites the result.
		w.Corruption = corruption
		w.settle(t)
		got := w.Recorded.Condition(v1alpha1.ConditionVerified)
		if got.Status != reporting.False || got.Reason != v1alpha1.ReasonContentDiffers || got.Message != found {
			t.Errorf("Verified is %+v", got)
		}
	}
}
