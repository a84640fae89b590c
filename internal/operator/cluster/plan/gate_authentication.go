package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// authentication starts no member on data that may be open until the client Services block clients. A new cluster also
// waits for the passwords without which authentication could not be enabled.
func authentication(v *state.View) (p Plan, shut bool) {
	started := slices.ContainsFunc(v.Members, func(m state.Member) bool { return m.Workload.Exists() && !m.Workload.Stopped })
	switch {
	case v.AwaitsPasswords():
		p.Auth = authplan.Decide(v)
		p.Actions = slices.Concat(writeCertificates(v).Actions, p.Auth.Actions)
		p.reportAuth(reporting.Problem{Reason: p.Auth.Condition.Reason, Message: p.Auth.Condition.Message})
	case v.Auth.BlocksClients && v.Auth.OutdatedService != "" && !started:
		p.Actions = slices.Concat(applyObjects(v), migrationplan.Aliases(v))
		p.Progress = delegated(reporting.Problem{Reason: v1alpha1.ReasonAwaitingAuth, Message: "Waiting for Service " +
			v.Auth.OutdatedService + " to be updated or deleted, because it would expose the data without authentication"})
	default:
		return p, false
	}
	return p, true
}
