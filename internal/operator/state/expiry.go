package state

import (
	"slices"
	"time"
)

// Expiry is a certificate in use that has expired or is unusable.
type Expiry struct {
	// Secret contains the certificate. IsCA reports whether it is a CA certificate.
	Secret string
	IsCA   bool
	At     time.Time
	// Unusable is set if the constraints of its CA have never permitted the certificate. At is then its NotBefore.
	Unusable string
	// AffectsClients reports whether the server certificate or the shared client certificate has expired with it.
	AffectsClients bool
	// Remedy is what the user has to do. It is empty if the operator can issue a new certificate.
	Remedy string
}

// IsZero reports whether no certificate has expired.
func (e Expiry) IsZero() bool { return e.At.IsZero() }

// rotationMargin is the time that a CA rotation gets besides its overlaps. It covers the rolling update of large
// members, and the up to 17 minutes between two reconciles of an idle cluster.
const rotationMargin = 3 * time.Hour

// RotationIsUrgent reports whether a CA rotation has to proceed now to finish before the certificates expire. Whatever
// delays restarts has to give way to it.
func (v *View) RotationIsUrgent(p Plane) bool {
	if p.AuthorityDue == "" && !p.HasNext {
		return false
	}
	start, overdue := v.Now, p.Expiring
	switch {
	case v.Migrating():
		overdue = false // The source may not trust the new CA, so the old one stays in use as long as possible.
	case v.Rollout.OpensAt.After(start):
		start = v.Rollout.OpensAt
	}
	tooLate := !p.RotateBy.IsZero() && p.RotateBy.Before(start.Add(2*p.Overlap+rotationMargin))
	return overdue || tooLate || p.CertificateMissing
}

// RejectingMembers returns the running members that do not trust the CA of the current certificates.
func (v *View) RejectingMembers(p Plane) []*MemberView {
	return slices.DeleteFunc(slices.Clone(v.ClusterMembers), func(m *MemberView) bool {
		return !slices.Contains(p.Rejecting, m.Name) || !m.Pod.Running || m.Pod.Deleting || m.Node.Gone
	})
}

// MemberClockIsBefore reports whether the clock of a member is known not to have reached a point in time.
func (v *View) MemberClockIsBefore(at time.Time) bool {
	return slices.ContainsFunc(v.Etcd.Readings, func(r Reading) bool { return v.Now.Add(r.ClockAheadMax).Before(at) })
}
