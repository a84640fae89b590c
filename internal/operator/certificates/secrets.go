package certificates

import (
	"fmt"
	"net"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// Certificate is one that the cluster is to have.
type Certificate struct {
	Secret  string
	Request pki.Request
	// From is the Secret that its source fills; empty if the operator's own authority signs it.
	From string
	// Needs is what it has to be for at least, wherever it comes from: all names that someone dials.
	Needs pki.Request
	// Optional is whether nothing waits for it. Some issuers of cert-manager refuse it.
	Optional bool
}

// Certificates are those that a plane is to have. The first one is that of the members.
func Certificates(c resources.Cluster, plane state.PlaneName) []Certificate {
	if plane == state.PlanePeer {
		certificate := peerCertificate(c)
		if c.MemberServices.Required {
			certificate.Needs.DNSNames = append(slices.Clone(certificate.Needs.DNSNames), c.Names().ServiceWildcard())
		}
		return withSources(c, plane, certificate)
	}
	life, _ := lifetime(c)
	operator := Certificate{Secret: c.Names().OperatorSecret(), Request: pki.Request{CommonName: naming.OperatorName, Life: life}}
	return append(withSources(c, plane, serverCertificate(c), operator), ForApplications(c)...)
}

// ForApplications returns the client certificates that applications mount.
func ForApplications(c resources.Cluster) []Certificate {
	life, reserve := lifetime(c)
	var all []Certificate
	for _, user := range append([]string{naming.ClientName}, c.TLS().CertificateUsers()...) {
		all = append(all, Certificate{Secret: c.Names().UserSecret(user), Request: pki.Request{CommonName: user, Life: life, Reserve: reserve}})
	}
	if slices.ContainsFunc(c.Spec.Security.Auth.Users, func(u v1alpha1.AuthUser) bool { return u.PasswordSecret != nil }) {
		// cert-manager requires a name of some kind. Vault requires a common name by default, and then rejects this request.
		request := pki.Request{DNSNames: []string{"client"}, Life: life, Reserve: reserve}
		all = append(all, Certificate{Secret: c.Names().LoginSecret(), Request: request, Optional: true})
	}
	return withSources(c, state.PlaneClient, all...)
}

// DefaultDuration is the CRD's default of spec.security.tls.certificates.duration. The extra second distinguishes it from
// the 90 days that a user has chosen, or that an earlier release has stored as its default.
const DefaultDuration = 2160*time.Hour + time.Second

// lifetime returns the lifetime of certificates, and how much longer the ones for applications are valid.
func lifetime(c resources.Cluster) (life, reserve time.Duration) {
	if life = c.Spec.Security.TLS.Certificates.Duration.Duration; life != DefaultDuration {
		return life, 0
	}
	return life.Truncate(time.Hour), 365 * 24 * time.Hour
}

func peerCertificate(c resources.Cluster) Certificate {
	names := []string{"localhost"}
	for _, domain := range []string{"svc." + c.Domain, "svc"} {
		names = append(names, fmt.Sprintf("*.%s.%s.%s", c.Names().PeerService(), c.Namespace, domain))
	}
	names = append(names, c.Names().ServiceWildcard())
	life, _ := lifetime(c)
	return Certificate{
		Secret:  c.Names().PeerSecret(),
		Request: pki.Request{CommonName: naming.PeerName, DNSNames: names, Server: true, Life: life},
		Needs:   pki.Request{DNSNames: names[1:2], Server: true},
	}
}

func serverCertificate(c resources.Cluster) Certificate {
	certificate := peerCertificate(c)
	certificate.Secret, certificate.Request.CommonName = c.Names().ServerSecret(), naming.ServerName
	service := c.Names().ClientService() + "." + c.Namespace + ".svc." + c.Domain
	asked, addresses := c.Spec.Security.TLS.Client.DNSNames, []net.IP{}
	for _, address := range c.Spec.Security.TLS.Client.IPAddresses {
		addresses = append(addresses, net.ParseIP(address))
	}
	request, needs := &certificate.Request, &certificate.Needs
	request.DNSNames = slices.Concat(request.DNSNames, []string{c.Names().ClientService(), c.Names().ClientService() + "." + c.Namespace, c.Names().ClientService() + "." + c.Namespace + ".svc", service}, asked)
	request.IPAddresses = append([]net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}, addresses...)
	needs.DNSNames, needs.IPAddresses = slices.Concat(needs.DNSNames, []string{service}, asked), addresses
	addAliases(c, &certificate)
	return certificate
}

