// Package certificates knows what a plane of certificates has, what is wrong with it, what is due, and which Secrets have to be written
// for that. It is given the objects that were read and the time: it has no client and no clock, so that the same objects always lead
// to the same answer.
//
// Package tls reads and writes the objects, and package plan decides when a change may come, since that depends on the members.
package certificates

import (
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// Found is what Kubernetes has for a plane. Objects that do not exist are left out.
type Found struct {
	Usage Usage
	// Secrets are those of [SecretNames], by name.
	Secrets map[string]*corev1.Secret
	// Trust are the ConfigMaps of [Usage.Trust].
	Trust []*corev1.ConfigMap
	// Requests are the objects by which cert-manager has been asked for certificates, if it is or was the source. NoCertManager is
	// whether the API server does not know their kind.
	Requests      []unstructured.Unstructured
	NoCertManager bool
}

// Usage is who talks TLS on a plane.
type Usage struct {
	// Any is whether there are members that do, or will as soon as their pods are made.
	Any bool
	// Stopped reports whether there are stopped members that will use TLS when they start.
	Stopped bool
	// HasData reports whether there are PVCs with data, possibly from an earlier cluster with this name.
	HasData bool
	// Trust are the ConfigMaps with the authorities that the members with pods trust.
	Trust []string
	// TrustByMember maps each member with a pod to its ConfigMap in Trust.
	TrustByMember map[string]string
	// Tokens name the EtcdClusters that they were made for.
	Tokens []string
}

// isEarlier is whether all of them were made for an earlier cluster of the same name. They go with that one.
func (u Usage) isEarlier(c resources.Cluster) bool {
	return u.Any && !slices.Contains(u.Tokens, "") && !slices.Contains(u.Tokens, c.Token())
}

// Plane is all that there is of the certificates of a plane, and what is due.
type Plane struct {
	state.Plane
	Usage Usage
	// AuthoritySecret is that of the authorities. Authority is the one that signs, Next the one that is to; nil if there is none
	// that can be used. Their keys may be elsewhere.
	AuthoritySecret *corev1.Secret
	Authority, Next *pki.Authority
	// Trusted are the authorities that members are to trust.
	Trusted pki.Bundle
	// Secrets are those of the certificates that are wanted, by name.
	Secrets map[string]*corev1.Secret
	// Orphans are the names of the plane's Secrets that the cluster has to adopt.
	Orphans []string
	// Requested is whether cert-manager has been asked for certificates. Apply and Withdraw are the requests that have to be applied
	// and deleted, so that it is asked for just what is wanted.
	Requested       bool
	Apply, Withdraw []*unstructured.Unstructured
	// Unissued is the first request that cert-manager has not answered with a certificate that can be used; empty if there is none.
	Unissued string

	cluster resources.Cluster
	now     time.Time
	// wanted are the certificates that the plane is to have. The first one is that of the members.
	wanted []Certificate
	// source is what another source than the operator's own authority has to give; nil if there is none.
	source *source
	// leaves are the certificates that Secrets have, by the Secrets' names: to read one takes a good part of a look at a cluster.
	leaves map[string]*x509.Certificate
	// trustedByAll are the authorities that all running members trust; nil if no member talks TLS.
	trustedByAll pki.Bundle
	// obsoleteCA is a retained Secret that is overwritten, because it belongs to no data or the spec names another source.
	obsoleteCA *corev1.Secret
	// cannotIssue is why new certificates from Authority would be rejected.
	cannotIssue error
}

// SecretNames are the Secrets that decide about a plane: that of its authorities, those of its certificates, and those that the source
// of the certificates fills.
func SecretNames(c resources.Cluster, plane state.PlaneName) []string {
	names := []string{c.Names().AuthoritySecret(plane)}
	for _, wanted := range Certificates(c, plane) {
		names = append(names, wanted.Secret)
	}
	return append(names, SourceNames(c, plane)...)
}

// Examine finds out what is wrong with a plane, and what is due.
func Examine(c resources.Cluster, name state.PlaneName, found Found, now time.Time) (Plane, error) {
	p := Plane{
		Plane: state.Plane{Name: name, Version: version(SecretNames(c, name), found.Secrets)}, Usage: found.Usage,
		Secrets: map[string]*corev1.Secret{}, leaves: map[string]*x509.Certificate{}, cluster: c, now: now,
		wanted: Certificates(c, name), source: readSource(c, name, found.Secrets, now),
	}
	p.AuthoritySecret = p.takeCA(found.Secrets[c.Names().AuthoritySecret(name)], found.Secrets[p.wanted[0].Secret])
	p.Requested = wasRequested(p.AuthoritySecret)
	for _, wanted := range p.wanted {
		if secret := p.take(found.Secrets[wanted.Secret]); secret != nil {
			p.Secrets[wanted.Secret] = secret
		}
	}
	p.keepEarlierNames()
	if p.source != nil {
		p.source.refuseUnusableCA(c, name, p.wanted[0])
		p.Source = p.source.problem
		if AsksCertManager(c, name) {
			p.Unissued = p.source.missing
		}
	}
	p.readTrustedByAll(found.Trust)
	p.readAuthorities()
	p.dropUnusedCA()
	p.findExpired()
	p.findLostSecrets()
	p.findAuthorityDue()
	p.findRotationDeadlines()
	p.compareMembersTrust(found)
	p.setClientDeadline()
	p.findSecretsDue()
	err := p.compareRequests(found)
	return p, err
}

// version stands for Secrets as they were read.
func version(names []string, secrets map[string]*corev1.Secret) string {
	var versions []string
	for _, name := range names {
		one := ""
		if secret := secrets[name]; secret != nil {
			one = string(secret.UID) + "/" + secret.ResourceVersion
		}
		versions = append(versions, one)
	}
	return strings.Join(versions, " ")
}

// takeCA is [Plane.take] for the CA. A retained one is used only if the cluster has its data or may get it from a store,
// or if it has already signed the members' certificate.
func (p *Plane) takeCA(secret, members *corev1.Secret) *corev1.Secret {
	mayContinue := p.cluster.Lifecycle().MayContinue()
	if !p.cluster.IsRetained(secret) {
		if secret != nil && mayContinue && p.source == nil && p.cluster.IsOrphan(secret) { // The user has put a saved copy back.
			p.Orphans = append(p.Orphans, secret.Name)
			return secret
		}
		return p.take(secret)
	}
	inUse := p.Usage.Any || p.Usage.Stopped || members != nil && metav1.IsControlledBy(members, p.cluster.EtcdCluster)
	if !inUse && (!p.Usage.HasData && !mayContinue || p.source != nil) {
		p.obsoleteCA = secret
		return nil
	}
	if !p.cluster.RetainsSecret(secret.Name) {
		p.Orphans = append(p.Orphans, secret.Name)
	}
	return secret
}

// take returns a Secret if it is the cluster's. If it belongs to someone else, that is a problem; if it belongs to an earlier cluster of the
// same name, it has to go first.
func (p *Plane) take(secret *corev1.Secret) *corev1.Secret {
	switch {
	case secret == nil, metav1.IsControlledBy(secret, p.cluster.EtcdCluster):
	case p.cluster.IsOfEarlier(secret):
		p.EarlierLeaving = true
	case p.cluster.IsOrphan(secret) && (p.Usage.Any || p.Usage.Stopped): // A new cluster never starts with a CA that someone has put there.
		p.Orphans = append(p.Orphans, secret.Name)
	case slices.Contains(slices.Concat(SourceNames(p.cluster, state.PlaneClient), SourceNames(p.cluster, state.PlanePeer)), secret.Name):
		p.Problem = reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf(
			"spec.security.tls names Secret %s as a source, but the operator writes a Secret with that name; give yours another name", secret.Name)}
		if !p.Usage.Any {
			return nil
		}
	case p.Usage.Any:
		p.Problem = reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf(
			"Secret %s does not belong to this cluster, but running members may need it; to have it adopted, remove its owner and label it %s",
			secret.Name, labels.Set(p.cluster.Names().KeptLabels()))}
	default:
		p.Problem = reporting.NameTaken("Secret", secret.Name, naming.OtherCluster(secret, p.cluster.Name))
		return nil // It counts only for members that run with it.
	}
	return secret
}

