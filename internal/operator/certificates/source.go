package certificates

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// source is what the source of a plane's certificates has to give, if it is not the operator's own authority.
type source struct {
	// offered are the certificates that can be used, by the Secret that they are for.
	offered map[string]pki.Pair
	// trusted are the authorities that the source says are to be trusted.
	trusted pki.Bundle
	// ca is the user's CA, if the operator issues the certificates with it.
	ca *pki.Authority
	// problem is why the first certificate that cannot be used cannot be, missing the Secret that it is for.
	problem reporting.Problem
	missing string
}

// SourceNames are the Secrets that the source of a plane's certificates fills; none if the only source is the operator's own authority.
func SourceNames(c resources.Cluster, plane state.PlaneName) (names []string) {
	for _, wanted := range Certificates(c, plane) {
		if wanted.From != "" {
			names = append(names, wanted.From)
		}
	}
	if ca := c.TLS().GivenCA(plane); ca != "" {
		names = append(names, ca)
	}
	return names
}

// SourceProblem is why the source of a plane's certificates does not give what is wanted. The Secrets are those of [SourceNames].
func SourceProblem(c resources.Cluster, plane state.PlaneName, secrets map[string]*corev1.Secret, now time.Time) reporting.Problem {
	if s := readSource(c, plane, secrets, now); s != nil {
		s.refuseUnusableCA(c, plane, Certificates(c, plane)[0])
		return s.problem
	}
	return reporting.Problem{}
}

func readSource(c resources.Cluster, plane state.PlaneName, secrets map[string]*corev1.Secret, now time.Time) *source {
	if len(SourceNames(c, plane)) == 0 {
		return nil
	}
	s := &source{offered: map[string]pki.Pair{}}
	if name := c.TLS().GivenCA(plane); name != "" {
		if problem := s.addCA(name, secrets[name], now); problem != "" {
			s.problem = reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: fmt.Sprintf("%s certificates: %s", plane, problem)}
		}
		return s
	}
	for _, wanted := range Certificates(c, plane) {
		if problem := s.addCertificate(wanted, secrets[wanted.From], now); problem != "" && !wanted.Optional && s.problem.IsZero() {
			s.problem = reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: fmt.Sprintf("%s certificates: %s", plane, problem)}
			s.missing = wanted.Secret
		}
	}
	return s
}

// addCA takes the CA of a Secret, or returns why it cannot sign.
func (s *source) addCA(name string, secret *corev1.Secret, now time.Time) string {
	if secret == nil {
		return fmt.Sprintf("Secret %s does not exist", name)
	}
	ca, err := pki.ParseAuthority(CAPair(secret))
	switch {
	case err != nil:
		return fmt.Sprintf("Secret %s has no usable CA in ca.crt and ca.key, or in tls.crt and tls.key: %v", name, err)
	case !ca.CanSign():
		return fmt.Sprintf("Secret %s has no private key in ca.key or tls.key", name)
	case now.After(ca.Bundle[0].NotAfter):
		return fmt.Sprintf("the CA in Secret %s expired at %s", name, human.Time(ca.Bundle[0].NotAfter))
	}
	s.ca, s.trusted = &ca, ca.Bundle
	return ""
}

// CAPair returns the certificate and the key of a user's CA Secret.
func CAPair(secret *corev1.Secret) pki.Pair {
	if key := secret.Data["ca.key"]; len(key) > 0 {
		return pki.Pair{Certificate: secret.Data[naming.KeyAuthority], Key: key}
	}
	return Pair(secret)
}

// differs reports whether the source has a usable CA other than the given one.
func (s *source) differs(ca *pki.Authority) bool {
	return s.problem.IsZero() && (ca == nil || !sameBundle(ca.Bundle, s.trusted) || s.ca != nil && !ca.CanSign())
}