// addAliases adds the names and addresses of spec.services.aliases to the server certificate.
func addAliases(c resources.Cluster, certificate *Certificate) {
	request, needs := &certificate.Request, &certificate.Needs
	for _, alias := range c.Spec.Services.Aliases {
		inNamespace := alias.Name + "." + c.Namespace
		full := inNamespace + ".svc." + c.Domain
		for _, name := range []string{alias.Name, inNamespace, inNamespace + ".svc", full} {
			request.DNSNames = append(request.DNSNames, name)
			if len(alias.Hostnames) > 0 {
				request.DNSNames = append(request.DNSNames, "*."+name)
			}
		}
		for _, hostname := range alias.Hostnames {
			needs.DNSNames = append(needs.DNSNames, hostname+"."+full)
		}
		if len(alias.Hostnames) == 0 {
			needs.DNSNames = append(needs.DNSNames, full)
		}
	}
	for _, alias := range c.Status.Aliases {
		if address := net.ParseIP(alias.ClusterIP); address != nil {
			request.IPAddresses = append(request.IPAddresses, address)
		}
	}
}

// AuthorityName is what the authority of a plane calls itself.
func AuthorityName(c resources.Cluster, plane state.PlaneName) string {
	return fmt.Sprintf("etcd %s authority of %s/%s", plane, c.Namespace, c.Name)
}

// Secret is a Secret with a certificate and the authorities to trust.
func Secret(c resources.Cluster, name string, pair pki.Pair, trusted []byte) *corev1.Secret {
	return &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: c.Names().Meta(name, c.Names().Labels()),
		Type:       corev1.SecretTypeTLS,
		// Kubernetes wants both keys, empty as they may be.
		Data: map[string][]byte{
			naming.KeyCertificate: slices.Concat(pair.Certificate), naming.KeyPrivate: slices.Concat(pair.Key), naming.KeyAuthority: trusted,
		},
	}
}

// Authorities is the Secret with the authority of a plane that signs, the next one, and those to trust. The first two may be nil, or
// have no key here. The Secret notes since when that is so, and whether cert-manager has been asked.
func Authorities(c resources.Cluster, plane state.PlaneName, signs, next *pki.Authority, trusted []byte, since time.Time, requested bool) *corev1.Secret {
	var pair pki.Pair
	if signs != nil {
		pair = signs.Pair
	}
	secret := Secret(c, c.Names().AuthoritySecret(plane), pair, trusted)
	if next != nil {
		secret.Data[naming.KeyNextCertificate], secret.Data[naming.KeyNextPrivate] = next.Certificate, next.Key
	}
	if asked := c.Annotations[v1alpha1.AnnotationRotateAuthorities]; asked != "" {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, v1alpha1.AnnotationRotateAuthorities, asked)
	}
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationSince, human.Time(since))
	if requested {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationRequested, "true")
	}
	return secret
}

// Pair is the certificate that a Secret of ours holds.
func Pair(secret *corev1.Secret) pki.Pair {
	return pki.Pair{Certificate: secret.Data[naming.KeyCertificate], Key: secret.Data[naming.KeyPrivate]}
}

// NextPair is the next authority that a Secret of authorities holds.
func NextPair(secret *corev1.Secret) pki.Pair {
	return pki.Pair{Certificate: secret.Data[naming.KeyNextCertificate], Key: secret.Data[naming.KeyNextPrivate]}
}

// ClientSecrets returns the existing Secrets with certificates for applications.
func ClientSecrets(planes []Plane) (secrets []*corev1.Secret) {
	for i := range planes {
		p := &planes[i]
		for _, wanted := range p.wanted {
			if secret := p.Secrets[wanted.Secret]; secret != nil && !p.isEssential(wanted) {
				secrets = append(secrets, secret)
			}
		}
	}
	return secrets
}
