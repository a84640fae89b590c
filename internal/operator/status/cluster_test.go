package status_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/status"
)

func fullReport() state.Report {
	at := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	return state.Report{
		ObservedGeneration: 7, Phase: v1alpha1.PhaseRunning, ClusterID: "c1", BootstrapMembers: []string{"demo-0", "demo-1"},
		Version: "3.6.18", Leader: "demo-1", MemberCount: 2, ReadyMembers: 1, Ready: "1/2",
		Endpoints: []string{"http://a:2379"}, Selector: "a=b", MeasuredAt: at, QuorumLostSince: at.Add(-time.Hour),
		Conditions: []state.Condition{
			{Type: v1alpha1.ConditionAvailable, Status: state.True, Reason: v1alpha1.ReasonQuorumServes, Message: "m1", Since: at.Add(-time.Hour)},
			{Type: v1alpha1.ConditionProgressing, Status: state.False, Reason: v1alpha1.ReasonSettled, Message: "m2", Since: at},
			{Type: v1alpha1.ConditionDegraded, Status: state.Unknown, Reason: v1alpha1.ReasonNotAnswering, Message: "m3", Since: at.Add(-time.Minute)},
			{Type: v1alpha1.ConditionCertificatesValid, Status: state.True, Reason: v1alpha1.ReasonValid, Message: "m4", Since: at},
			{Type: v1alpha1.ConditionAuthReady, Status: state.True, Reason: v1alpha1.ReasonAuthEnabled, Message: "m5", Since: at},
			{Type: v1alpha1.ConditionSpaceAvailable, Status: state.False, Reason: v1alpha1.ReasonDatabaseFilling, Message: "m6", Since: at},
			{Type: v1alpha1.ConditionMembersSpread, Status: state.False, Reason: v1alpha1.ReasonMajorityOnOneNode, Message: "m7", Since: at},
		},
		Readiness: []state.Condition{
			{Type: v1alpha1.ConditionReady, Status: state.False, Reason: v1alpha1.ReasonNotAnswering, Message: "m3", Since: at},
			{Type: v1alpha1.ConditionStalled, Status: state.True, Reason: v1alpha1.ReasonNotAnswering, Message: "m3", Since: at},
		},
		Data:      state.DataReport{At: at, Revision: 8, Differs: true, Alarm: true, Agreed: at.Add(-time.Hour)},
		WrongData: []state.WrongData{{Member: "demo-7", Since: at.Add(-time.Hour)}, {Member: "demo-8"}},
		Auth: state.AuthReport{
			Managed: true, Enabled: true, Revision: 17, Hash: "h", Roles: []string{"app"},
			Users: []state.AuthUserReport{{Name: "app", Login: state.LoginPassword}, {Name: "web", Login: state.LoginCertificate}},
		},
		History: state.HistoryReport{Mode: state.CompactionPeriodic, Mark: 7, MarkedAt: at, LeastInUse: 3 << 20, Compacted: 5, CompactedAt: at.Add(-time.Hour)},
		Growth:  state.Growth{Earlier: state.SizeAt{At: at.Add(-time.Hour), Bytes: 1 << 20}, Later: state.SizeAt{At: at, Bytes: 2 << 20}},
		Largest: []state.KeyPrefix{{Prefix: "/registry/pods/", Keys: 12, Bytes: 1 << 20}},
		Members: []state.MemberReport{
			{
				Name: "demo-0", ID: "1a", Role: state.RoleVoter, Version: "3.6.18", Healthy: true, HealthySince: at, Restarts: 2,
				Figures: state.Figures{DBSize: 5 << 20, DBSizeInUse: 64 << 10, Revision: 9, RaftLag: 3, RevisionLag: 2, LagSeconds: 1},
			},
			{Name: "demo-1", HealthySince: at.Add(-time.Second), Message: "it is down", Reason: v1alpha1.ReasonMemberDown, DefragmentedAt: at, DefragmentedFor: "monday", SlowPodUID: "pod"},
		},
		Incidents: []state.Incident{
			{Number: 8, Reason: v1alpha1.ReasonMemberDown, Members: []string{"demo-1"}, Message: "it is down", Started: at, Times: 1},
			{
				Number: 7, Reason: v1alpha1.ReasonQuorumLost, Members: []string{"demo-0", "demo-1"}, Message: "no quorum", Started: at.Add(-time.Hour),
				Returned: at.Add(-30 * time.Minute), Ended: at.Add(-time.Minute), Times: 2, Restarts: 3, Outage: 90 * time.Second, Done: "Expanded the volumes",
			},
		},
	}
}

// TestStatusRoundTrip: a report comes back as it was written, by way of the API server. Otherwise an idle cluster would
// be written to for ever.
func TestStatusRoundTrip(t *testing.T) {
	for name, report := range map[string]state.Report{"full": fullReport(), "empty": {}} {
		t.Run(name, func(t *testing.T) {
			text, err := json.Marshal(status.Cluster(report))
			if err != nil {
				t.Fatal(err)
			}
			cluster := &v1alpha1.EtcdCluster{}
			if err := json.Unmarshal(text, &cluster.Status); err != nil {
				t.Fatal(err)
			}
			back := status.ClusterReport(cluster)
			if !back.Equal(report) {
				t.Error(cmp.Diff(report, back))
			}
		})
	}
}

