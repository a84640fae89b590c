package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// WriteCertificates does one step for the certificates of a plane.
type WriteCertificates struct {
	Plane state.PlaneName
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
func (a WriteCertificates) Describe() state.Description {
	return state.Description{Step: string(a.Change), Text: fmt.Sprintf("%s certificates", a.Plane), Optional: true, Unwatched: true}
}
