package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// certificates come before everything that needs them. etcd reads its own certificate at every handshake, but the authorities that it
// trusts only when it starts (client/pkg/transport/tlsutil). If an authority signed before all running members trust it, members would
// refuse each other. So an authority is changed in three rounds, each of which begins once the one before has reached every member: all
// trust the next one as well; the next one signs; all trust only that one. Members that are a round apart still accept each other, and
// the old authority can renew certificates for as long as the first round takes. Clients are given time before the second round and
// before the third.
//
// The gate is shut only while a member that starts would lack its certificate, or while [preventExpiry] restarts members after an expiry.
// Otherwise certificates are written beside everything else: a Secret that cannot be written must not keep a member from being replaced.
func certificates(v *state.View) (Plan, bool) {
	shut := len(rejectingMembers(v)) > 0
	for _, plane := range v.Planes {
		change, _ := tlsplan.NextChange(v, plane)
		needed := plane.Trust == state.TrustMissing || plane.CertificateMissing
		switch {
		case plane.EarlierLeaving:
			return Plan{Progress: Progress{Reason: v1alpha1.ReasonCleaningUp, Activity: AwaitingOldCertificates}}, true
		case plane.LostSecrets != "":
			return Plan{Actions: applyRetention(v), Blocked: tlsplan.LostProblem(v, plane)}, true
		case !plane.Problem.IsZero() && needed:
			return Plan{Actions: applyRetention(v), Blocked: plane.Problem}, true
		case change == "" && !plane.Source.IsZero() && plane.Trust == state.TrustMissing:
			return Plan{Actions: applyRetention(v), Blocked: plane.Source}, true
		case change == "" && plane.CertificateMissing && !plane.Expired.IsZero():
			return Plan{Actions: applyRetention(v), Blocked: tlsplan.ExpiredProblem(v, plane)}, true
		}
		shut = shut || needed && change != ""
	}
	return writeCertificates(v), shut
}

// writeCertificates does the next step for each plane that has one.
func writeCertificates(v *state.View) (p Plan) {
	writes, doing := tlsplan.Writes(v)
	for _, write := range writes {
		p.Actions = append(p.Actions, write)
	}
	p.Progress = delegated(doing)
	return p
}
