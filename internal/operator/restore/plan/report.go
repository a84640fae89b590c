package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Report is the status of an EtcdRestore.
type Report v1alpha1.EtcdRestoreStatus

// Condition returns the Complete condition, from which the others follow.
func (r Report) Condition() reporting.Condition {
	return reporting.FindCondition(r.Conditions, v1alpha1.ConditionComplete)
}

// SetReadiness completes the conditions with those for deployment tools.
func (r *Report) SetReadiness(now time.Time, ready reporting.Condition, stalled bool) {
	complete := reporting.OnlyConditions(r.Conditions, v1alpha1.ConditionComplete)
	r.Conditions = reporting.ForGeneration(r.ObservedGeneration, complete, reporting.Readiness(r.Conditions, now, ready, stalled))
}

// judged puts the verdict before a message.
func (r Report) judged(message string) string {
	if r.Verdict == "" {
		return message
	}
	return r.Verdict + " — " + message
}

// Begun is whether a restore in a phase works on its cluster: it is not over, and no longer waits for what it needs.
func Begun(phase v1alpha1.RestorePhase) bool {
	return phase != "" && phase != v1alpha1.RestorePhasePending && !phase.Finished()
}

// NotOver says that an EtcdRestore into a cluster is in the way, and what to do about it.
func NotOver(restore *v1alpha1.EtcdRestore) string {
	name, cluster, phase := restore.Name, restore.Spec.ClusterRef.Name, restore.Status.Phase
	var todo string
	switch {
	case phase == v1alpha1.RestorePhaseRestored, restore.Status.NoRollback != "":
		todo = lifecycle.RestoreChoices(restore)
	case phase == v1alpha1.RestorePhaseStarting, phase == v1alpha1.RestorePhaseComparing:
		todo = "wait for it, or run " + kubectl.Namespace(restore.Namespace).RollBackRestore(name)
	case phase == v1alpha1.RestorePhaseConfirming, phase == v1alpha1.RestorePhaseRollingBack:
		todo = "wait for it" // Its deletion waits for the same.
	default:
		todo = "wait for it, or delete it"
	}
	return fmt.Sprintf("EtcdRestore %s of EtcdCluster %s is in progress (%s): %s", name, cluster, cmp.Or(phase, v1alpha1.RestorePhasePending), todo)
}

// join joins the parts of a message that are not empty.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), separator)
}
