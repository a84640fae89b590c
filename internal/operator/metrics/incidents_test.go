package metrics_test

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestIncidents: those that last, and how many are over.
func TestIncidents(t *testing.T) {
	t.Cleanup(func() { metrics.Forget("default", "demo") })
	lasts := v1alpha1.Incident{Number: 1, Reason: v1alpha1.ReasonNodeGone}
	over := lasts
	over.EndedAt = reporting.TimeTo(time.Unix(100, 0))
	node, _ := incident.TroubleOf(v1alpha1.ReasonNodeGone)
	one, none := state.Report{Incidents: []v1alpha1.Incident{lasts, {Number: 2, Reason: v1alpha1.ReasonQuorumLost}}}, state.Report{}
	metrics.Report("default", "demo", none, one)
	metrics.IncidentOver("default", "demo", node)
	expect(t, "etcd_operator_incidents_open", map[string]float64{"node warning": 1, "process critical": 1})
	expect(t, "etcd_operator_incidents_total", map[string]float64{"node warning": 1})
	metrics.Report("default", "demo", none, none) // The report before could not be written.
	expect(t, "etcd_operator_incidents_open", map[string]float64{})
	metrics.Report("default", "demo", one, state.Report{Incidents: []v1alpha1.Incident{over}})
	expect(t, "etcd_operator_incidents_open", map[string]float64{})
	expect(t, "etcd_operator_incidents_total", map[string]float64{"node warning": 1})
	metrics.Forget("default", "demo")
	expect(t, "etcd_operator_incidents_total", map[string]float64{})
}
