package certificates

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// othersLife is the longest life by which it is judged whether certificates and authorities of others are renewed in time: those of a company may live for
// twenty years, and nobody has to do anything three years before their end. They count as expiring a sixth of it before that, which is a month.
const othersLife = 180 * 24 * time.Hour

// findAuthorityDue says why there has to be another authority: the newest is old, a person asked for another one, or the source of the
// certificates has another one.
func (p *Plane) findAuthorityDue() {
	newest := cmp.Or(p.Next, p.Authority)
	if newest != nil {
		for _, certificate := range newest.Bundle {
			change := pki.ChangeAt(certificate)
			if !newest.CanSign() || p.cluster.TLS().GivenCA(p.Name) != "" {
				change = pki.RenewAt(certificate, othersLife)
			}
			if !p.isSpare(certificate, newest.Bundle) {
				p.noteExpiry(certificate, change, p.cluster.Names().AuthoritySecret(p.Name))
			}
		}
	}
	if p.source != nil {
		if p.source.differs(newest) || p.source.problem.IsZero() && p.Trust == state.TrustMissing {
			p.AuthorityDue = "the certificate source has a new CA"
		}
		return
	}
	request := p.cluster.Annotations[v1alpha1.AnnotationRotateAuthorities] // Removing it requests nothing.
	switch {
	case newest == nil && !p.Source.IsZero() && p.Trust != state.TrustMissing: // A refused CA is not overwritten.
	case newest == nil:
		p.AuthorityDue = "there is no CA"
	case p.Trust == state.TrustMissing:
		p.AuthorityDue = "no CA is trusted yet"
	case !newest.CanSign():
		p.AuthorityDue = "the current CA cannot sign certificates for this source"
	case request != "" && request != p.AuthoritySecret.Annotations[v1alpha1.AnnotationRotateAuthorities]:
		p.AuthorityDue = fmt.Sprintf("the annotation %s requests a rotation", v1alpha1.AnnotationRotateAuthorities)
	case !p.now.Before(pki.ChangeAt(newest.Bundle[0])):
		p.AuthorityDue = "the current CA has passed two thirds of its lifetime"
	}
}

// isSpare is whether the certificate of the members is valid without one of several authorities: others leave the earlier one in place for a while, or for ever.
func (p *Plane) isSpare(authority *x509.Certificate, among pki.Bundle) bool {
	secret, rest := p.Secrets[p.wanted[0].Secret], slices.DeleteFunc(slices.Clone(among), authority.Equal)
	return len(rest) > 0 && secret != nil && rest.Accepts(Pair(secret), p.wanted[0].Needs, p.now) == nil
}

func sameBundle(a, b pki.Bundle) bool { return a.Covers(b) && b.Covers(a) }

// setClientDeadline notes until when clients are given time to follow the last change of the authorities. Members need none.
func (p *Plane) setClientDeadline() {
	overlap := p.cluster.Spec.Security.TLS.Certificates.Overlap
	if p.Name != state.PlaneClient || p.AuthoritySecret == nil || overlap == nil {
		return
	}
	if since, err := time.Parse(time.RFC3339, p.AuthoritySecret.Annotations[naming.AnnotationSince]); err == nil {
		p.ClientDeadline, p.Overlap = since.Add(overlap.Duration), overlap.Duration
	}
}

// findSecretsDue finds the Secrets that have to be written, and from when on and until when the certificates in use are valid.
func (p *Plane) findSecretsDue() {
	for _, certificate := range p.wanted {
		leaf, renews := p.leaf(certificate), p.needsRenewal(certificate)
		if renews || leaf != nil && !p.listsTrusted(certificate) {
			p.SecretsDue = append(p.SecretsDue, certificate.Secret)
		}
		if leaf == nil {
			continue
		}
		if !renews && leaf.NotBefore.After(p.now) && leaf.NotBefore.After(p.ValidFrom) {
			p.ValidFrom = leaf.NotBefore
		}
		p.noteExpiry(leaf, p.renewAt(certificate, leaf), certificate.Secret)
		if ca := p.firstToExpire(certificate, p.Trusted); ca != leaf {
			p.noteExpiry(ca, pki.RenewAt(ca, othersLife), certificate.Secret)
		}
	}
}

// needsRenewal is whether a certificate has to be made, and can be. A certificate of a source is taken once members trust its authority.
func (p *Plane) needsRenewal(wanted Certificate) bool {
	leaf := p.leaf(wanted)
	if pair, offered := p.offer(wanted); offered {
		return leaf == nil || !bytes.Equal(pair.Certificate, Pair(p.Secrets[wanted.Secret]).Certificate)
	}
	if p.Authority == nil || !p.Authority.CanSign() || p.cannotIssue != nil || !p.now.Before(p.Authority.Bundle[0].NotAfter) {
		return false
	}
	return leaf == nil || p.Authority.NeedsRenewal(leaf, wanted.Request, p.now)
}

// listsTrusted is whether the Secret of a certificate lists the authorities that members are to trust.
func (p *Plane) listsTrusted(wanted Certificate) bool {
	bundle, err := pki.ParseBundle(p.Secrets[wanted.Secret].Data[naming.KeyAuthority])
	return err == nil && slices.Equal(bundle.PEM(), p.Trusted.PEM())
}

// noteExpiry notes when the first of the certificates expires. They are renewed when a third of their life is left; if half of that third is
// over as well, something must be wrong.
func (p *Plane) noteExpiry(c *x509.Certificate, renewAt time.Time, secret string) {
	if p.Expires.IsZero() || c.NotAfter.Before(p.Expires) {
		p.Expires, p.FirstToExpire = c.NotAfter, secret
	}
	p.Expiring = p.Expiring || p.Usage.Any && p.now.After(renewAt.Add(c.NotAfter.Sub(renewAt)/2))
}

// renewAt is when a certificate in use is to be made again. One of a source may have any life; the operator's own are valid from before they were made, which
// does not count.
func (p *Plane) renewAt(wanted Certificate, leaf *x509.Certificate) time.Time {
	life := wanted.Request.Life
	if pair, offered := p.offer(wanted); offered && bytes.Equal(pair.Certificate, Pair(p.Secrets[wanted.Secret]).Certificate) {
		life = othersLife
	}
	return pki.RenewAt(leaf, life)
}
