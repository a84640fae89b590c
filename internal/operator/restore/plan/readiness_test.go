package plan

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/kstatus"
)

// TestReadiness: what deployment tools make of a restore.
func TestReadiness(t *testing.T) {
	for name, c := range map[string]struct {
		phase      v1alpha1.RestorePhase
		reason     reporting.Reason
		completion Completion
		want       string
	}{
		"waits":                    {v1alpha1.RestorePhasePending, v1alpha1.ReasonWaiting, Automatic, kstatus.InProgress},
		"fills volumes":            {v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, Automatic, kstatus.InProgress},
		"its agents do not run":    {v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoreBlocked, Automatic, kstatus.Failed},
		"restored, and cleans up":  {v1alpha1.RestorePhaseConfirming, v1alpha1.ReasonRestored, Automatic, kstatus.InProgress},
		"restored, not confirmed":  {v1alpha1.RestorePhaseRestored, v1alpha1.ReasonRestored, Manual, kstatus.InProgress},
		"completed":                {v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, Automatic, kstatus.Current},
		"cluster's data":           {v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, Manual, kstatus.Failed},
		"has other data, as known": {v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, ConfirmNow, kstatus.InProgress},
		"rolls back":               {v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, Automatic, kstatus.InProgress},
		"rolled back":              {v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, Automatic, kstatus.Failed},
		"rolled back, as asked":    {v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, RollBackNow, kstatus.Current},
		"failed":                   {v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, Automatic, kstatus.Failed},
	} {
		o := Observation{Completion: c.completion}
		r := Report{Phase: c.phase, Conditions: []reporting.Condition{{Type: v1alpha1.ConditionComplete, Reason: c.reason, Message: "why"}}}
		o.setReadiness(&r)
		said := reporting.ReadinessOf(r.Conditions)
		if got := kstatus.Of(1, 1, said); got != c.want || said[0].Reason != c.reason || said[0].Message != "why" {
			t.Errorf("%s: %s, want %s: %+v", name, got, c.want, said)
		}
	}
	w := newWorld(t, nil)
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	if got := kstatus.Of(w.Generation, w.Recorded.ObservedGeneration, reporting.ReadinessOf(w.Recorded.Conditions)); got != kstatus.Current {
		t.Errorf("a restore has ended well, and is %s: %+v", got, reporting.ReadinessOf(w.Recorded.Conditions))
	}
}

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
