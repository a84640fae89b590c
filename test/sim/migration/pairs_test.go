package migration

import (
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// outdate gives the members that vote and run another revision than the spec. Learners follow a corrected spec.
func outdate(o *state.Observation) {
	for i := range o.Members {
		m := &o.Members[i]
		votes := slices.ContainsFunc(o.Etcd.List.Members, func(l state.ListedMember) bool { return l.Name == m.Name && !l.Learner })
		if votes && m.Pod.Running {
			m.Workload.MemberHash, m.Pod.MemberHash = "earlier", "earlier"
		}
	}
}

// towards requests another minor version once a member has joined. Before that, the source is refused.
func towards(version string) func(*state.Observation) {
	return func(o *state.Observation) {
		if len(o.Members) > 0 {
			o.Cluster.Spec.FinalVersion = version
		}
		outdate(o)
	}
}

// requested shows each operation in an observation. The others are nil: the CRD rejects a second creation or migration
// and a hibernation, the restore controller handles the restores, and a migration itself scales the cluster. Adoption comes
// before all other rules.
var requested = map[operation.Operation]func(*state.Observation){
	operation.Create: nil, operation.Migration: nil, operation.Hibernation: nil, operation.Restore: nil, operation.KeyRestore: nil,
	operation.Scale: nil, operation.Adoption: nil,

	operation.RollingUpdate: outdate,
	operation.Upgrade:       towards("3.7.5"),
	operation.Downgrade:     towards("3.5.37"),
	operation.TLSChange: func(o *state.Observation) {
		outdate(o)
		for i := range o.Members {
			o.Members[i].Pod.OtherClientTLS = true
		}
	},
	operation.CARotation: func(o *state.Observation) {
		o.Planes = []state.Plane{{Name: state.PlanePeer, Trust: state.TrustExact, AuthorityDue: "it was requested"}}
	},
	operation.StorageMove: func(o *state.Observation) {
		for i := range o.Members {
			for j := range o.Members[i].Volumes {
				o.Members[i].Volumes[j].Mismatch = "it has another StorageClass"
			}
		}
	},
	operation.Defragmentation: func(o *state.Observation) { o.Cluster.Spec.Maintenance.Request = "now" },
	operation.QuorumRecovery: func(o *state.Observation) {
		o.Cluster.Spec.QuorumLoss, o.Restores.Known = state.FromSurvivor, true
	},
	operation.Alarm: func(o *state.Observation) {
		for i := range o.Etcd.Statuses {
			o.Etcd.Statuses[i].ClusterAlarms, o.Etcd.Statuses[i].AlarmIDs = []string{state.AlarmNoSpace}, []string{"0.0"}
		}
	},
	operation.ClosedWindow: func(o *state.Observation) { o.Rollout = state.RolloutPolicy{HasWindow: true, WindowClosed: true} },
}

// TestMigration_DuringEachOperation requests each operation throughout a migration that is confirmed, aborted or retried. The
// migration must take exactly the steps that it takes alone, so the operation neither starts nor holds it up.
func TestMigration_DuringEachOperation(t *testing.T) {
	for second := range operation.Count {
		request, known := requested[second]
		if !known {
			t.Errorf("the %s has no entry in requested", second)
		}
		if request == nil {
			continue
		}
		t.Run(second.String(), func(t *testing.T) {
			t.Parallel()
			if verdict := operation.During(operation.Migration, second); verdict == operation.Proceeds && second != operation.ClosedWindow && second != operation.Alarm {
				t.Fatalf("the verdict is %q, but this test expects no step of it", verdict)
			}
			e := &explorer{scenario: scenario{source: 3, size: 3, hooks: true, edits: 2}, decide: func(o state.Observation) decision.Decision {
				alone := decision.Decide(o)
				if !o.Migrating() {
					return alone
				}
				request(&o)
				together := decision.Decide(o)
				want, got := stepNames(alone), stepNames(together)
				// Another minor version pauses the migration until the user has reverted it.
				pauses := second == operation.Upgrade || second == operation.Downgrade
				if pauses && !slices.ContainsFunc(got, func(step string) bool { return !slices.Contains(want, step) }) {
					return alone
				}
				if !slices.Equal(got, want) {
					t.Fatalf("the steps are %v, but %v without the %s", got, want, second)
				}
				return together
			}}
			if e.explore(limit); len(e.violations) > 0 || e.reached[v1alpha1.ReasonMigrated] == 0 || e.reached[v1alpha1.ReasonAborted] == 0 {
				t.Errorf("violated: %v; reached: %v", e.violations, e.reached)
			}
		})
	}
}

func stepNames(d decision.Decision) (names []string) {
	for _, action := range d.Actions {
		names = append(names, action.Describe().Step+" "+action.Describe().Text)
	}
	return names
}
