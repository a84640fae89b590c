package decision_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestARestoreThatDoesNotGetOn: a cluster that has no data, or whose members are stopped, says what keeps it from serving and what to do, and
// does not call itself healthy.
func TestARestoreThatDoesNotGetOn(t *testing.T) {
	begins := state.Observation{Cluster: state.Cluster{Name: "demo", UID: "uid-1", Spec: state.Spec{Size: 3, Bootstrap: "nightly", Version: "3.6.18", FinalVersion: "3.6.18"}}}
	held := restored()
	held.Cluster.Spec.Size, held.Cluster.Spec.Restore = 0, "undo"
	later, follows := held, held
	later.Now = held.Now.Add(2 * time.Hour)
	later.Cluster.Recorded = decision.Decide(held).Report
	follows.Cluster.Recorded.Incidents = []v1alpha1.Incident{{Number: 1, Reason: v1alpha1.ReasonQuorumLost, StartedAt: reporting.TimeTo(held.Now), Times: 1}}
	for name, c := range map[string]struct {
		o         state.Observation
		restoring state.ActiveRestore
		reason    reporting.Reason
		says      []string
	}{
		"the first data cannot be had": {
			begins, state.ActiveRestore{Name: "demo-bootstrap", Message: "the backup is damaged", Failed: true}, v1alpha1.ReasonRestoreFailed,
			[]string{"EtcdRestore demo-bootstrap failed: the backup is damaged", "delete the EtcdRestore"},
		},
		"they do not come":   {begins, state.ActiveRestore{Name: "demo-bootstrap", Message: "exceeded quota", Blocked: true}, v1alpha1.ReasonRestoreBlocked, []string{"exceeded quota"}},
		"they come":          {begins, state.ActiveRestore{Name: "demo-bootstrap", Message: "1 of 3"}, v1alpha1.ReasonAllMembersHealthy, nil},
		"it is held":         {held, state.ActiveRestore{Name: "undo", Message: "1 of 3"}, v1alpha1.ReasonAllMembersHealthy, nil},
		"it takes hours":     {later, state.ActiveRestore{Name: "undo", Message: "2 of 3"}, v1alpha1.ReasonAllMembersHealthy, nil},
		"it was down before": {follows, state.ActiveRestore{Name: "undo", Message: "1 of 3"}, v1alpha1.ReasonAllMembersHealthy, nil},
		"it is held for long": {
			held, state.ActiveRestore{Name: "undo", Message: "cannot be scheduled", Blocked: true}, v1alpha1.ReasonRestoreBlocked, []string{"EtcdRestore undo is blocked while all members are stopped", "cannot be scheduled"},
		},
	} {
		c.o.Cluster.ActiveRestore = c.restoring
		report, said := decision.Decide(c.o).Report, map[string]reporting.Condition{}
		if planned := name == "they come" || name == "it is held"; report.IsPlanned() != planned {
			t.Errorf("%s: people are called: %v", name, planned)
		}
		for _, condition := range report.Conditions {
			said[condition.Type] = condition
		}
		degraded, progressing := said[v1alpha1.ConditionDegraded], said[v1alpha1.ConditionProgressing]
		if degraded.Reason != c.reason || (degraded.Status == reporting.True) != (len(c.says) > 0) {
			t.Errorf("%s: %+v", name, degraded)
		}
		for _, words := range c.says {
			if !strings.Contains(degraded.Message, words) {
				t.Errorf("%s: %q lacks %q", name, degraded.Message, words)
			}
		}
		if progressing.Reason != v1alpha1.ReasonRestoring || !strings.HasSuffix(progressing.Message, ""+c.restoring.Message) {
			t.Errorf("%s: %+v", name, progressing)
		}
		if available := said[v1alpha1.ConditionAvailable]; strings.Contains(available.Message, c.restoring.Message) {
			t.Errorf("%s: the EtcdRestore repeats what Available says, which repeats it: %q", name, available.Message)
		}
	}
}

// TestMembersThatStartAgain: nobody is called while the members of a cluster start that was stopped on purpose, unless one has a problem, or that takes long.
func TestMembersThatStartAgain(t *testing.T) {
	for _, stopped := range []reporting.Reason{v1alpha1.ReasonRestoring, v1alpha1.ReasonHibernated} {
		o := restored()
		day := o.Now.Add(-24 * time.Hour)
		o.Cluster.Recorded.Conditions = []reporting.Condition{{Type: v1alpha1.ConditionAvailable, Status: reporting.False, Reason: stopped, LastTransitionTime: metav1.NewTime(day)}, {Type: v1alpha1.ConditionProgressing, Status: reporting.False, Reason: stopped, LastTransitionTime: metav1.NewTime(day)}}
		for _, c := range []struct {
			after   time.Duration
			problem reporting.Problem
			planned bool
		}{
			{0, reporting.Problem{}, true},
			{4 * time.Minute, reporting.Problem{}, true},
			{4 * time.Minute, reporting.Problem{Reason: v1alpha1.ReasonUnschedulable, Message: "no node has room"}, false},
			{6 * time.Minute, reporting.Problem{}, false},
		} {
			later := o
			later.Now, later.Members = o.Now.Add(c.after), slices.Clone(o.Members)
			for i := range later.Members {
				if m := &later.Members[i]; m.Name == "demo-0" {
					m.Workload.Stopped, m.Pod = false, state.Pod{Exists: true, MemberHash: m.Workload.MemberHash, Start: state.StartSealed, Problem: c.problem}
				}
			}
			report := decision.Decide(later).Report
			if planned := report.IsPlanned(); planned != c.planned {
				t.Errorf("%s, after %s, %s: planned is %v: %+v", stopped, c.after, c.problem.Reason, planned, report.Conditions)
			}
			if c.after == 0 {
				o.Cluster.Recorded = report
			}
		}
	}
}

// TestWritesThatARestoreRefuses: for a moment before its members stop, etcd says of a restored cluster that they hold different data. That is no failure, and
// nobody is to be woken for it. An alarm for a member is one.
func TestWritesThatARestoreRefuses(t *testing.T) {
	for restore, want := range map[string]reporting.Reason{"undo": v1alpha1.ReasonRestoring, "": v1alpha1.ReasonAlarmRaised} {
		o, blamed := restored(), "nobody"
		if restore == "" {
			blamed = "demo-1"
		}
		o.Cluster.FrozenFor, o.Etcd.List = restore, state.MemberList{Known: true, ClusterID: "c2"}
		for i := range o.Members {
			m := &o.Members[i]
			m.Workload.Stopped, m.Volumes[0].ClusterID, m.Pod = false, "c2", state.Pod{Exists: true, Running: true, Ready: true}
			o.Etcd.List.Members = append(o.Etcd.List.Members, state.ListedMember{ID: m.Name, Name: m.Name, Started: true})
			o.Etcd.Statuses = append(o.Etcd.Statuses, state.MemberStatus{
				Member: m.Name, Answered: true, ID: m.Name, LeaderID: "demo-0", ClusterID: "c2", Version: "3.6.18", ClusterAlarms: []string{"CORRUPT"}, AlarmIDs: []string{blamed},
			})
		}
		said := decision.Decide(o).Report
		for _, c := range said.Conditions {
			if c.Type == v1alpha1.ConditionAvailable && c.Reason != want || c.Type == v1alpha1.ConditionDegraded && (c.Reason == v1alpha1.ReasonAlarmRaised) != (restore == "") {
				t.Errorf("%q: %+v", restore, c)
			}
		}
		if incidents := len(said.Incidents); (incidents > 0) != (restore == "") {
			t.Errorf("%q: %+v", restore, said.Incidents)
		}
	}
}
