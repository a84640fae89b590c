package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// awaitBootstrapData: a cluster that begins with the data of a backup is never founded. Until a restore has put that data on its volumes,
// only the objects that members will need are made.
func awaitBootstrapData(v *state.View) (Plan, bool) {
	if !v.AwaitsData() {
		return Plan{}, false
	}
	if p, shut := predecessor(v); shut && v.Cluster.StoreCheck.IsZero() {
		return p, true
	}
	written, shut := certificates(v)
	if shut {
		return written, true
	}
	doing := Progress{Reason: v1alpha1.ReasonRestoring, Activity: AwaitingBootstrapData, Name: v.Cluster.Spec.Bootstrap, Cause: v.Cluster.ActiveRestore.Message}
	p := Plan{
		FixedPhase: v1alpha1.PhaseRestoring, Actions: append(written.Actions, applyObjects(v)...),
		Progress: doing, Blocked: v.Cluster.ActiveRestore.Problem(),
	}
	if check := v.Cluster.StoreCheck; !check.IsZero() {
		p.Progress = delegated(reporting.Problem{Reason: v1alpha1.ReasonRestoring, Message: check.Message})
		if _, needsUser := incident.TroubleOf(check.Reason); needsUser {
			p.Blocked = check
			if len(v.EarlierVolumes) > 0 { // They can have newer data than the store.
				p.Blocked.Message = describeEarlierVolumes(v) + "\n" + check.Message
			}
		}
		if v.Cluster.ExpectsEmptyStore {
			p.FixedPhase, p.Progress.Reason = v1alpha1.PhaseCreating, v1alpha1.ReasonCheckingStore
			if !p.Blocked.IsZero() {
				p.FixedPhase = v1alpha1.PhasePending
			}
		}
	}
	return p, true
}
