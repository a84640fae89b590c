package certificates_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// Vault refuses a certificate that would outlive its CA.
func TestRequests_FitAnIssuerWithOneYearLeft(t *testing.T) {
	for _, duration := range []time.Duration{90 * day, certificates.DefaultDuration} {
		t.Run(duration.String(), func(t *testing.T) {
			c := secured()
			c.Spec.Security.TLS.Certificates.Duration.Duration = duration
			c.Spec.Security.TLS.Client = v1alpha1.ClientTLS{Mode: v1alpha1.ClientTLSRequired, Source: &v1alpha1.ClientCertificateSource{
				CertManager: &v1alpha1.CertManagerSource{IssuerRef: v1alpha1.IssuerReference{Name: "vault"}},
			}}
			ca, err := pki.NewAuthority("vault", noon, 365*day)
			if err != nil {
				t.Fatal(err)
			}
			secrets, wanted := map[string]*corev1.Secret{}, certificates.Certificates(c, state.PlaneClient)
			for i, request := range certificates.Requests(c, state.PlaneClient, wanted) {
				if asked, _ := time.ParseDuration(request.Object["spec"].(map[string]any)["duration"].(string)); asked > 365*day {
					continue
				}
				pair, err := ca.Issue(wanted[i].Request, noon)
				if err != nil {
					t.Fatal(err)
				}
				secrets[wanted[i].From] = certificates.Secret(c, wanted[i].From, pair, ca.Bundle.PEM())
			}
			plane, err := certificates.Examine(c, state.PlaneClient, certificates.Found{Secrets: secrets}, noon)
			if err != nil || !plane.Source.IsZero() {
				t.Errorf("no member can start: %v %v (trust is missing: %v)", plane.Source, err, plane.Trust == state.TrustMissing)
			}
		})
	}
}