func TestStatusOfTheLargestMember(t *testing.T) {
	written := status.Cluster(fullReport())
	if written.DBSize.String() != "5Mi" || written.Conditions[0].ObservedGeneration != 7 {
		t.Errorf("%+v", written)
	}
	if empty := status.Cluster(state.Report{}); empty.DBSize != nil || empty.MeasuredAt != nil {
		t.Errorf("%+v", empty)
	}
}

// TestEqualSeesEverything: whatever changes in a report is written.
func TestEqualSeesEverything(t *testing.T) {
	for name, change := range map[string]func(r *state.Report){
		"generation":  func(r *state.Report) { r.ObservedGeneration++ },
		"phase":       func(r *state.Report) { r.Phase = v1alpha1.PhaseDegraded },
		"cluster":     func(r *state.Report) { r.ClusterID = "c2" },
		"founders":    func(r *state.Report) { r.BootstrapMembers = r.BootstrapMembers[:1] },
		"version":     func(r *state.Report) { r.Version = "3.6.19" },
		"leader":      func(r *state.Report) { r.Leader = "demo-0" },
		"count":       func(r *state.Report) { r.MemberCount++ },
		"ready count": func(r *state.Report) { r.ReadyMembers++ },
		"ready":       func(r *state.Report) { r.Ready = "2/2" },
		"endpoints":   func(r *state.Report) { r.Endpoints[0] = "http://b:2379" },
		"selector":    func(r *state.Report) { r.Selector = "c=d" },
		"measured":    func(r *state.Report) { r.MeasuredAt = r.MeasuredAt.Add(time.Second) },
		"lost since":  func(r *state.Report) { r.QuorumLostSince = time.Time{} },
		"condition":   func(r *state.Report) { r.Conditions[0].Message = "other" },
		"readiness":   func(r *state.Report) { r.Readiness = r.Readiness[:1] },
		"since":       func(r *state.Report) { r.Conditions[0].Since = r.MeasuredAt },
		"member":      func(r *state.Report) { r.Members[0].ID = "2b" },
		"figure":      func(r *state.Report) { r.Members[0].Figures.Revision++ },
		"health":      func(r *state.Report) { r.Members[1].HealthySince = r.MeasuredAt },
		"one less":    func(r *state.Report) { r.Members = r.Members[:1] },
		"compared":    func(r *state.Report) { r.Data.At = r.Data.At.Add(time.Second) },
		"differs":     func(r *state.Report) { r.Data.Differs = false },
		"alarm":       func(r *state.Report) { r.Data.Alarm = false },
		"agreed":      func(r *state.Report) { r.Data.Agreed = time.Time{} },
		"wrong":       func(r *state.Report) { r.WrongData[1].Since = r.MeasuredAt },
		"auth":        func(r *state.Report) { r.Auth.Enabled = false },
		"unmanaged":   func(r *state.Report) { r.Auth = state.AuthReport{} },
		"revision":    func(r *state.Report) { r.Auth.Revision++ },
		"hash":        func(r *state.Report) { r.Auth.Hash = "i" },
		"role":        func(r *state.Report) { r.Auth.Roles = nil },
		"reason":      func(r *state.Report) { r.Members[1].Reason = v1alpha1.ReasonNodeGone },
		"restarts":    func(r *state.Report) { r.Members[0].Restarts++ },
		"incident":    func(r *state.Report) { r.Incidents = r.Incidents[1:] },
		"its end":     func(r *state.Report) { r.Incidents[0].Ended = r.MeasuredAt },
		"its times":   func(r *state.Report) { r.Incidents[0].Times++ },
		"its members": func(r *state.Report) { r.Incidents[0].Members = nil },
		"mark":        func(r *state.Report) { r.History.Mark++ },
		"compacted":   func(r *state.Report) { r.History.CompactedAt = r.MeasuredAt },
		"growth":      func(r *state.Report) { r.Growth.Later.Bytes++ },
		"largest":     func(r *state.Report) { r.Largest = nil },
		"defragments": func(r *state.Report) { r.Members[1].DefragmentedAt = r.MeasuredAt.Add(time.Second) },
		"login":       func(r *state.Report) { r.Auth.Users[0].Login = state.LoginCertificate },
	} {
		changed := fullReport()
		change(&changed)
		if changed.Equal(fullReport()) {
			t.Errorf("%s: the change is not seen", name)
		}
	}
}

// TestConditionsOfOthers: what others keep in the status is not part of the report, and so changes nothing in it.
func TestConditionsOfOthers(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{}
	cluster.Status.Conditions = []metav1.Condition{{Type: "Audited", Status: metav1.ConditionTrue, Reason: "Yes"}}
	if got := status.ClusterReport(cluster).Conditions; len(got) != 0 {
		t.Errorf("conditions %v", got)
	}
}

// TestClassesOfIncidents: the status has them, for whoever reads it.
func TestClassesOfIncidents(t *testing.T) {
	written := status.Cluster(fullReport()).Incidents
	if written[0].Class != "process" || written[0].Severity != v1alpha1.SeverityWarning || written[1].Severity != v1alpha1.SeverityCritical || written[1].SecondsWithoutWrites != 90 {
		t.Errorf("%+v", written)
	}
}
