//go:build integration

package operator

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

// restorePoint is a point of a restore at which a fault is injected.
type restorePoint struct {
	name  string
	phase v1alpha1.RestorePhase
	// agent is the kind of agent that is held there. Without one, the members are held, or the restore waits.
	agent task.Kind
	// decided reports whether the point follows the user's confirmation or rollback.
	decided bool
	// stopped reports whether no member pod exists.
	stopped bool
}

var restorePoints = []restorePoint{
	{name: "Checking", phase: v1alpha1.RestorePhaseChecking, agent: task.Check},
	{name: "BackingUp", phase: v1alpha1.RestorePhaseBackingUp, agent: task.Backup},
	{name: "Stopping", phase: v1alpha1.RestorePhaseStopping},
	{name: "Filling", phase: v1alpha1.RestorePhaseFilling, agent: task.Fill, stopped: true},
	{name: "Starting", phase: v1alpha1.RestorePhaseStarting},
	{name: "Comparing", phase: v1alpha1.RestorePhaseComparing, agent: task.Compare},
	{name: "Restored", phase: v1alpha1.RestorePhaseRestored},
	{name: "Confirming", phase: v1alpha1.RestorePhaseConfirming, agent: task.Confirm, decided: true},
	// A rollback first backs up the data that it discards, and then reverts the volumes.
	{name: "Discarding", phase: v1alpha1.RestorePhaseRollingBack, agent: task.Backup, decided: true},
	{name: "Reverting", phase: v1alpha1.RestorePhaseRollingBack, agent: task.RollBack, decided: true, stopped: true},
}

// reachPoint starts the restore and returns when it is held at the point of the case.
func (r *faultyRestore) reachPoint(user *restoreUser) {
	if r.point.decided {
		r.restore(mainRestore, seedBackup, completeManually)
		r.restoreIs(mainRestore, v1alpha1.RestorePhaseRestored)
		r.holdPoint()
		user.decide()
	} else {
		r.holdPoint()
		r.restore(mainRestore, seedBackup, completeManually)
	}
	r.restoreIs(mainRestore, r.point.phase)
	if r.point.phase != v1alpha1.RestorePhaseRestored {
		r.eventually("a container is held", patience, r.hold.isHolding)
	}
	// Clients write whenever the cluster is available.
	switch r.point.name {
	case "Checking", "BackingUp":
		user.writeTo(&user.previous)
	case "Comparing", "Restored", "Confirming", "Discarding":
		user.writeTo(&user.restored)
	}
}

func (r *faultyRestore) holdPoint() {
	switch r.point.phase {
	case v1alpha1.RestorePhaseStopping:
		r.hold = r.containers.add(func(container environment.Container) bool {
			return isEtcdContainer(container) && container.Pod == naming.PodName(faultyMember)
		}, true)
	case v1alpha1.RestorePhaseStarting:
		r.hold = r.containers.add(isEtcdContainer, false)
	case v1alpha1.RestorePhaseRestored:
		r.hold = r.containers.add(func(environment.Container) bool { return false }, false)
	default:
		r.hold = r.containers.add(isAgentOfKind(r.point.agent), false)
	}
}
