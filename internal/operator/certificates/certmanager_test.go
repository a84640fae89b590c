package certificates_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestRequests_HaveTheKeyAndSubjectOfTheirIssuer(t *testing.T) {
	const subject = `subject: {organizations: [a, b], organizationalUnits: [c], countries: [DE], provinces: [d],
		localities: [e], streetAddresses: [f], postalCodes: [g], serialNumber: h}`
	const rest = ", encoding: PKCS8, rotationPolicy: Always}"
	// Any other request for the default would make cert-manager reissue the certificates of existing clusters.
	const byDefault = "privateKey: {algorithm: ECDSA, size: 256" + rest
	const forRSA = ", usages: [digital signature, client auth, key encipherment]"
	for settings, want := range map[string]string{
		"":                               byDefault,
		"subject: {}":                    byDefault,
		"privateKey: {algorithm: ECDSA}": byDefault,
		subject:                          byDefault + ", " + subject,
		"privateKey: {algorithm: ECDSA, size: 384}": "privateKey: {algorithm: ECDSA, size: 384" + rest,
		"privateKey: {algorithm: RSA}":              "privateKey: {algorithm: RSA, size: 2048" + rest + forRSA,
		"privateKey: {algorithm: RSA, size: 4096}":  "privateKey: {algorithm: RSA, size: 4096" + rest + forRSA,
		"privateKey: {algorithm: Ed25519}":          "privateKey: {algorithm: Ed25519" + rest,
	} {
		source := &v1alpha1.CertManagerSource{}
		decodeFields(t, settings, source)
		c := secured()
		c.Spec.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{CertManager: source}
		// The second certificate is the operator's.
		request := certificates.Requests(c, state.PlaneClient, certificates.Certificates(c, state.PlaneClient))[1]
		type fields struct {
			CommonName          string
			Usages              []string
			PrivateKey, Subject map[string]any
		}
		text, err := yaml.Marshal(request.DeepCopy().Object["spec"])
		var got fields
		if err != nil || yaml.Unmarshal(text, &got) != nil {
			t.Fatalf("cannot read the request: %v: %s", err, text)
		}
		wanted := fields{CommonName: "root", Usages: []string{"digital signature", "client auth"}}
		decodeFields(t, want, &wanted)
		if diff := cmp.Diff(wanted, got); diff != "" {
			t.Errorf("with {%s}, - want, + got:\n%s", settings, diff)
		}
	}
}

func decodeFields(t *testing.T, fields string, into any) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), into); err != nil {
		t.Fatal(err)
	}
}
