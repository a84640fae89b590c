package core

// AdoptObject makes the EtcdCluster the owner of an object that has its labels and no owner, which restarts nothing.
type AdoptObject struct{ Kind, Name string }

// Describe implements [Action].
func (a AdoptObject) Describe() Description {
	return Description{Step: "AdoptObject", Text: a.Kind + " " + a.Name, Optional: true, Unwatched: true}
}

// adoptOrphans adopts the objects that kubectl delete --cascade=orphan has left behind. The other rules change only objects that the cluster owns, so
// they wait. Copies of another cluster's objects are not adopted: [earlierVolumes] reports them.
func adoptOrphans(v *view) (plan, bool) {
	var actions []Action
	for _, object := range v.Objects {
		if object.State == Orphaned {
			actions = append(actions, AdoptObject{Kind: object.Kind, Name: object.Name})
		}
	}
	for _, m := range v.Members {
		if m.Workload.State == Orphaned {
			actions = append(actions, AdoptObject{Kind: "StatefulSet", Name: m.Name})
		}
	}
	if len(actions) == 0 || !v.copiedVolumes().IsZero() {
		return plan{}, false
	}
	if v.Cluster.Spec.Size == 0 {
		p := v.stoppedPlan() // Otherwise the stopped members would be reported as failed.
		p.actions = actions
		return p, true
	}
	doing := Progress{Reason: ReasonAdopting, Activity: Adopting, Count: len(actions), Name: actions[0].Describe().Text}
	return plan{actions: actions, doing: v.besides(doing)}, true
}
