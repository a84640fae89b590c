package core

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// PlaneName is one of the planes on which etcd talks.
type PlaneName string

// The planes: between clients and members, and between members.
const (
	PlaneClient PlaneName = "client"
	PlanePeer   PlaneName = "peer"
)

// PeerMode is how members talk to each other.
type PeerMode uint8

// Between plain TCP and TLS members listen to both.
const (
	PeersPlain PeerMode = iota
	PeersBoth
	PeersTLS
)

// String is the name of it, as it is in hashes and reports.
func (p PeerMode) String() string { return [...]string{"plain", "both", "TLS"}[p] }

// Plane is what there is of the certificates of a plane that talks TLS.
type Plane struct {
	Name PlaneName
	// Version stands for all Secrets of the plane as they were seen.
	Version string
	// AuthorityDue is why an authority has to be made; empty if none has.
	AuthorityDue string
	// RequestsDue is why cert-manager has to be asked for something else; empty if it has not.
	RequestsDue string
	// Source is why the source of the certificates does not give what is asked for. The present certificates stay in use.
	Source Problem
	// Trust compares the authorities that members are to trust with those that there are.
	Trust Trust
	// HasNext is whether there is an authority that does not sign yet, NextValidFrom is from when on it is valid.
	HasNext       bool
	NextValidFrom time.Time
	// SecretsDue are the Secrets that have to be written: with another certificate, or with other authorities to trust.
	SecretsDue []string
	// CertificateMissing is whether members, or the operator, have no valid certificate: a member that starts needs a new one.
	CertificateMissing bool
	// ClientDeadline is until when clients are given time to follow the last change of the authorities, Overlap for how long.
	ClientDeadline time.Time
	Overlap        time.Duration
	// NewestInUse is whether every member that runs has been seen to show the newest certificate.
	NewestInUse bool
	// Expires is when the first certificate of a member, of the operator, or of the authority expires; FirstToExpire is the Secret that it is in.
	Expires       time.Time
	FirstToExpire string
	// Expiring is whether that is soon: it ought to have been renewed long before.
	Expiring bool
	// ValidFrom is when the last certificate in use begins to be valid, if that is yet to come.
	ValidFrom time.Time
	// EarlierLeaving is whether there are still Secrets or members of an earlier cluster of the same name, which go with that one.
	EarlierLeaving bool
	// LostSecrets says which Secrets are gone that cannot be made again while members run; empty if none is.
	LostSecrets string
	// Problem is why nothing can be done.
	Problem Problem
}

// Trust compares a set of trusted authorities with those that there are: the one that signs, and the next one.
type Trust uint8

const (
	// TrustMissing says that there is no such set yet.
	TrustMissing Trust = iota
	// TrustLacksNext says that the next authority is not trusted yet.
	TrustLacksNext
	// TrustHasOld says that authorities are trusted which are no longer there.
	TrustHasOld
	// TrustExact says that the authorities that there are, and no others, are trusted.
	TrustExact
)

// WriteCertificates does one step for the certificates of a plane.
type WriteCertificates struct {
	Plane PlaneName
	// Version is that of the Secrets which were decided about.
	Version string
	Change  CertificateChange
}

// CertificateChange is what is done with certificates.
type CertificateChange string

// The changes.
const (
	// RequestCertificates asks cert-manager for the certificates that are wanted, and for no others.
	RequestCertificates CertificateChange = "RequestCertificates"
	// MakeAuthority makes an authority, or takes that of the source of the certificates. The first one signs at once. Each later one is
	// trusted beside the present one before it signs.
	MakeAuthority CertificateChange = "MakeAuthority"
	// TrustAuthority has members trust the next authority as well, if someone else put it there.
	TrustAuthority CertificateChange = "TrustAuthority"
	// UseAuthority lets the next authority sign.
	UseAuthority CertificateChange = "UseAuthority"
	// IssueCertificates writes Secrets with other certificates, or with whom to trust.
	IssueCertificates CertificateChange = "IssueCertificates"
	// DropOldAuthorities has members trust only the authority that signs.
	DropOldAuthorities CertificateChange = "DistrustOthers"
)

// Describe implements [Action]. Members take new certificates at their next handshake, and trust other authorities when they are rolled.
func (a WriteCertificates) Describe() Description {
	return Description{Step: string(a.Change), Text: fmt.Sprintf("%s certificates", a.Plane), Optional: true, Unwatched: true}
}

// MovePeerURL makes etcd list another peer URL of a member: with TLS, or without. The member listens to both.
type MovePeerURL struct {
	Member, ID string
	URL        string
	// Via is the member to ask, ExpectedIDs the member list that was decided on.
	Via         string
	ExpectedIDs []string
}

// Describe implements [Action].
func (a MovePeerURL) Describe() Description {
	return Description{Step: "MovePeerURL", Text: fmt.Sprintf("member %s (%s) is reached by others at %s", a.Member, a.ID, a.URL), Disruptive: true, Unwatched: true}
}

// writeCertificates does the next step for each plane that has one.
func (v *view) writeCertificates() (p plan) {
	writes, doing := v.certificateWrites()
	for _, write := range writes {
		p.actions = append(p.actions, write)
	}
	p.doing = delegated(doing)
	return p
}

// certificateWrites returns the next step for client TLS and for peer TLS, if there is one, and describes the last of them.
func (v *view) certificateWrites() (writes []WriteCertificates, doing Problem) {
	for _, plane := range v.Planes {
		if change, why := v.certificateChange(plane); change != "" {
			writes = append(writes, WriteCertificates{Plane: plane.Name, Version: plane.Version, Change: change})
			doing = Problem{ReasonCertificates, fmt.Sprintf("%s certificates: %s", plane.Name, why)}
		}
	}
	return writes, doing
}

