package certificates

import (
	"crypto/x509"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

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
	issuer := c.TLS().Issuer(plane)
	if issuer == nil {
		return nil
	}
	for _, wanted := range certificates {
		usages := []any{"digital signature", "client auth"}
		if wanted.Request.Server {
			usages = append(usages, "server auth")
		}
		spec := map[string]any{
			"secretName":     wanted.From,
			"secretTemplate": map[string]any{"labels": texts(c.Names().Meta(wanted.From, c.Names().KeptLabels()).Labels)},
			"duration":       (wanted.Request.Life + wanted.Request.Reserve).String(),
			"usages":         usages,
			"privateKey":     map[string]any{"algorithm": "ECDSA", "size": int64(256), "encoding": "PKCS8", "rotationPolicy": "Always"},
			"issuerRef":      map[string]any{"name": issuer.Name, "kind": issuer.Kind, "group": issuer.Group},
		}
		if reserve := wanted.Request.Reserve; reserve > 0 {
			spec["renewBefore"] = (reserve + wanted.Request.Life/3).String()
		}
		if wanted.Request.CommonName != "" {
			spec["commonName"] = wanted.Request.CommonName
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
