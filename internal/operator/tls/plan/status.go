package plan

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// LostProblem says what a person has to do: running members trust an authority whose key is gone, and would refuse a certificate of another
// one. All of them have to stop first.
func LostProblem(v *state.View, plane state.Plane) reporting.Problem {
	if plane.LostSecrets == "" {
		return plane.Problem
	}
	if slices.ContainsFunc(v.ClusterMembers, (*state.MemberView).LosesVolume) {
		return reporting.Problem{Reason: v1alpha1.ReasonCertificatesLost, Message: fmt.Sprintf(
			"%s certificates: %s. Running members keep serving, but cannot restart, hibernate or be replaced without these Secrets", plane.Name, plane.LostSecrets)}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonCertificatesLost, Message: fmt.Sprintf("%s certificates: %s. Running members keep serving, but cannot restart: restore the Secrets, or set spec.size to 0 and back to start all members with new certificates", plane.Name, plane.LostSecrets)}
}

// RotationProgress says what the change of an authority waits for.
func RotationProgress(v *state.View) reporting.Problem {
	for _, plane := range v.Planes {
		switch {
		case !plane.HasNext && plane.Trust != state.TrustHasOld:
		case v.Now.Before(clientDeadline(v, plane)) && v.AllTrustCAs():
			return reporting.Problem{Reason: v1alpha1.ReasonChangingCertificates, Message: fmt.Sprintf("%s certificates: rotating the CA; clients have until %s to reload their certificates (spec.security.tls.certificates.overlap)", plane.Name, clientDeadline(v, plane).UTC().Format(time.RFC3339))}
		case plane.HasNext && v.Now.Before(plane.NextValidFrom):
			return reporting.Problem{Reason: v1alpha1.ReasonChangingCertificates, Message: fmt.Sprintf("%s certificates: rotating the CA; the new CA is not valid before %s", plane.Name, human.Time(plane.NextValidFrom))}
		case plane.HasNext || !v.AllTrustCAs():
			return reporting.Problem{Reason: v1alpha1.ReasonChangingCertificates, Message: fmt.Sprintf("%s certificates: rotating the CA; waiting for all members to restart", plane.Name)}
		default:
			return reporting.Problem{Reason: v1alpha1.ReasonChangingCertificates, Message: fmt.Sprintf("%s certificates: rotating the CA; waiting for all members to present their new certificate", plane.Name)}
		}
	}
	return reporting.Problem{}
}

// Condition says until when the certificates are valid. A source that gives no new ones matters least: the present ones may be good for months.
func Condition(v *state.View) reporting.Condition {
	c := reporting.Condition{Type: v1alpha1.ConditionCertificatesValid, Status: reporting.True, Reason: v1alpha1.ReasonValid}
	worsen := func(reason reporting.Reason) {
		if c.Status == reporting.True || c.Reason == v1alpha1.ReasonCertificateSourceNotReady {
			c.Status, c.Reason = reporting.False, reason
		}
	}
	var until []string
	for _, plane := range v.Planes {
		text := fmt.Sprintf("%s: not issued yet", plane.Name)
		if !plane.Expires.IsZero() {
			text = fmt.Sprintf("%s: valid until %s (Secret %s)", plane.Name, human.Time(plane.Expires), plane.FirstToExpire)
		}
		if expired := ExpiredProblem(v, plane); !expired.IsZero() {
			c.Status, c.Reason, text = reporting.False, expired.Reason, expired.Message
		}
		until = append(until, text)
		if lost := LostProblem(v, plane); !lost.IsZero() {
			c.Status, c.Reason, until = reporting.False, lost.Reason, []string{lost.Message}
			continue
		}
		if !plane.ValidFrom.IsZero() {
			worsen(v1alpha1.ReasonCertificateNotYetValid)
			until = append(until, fmt.Sprintf("not valid before %s: check the clocks of the operator and of the CA's issuer", human.Time(plane.ValidFrom)))
		}
		if plane.Expiring {
			worsen(v1alpha1.ReasonCertificateExpiring)
		}
		if !plane.Source.IsZero() {
			worsen(plane.Source.Reason)
			until = append(until, plane.Source.Message)
		}
	}
	if c.Reason == v1alpha1.ReasonCertificateExpiring && v.Cluster.Spec.Paused {
		until = append(until, "renewal is paused. "+unpause)
	}
	c.Message = strings.Join(until, "; ")
	return c
}
