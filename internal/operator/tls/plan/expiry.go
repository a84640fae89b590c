package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const unpause = "Set spec.paused to false"

// ExpiredProblem reports an expired certificate with its Secret and the remedy.
func ExpiredProblem(v *state.View, plane state.Plane) reporting.Problem {
	e := plane.Expired
	if e.IsZero() {
		return reporting.Problem{}
	}
	kind, remedy := "certificate", e.Remedy
	if e.IsCA {
		kind = "CA"
	}
	switch {
	case remedy != "" && v.Cluster.Spec.Paused:
		remedy = unpause + ". " + remedy
	case remedy != "":
	case v.Cluster.Spec.Paused:
		remedy = unpause
	case !plane.Problem.IsZero():
		remedy = "It cannot be renewed: " + plane.Problem.Message
	case plane.CanReplaceCA && v.MemberClockIsBefore(e.At):
		remedy = "The clocks of the members show an earlier time: check the operator's clock"
	default:
		remedy = "Issuing new certificates"
	}
	if e.Unusable != "" {
		return reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: fmt.Sprintf(
			"%s TLS: the certificate in Secret %s is unusable: %s. %s", plane.Name, e.Secret, e.Unusable, remedy)}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonCertificateExpired, Message: fmt.Sprintf(
		"%s TLS: the %s in Secret %s expired at %s. %s", plane.Name, kind, e.Secret, human.Time(e.At), remedy)}
}

// NotYetValidProblem reports a certificate in use that is not valid yet by the operator's clock.
func NotYetValidProblem(plane state.Plane) reporting.Problem {
	if plane.ValidFrom.IsZero() {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonCertificateNotYetValid, Message: fmt.Sprintf(
		"%s TLS: the certificates are not valid before %s. Check the clocks of the operator and of the CA's issuer",
		plane.Name, human.Time(plane.ValidFrom))}
}

// NextExpiry describes the certificate that expires first. It is empty without certificates.
func NextExpiry(v *state.View) string {
	var first state.Plane
	for _, plane := range v.Planes {
		if !plane.Expires.IsZero() && (first.Expires.IsZero() || plane.Expires.Before(first.Expires)) {
			first = plane
		}
	}
	if first.Expires.IsZero() {
		return ""
	}
	verb := "expires"
	if v.Now.After(first.Expires) {
		verb = "expired"
	}
	return fmt.Sprintf("the certificate in Secret %s %s at %s", first.FirstToExpire, verb, human.Time(first.Expires))
}
