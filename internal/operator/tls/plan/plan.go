// Package plan decides the next step for the certificates of a cluster, including the phases of a CA rotation. It does no I/O.
package plan

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Writes returns the next step for client TLS and for peer TLS, if there is one, and describes the last of them.
func Writes(v *state.View) (writes []WriteCertificates, doing reporting.Problem) {
	for _, plane := range v.Planes {
		if change, why := NextChange(v, plane); change != "" {
			writes = append(writes, WriteCertificates{Plane: plane.Name, Version: plane.Version, Change: change})
			doing = reporting.Problem{Reason: v1alpha1.ReasonChangingCertificates, Message: fmt.Sprintf("%s certificates: %s", plane.Name, why)}
		}
	}
	return writes, doing
}

// Renewals returns the steps that keep existing certificates valid while all other work is stopped. It issues no first
// certificates, and starts a CA rotation only if that is urgent.
func Renewals(v *state.View) (writes []WriteCertificates) {
	for _, plane := range v.Planes {
		change, _ := nextChange(v, plane, v.RotationIsUrgent(plane))
		if change != "" && (plane.Trust != state.TrustMissing || !plane.Expired.IsZero()) {
			writes = append(writes, WriteCertificates{Plane: plane.Name, Version: plane.Version, Change: change})
		}
	}
	return writes
}

// NextChange returns the next step for the certificates of client TLS or peer TLS, and its description.
func NextChange(v *state.View, plane state.Plane) (state.CertificateChange, string) {
	return nextChange(v, plane, v.Waits(operation.CARotation) == "")
}

// RotationWaits reports whether a step of a CA rotation is due that waits for the maintenance window or for a rollout slot.
func RotationWaits(v *state.View) bool { return v.Waits(operation.CARotation) != "" && rotationDue(v) }

// RotatesNow reports whether such a step is the next one.
func RotatesNow(v *state.View) bool { return v.Waits(operation.CARotation) == "" && rotationDue(v) }

// rotationDue reports whether the next step would change the CAs that members trust, which restarts them.
func rotationDue(v *state.View) bool {
	return slices.ContainsFunc(v.Planes, func(plane state.Plane) bool {
		with, _ := nextChange(v, plane, true)
		without, _ := nextChange(v, plane, false)
		return with != without
	})
}

func nextChange(v *state.View, plane state.Plane, mayRestart bool) (state.CertificateChange, string) {
	switch {
	case !plane.Problem.IsZero(), plane.EarlierLeaving, plane.LostSecrets != "":
	case plane.RequestsDue != "":
		return state.RequestCertificates, plane.RequestsDue
	case plane.AuthorityDue != "" && plane.Trust == state.TrustMissing:
		return state.MakeAuthority, "creating the CA"
	case plane.CanReplaceCA && v.MemberClockIsBefore(plane.Expired.At): // The operator's clock may be wrong.
	case plane.CanReplaceCA:
		return state.ReplaceExpiredCA, "replacing the invalid certificates with certificates from a new CA"
	case plane.AuthorityDue != "" && mayRestart && (!v.Migrating() || v.RotationIsUrgent(plane)): // The source may not trust another CA.
		return state.MakeAuthority, "creating a new CA because " + plane.AuthorityDue
	case plane.Trust == state.TrustLacksNext:
		return state.TrustAuthority, "adding the new CA to the trust bundle"
	case len(plane.SecretsDue) > 0:
		return state.IssueCertificates, "issuing " + strings.Join(plane.SecretsDue, ", ")
	default:
		return finishRotation(v, plane, mayRestart)
	}
	return "", ""
}

// finishRotation returns the next step of a CA rotation whose new CA is in all Secrets.
func finishRotation(v *state.View, plane state.Plane, mayRestart bool) (state.CertificateChange, string) {
	// Near the expiry, members that are stopped do not delay the switch.
	trusted := v.AllTrustCAs() || !plane.RotateBy.IsZero() && v.RotationIsUrgent(plane) && len(plane.LackNextCA) == 0
	switch {
	case v.Now.Before(clientDeadline(v, plane)), plane.HasNext && v.Now.Before(plane.NextValidFrom):
	case plane.HasNext && trusted:
		return state.UseAuthority, "all members trust the new CA, switching to it"
	case v.Migrating(): // The members of the source may still have certificates from the old CA.
	case !plane.HasNext && plane.Trust == state.TrustHasOld && v.AllTrustCAs() && plane.NewestInUse && mayRestart:
		return state.DropOldAuthorities, "removing the old CA from the trust bundle"
	}
	return "", ""
}

// minClientOverlap is how long clients are given at least after the clock has jumped, or another operator has taken over.
const minClientOverlap = time.Hour

// fullOverlapEnd is until when clients are given time. The noted time alone is not enough, since another clock may have written it, or this
// one before it jumped: dated in advance, it would hold up the change for long; and after a jump forward clients would be cut off at once.
func fullOverlapEnd(v *state.View, plane state.Plane) time.Time {
	until := plane.ClientDeadline
	if v.WatchedSince.IsZero() || until.IsZero() {
		return until
	}
	if until.Sub(v.Now) > plane.Overlap {
		return v.WatchedSince.Add(plane.Overlap)
	}
	if least := v.WatchedSince.Add(min(plane.Overlap, minClientOverlap)); least.After(until) {
		return least
	}
	return until
}

// WaitsForClients is whether the change of an authority waits only for clients to follow.
func WaitsForClients(v *state.View) bool {
	return v.AllTrustCAs() && slices.ContainsFunc(v.Planes, func(plane state.Plane) bool {
		return (plane.HasNext || plane.Trust == state.TrustHasOld) && v.Now.Before(clientDeadline(v, plane))
	})
}