func (v *view) certificateChange(plane Plane) (CertificateChange, string) {
	switch {
	case !plane.Problem.IsZero(), plane.EarlierLeaving, plane.LostSecrets != "":
	case plane.RequestsDue != "":
		return RequestCertificates, plane.RequestsDue
	case plane.AuthorityDue != "" && plane.Trust == TrustMissing:
		return MakeAuthority, "an authority is made that signs them"
	case plane.AuthorityDue != "":
		return MakeAuthority, "members are to trust another authority, since " + plane.AuthorityDue
	case plane.Trust == TrustLacksNext:
		return TrustAuthority, "members are to trust another authority as well"
	case len(plane.SecretsDue) > 0:
		return IssueCertificates, "written again: " + strings.Join(plane.SecretsDue, ", ")
	case v.Now.Before(v.clientDeadline(plane)), plane.HasNext && v.Now.Before(plane.NextValidFrom):
	case plane.HasNext && v.allUpToDate():
		return UseAuthority, "all members trust the next authority, which signs from now on"
	case !plane.HasNext && plane.Trust == TrustHasOld && v.allUpToDate() && plane.NewestInUse:
		return DropOldAuthorities, "members are to trust the old authority no more"
	}
	return "", ""
}

// minClientOverlap is how long clients are given at least after the clock has jumped, or another operator has taken over.
const minClientOverlap = time.Hour

// clientDeadline is until when clients are given time. The noted time alone is not enough, since another clock may have written it, or this
// one before it jumped: dated in advance, it would hold up the change for long; and after a jump forward clients would be cut off at once.
func (v *view) clientDeadline(plane Plane) time.Time {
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

// lostProblem says what a person has to do: running members trust an authority whose key is gone, and would refuse a certificate of another
// one. All of them have to stop first.
func (plane Plane) lostProblem() Problem {
	if plane.LostSecrets == "" {
		return plane.Problem
	}
	return Problem{ReasonCertificatesLost, fmt.Sprintf("%s certificates: %s; members run on with what they have, but none that stops comes back: restore the Secrets, or set spec.size to 0 and then back to have all members start with new ones", plane.Name, plane.LostSecrets)}
}

// allUpToDate is whether every member runs with the present spec.
func (v *view) allUpToDate() bool {
	return !slices.ContainsFunc(v.members, func(m *memberView) bool {
		return !m.Workload.Exists() || m.outdated(v.Cluster.Spec.MemberHash) || !m.Pod.Running || m.Pod.Deleting
	})
}

// waitsForClients is whether the change of an authority waits only for clients to follow.
func (v *view) waitsForClients() bool {
	return v.allUpToDate() && slices.ContainsFunc(v.Planes, func(plane Plane) bool {
		return (plane.HasNext || plane.Trust == TrustHasOld) && v.Now.Before(v.clientDeadline(plane))
	})
}

// rotationProgress says what the change of an authority waits for.
func (v *view) rotationProgress() Problem {
	for _, plane := range v.Planes {
		switch {
		case !plane.HasNext && plane.Trust != TrustHasOld:
		case v.Now.Before(v.clientDeadline(plane)) && v.allUpToDate():
			return Problem{ReasonCertificates, fmt.Sprintf("%s certificates: the authority changes; clients are given until %s to follow (spec.security.tls.certificates.overlap)", plane.Name, v.clientDeadline(plane).UTC().Format(time.RFC3339))}
		case plane.HasNext && v.Now.Before(plane.NextValidFrom):
			return Problem{ReasonCertificates, fmt.Sprintf("%s certificates: the authority changes; the next one is not valid before %s", plane.Name, plane.NextValidFrom.UTC().Format(time.RFC3339))}
		case plane.HasNext || !v.allUpToDate():
			return Problem{ReasonCertificates, fmt.Sprintf("%s certificates: the authority changes; waiting until all members have been restarted", plane.Name)}
		default:
			return Problem{ReasonCertificates, fmt.Sprintf("%s certificates: the authority changes; waiting until all members show their new certificate", plane.Name)}
		}
	}
	return Problem{}
}

// certificatesValid says until when the certificates are valid. A source that gives no new ones matters least: the present ones may be good for months.
func (v *view) certificatesValid() Condition {
	c := Condition{Type: CertificatesValid, Status: True, Reason: ReasonValid}
	worsen := func(reason Reason) {
		if c.Status == True || c.Reason == ReasonSourceNotReady {
			c.Status, c.Reason = False, reason
		}
	}
	var until []string
	for _, plane := range v.Planes {
		text := fmt.Sprintf("%s: there are none yet", plane.Name)
		if !plane.Expires.IsZero() {
			text = fmt.Sprintf("%s: until %s (Secret %s)", plane.Name, plane.Expires.UTC().Format(time.RFC3339), plane.FirstToExpire)
		}
		until = append(until, text)
		if lost := plane.lostProblem(); !lost.IsZero() {
			c.Status, c.Reason, until = False, lost.Reason, []string{lost.Message}
			continue
		}
		if !plane.ValidFrom.IsZero() {
			worsen(ReasonCertificateNotValid)
			until = append(until, fmt.Sprintf("not before %s: a clock is wrong, the operator's or that of who made the authority", plane.ValidFrom.UTC().Format(time.RFC3339)))
		}
		if plane.Expiring {
			worsen(ReasonCertificateExpiring)
		}
		if !plane.Source.IsZero() {
			worsen(plane.Source.Reason)
			until = append(until, plane.Source.Message)
		}
	}
	c.Message = strings.Join(until, "; ")
	return c
}
