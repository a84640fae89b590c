//go:build e2e

package e2e

import (
	. "github.com/onsi/ginkgo/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

var _ = Describe("A cluster in use", Label("tls"), func() {
	// The clients write all the time, and reload the ready-made certificate.
	It("replaces its own CAs with cert-manager's, and changes back", localOnly, sweep, long, func() {
		l := beginLife(3, atOnce)
		rotate := func(change func(*v1alpha1.EtcdClusterSpec)) {
			before := l.authorities()
			l.Change("demo", change)
			l.authoritiesAreOthers(before, "demo-client-ca", "demo-peer-ca")
			l.finish(3)
		}
		rotate(l.certManager())
		l.workload = l.StartWorkload("demo", gently)
		rotate(func(s *v1alpha1.EtcdClusterSpec) { s.Security.TLS.Client.Source, s.Security.TLS.Peer.Source = nil, nil })
	})
})

// certManager starts cert-manager, with an Issuer for each plane.
func (l *life) certManager() func(*v1alpha1.EtcdClusterSpec) {
	GinkgoHelper()
	l.StartCertManager()
	object := func(kind, name string, spec map[string]any) {
		made := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		made.SetAPIVersion("cert-manager.io/v1")
		made.SetKind(kind)
		made.SetNamespace(l.Namespace)
		made.SetName(name)
		l.MustCreate(made)
	}
	object("Issuer", "root", map[string]any{"selfSigned": map[string]any{}})
	from := func(plane string) *v1alpha1.CertManagerSource {
		object("Certificate", plane, map[string]any{
			"isCA": true, "commonName": plane, "secretName": plane, "issuerRef": map[string]any{"name": "root"},
			"privateKey": map[string]any{"algorithm": "ECDSA", "rotationPolicy": "Always"},
		})
		object("Issuer", plane, map[string]any{"ca": map[string]any{"secretName": plane}})
		return &v1alpha1.CertManagerSource{IssuerRef: v1alpha1.IssuerReference{Name: plane, Kind: "Issuer", Group: "cert-manager.io"}}
	}
	clients, peers := from("clients"), from("peers")
	return func(s *v1alpha1.EtcdClusterSpec) {
		s.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{CertManager: clients}
		s.Security.TLS.Peer.Source = &v1alpha1.PeerCertificateSource{CertManager: peers}
	}
}
