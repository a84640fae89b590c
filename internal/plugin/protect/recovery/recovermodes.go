package recovery

import (
	"cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// completeModes adds the modes that an existing cluster may lack, but without which a new one is refused.
func completeModes(security *v1alpha1.SecuritySpec) {
	if auth := &security.Auth; len(auth.Users) > 0 || len(auth.Roles) > 0 || auth.RootSecret != nil {
		auth.Mode = cmp.Or(auth.Mode, v1alpha1.AuthDisabled)
	}
	if policy := &security.NetworkPolicy; policy.Clients != nil || policy.Metrics != nil {
		policy.Mode = cmp.Or(policy.Mode, v1alpha1.NetworkPolicyDisabled)
	}
}
