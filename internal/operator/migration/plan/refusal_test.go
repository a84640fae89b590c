package plan_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	clusterplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// joinable is a new cluster whose source has three healthy members.
func joinable() state.Observation {
	o := state.Observation{
		Cluster: state.Cluster{Name: "demo", Spec: state.Spec{Size: 3, Version: "3.5.37", FinalVersion: "3.5.37"}},
		Etcd:    state.Etcd{List: state.MemberList{Known: true, ClusterID: "c"}},
		Aliases: []state.Alias{{Name: "old", State: state.Orphaned}},
		Migration: state.Migration{
			Stage: state.StageJoin, StatefulSet: state.SourceStatefulSet{Name: "old", Exists: true}, Checks: state.SourceChecks{Done: true},
			Settings: state.MigrationSettings{ServesPlain: true, Quota: 1 << 30},
		},
	}
	for i := range 3 {
		name := fmt.Sprintf("old-%d", i)
		o.Etcd.List.Members = append(o.Etcd.List.Members, state.ListedMember{ID: name, Source: name, PeerURL: "http://" + name, Started: true})
		o.Migration.Statuses = append(o.Migration.Statuses, state.MemberStatus{Answered: true, ID: name, ClusterID: "c", LeaderID: "old-0", Version: "3.5.9"})
		o.Migration.StatefulSet.Pods = append(o.Migration.StatefulSet.Pods, name)
	}
	return o
}

func withPassword(o *state.Observation, sourceMethod, method string) {
	o.Auth.Wanted, o.Migration.Settings.TokenMethod = true, method
	o.Migration.Checks.Auth = state.SourceAuth{Enabled: true, RootPassword: state.ProofTaken, TokenMethod: sourceMethod}
}

func TestRefusal_ChangesNothingAndNamesTheCause(t *testing.T) {
	type observation = state.Observation
	probe := func(fault state.PeerFault) func(*observation) {
		return func(o *observation) {
			o.Migration.Checks.Peers, o.Migration.Settings.PeerTLS = []state.PeerProbe{{Fault: fault, Error: "the cause"}}, true
		}
	}
	local := func(name, peerURL string) func(*observation) {
		return func(o *observation) {
			probe(state.PeerUnreachable)(o)
			o.Etcd.List.Members[0].Source, o.Etcd.List.Members[0].PeerURL = name, peerURL
		}
	}
	for words, change := range map[string]func(*observation){
		"http://localhost:2380|mirror":         local("default", "http://localhost:2380"),
		"http://127.0.0.1:2380|mirror":         local("old-0", "http://127.0.0.1:2380"),
		"http://[::1]:2380|mirror":             local("old-0", "http://[::1]:2380"),
		"http://0.0.0.0:2380|mirror":           local("old-0", "http://0.0.0.0:2380"),
		"cannot read the member list|Secret a": func(o *observation) { o.Etcd, o.Migration.Error = state.Etcd{}, "Secret a does not exist" },
		"3.4.37|3.5.3 or later|mirror":         func(o *observation) { o.Migration.Statuses[1].Version = "3.4.37" },
		"3.5.2|mirror":                         func(o *observation) { o.Migration.Statuses[1].Version = "3.5.2" },
		"different minor":                      func(o *observation) { o.Migration.Statuses[1].Version = "3.6.1" },
		"being downgraded":                     func(o *observation) { o.Migration.Statuses[1].DowngradeTarget = "3.4" },
		"use a 3.5 version":                    func(o *observation) { o.Cluster.Spec.FinalVersion = "3.6.18" },
		"3.5.26 or later":                      func(o *observation) { o.Cluster.Spec.FinalVersion = "3.5.21" },
		"auto-TLS|mirror":                      probe(state.PeerAutoTLS),
		"unreachable: the cause|mirror":        probe(state.PeerUnreachable),
		"handshake|the cause|mirror":           probe(state.PeerUntrusted),
		"peer.mode to Disabled":                func(o *observation) { o.Migration.Settings.PeerTLS = true },
		"peer.mode to Required":                func(o *observation) { o.Etcd.List.Members[0].PeerURL = "https://old-0" },
		"client.mode to Required":              func(o *observation) { o.Migration.Settings.SourceTLS = true },
		"client.mode to Disabled":              func(o *observation) { o.Migration.Settings.ServesPlain = false },
		"another name":                         func(o *observation) { o.Cluster.Name = "old" },
		"old-1|is a learner":                   func(o *observation) { o.Etcd.List.Members[1].Learner = true },
		"several peer URLs":                    func(o *observation) { o.Etcd.List.Members[1].SeveralPeerURLs = true },
		"old-2|does not respond|refused":       func(o *observation) { o.Migration.Statuses[2] = state.MemberStatus{Error: "connection refused"} },
		"v2 API":                               func(o *observation) { o.Migration.Checks.V2 = "it has keys in the v2 API" },
		"old-1 of the source|http://old-1.old:2379: no route": func(o *observation) {
			o.Migration.Statuses[1] = state.MemberStatus{Member: "http://old-2.old:2379", Error: "connection refused"}
			o.Migration.Statuses[2] = state.MemberStatus{Member: "http://old-1.old:2379", Error: "no route to host"}
		},
		"alarm NOSPACE":                   func(o *observation) { o.Migration.Statuses[2].Alarms = []string{"NOSPACE"} },
		"StatefulSet old|does not exist":  func(o *observation) { o.Migration.StatefulSet.Exists = false },
		"Etcd main|stop its operator":     func(o *observation) { o.Migration.StatefulSet.Controller = "Etcd main" },
		"not a pod|http://old-2|mirror":   func(o *observation) { o.Migration.StatefulSet.Pods = o.Migration.StatefulSet.Pods[:2] },
		"role root: permission denied":    func(o *observation) { o.Migration.Checks.Auth.Error = "permission denied" },
		"auth.mode to Enabled":            func(o *observation) { o.Migration.Checks.Auth.Enabled = true },
		"does not have its root password": func(o *observation) { o.Migration.Checks.Auth.Enabled, o.Auth.Wanted = true, true },
		"simple tokens":                   func(o *observation) { withPassword(o, "", "HS256") },
		"signingKey|RS256":                func(o *observation) { withPassword(o, "RS256", "") },
		"signingKey|HS256":                func(o *observation) { withPassword(o, "HS256", "HS256") },
		"900 MiB|spec.storage.size":       func(o *observation) { o.Migration.Statuses[0].DBSize = 900 << 20 },
		"another CA":                      func(o *observation) { o.Migration.Checks.ClientTrust = "another CA" },
		"the store is full":               func(o *observation) { o.Migration.Backup = state.SourceBackup{Name: "b", Failure: "the store is full"} },
		"Service old|is headless":         func(o *observation) { o.Aliases[0].State, o.Aliases[0].Conflict = state.Foreign, "is headless" },
	} {
		t.Run(words, func(t *testing.T) {
			o := joinable()
			change(&o)
			decided := decision.Decide(o)
			degraded, _ := decided.Report.Condition(v1alpha1.ConditionDegraded)
			for word := range strings.SplitSeq(words, "|") {
				if !strings.Contains(degraded.Message, word) {
					t.Errorf("%q lacks %q", degraded.Message, word)
				}
			}
			if len(decided.Actions) > 0 || decided.Report.ClusterID != "" || decided.Report.Phase != v1alpha1.PhasePending {
				t.Errorf("actions %v, cluster ID %q, phase %s", decided.Actions, decided.Report.ClusterID, decided.Report.Phase)
			}
		})
	}
}

