package certificates

import (
	"cmp"
	"crypto/x509"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// CertManagerCertificate is the kind of objects by which cert-manager is asked for certificates
// (https://cert-manager.io/docs/reference/api-docs/#cert-manager.io/v1.Certificate).
var CertManagerCertificate = schema.GroupVersionKind{Group: "cert-manager.io", Version: "v1", Kind: "Certificate"}

// AsksCertManager is whether cert-manager is to issue the certificates of a plane.
func AsksCertManager(c resources.Cluster, plane state.PlaneName) bool {
	return c.TLS().Issuer(plane) != nil
}

// withSources adds to certificates where they come from. Members mount a copy, never the Secret that a source fills: they would show a new
// certificate before all of them trust its authority.
func withSources(c resources.Cluster, plane state.PlaneName, certificates ...Certificate) []Certificate {
	if given := c.TLS().GivenSecrets(plane); given != nil {
		certificates = slices.DeleteFunc(certificates, func(wanted Certificate) bool { return given[wanted.Secret] == "" })
		for i := range certificates {
			certificates[i].From = given[certificates[i].Secret]
		}
	}
	if c.TLS().Issuer(plane) != nil {
		for i := range certificates {
			// Issuers such as Vault refuse a certificate that would outlive their CA.
			certificates[i].From, certificates[i].Request.Reserve = certificates[i].Secret+"-issued", 0
		}
	}
	return certificates
}

// keepReserves keeps the long lifetime of the certificates that cert-manager has issued with it, while their CAs allow that.
func (p *Plane) keepReserves(secrets map[string]*corev1.Secret) []Certificate {
	life, reserve := lifetime(p.cluster)
	wanted := slices.Clone(p.wanted)
	for i := range wanted {
		issued := secrets[wanted[i].From]
		if issued == nil {
			continue
		}
		chain, err := pki.ParseBundle(slices.Concat(issued.Data[naming.KeyCertificate], []byte("\n"), issued.Data[naming.KeyAuthority]))
		endsEarly := func(ca *x509.Certificate) bool { return ca.NotAfter.Before(p.now.Add(2*life + reserve)) }
		if err == nil && (pki.Span(chain[0])-life-reserve).Abs() < 24*time.Hour && !slices.ContainsFunc(chain[1:], endsEarly) {
			wanted[i].Request.Reserve = reserve
		}
	}
	return wanted
}

// Requests are the objects that ask cert-manager for certificates of a plane; none if another source is asked for.
func Requests(c resources.Cluster, plane state.PlaneName, certificates []Certificate) (requests []*unstructured.Unstructured) {
	settings := c.TLS().Issuer(plane)
	if settings == nil {
		return nil
	}
	issuer := settings.IssuerRef
	key := ptr.Deref(settings.PrivateKey, v1alpha1.CertificatePrivateKey{Algorithm: v1alpha1.KeyAlgorithmECDSA})
	for _, wanted := range certificates {
		usages := []any{"digital signature", "client auth"}
		if wanted.Request.Server {
			usages = append(usages, "server auth")
		}
		if key.Algorithm == v1alpha1.KeyAlgorithmRSA {
			usages = append(usages, "key encipherment") // The RSA key exchange of TLS 1.2 needs it.
		}
		spec := map[string]any{
			"secretName":     wanted.From,
			"secretTemplate": map[string]any{"labels": texts(c.Names().Meta(wanted.From, c.Names().KeptLabels()).Labels)},
			"duration":       (wanted.Request.Life + wanted.Request.Reserve).String(),
			"usages":         usages,
			"privateKey":     privateKeyFields(key),
			"issuerRef":      map[string]any{"name": issuer.Name, "kind": issuer.Kind, "group": issuer.Group},
		}
		if reserve := wanted.Request.Reserve; reserve > 0 {
			spec["renewBefore"] = (reserve + wanted.Request.Life/3).String()
		}
		if wanted.Request.CommonName != "" {
			spec["commonName"] = wanted.Request.CommonName
		}
		if subject := subjectFields(ptr.Deref(settings.Subject, v1alpha1.CertificateSubject{})); len(subject) > 0 {
			spec["subject"] = subject
		}
		var names, addresses []any
		for _, name := range wanted.Request.DNSNames {
			// A shared issuer must not vouch for every Service of the namespace.
			if name != c.Names().ServiceWildcard() {
				names = append(names, name)
			}
		}
		for _, address := range wanted.Request.IPAddresses {
			addresses = append(addresses, address.String())
		}
		if len(names) > 0 {
			spec["dnsNames"] = names
		}
		if len(addresses) > 0 {
			spec["ipAddresses"] = addresses
		}
		meta := c.Names().Meta(wanted.Secret, RequestLabels(c, plane))
		request := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		request.SetGroupVersionKind(CertManagerCertificate)
		request.SetNamespace(meta.Namespace)
		request.SetName(meta.Name)
		request.SetLabels(meta.Labels)
		request.SetOwnerReferences(meta.OwnerReferences)
		requests = append(requests, request)
	}
	return requests
}

// privateKeyFields returns spec.privateKey of a Certificate.
func privateKeyFields(key v1alpha1.CertificatePrivateKey) map[string]any {
	fields := map[string]any{"algorithm": string(key.Algorithm), "encoding": "PKCS8", "rotationPolicy": "Always"}
	switch key.Algorithm {
	case v1alpha1.KeyAlgorithmRSA:
		fields["size"] = int64(cmp.Or(key.Size, 2048))
	case v1alpha1.KeyAlgorithmECDSA:
		fields["size"] = int64(cmp.Or(key.Size, 256))
	case v1alpha1.KeyAlgorithmEd25519: // It has only one size.
	}
	return fields
}

// subjectFields returns spec.subject of a Certificate.
func subjectFields(subject v1alpha1.CertificateSubject) map[string]any {
	// The conversion cannot fail for a struct of strings.
	fields, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&subject)
	return fields
}

// RequestLabels are on the objects that ask cert-manager for the certificates of a plane.
func RequestLabels(c resources.Cluster, plane state.PlaneName) map[string]string {
	labels := c.Names().Labels()
	labels[naming.LabelPlane] = string(plane)
	return labels
}

func texts(labels map[string]string) map[string]any {
	all := map[string]any{}
	for key, value := range labels {
		all[key] = value
	}
	return all
}