// keepEarlierNames has certificates keep the names of members in an earlier DNS domain. etcd goes on listing members by them, and the domain may not have changed
// at all: the operator has it from its pod, which can be given another one. Without these names members would refuse each other at their next connection.
func (p *Plane) keepEarlierNames() {
	for i := range p.wanted {
		leaf, request := p.leaf(p.wanted[i]), &p.wanted[i].Request
		if leaf == nil {
			continue
		}
		for _, name := range leaf.DNSNames {
			if of, _, is := strings.Cut(name, ".svc."); is && !slices.Contains(request.DNSNames, name) && slices.Contains(request.DNSNames, of+".svc."+p.cluster.Domain) {
				request.DNSNames = append(request.DNSNames, name)
			}
		}
	}
}

// readTrustedByAll reads the authorities that all running members trust.
func (p *Plane) readTrustedByAll(configs []*corev1.ConfigMap) {
	for _, config := range configs {
		bundle, err := pki.ParseBundle([]byte(config.Data[resources.TrustKey(p.Name)]))
		if err != nil {
			continue // Its members do not talk TLS on this plane.
		}
		if p.trustedByAll == nil {
			p.trustedByAll = bundle
		} else {
			p.trustedByAll = slices.DeleteFunc(p.trustedByAll, func(c *x509.Certificate) bool { return !bundle.Has(c) })
		}
	}
}