func TestJoin_AddsTheFirstMemberAfterTheBackup(t *testing.T) {
	for _, c := range []struct {
		backup state.SourceBackup
		steps  string
	}{
		{state.SourceBackup{}, "[AddMember]"},
		{state.SourceBackup{Name: "b"}, "[BackUpSource]"},
		{state.SourceBackup{Name: "b", Exists: true}, "[]"},
		{state.SourceBackup{Name: "b", Exists: true, Completed: true}, "[AddMember]"},
	} {
		o := joinable()
		o.Migration.Backup = c.backup
		decided := decision.Decide(o)
		var steps []string
		for _, action := range decided.Actions {
			if add, adds := action.(clusterplan.AddMember); adds && (add.Via != "old-0" || decided.Report.ClusterID != "c") {
				t.Errorf("%+v with the cluster ID %q", add, decided.Report.ClusterID)
			}
			steps = append(steps, action.Describe().Step)
		}
		if fmt.Sprint(steps) != c.steps || len(decided.Report.Incidents) > 0 || !decided.Report.IsPlanned() {
			t.Errorf("with %+v: steps %v, want %s; incidents %v", c.backup, steps, c.steps, decided.Report.Incidents)
		}
	}
}

func TestJoin_ReportsALostSourceMajority(t *testing.T) {
	for _, c := range []struct {
		confirmed, promoted, want bool
	}{{false, false, false}, {false, true, true}, {true, true, false}} {
		o := joinable()
		if c.confirmed {
			o.Migration.Stage = state.StageConfirm
		}
		for i := range 3 {
			name := fmt.Sprintf("demo-%d", i)
			o.Etcd.List.Members = append(o.Etcd.List.Members, state.ListedMember{ID: name, Name: name, Started: true, Learner: i == 2 && !c.promoted})
		}
		degraded, _ := decision.Decide(o).Report.Condition(v1alpha1.ConditionDegraded)
		if strings.Contains(degraded.Message, "lost its majority") != c.want {
			t.Errorf("%+v: %s", c, degraded.Message)
		}
	}
}
