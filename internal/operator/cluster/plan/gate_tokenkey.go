package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// tokenKey holds back the first members of a cluster until their JWT signing key is stored. Without it they would start with simple tokens.
func tokenKey(v *state.View) (p Plan, shut bool) {
	if !v.Auth.Tokens.AwaitsFirstKey {
		return p, false
	}
	p.Actions = authplan.TokenKeyActions(v.Auth.Tokens)
	p.reportAuth(authplan.TokenKeyStatus(v.Auth.Tokens))
	return p, true
}

// reportAuth records work in progress or an obstacle, unless the plan already has one.
func (p *Plan) reportAuth(c reporting.Problem) {
	switch {
	case c.IsZero():
	case authplan.IsAuthProgress(c.Reason):
		if p.Progress.IsZero() {
			p.Progress = delegated(c)
		}
	case c.Reason != v1alpha1.ReasonAuthNotManaged && c.Reason != v1alpha1.ReasonOpenToAllClients && p.Blocked.IsZero():
		p.Blocked = c
	}
}
