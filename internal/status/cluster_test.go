package status_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/core"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

func fullReport() core.Report {
	at := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	return core.Report{
		ObservedGeneration: 7, Phase: core.PhaseRunning, ClusterID: "c1", BootstrapMembers: []string{"demo-0", "demo-1"},
		Version: "3.6.16", Leader: "demo-1", MemberCount: 2, ReadyMembers: 1, Ready: "1/2",
		Endpoints: []string{"http://a:2379"}, Selector: "a=b", MeasuredAt: at, QuorumLostSince: at.Add(-time.Hour),
		Conditions: []core.Condition{
			{Type: core.Available, Status: core.True, Reason: core.ReasonQuorumServes, Message: "m1", Since: at.Add(-time.Hour)},
			{Type: core.Progressing, Status: core.False, Reason: core.ReasonSettled, Message: "m2", Since: at},
			{Type: core.Degraded, Status: core.Unknown, Reason: core.ReasonNotAnswering, Message: "m3", Since: at.Add(-time.Minute)},
			{Type: core.CertificatesValid, Status: core.True, Reason: core.ReasonValid, Message: "m4", Since: at},
			{Type: core.AuthReady, Status: core.True, Reason: core.ReasonAuthEnabled, Message: "m5", Since: at},
			{Type: core.SpaceAvailable, Status: core.False, Reason: core.ReasonFilling, Message: "m6", Since: at},
			{Type: core.MembersSpread, Status: core.False, Reason: core.ReasonMajorityOnOneNode, Message: "m7", Since: at},
		},
		Readiness: []core.Condition{
			{Type: core.Ready, Status: core.False, Reason: core.ReasonNotAnswering, Message: "m3", Since: at},
			{Type: core.Stalled, Status: core.True, Reason: core.ReasonNotAnswering, Message: "m3", Since: at},
		},
		Data:      core.DataReport{At: at, Revision: 8, Differs: true, Alarm: true, Agreed: at.Add(-time.Hour)},
		WrongData: []core.WrongData{{Member: "demo-7", Since: at.Add(-time.Hour)}, {Member: "demo-8"}},
		Auth: core.AuthReport{
			Managed: true, Enabled: true, Revision: 17, Hash: "h", Roles: []string{"app"},
			Users: []core.AuthUserReport{{Name: "app", Login: core.LoginPassword}, {Name: "web", Login: core.LoginCertificate}},
		},
		History: core.HistoryReport{Mode: core.CompactionPeriodic, Mark: 7, MarkedAt: at, LeastInUse: 3 << 20, Compacted: 5, CompactedAt: at.Add(-time.Hour)},
		Growth:  core.Growth{Earlier: core.SizeAt{At: at.Add(-time.Hour), Bytes: 1 << 20}, Later: core.SizeAt{At: at, Bytes: 2 << 20}},
		Largest: []core.KeyPrefix{{Prefix: "/registry/pods/", Keys: 12, Bytes: 1 << 20}},
		Members: []core.MemberReport{
			{
				Name: "demo-0", ID: "1a", Role: core.RoleVoter, Version: "3.6.16", Healthy: true, HealthySince: at, Restarts: 2,
				Figures: core.Figures{DBSize: 5 << 20, DBSizeInUse: 64 << 10, Revision: 9, RaftLag: 3, RevisionLag: 2, LagSeconds: 1},
			},
			{Name: "demo-1", HealthySince: at.Add(-time.Second), Message: "it is down", Reason: core.ReasonMemberDown, DefragmentedAt: at, DefragmentedFor: "monday"},
		},
		Incidents: []core.Incident{
			{Number: 8, Reason: core.ReasonMemberDown, Members: []string{"demo-1"}, Message: "it is down", Started: at, Times: 1},
			{
				Number: 7, Reason: core.ReasonQuorumLost, Members: []string{"demo-0", "demo-1"}, Message: "no quorum", Started: at.Add(-time.Hour),
				Returned: at.Add(-30 * time.Minute), Ended: at.Add(-time.Minute), Times: 2, Restarts: 3, Outage: 90 * time.Second, Done: "the volumes have grown",
			},
		},
	}
}

