package metrics_test

import (
	"errors"
	"maps"
	"strings"
	"testing"

	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// values are the values of a metric for the cluster demo that are not 0, by the other labels.
func values(t *testing.T, name string) map[string]float64 {
	t.Helper()
	families, err := ctrlmetrics.Registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]float64{}
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			var labels []string
			ours := false
			for _, label := range metric.GetLabel() {
				ours = ours || label.GetName() == "cluster" && label.GetValue() == "demo"
				if label.GetName() != "cluster" && label.GetName() != "namespace" {
					labels = append(labels, label.GetValue())
				}
			}
			if value := metric.GetGauge().GetValue() + metric.GetCounter().GetValue(); family.GetName() == name && ours && value != 0 {
				found[strings.Join(labels, " ")] = value
			}
		}
	}
	return found
}

func expect(t *testing.T, name string, want map[string]float64) {
	t.Helper()
	if got := values(t, name); !maps.Equal(got, want) {
		t.Errorf("%s: %v, want %v", name, got, want)
	}
}

// TestLifeOfACluster: what is published of it, and that nothing is left of it at the end.
func TestLifeOfACluster(t *testing.T) {
	one := state.Report{
		Leader: "demo-0",
		Members: []v1alpha1.MemberStatus{
			{Name: "demo-0", Role: state.RoleLeader, Healthy: true, DBSize: reporting.InBytes(7)},
			{Name: "demo-1", Role: state.RoleVoter, Healthy: true, Revision: 5, RevisionLag: 3, LagSeconds: 2},
			{Name: "demo-2"},
		},
		Conditions: []reporting.Condition{{Type: v1alpha1.ConditionAvailable, Status: reporting.True}, {Type: v1alpha1.ConditionAuthReady, Status: reporting.True}, {Type: v1alpha1.ConditionReady, Status: reporting.True}},
	}
	metrics.Report("default", "demo", state.Report{}, one)
	metrics.Size("default", "demo", 3, one)
	expect(t, "etcd_operator_cluster_size", map[string]float64{"": 3})
	expect(t, "etcd_operator_members", map[string]float64{"healthy leader": 1, "healthy voter": 1, "unhealthy none": 1})
	expect(t, "etcd_operator_cluster_condition", map[string]float64{"True Available": 1, "True AuthReady": 1, "True Ready": 1})
	expect(t, "etcd_operator_db_size_bytes", map[string]float64{"demo-0": 7})
	expect(t, "etcd_operator_member_lag_revisions", map[string]float64{"demo-1": 3})
	expect(t, "etcd_operator_member_lag_seconds", map[string]float64{"demo-1": 2})
	expect(t, "etcd_operator_cluster_leader_changes_total", map[string]float64{})

	knows := func(member string) state.Reading { return state.Reading{Member: member, Unreached: []string{}} }
	metrics.Cuts("default", "demo", []state.Reading{knows("demo-0"), knows("demo-1")}, []state.Cut{{From: "demo-0", To: "demo-1"}, {From: "demo-0", To: "demo-2"}})
	expect(t, "etcd_operator_member_unreached_peers", map[string]float64{"demo-0": 2})

	two := one
	two.Leader = "demo-1"
	two.Members = []v1alpha1.MemberStatus{{Name: "demo-1", Role: state.RoleLeader, Healthy: true, DBSize: reporting.InBytes(8)}}
	two.Conditions = []reporting.Condition{{Type: v1alpha1.ConditionAvailable, Status: reporting.Unknown}}
	// An EtcdCluster that was made again by the same name knows nothing of the members of the earlier one.
	metrics.Report("default", "demo", state.Report{Leader: one.Leader}, two)
	expect(t, "etcd_operator_members", map[string]float64{"healthy leader": 1})
	expect(t, "etcd_operator_cluster_condition", map[string]float64{"Unknown Available": 1})
	expect(t, "etcd_operator_db_size_bytes", map[string]float64{"demo-1": 8})
	expect(t, "etcd_operator_member_lag_seconds", map[string]float64{}) // It has not answered.
	expect(t, "etcd_operator_cluster_leader_changes_total", map[string]float64{"": 1})

	// Nothing is known of one that does not answer, or is gone.
	metrics.Cuts("default", "demo", []state.Reading{knows("demo-1"), {Member: "demo-0"}}, []state.Cut{{From: "demo-1", To: "demo-2"}})
	expect(t, "etcd_operator_member_unreached_peers", map[string]float64{"demo-1": 1})

	metrics.Step("default", "demo", "ApplyMember", nil)
	metrics.Step("default", "demo", "ApplyMember", errors.New("no"))
	expect(t, "etcd_operator_steps_total", map[string]float64{"ApplyMember": 1})
	expect(t, "etcd_operator_step_failures_total", map[string]float64{"ApplyMember": 1})

	// Alerts pass over clusters of size 0. If the members of one serve on, their number is shown instead.
	metrics.Size("default", "demo", 0, state.Report{MemberCount: 3, Conditions: []reporting.Condition{{Type: v1alpha1.ConditionProgressing, Reason: v1alpha1.ReasonPaused}}})
	expect(t, "etcd_operator_cluster_size", map[string]float64{"": 3})
	metrics.Size("default", "demo", 0, state.Report{MemberCount: 3, Conditions: []reporting.Condition{{Type: v1alpha1.ConditionAvailable, Reason: v1alpha1.ReasonHibernated}}})
	expect(t, "etcd_operator_cluster_size", map[string]float64{})

	// One that hibernates serves nobody while a restore gives it other data, either.
	metrics.Size("default", "demo", 0, state.Report{Phase: v1alpha1.PhaseRestoring, MemberCount: 3, Conditions: []reporting.Condition{{Type: v1alpha1.ConditionAvailable, Reason: v1alpha1.ReasonRestoring}}})
	expect(t, "etcd_operator_cluster_size", map[string]float64{})

	metrics.Restoring("default", "demo", true)
	expect(t, "etcd_operator_cluster_restoring", map[string]float64{"": 1})
	metrics.Paused("default", "demo", true)
	expect(t, "etcd_operator_cluster_paused", map[string]float64{"": 1})
	metrics.Paused("default", "demo", false)
	expect(t, "etcd_operator_cluster_paused", map[string]float64{})
	metrics.Paused("default", "demo", true)

	metrics.Forget("default", "demo")
	for _, name := range []string{"members", "cluster_condition", "cluster_size", "cluster_restoring", "cluster_paused", "cluster_leader_changes_total", "db_size_bytes", "member_unreached_peers", "member_lag_revisions", "member_lag_seconds", "steps_total", "step_failures_total"} {
		expect(t, "etcd_operator_"+name, map[string]float64{})
	}
}

// TestElections: while another leader is elected there is none. That is how most changes look that nobody has planned.
func TestElections(t *testing.T) {
	t.Cleanup(func() { metrics.Forget("default", "demo") })
	before := state.Report{Leader: "demo-0"} // An operator that has just started knows the status only.
	for _, leader := range []string{"", "", "demo-1", "", "demo-1", "demo-2"} {
		now := state.Report{Leader: leader}
		metrics.Report("default", "demo", before, now)
		before = now
	}
	expect(t, "etcd_operator_cluster_leader_changes_total", map[string]float64{"": 2})
}
