package certificates

import (
	"crypto/x509"
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// firstToExpire returns the certificate that ends the validity of a Secret for a client that trusts the given CAs. It
// is nil if the Secret has no certificate.
func (p *Plane) firstToExpire(wanted Certificate, trusted pki.Bundle) *x509.Certificate {
	leaf := p.leaf(wanted)
	if leaf == nil || p.Authority != nil && p.Authority.CanSign() {
		return leaf // The operator issues no certificate that outlives its CA.
	}
	chain, _ := pki.ParseBundle(Pair(p.Secrets[wanted.Secret]).Certificate) // Without intermediates, the leaf decides.
	return trusted.FirstToExpire(leaf, chain)
}

// hasExpired reports whether the certificate in a Secret has expired, or a CA that it depends on.
func (p *Plane) hasExpired(wanted Certificate) bool {
	first := p.firstToExpire(wanted, p.Trusted)
	return first != nil && p.now.After(first.NotAfter)
}

// isInvalid reports whether the certificate in a Secret has expired or is unusable. Both need the same recovery.
func (p *Plane) isInvalid(wanted Certificate) bool {
	return p.hasExpired(wanted) || p.whyUnusable(wanted) != nil
}

// findExpired records the most important invalid certificate. The members' certificate comes first.
func (p *Plane) findExpired() {
	for _, wanted := range p.wanted {
		if wanted.Optional || !p.isInvalid(wanted) {
			continue
		}
		if p.Expired.IsZero() {
			p.Expired = p.describeExpiry(wanted)
		}
		if wanted.Secret == p.cluster.Names().ServerSecret() || wanted.Secret == p.cluster.Names().ClientSecret() {
			p.Expired.AffectsClients = true
		}
	}
}

// describeExpiry names the Secret in which the user finds an expired certificate, and what to do about it.
func (p *Plane) describeExpiry(wanted Certificate) state.Expiry {
	first := p.firstToExpire(wanted, p.Trusted)
	e := state.Expiry{Secret: wanted.Secret, IsCA: first.IsCA, At: first.NotAfter}
	if ca := p.Authority; ca != nil && ca.CanSign() && p.now.After(ca.Bundle[0].NotAfter) {
		e.Secret, e.IsCA = p.cluster.Names().AuthoritySecret(p.Name), true
	}
	if err := p.whyUnusable(wanted); err != nil {
		e = state.Expiry{Secret: wanted.Secret, At: first.NotBefore, Unusable: err.Error()}
	}
	given := p.cluster.TLS().GivenCA(p.Name)
	switch {
	case p.needsRenewal(wanted), p.hasReplacementCA():
	case given != "":
		e.Remedy = "Put a valid CA into Secret " + given
	case AsksCertManager(p.cluster, p.Name):
		e.Remedy = fmt.Sprintf("Fix the issuer, then run: cmctl renew --namespace %s %s", p.cluster.Namespace, p.source.missing)
	default:
		missing := slices.IndexFunc(p.wanted, func(c Certificate) bool { return c.Secret == p.source.missing })
		e.Remedy = "Put a valid certificate and its CA into Secret " + p.wanted[missing].From
	}
	return e
}

// hasReplacementCA reports whether a CA is available that can provide valid certificates now.
func (p *Plane) hasReplacementCA() bool {
	if p.source == nil || p.nextCanSign() {
		return true
	}
	return p.source.problem.IsZero() && (p.source.ca == nil || p.isValid(p.source.ca.Bundle[0]))
}

// nextCanSign reports whether the operator can issue valid certificates with the next CA.
func (p *Plane) nextCanSign() bool {
	return p.Next != nil && p.Next.CanSign() && p.isValid(p.Next.Bundle[0])
}

func (p *Plane) isValid(c *x509.Certificate) bool {
	return !p.now.Before(c.NotBefore) && p.now.Before(c.NotAfter)
}

// replaceExpiredCA issues all certificates with another CA immediately. It prefers the next CA, which members may already
// trust. The old CA stays in the trust bundle until the rotation ends in the usual way.
func (p *Plane) replaceExpiredCA() ([]Write, error) {
	if p.nextCanSign() {
		return p.signAllWith(*p.Next)
	}
	ca, err := p.newAuthority()
	if err != nil {
		return nil, err
	}
	return p.signAllWith(ca)
}

// findRotationDeadlines sets the times by which the phases of a CA rotation have to end.
func (p *Plane) findRotationDeadlines() {
	if !p.HasNext && p.AuthorityDue == "" && p.Trust != state.TrustHasOld {
		return
	}
	old := slices.Clone(p.Trusted)
	if p.Next != nil {
		old = slices.DeleteFunc(old, p.Next.Bundle.Has)
	}
	if p.Authority == nil {
		p.RotateBy = p.validUntil(old)
		return
	}
	p.RotateBy = p.validUntil(p.Authority.Bundle)
	for _, ca := range slices.DeleteFunc(old, p.Authority.Bundle.Has) {
		if ca.NotAfter.After(p.OldCAExpires) {
			p.OldCAExpires = ca.NotAfter
		}
	}
}

// validUntil returns how long the current CAs can provide valid certificates. Without their key, that ends with the
// first certificate in use.
func (p *Plane) validUntil(current pki.Bundle) (until time.Time) {
	if p.Authority != nil && p.Authority.CanSign() {
		return p.Authority.Bundle[0].NotAfter
	}
	for _, wanted := range p.wanted {
		first := p.firstToExpire(wanted, current)
		if first != nil && !wanted.Optional && (until.IsZero() || first.NotAfter.Before(until)) {
			until = first.NotAfter
		}
	}
	return until
}

// compareMembersTrust finds the members whose pods have started with an outdated trust bundle.
func (p *Plane) compareMembersTrust(found Found) {
	bundles := map[string]pki.Bundle{}
	for _, config := range found.Trust {
		bundles[config.Name], _ = pki.ParseBundle([]byte(config.Data[resources.TrustKey(p.Name)])) // Nil is unknown.
	}
	for member, config := range p.Usage.TrustByMember {
		bundle := bundles[config]
		if p.Next != nil && !bundle.Covers(p.Next.Bundle) {
			p.LackNextCA = append(p.LackNextCA, member)
		}
		if bundle != nil && !bundle.Covers(p.Trusted) && p.rejectsValidCertificate(bundle) {
			p.Rejecting = append(p.Rejecting, member)
		}
	}
	slices.Sort(p.LackNextCA)
	slices.Sort(p.Rejecting)
}

// rejectsValidCertificate reports whether a member with this trust bundle rejects the members' or the operator's
// certificate, and would accept it after a restart.
func (p *Plane) rejectsValidCertificate(bundle pki.Bundle) bool {
	return slices.ContainsFunc(p.wanted, func(wanted Certificate) bool {
		if !p.isEssential(wanted) || p.leaf(wanted) == nil {
			return false
		}
		pair := Pair(p.Secrets[wanted.Secret])
		return bundle.Accepts(pair, pki.Request{}, p.now) != nil && p.Trusted.Accepts(pair, pki.Request{}, p.now) == nil
	})
}

// isEssential reports whether the members or the operator use a certificate.
func (p *Plane) isEssential(wanted Certificate) bool {
	return wanted.Secret == p.wanted[0].Secret || wanted.Secret == p.cluster.Names().OperatorSecret()
}
