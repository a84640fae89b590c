package plan_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// TestEveryActionIsDescribed: logs and events say on which object an action works, or what it does.
func TestEveryActionIsDescribed(t *testing.T) {
	for want, action := range map[string]state.Action{
		"Service demo-peer":                                                       plan.ApplyObject{Kind: "Service", Name: "demo-peer"},
		"PodDisruptionBudget demo":                                                plan.DeleteObject{Kind: "PodDisruptionBudget", Name: "demo"},
		"StatefulSet demo-1":                                                      plan.ApplyMember{Member: "demo-1"},
		"claims of member demo-1":                                                 plan.MarkVolumes{Member: "demo-1"},
		"claims of member demo-2":                                                 plan.ExpandVolumes{Member: "demo-2"},
		"ConfigMap demo-config-1":                                                 plan.DeleteConfig{Config: state.StaleConfig{Name: "demo-config-1"}},
		"member demo-1 restarts with its new template":                            plan.RestartMember{Member: "demo-1"},
		"member demo-1 is brought up to date without a restart":                   plan.ResizeMember{Member: "demo-1"},
		"member demo-1 is made again":                                             plan.RecreateMember{Member: "demo-1"},
		"leadership moved from demo-1 to demo-2":                                  plan.MoveLeader{From: "demo-1", To: "demo-2"},
		"member demo-1 is added as a learner":                                     plan.AddMember{Member: "demo-1"},
		"member demo-1 (a1) has caught up and is a voter now":                     plan.PromoteMember{Member: "demo-1", ID: "a1"},
		"member demo-1 (a1) is removed from the cluster":                          plan.RemoveMember{Member: "demo-1", ID: "a1"},
		"StatefulSet of the removed member demo-1 is deleted":                     plan.DeleteMember{Member: "demo-1"},
		"claims of the removed member demo-1 are marked as such":                  plan.RetireVolumes{Member: "demo-1"},
		"claims of the removed member demo-1 are deleted":                         plan.DeleteVolumes{Member: "demo-1"},
		"etcd is told of the downgrade to 3.5":                                    plan.EnableDowngrade{Target: "3.5"},
		"the downgrade of etcd is canceled":                                       plan.CancelDowngrade{},
		"alarm CORRUPT of the removed member a1 is cleared":                       plan.DisarmAlarm{ID: "a1", Alarm: "CORRUPT"},
		"pod of member demo-1":                                                    plan.SealPod{Member: "demo-1"},
		"pod of member demo-2":                                                    plan.EndDefragmentation{Member: "demo-2"},
		"the history of all keys is removed":                                      plan.Compact{Revision: 7},
		"alarm NOSPACE of member demo-1 is cleared: its database has space again": plan.DisarmAlarm{ID: "a1", Alarm: "NOSPACE", Member: "demo-1"},
		"the majority of the members is lost; EtcdRestore demo-s-1 has the cluster go on with the data of the member that has the latest log, and without demo-1, demo-2, whose nodes do not answer": plan.BeginRestore{Name: "demo-s-1", LeaveBehind: []string{"demo-1", "demo-2"}},
		"the majority of the members is lost; EtcdRestore demo-b-1 has the cluster go on with EtcdBackup nightly":                                                                                    plan.BeginRestore{Name: "demo-b-1", Backup: "nightly"},
	} {
		if got := action.Describe().Text; got != want {
			t.Errorf("%s: %q, want %q", action.Describe().Step, got, want)
		}
	}
}