// readAuthorities reads the authorities, and those that members are to trust, which the Secret of the members' certificate lists as well.
// An authority that is not listed, or that a running member does not trust, must not sign: members would refuse its certificates. Someone
// put it there, and it becomes the next one. Until it signs, members keep trusting every authority that all running members trust.
func (p *Plane) readAuthorities() {
	var texts [][]byte
	if secret := p.AuthoritySecret; secret != nil {
		p.Authority = authorityOf(Pair(secret))
		p.Next = authorityOf(NextPair(secret))
		texts = append(texts, secret.Data[naming.KeyAuthority])
	}
	if secret := p.Secrets[p.wanted[0].Secret]; secret != nil {
		texts = append(texts, secret.Data[naming.KeyAuthority])
	}
	for _, text := range texts {
		if bundle, err := pki.ParseBundle(text); err == nil {
			p.Trusted = bundle
			break
		}
	}
	if p.Authority != nil && (!p.Trusted.Covers(p.Authority.Bundle) || p.trustedByAll != nil && !p.trustedByAll.Covers(p.Authority.Bundle)) {
		p.Authority, p.Next = nil, p.Authority
	}
	if p.Authority == nil {
		p.Trusted = p.Trusted.With(p.trustedByAll...)
	}
	p.checkStoredCAs()
	if p.HasNext = p.Next != nil; p.HasNext {
		for _, c := range p.Next.Bundle {
			if c.NotBefore.After(p.NextValidFrom) {
				p.NextValidFrom = c.NotBefore
			}
		}
	}
	p.Trust = p.compareTrust()
}

// authorityOf is the authority of a pair; nil if there is none. One that is not valid yet is kept: either the operator's clock is behind, or
// that of its maker was ahead, and another authority would restart all members.
func authorityOf(pair pki.Pair) *pki.Authority {
	authority, err := pki.ParseAuthority(pair)
	if err != nil {
		return nil
	}
	return &authority
}

func (p *Plane) compareTrust() state.Trust {
	var known pki.Bundle
	for _, authority := range []*pki.Authority{p.Authority, p.Next} {
		if authority != nil {
			known = known.With(authority.Bundle...)
		}
	}
	switch {
	case len(p.Trusted) == 0:
		return state.TrustMissing
	case p.Next != nil && !p.Trusted.Covers(p.Next.Bundle):
		return state.TrustLacksNext
	case !known.Covers(p.Trusted):
		return state.TrustHasOld
	}
	return state.TrustExact
}

