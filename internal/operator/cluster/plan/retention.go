package plan

import (
	"slices"

	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// applyRetention makes the PVCs follow spec.storage.retention behind a gate, together with the Secrets that their data needs.
func applyRetention(v *state.View) []state.Action {
	actions := markVolumes(v)
	if v.ClusterID == "" {
		return actions
	}
	secrets := slices.DeleteFunc(applyObjects(v), func(action state.Action) bool {
		apply, _ := action.(ApplyObject)
		return apply.Kind != "Secret"
	})
	return slices.Concat(actions, secrets, authplan.RetentionActions(v.Auth))
}
