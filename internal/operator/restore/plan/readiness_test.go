package plan

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestReadiness_OfAnUnconfirmedRestoreIsTrueAndStable(t *testing.T) {
	o := Observation{Completion: Manual, Now: time.Unix(1000, 0)}
	r := Report{Phase: v1alpha1.RestorePhaseRestored, Conditions: []reporting.Condition{{Type: v1alpha1.ConditionComplete, Reason: v1alpha1.ReasonRestored}}}
	for range 2 {
		o.setReadiness(&r)
		o.Now = o.Now.Add(time.Hour)
	}
	for _, kind := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionReconciling} {
		if c := reporting.FindCondition(r.Conditions, kind); c.Status != reporting.True || c.LastTransitionTime.Unix() != 1000 {
			t.Errorf("%s is %+v", kind, c)
		}
	}
}