// dropUnusedCA skips the CA rotation if the certificate source is corrected before a migration has added any member.
func (p *Plane) dropUnusedCA() {
	unused := p.cluster.Lifecycle().Migrating() && p.cluster.Status.ClusterID == "" && !p.Usage.Any && !p.Usage.Stopped
	if unused && p.source != nil && p.source.differs(p.Authority) {
		p.Authority, p.Next, p.HasNext, p.Trusted, p.Trust = nil, nil, false, nil, state.TrustMissing
	}
}

// findLostSecrets finds out whether running members depend on Secrets that cannot be made again: without the key of an authority that
// they trust, no one can issue a certificate that they would accept. If no member runs, all is made anew.
func (p *Plane) findLostSecrets() {
	var gone []string
	if p.Authority == nil {
		gone = append(gone, p.cluster.Names().AuthoritySecret(p.Name))
	}
	needed, expired := 0, false
	for _, certificate := range p.wanted {
		if !p.isEssential(certificate) || p.leaf(certificate) != nil && !p.isInvalid(certificate) {
			continue
		}
		p.CertificateMissing = true
		if !p.needsRenewal(certificate) {
			gone, expired = append(gone, certificate.Secret), expired || p.leaf(certificate) != nil
			needed++
		}
	}
	switch {
	case needed == 0 && p.Trust != state.TrustMissing:
	case p.Usage.isEarlier(p.cluster):
		p.EarlierLeaving = true
	case p.Usage.Any && expired: // Unlike lost Secrets, this leaves nothing that a new CA could break.
		p.CanReplaceCA = p.hasReplacementCA()
	case p.Usage.Any:
		p.LostSecrets = "the Secrets " + strings.Join(gone, ", ") + " are missing or contain no valid certificate and key"
	default:
		p.Authority, p.Next, p.HasNext, p.Trusted, p.Trust = nil, nil, false, nil, state.TrustMissing
	}
}

// leaf is the certificate that a Secret has; nil if it has none that can be read.
func (p *Plane) leaf(wanted Certificate) *x509.Certificate {
	leaf, known := p.leaves[wanted.Secret]
	if secret := p.Secrets[wanted.Secret]; secret != nil && !known {
		leaf, _ = pki.ParseLeaf(Pair(secret)) // One that cannot be read is none.
		p.leaves[wanted.Secret] = leaf
	}
	return leaf
}

// SignedByAuthority is whether the authority that signs now has signed all certificates that are waited for.
func (p *Plane) SignedByAuthority() bool {
	return p.Authority != nil && !slices.ContainsFunc(p.wanted, func(wanted Certificate) bool {
		return !wanted.Optional && (p.leaf(wanted) == nil ||
			p.Authority.Bundle.Accepts(Pair(p.Secrets[wanted.Secret]), pki.Request{Server: wanted.Request.Server}, p.now) != nil)
	})
}

// AwaitedCertificate is the certificate that every member has to show before the old authorities can be dropped; nil if nothing waits for that.
func (p *Plane) AwaitedCertificate() *x509.Certificate {
	if p.Trust != state.TrustHasOld || p.HasNext || len(p.SecretsDue) > 0 || !p.SignedByAuthority() {
		return nil
	}
	return p.leaf(p.wanted[0])
}

// IsSettled is whether nothing of the plane has to be made or changed.
func (p *Plane) IsSettled() bool {
	return p.Problem.IsZero() && p.Source.IsZero() && !p.EarlierLeaving && p.LostSecrets == "" && p.Expired.IsZero() && !p.isChanging() && p.RequestsDue == "" && len(p.Orphans) == 0
}

// isChanging is whether members do not yet have the certificates that are wanted, with the authorities that they are to trust.
func (p *Plane) isChanging() bool {
	return p.HasNext || p.Trust != state.TrustExact || p.AuthorityDue != "" || len(p.SecretsDue) > 0
}
