package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// unsettledMarks marks the data on all PVCs as unknown, before the first volume changes. Otherwise an EtcdCluster that
// is recreated in between would use partly restored volumes. PVCs that already have the final mark keep it.
func (o Observation) unsettledMarks(final string) (actions []Action) {
	for _, member := range o.Recorded.Members {
		if id := o.Claims[member].ClusterID; id != "" && id != state.Unsettled && id != final {
			actions = append(actions, MarkClaims{member, state.Unsettled})
		}
	}
	return actions
}

// exclusionMarks marks the PVCs of excluded members, so that no member runs on them again.
func (o Observation) exclusionMarks() (actions []Action) {
	for _, member := range o.Recorded.LeftBehind {
		if pvc := o.Claims[member]; !pvc.Missing && !pvc.LeftBehind {
			actions = append(actions, LeaveClaims{member})
		}
	}
	return actions
}

// inclusionMarks undoes that in a rollback. A member that an earlier rollback has excluded has other data, and stays
// excluded, because two of those would serve it.
func (o Observation) inclusionMarks() (actions []Action) {
	for _, member := range o.Recorded.LeftBehind {
		pvc := o.Claims[member]
		if (pvc.LeftBehind || pvc.LeftInPart) && pvc.ClusterID == o.Recorded.EarlierClusterID && !o.isLost(member) {
			actions = append(actions, TakeBackClaims{member})
		}
	}
	return actions
}

// resumeActions marks all PVCs with a cluster ID, and then lets the members run with that data. It returns no action
// once that is done.
func (o Observation) resumeActions(id string) (actions []Action) {
	rollsBack := o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack
	if rollsBack {
		actions = o.inclusionMarks()
	}
	for _, member := range o.Recorded.Members {
		pvc := o.Claims[member]
		notInPrevious := member == o.Recorded.NewMember || o.doesWithout(RollBack, member)
		lacksData := o.isLost(member) || (rollsBack && notInPrevious)
		switch {
		case pvc.Missing:
		case lacksData && !pvc.LeftBehind:
			actions = append(actions, LeaveClaims{member})
		case !lacksData && pvc.ClusterID != id:
			actions = append(actions, MarkClaims{member, id})
		}
	}
	if len(actions) == 0 && (o.Cluster.StoppedFor == o.Name || o.Cluster.Restored != id) {
		return []Action{ResumeCluster{ClusterID: id, KeepPinned: !rollsBack}}
	}
	return actions
}

// resume adds those actions. Clients wait, so the next reconcile follows a new mark immediately.
func (d *Decision) resume(actions []Action) {
	d.add(actions...)
	d.RequeueAfter = stepInterval
	for _, action := range actions {
		if _, marks := action.(MarkClaims); marks {
			d.proceed()
		}
	}
}
