package plan

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"

// AdoptObject makes the EtcdCluster the owner of an orphaned object that has its labels, without a restart.
type AdoptObject struct{ Kind, Name string }

// Describe implements [Action].
func (a AdoptObject) Describe() state.Description {
	return state.Description{Step: "AdoptObject", Text: a.Kind + " " + a.Name, Optional: true, Unwatched: true}
}

// adoptOrphans adopts the objects that kubectl delete --cascade=orphan has left behind. The other rules change only objects that the cluster owns, so
// they wait. Copies of another cluster's objects are not adopted: [earlierVolumes] reports them.
func adoptOrphans(v *state.View) (Plan, bool) {
	var actions []state.Action
	for _, object := range v.Objects {
		if object.State == state.Orphaned {
			actions = append(actions, AdoptObject{Kind: object.Kind, Name: object.Name})
		}
	}
	for _, m := range v.Members {
		if m.Workload.State == state.Orphaned {
			actions = append(actions, AdoptObject{Kind: "StatefulSet", Name: m.Name})
		}
	}
	if len(actions) == 0 || !copiedVolumes(v).IsZero() {
		return Plan{}, false
	}
	if v.Cluster.Spec.Size == 0 {
		p := stoppedPlan(v) // Otherwise the stopped members would be reported as failed.
		p.Actions = actions
		return p, true
	}
	doing := Progress{Reason: state.ReasonAdopting, Activity: Adopting, Count: len(actions), Name: actions[0].Describe().Text}
	return Plan{Actions: actions, Progress: besides(v, doing)}, true
}