// TestStatusRoundTrip: a report comes back as it was written, by way of the API server. Otherwise an idle cluster would
// be written to for ever.
func TestStatusRoundTrip(t *testing.T) {
	for name, report := range map[string]core.Report{"full": fullReport(), "empty": {}} {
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
	if empty := status.Cluster(core.Report{}); empty.DBSize != nil || empty.MeasuredAt != nil {
		t.Errorf("%+v", empty)
	}
}

// TestEqualSeesEverything: whatever changes in a report is written.
func TestEqualSeesEverything(t *testing.T) {
	for name, change := range map[string]func(r *core.Report){
		"generation":  func(r *core.Report) { r.ObservedGeneration++ },
		"phase":       func(r *core.Report) { r.Phase = core.PhaseDegraded },
		"cluster":     func(r *core.Report) { r.ClusterID = "c2" },
		"founders":    func(r *core.Report) { r.BootstrapMembers = r.BootstrapMembers[:1] },
		"version":     func(r *core.Report) { r.Version = "3.6.17" },
		"leader":      func(r *core.Report) { r.Leader = "demo-0" },
		"count":       func(r *core.Report) { r.MemberCount++ },
		"ready count": func(r *core.Report) { r.ReadyMembers++ },
		"ready":       func(r *core.Report) { r.Ready = "2/2" },
		"endpoints":   func(r *core.Report) { r.Endpoints[0] = "http://b:2379" },
		"selector":    func(r *core.Report) { r.Selector = "c=d" },
		"measured":    func(r *core.Report) { r.MeasuredAt = r.MeasuredAt.Add(time.Second) },
		"lost since":  func(r *core.Report) { r.QuorumLostSince = time.Time{} },
		"condition":   func(r *core.Report) { r.Conditions[0].Message = "other" },
		"readiness":   func(r *core.Report) { r.Readiness = r.Readiness[:1] },
		"since":       func(r *core.Report) { r.Conditions[0].Since = r.MeasuredAt },
		"member":      func(r *core.Report) { r.Members[0].ID = "2b" },
		"figure":      func(r *core.Report) { r.Members[0].Figures.Revision++ },
		"health":      func(r *core.Report) { r.Members[1].HealthySince = r.MeasuredAt },
		"one less":    func(r *core.Report) { r.Members = r.Members[:1] },
		"compared":    func(r *core.Report) { r.Data.At = r.Data.At.Add(time.Second) },
		"differs":     func(r *core.Report) { r.Data.Differs = false },
		"alarm":       func(r *core.Report) { r.Data.Alarm = false },
		"agreed":      func(r *core.Report) { r.Data.Agreed = time.Time{} },
		"wrong":       func(r *core.Report) { r.WrongData[1].Since = r.MeasuredAt },
		"auth":        func(r *core.Report) { r.Auth.Enabled = false },
		"unmanaged":   func(r *core.Report) { r.Auth = core.AuthReport{} },
		"revision":    func(r *core.Report) { r.Auth.Revision++ },
		"hash":        func(r *core.Report) { r.Auth.Hash = "i" },
		"role":        func(r *core.Report) { r.Auth.Roles = nil },
		"reason":      func(r *core.Report) { r.Members[1].Reason = core.ReasonNodeGone },
		"restarts":    func(r *core.Report) { r.Members[0].Restarts++ },
		"incident":    func(r *core.Report) { r.Incidents = r.Incidents[1:] },
		"its end":     func(r *core.Report) { r.Incidents[0].Ended = r.MeasuredAt },
		"its times":   func(r *core.Report) { r.Incidents[0].Times++ },
		"its members": func(r *core.Report) { r.Incidents[0].Members = nil },
		"mark":        func(r *core.Report) { r.History.Mark++ },
		"compacted":   func(r *core.Report) { r.History.CompactedAt = r.MeasuredAt },
		"growth":      func(r *core.Report) { r.Growth.Later.Bytes++ },
		"largest":     func(r *core.Report) { r.Largest = nil },
		"defragments": func(r *core.Report) { r.Members[1].DefragmentedAt = r.MeasuredAt.Add(time.Second) },
		"login":       func(r *core.Report) { r.Auth.Users[0].Login = core.LoginCertificate },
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
