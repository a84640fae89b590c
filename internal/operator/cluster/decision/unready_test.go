package decision_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestUnreadyPod_IsReportedAndChangesNoDecision(t *testing.T) {
	for name, c := range map[string]struct {
		pods                   int
		healthyFor, unreadyFor time.Duration
		failed, update, named  bool
	}{
		"one sidecar crashes":         {pods: 1, healthyFor: time.Hour, failed: true, named: true},
		"all sidecars crash for long": {pods: 3, healthyFor: 48 * time.Hour, unreadyFor: 24 * time.Hour, failed: true, named: true},
		"an update repairs them":      {pods: 3, healthyFor: time.Hour, unreadyFor: time.Hour, failed: true, update: true, named: true},
		"a gate stays closed":         {pods: 1, healthyFor: time.Hour, unreadyFor: 6 * time.Minute, named: true},
		"a gate takes two minutes":    {pods: 1, healthyFor: 2 * time.Minute, unreadyFor: 2 * time.Minute},
		"a sidecar waited for etcd":   {pods: 1, healthyFor: 20 * time.Second, unreadyFor: time.Hour, failed: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld()
			w.tell("member demo-0..2 settled")
			w.tell("etcd leader=demo-0")
			o := w.observe()
			o.Cluster.Recorded = decision.Decide(o).Report
			if c.update {
				o.Cluster.Spec.MemberHash = "repaired"
			}
			for i := range c.pods {
				o.Members[i].Pod.Ready, o.Members[i].Pod.RunningSince = false, o.Now.Add(-72*time.Hour)
				o.Cluster.Recorded.Members[i].HealthySince = reporting.TimeTo(o.Now.Add(-c.healthyFor))
			}
			unnamed := decision.Decide(o)
			for i := range c.pods {
				o.Members[i].Pod.Unready = state.Unready{Cause: "container exporter", Failed: c.failed, Since: o.Now.Add(-c.unreadyFor)}
			}
			for range 2 { // The second reconcile reads the status of the first.
				decided := decision.Decide(o)
				degraded, _ := decided.Report.Condition(v1alpha1.ConditionDegraded)
				named := degraded.Reason == v1alpha1.ReasonPodNotReady && strings.Count(degraded.Message, "exporter") == c.pods
				if named != c.named || (degraded.Status == reporting.True) != c.named {
					t.Errorf("Degraded is %+v", degraded)
				}
				if available, _ := decided.Report.Condition(v1alpha1.ConditionAvailable); strings.Contains(available.Message, "exporter") != (c.pods == 3) {
					t.Errorf("Available is %+v", available)
				}
				if !reflect.DeepEqual(decided.Actions, unnamed.Actions) || (len(decided.Actions) > 0) != c.update {
					t.Errorf("the actions are %+v, and %+v without the cause", decided.Actions, unnamed.Actions)
				}
				ready, before := reporting.ReadinessOf(decided.Report.Conditions)[0], reporting.ReadinessOf(unnamed.Report.Conditions)[0]
				if ready.Status != before.Status || ready.Reason != before.Reason {
					t.Errorf("Ready is %+v, and %+v without the cause", ready, before)
				}
				if decided.RestsFor != 0 {
					t.Errorf("the cluster is idle for %s, so the end of a grace period would be missed", decided.RestsFor)
				}
				o.Cluster.Recorded = decided.Report
			}
		})
	}
}