// addCertificate takes the certificate of a Secret if it can be used; else it says why not.
func (s *source) addCertificate(wanted Certificate, secret *corev1.Secret, now time.Time) string {
	if secret == nil {
		return fmt.Sprintf("Secret %s does not exist", wanted.From)
	}
	trusted, err := pki.ParseBundle(secret.Data[naming.KeyAuthority])
	if err != nil {
		return fmt.Sprintf("Secret %s has no usable CA certificate in %s: %v", wanted.From, naming.KeyAuthority, err)
	}
	pair := Pair(secret)
	if err := trusted.Accepts(pair, wanted.Needs, now); err != nil {
		return fmt.Sprintf("the certificate in Secret %s cannot be used: %v", wanted.From, err)
	}
	s.offered[wanted.Secret], s.trusted = pair, s.trusted.With(trusted...)
	return ""
}

// offer is the certificate that the source offers, if members trust its authority.
func (p *Plane) offer(wanted Certificate) (pki.Pair, bool) {
	if p.source == nil || p.Authority == nil {
		return pki.Pair{}, false
	}
	pair, offered := p.source.offered[wanted.Secret]
	return pair, offered && p.Authority.Bundle.Accepts(pair, wanted.Needs, p.now) == nil
}

// UsesCertManager is whether cert-manager is the source of a plane's certificates, or was and may still have requests for them.
func UsesCertManager(c resources.Cluster, plane state.PlaneName, secrets map[string]*corev1.Secret) bool {
	return AsksCertManager(c, plane) || wasRequested(secrets[c.Names().AuthoritySecret(plane)])
}

// wasRequested is whether the Secret of the authorities notes that cert-manager has been asked.
func wasRequested(authorities *corev1.Secret) bool {
	return authorities != nil && authorities.Annotations[naming.AnnotationRequested] != ""
}

// compareRequests compares the requests that cert-manager has with those that are wanted. Once it is not the source any more, the requests
// go, but not before its last certificate has been replaced.
func (p *Plane) compareRequests(found Found) error {
	asks := AsksCertManager(p.cluster, p.Name)
	switch {
	case !asks && (!p.Requested || p.isChanging()):
		return nil
	case found.NoCertManager:
		// Without cert-manager the source has a problem, or none of the requests is left.
		if !asks {
			p.RequestsDue = "cert-manager is no longer installed"
		}
		return nil
	}
	existing := map[string]*unstructured.Unstructured{}
	for i := range found.Requests {
		if metav1.IsControlledBy(&found.Requests[i], p.cluster.EtcdCluster) || p.cluster.IsOrphan(&found.Requests[i]) {
			existing[found.Requests[i].GetName()] = &found.Requests[i]
		}
	}
	for _, request := range Requests(p.cluster, p.Name, p.keepReserves(found.Secrets)) {
		current, err := isCurrent(existing[request.GetName()], request)
		if err != nil {
			return err
		}
		if !current {
			p.Apply = append(p.Apply, request)
		}
		delete(existing, request.GetName())
	}
	for _, left := range existing {
		if left.GetDeletionTimestamp() == nil {
			p.Withdraw = append(p.Withdraw, left)
		}
	}
	slices.SortFunc(p.Withdraw, func(a, b *unstructured.Unstructured) int { return strings.Compare(a.GetName(), b.GetName()) })
	var names []string
	for _, request := range slices.Concat(p.Apply, p.Withdraw) {
		names = append(names, request.GetName())
	}
	switch {
	case asks && (len(names) > 0 || !p.Requested):
		p.RequestsDue = "updating the cert-manager Certificates " + strings.Join(names, ", ")
	case !asks:
		p.RequestsDue = "deleting the unused cert-manager Certificates"
	}
	return nil
}

// isCurrent is whether a request is there as it is wanted.
func isCurrent(live, wanted *unstructured.Unstructured) (bool, error) {
	applied, err := resources.Applied(wanted)
	if err != nil || live == nil {
		return false, err
	}
	return resources.IsApplied(live, applied)
}
