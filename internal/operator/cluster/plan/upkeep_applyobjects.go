package plan

import (
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// applyObjects applies the supporting objects that are missing or drifted, and deletes those that should not exist.
func applyObjects(v *state.View) []state.Action {
	var actions []state.Action
	for _, object := range v.Objects {
		switch object.State {
		case state.Missing, state.Drifted:
			actions = append(actions, ApplyObject{Kind: object.Kind, Name: object.Name, Optional: object.Optional})
		case state.Obsolete:
			if !object.Reserved {
				actions = append(actions, DeleteObject{Kind: object.Kind, Name: object.Name})
			}
		case state.Current, state.Foreign, state.Terminating, state.Orphaned:
		}
	}
	return actions
}

// deleteReserved deletes the Service of a member that was never added, for example because the spec changed again. It must not be called
// while a member rule is in progress, which may still add that member.
func deleteReserved(v *state.View) []state.Action {
	var actions []state.Action
	for _, object := range v.Objects {
		if object.Reserved {
			actions = append(actions, DeleteObject{Kind: object.Kind, Name: object.Name})
		}
	}
	return actions
}

// namesTaken reports supporting objects that bear our names but belong to someone else.
func namesTaken(v *state.View) reporting.Problem {
	for _, object := range v.Objects {
		if object.State == state.Foreign {
			return reporting.NameTaken(object.Kind, object.Name, object.OtherCluster)
		}
	}
	for _, m := range v.ClusterMembers {
		if m.Workload.State == state.Foreign {
			return reporting.NameTaken("StatefulSet", m.Name, "")
		}
	}
	return migrationplan.AliasProblem(v)
}
