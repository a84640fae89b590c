package state

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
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
	Source reporting.Problem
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
	// Expired is the most important certificate in use that has expired.
	Expired Expiry
	// CanReplaceCA reports whether the current CA cannot renew an expired certificate of the members or the operator,
	// and another CA can.
	CanReplaceCA bool
	// RotateBy is when the certificates expire unless another CA signs them. OldCAExpires is when the last CA expires
	// that is still trusted but no longer signs. Both are set only while a CA rotation is due or in progress.
	RotateBy, OldCAExpires time.Time
	// LackNextCA are the members whose pods do not trust the next CA. Rejecting are the members whose pods do not even
	// trust the CA of the current certificates.
	LackNextCA, Rejecting []string
	// ValidFrom is when the last certificate in use begins to be valid, if that is yet to come.
	ValidFrom time.Time
	// EarlierLeaving is whether there are still Secrets or members of an earlier cluster of the same name, which go with that one.
	EarlierLeaving bool
	// LostSecrets says which Secrets are gone that cannot be made again while members run; empty if none is.
	LostSecrets string
	// Problem is why nothing can be done.
	Problem reporting.Problem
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

// CertificateChange is what is done with certificates.
type CertificateChange string

// The changes.
const (
	// RequestCertificates creates the required cert-manager Certificates, and deletes obsolete ones.
	RequestCertificates CertificateChange = "RequestCertificates"
	// MakeAuthority creates a CA, or takes it from the certificate source. The first one signs at once. Each later one is trusted beside
	// the present one before it signs.
	MakeAuthority CertificateChange = "MakeAuthority"
	// TrustAuthority adds an externally provided next CA to the trust bundle.
	TrustAuthority CertificateChange = "TrustAuthority"
	// UseAuthority makes the next CA the signing CA.
	UseAuthority CertificateChange = "UseAuthority"
	// ReplaceExpiredCA issues all certificates with another CA immediately, because the current ones have expired and cannot be renewed.
	ReplaceExpiredCA CertificateChange = "ReplaceExpiredCA"
	// IssueCertificates writes new certificates or trust bundles to Secrets.
	IssueCertificates CertificateChange = "IssueCertificates"
	// DropOldAuthorities removes all CAs except the signing CA from the trust bundle.
	DropOldAuthorities CertificateChange = "DistrustOthers"
)
