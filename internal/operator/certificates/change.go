package certificates

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// Write is a Secret that has to be written. Before is how it was read; nil if there was none.
type Write struct{ Secret, Before *corev1.Secret }

// Allows reports whether a stage of a CA rotation has the CA that it needs. The Secrets alone do not show that: a CA counts
// as the next one while a pod runs that does not trust it, such as the pod of a removed member.
func (p *Plane) Allows(change state.CertificateChange) bool {
	needsNext := change == state.TrustAuthority || change == state.UseAuthority
	return p.HasNext && change != state.DropOldAuthorities || !p.HasNext && !needsNext
}

// Change returns the Secrets that have to be written for a change, in their order: if only some of them are written, the rest is still due.
func (p *Plane) Change(change state.CertificateChange) ([]Write, error) {
	switch change {
	case state.MakeAuthority:
		return p.makeAuthority()
	case state.ReplaceExpiredCA:
		return p.replaceExpiredCA()
	case state.IssueCertificates:
		return p.issue(p.SecretsDue)
	case state.TrustAuthority:
		p.Trusted = p.Trusted.With(p.Next.Bundle...)
	case state.UseAuthority:
		p.Authority, p.Next = p.Next, nil
	case state.DropOldAuthorities:
		p.Trusted = p.Authority.Bundle
	case state.RequestCertificates:
		asks := AsksCertManager(p.cluster, p.Name)
		if p.RequestsDue == "" || p.Requested == asks {
			return nil, nil
		}
		p.Requested = asks
	default:
		return nil, fmt.Errorf("unknown certificate change %s", change)
	}
	return []Write{p.writeAuthorities()}, nil
}

// makeAuthority makes the next authority, or takes that of the source, and has members trust it as well. If no running member trusts any, it
// signs at once, and all certificates are made with it.
func (p *Plane) makeAuthority() ([]Write, error) {
	authority, err := p.newAuthority()
	if err != nil {
		return nil, err
	}
	if p.Trust == state.TrustMissing {
		return p.signAllWith(authority)
	}
	p.Next, p.Trusted = &authority, p.Trusted.With(authority.Bundle...)
	return []Write{p.writeAuthorities()}, nil
}

// newAuthority returns the CA of the source, or creates one.
func (p *Plane) newAuthority() (pki.Authority, error) {
	switch {
	case p.source != nil && p.source.ca != nil:
		return *p.source.ca, nil
	case p.source != nil:
		return pki.ExternalAuthority(p.source.trusted), nil
	}
	life := p.cluster.Spec.Security.TLS.Certificates.AuthorityDuration.Duration
	return pki.NewAuthority(AuthorityName(p.cluster, p.Name), p.now, life)
}

// signAllWith makes a CA the signing CA, and issues all certificates with it.
func (p *Plane) signAllWith(ca pki.Authority) ([]Write, error) {
	p.Authority, p.Next, p.Trusted = &ca, nil, p.Trusted.With(ca.Bundle...)
	p.cannotIssue = nil
	var all []string
	for _, wanted := range p.wanted {
		all = append(all, wanted.Secret)
	}
	certificates, err := p.issue(all)
	return append([]Write{p.writeAuthorities()}, certificates...), err
}

func (p *Plane) writeAuthorities() Write {
	secret := Authorities(p.cluster, p.Name, p.Authority, p.Next, p.Trusted.PEM(), p.now, p.Requested)
	if p.obsoleteCA != nil {
		return Write{secret, p.obsoleteCA}
	}
	if p.cluster.IsRetained(p.AuthoritySecret) {
		p.cluster.Retain(secret)
	}
	return replacing(p.AuthoritySecret, secret)
}

// replacing returns a write that does not adopt the Secret. Adoption is a step of its own, and a renewal must succeed even
// if that step is refused.
func replacing(before, secret *corev1.Secret) Write {
	if before != nil && metav1.GetControllerOf(before) == nil {
		secret.OwnerReferences = before.OwnerReferences
	}
	return Write{secret, before}
}

// issue returns Secrets with the authorities that are to be trusted, and with a new certificate where one has to be made.
func (p *Plane) issue(due []string) (writes []Write, err error) {
	for _, wanted := range p.wanted {
		if !slices.Contains(due, wanted.Secret) {
			continue
		}
		var pair pki.Pair
		before := p.Secrets[wanted.Secret]
		if before != nil {
			pair = Pair(before)
		}
		if p.needsRenewal(wanted) {
			if pair, err = p.renew(wanted); err != nil {
				return nil, err
			}
		}
		write := replacing(before, Secret(p.cluster, wanted.Secret, pair, p.Trusted.PEM()))
		if !p.isEssential(wanted) {
			clientpods.Record(write.Secret, before, wanted.Request.Life, p.Next != nil || p.compareTrust() == state.TrustHasOld, p.now)
		}
		writes = append(writes, write)
	}
	return writes, nil
}

// renew takes the certificate that the source offers, or makes one.
func (p *Plane) renew(wanted Certificate) (pki.Pair, error) {
	if pair, offered := p.offer(wanted); offered {
		return pair, nil
	}
	return p.Authority.Issue(wanted.Request, p.now)
}
