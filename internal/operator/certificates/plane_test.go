package certificates_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

var noon = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// secured is a cluster whose members talk TLS to each other.
func secured() resources.Cluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1"}}
	tls := &cluster.Spec.Security.TLS
	tls.Peer.Mode = v1alpha1.PeerTLSRequired
	tls.Certificates = v1alpha1.CertificatesSpec{Duration: metav1.Duration{Duration: 90 * time.Hour}, AuthorityDuration: metav1.Duration{Duration: 1000 * time.Hour}}
	return resources.Cluster{EtcdCluster: cluster, Domain: "cluster.local"}
}

// TestRounds follows the authority from the first one to the second. Package tls tests the same with writes that fail.
func TestRounds(t *testing.T) {
	c, secrets := secured(), map[string]*corev1.Secret{}
	examine := func() certificates.Plane {
		t.Helper()
		plane, err := certificates.Examine(c, state.PlanePeer, certificates.Found{Secrets: secrets}, noon)
		if err != nil {
			t.Fatal(err)
		}
		return plane
	}
	for _, round := range []struct {
		change state.CertificateChange
		due    string
		trust  state.Trust
	}{
		{state.MakeAuthority, "[]", state.TrustExact},
		{state.MakeAuthority, "[demo-peer-tls]", state.TrustExact},
		{state.IssueCertificates, "[]", state.TrustExact},
		{state.UseAuthority, "[demo-peer-tls]", state.TrustHasOld},
		{state.IssueCertificates, "[]", state.TrustHasOld},
		{state.DropOldAuthorities, "[demo-peer-tls]", state.TrustExact},
		{state.IssueCertificates, "[]", state.TrustExact},
	} {
		plane := examine()
		writes, err := plane.Change(round.change)
		if err != nil {
			t.Fatal(err)
		}
		for _, write := range writes {
			secrets[write.Secret.Name] = write.Secret
		}
		if plane = examine(); fmt.Sprint(plane.SecretsDue) != round.due || plane.Trust != round.trust || plane.AuthorityDue != "" {
			t.Errorf("after %s: %+v", round.change, plane.Plane)
		}
		c.Annotations = map[string]string{v1alpha1.AnnotationRotateAuthorities: "1"}
	}
	if plane := examine(); !plane.IsSettled() {
		t.Errorf("in the end: %+v", plane.Plane)
	}
	c.Annotations = nil
	if plane := examine(); !plane.IsSettled() {
		t.Errorf("removing the annotation has started another rotation: %+v", plane.Plane)
	}
}

// TestAnAuthorityMadeBeforeItsCluster: somebody has made the Secret of the authority for a cluster that is yet to come. It is not taken for the cluster's
// own, and the status says what is in the way, also if the Secret has all that an authority's has.
func TestAnAuthorityMadeBeforeItsCluster(t *testing.T) {
	c := secured()
	plane, err := certificates.Examine(c, state.PlanePeer, certificates.Found{}, noon)
	if err != nil {
		t.Fatal(err)
	}
	writes, err := plane.Change(state.MakeAuthority)
	if err != nil {
		t.Fatal(err)
	}
	early := writes[0].Secret
	early.OwnerReferences, early.Labels, early.Annotations = nil, nil, nil
	plane, err = certificates.Examine(c, state.PlanePeer, certificates.Found{Secrets: map[string]*corev1.Secret{early.Name: early}}, noon)
	if err != nil || plane.Problem.Reason != v1alpha1.ReasonNameTaken || !strings.Contains(plane.Problem.Message, early.Name) || plane.IsSettled() {
		t.Errorf("%v, %+v", err, plane.Plane)
	}
}

// TestACertificateThatNobodyWaitsFor: some issuers of cert-manager refuse a certificate without a common name. The cluster is founded all the same, and follows
// another authority of theirs.
func TestACertificateThatNobodyWaitsFor(t *testing.T) {
	c := secured()
	c.Spec.Security.TLS.Peer.Mode = ""
	c.Spec.Security.TLS.Client = v1alpha1.ClientTLS{Mode: v1alpha1.ClientTLSRequired, Source: &v1alpha1.ClientCertificateSource{
		CertManager: &v1alpha1.CertManagerSource{IssuerRef: v1alpha1.IssuerReference{Name: "vault", Kind: "Issuer", Group: "cert-manager.io"}},
	}}
	c.Spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "app", PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: "a"}}}
	secrets := map[string]*corev1.Secret{}
	for range 2 {
		authority, err := pki.NewAuthority("vault", noon, 1000*time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		for _, wanted := range certificates.Certificates(c, state.PlaneClient) {
			if wanted.Request.CommonName == "" {
				continue
			}
			pair, err := authority.Issue(wanted.Request, noon)
			if err != nil {
				t.Fatal(err)
			}
			secrets[wanted.From] = certificates.Secret(c, wanted.From, pair, authority.Certificate)
		}
		plane, err := certificates.Examine(c, state.PlaneClient, certificates.Found{Secrets: secrets}, noon)
		if err != nil || !plane.Source.IsZero() || plane.AuthorityDue == "" {
			t.Fatalf("%v, %+v", err, plane.Plane)
		}
		writes, err := plane.Change(state.MakeAuthority)
		if err != nil {
			t.Fatal(err)
		}
		for _, write := range writes {
			secrets[write.Secret.Name] = write.Secret
		}
	}
	plane, err := certificates.Examine(c, state.PlaneClient, certificates.Found{Secrets: secrets}, noon)
	if err != nil || !plane.HasNext || plane.CertificateMissing || !plane.SignedByAuthority() {
		t.Errorf("%v, %+v", err, plane.Plane)
	}
}

// TestAnOldAuthorityOfOthers: most of the life of a company's authority is over, and it goes on signing. That is no trouble until a month before its end, nor
// is it that the one before it is still listed.
func TestAnOldAuthorityOfOthers(t *testing.T) {
	const day = 24 * time.Hour
	earlier, err := pki.NewAuthority("earlier", noon.Add(-7301*day), 7300*day)
	if err != nil {
		t.Fatal(err)
	}
	for left, expiring := range map[time.Duration]bool{400 * day: false, 31 * day: false, 29 * day: true} {
		c := secured()
		c.Spec.Security.TLS.Peer.Mode = ""
		c.Spec.Security.TLS.Client = v1alpha1.ClientTLS{Mode: v1alpha1.ClientTLSRequired, Source: &v1alpha1.ClientCertificateSource{
			CertManager: &v1alpha1.CertManagerSource{IssuerRef: v1alpha1.IssuerReference{Name: "company", Kind: "Issuer", Group: "cert-manager.io"}},
		}}
		authority, err := pki.NewAuthority("company", noon.Add(left-7300*day), 7300*day)
		if err != nil {
			t.Fatal(err)
		}
		secrets := map[string]*corev1.Secret{}
		for _, wanted := range certificates.Certificates(c, state.PlaneClient) {
			request := wanted.Request
			request.Life = min(90*day, left)
			pair, err := authority.Issue(request, noon)
			if err != nil {
				t.Fatal(err)
			}
			secrets[wanted.From] = certificates.Secret(c, wanted.From, pair, slices.Concat(authority.Certificate, earlier.Certificate))
		}
		for range 2 {
			plane, err := certificates.Examine(c, state.PlaneClient, certificates.Found{Secrets: secrets}, noon)
			if err != nil || !plane.Source.IsZero() {
				t.Fatalf("%v, %+v", err, plane.Plane)
			}
			writes, err := plane.Change(state.MakeAuthority)
			if err != nil {
				t.Fatal(err)
			}
			for _, write := range writes {
				secrets[write.Secret.Name] = write.Secret
			}
		}
		plane, err := certificates.Examine(c, state.PlaneClient, certificates.Found{Secrets: secrets, Usage: certificates.Usage{Any: true}}, noon)
		if err != nil || plane.LostSecrets != "" || plane.Expiring != expiring {
			t.Errorf("%s are left: %v, %+v", left, err, plane.Plane)
		}
	}
}

// TestAnotherDomain: the operator takes the DNS domain for another one, as in a pod with the resolv.conf of its node. etcd lists members by the names that they had, so
// that their certificates stay good for these.
func TestAnotherDomain(t *testing.T) {
	c, secrets := secured(), map[string]*corev1.Secret{}
	c.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSRequired
	for _, plane := range []state.PlaneName{state.PlanePeer, state.PlaneClient} {
		for _, round := range []struct {
			domain string
			change state.CertificateChange
		}{{"k8s.example", state.MakeAuthority}, {"cluster.local", state.IssueCertificates}} {
			c.Domain = round.domain
			examined, err := certificates.Examine(c, plane, certificates.Found{Secrets: secrets}, noon)
			if err != nil {
				t.Fatal(err)
			}
			writes, err := examined.Change(round.change)
			if err != nil || len(writes) == 0 {
				t.Fatalf("%s: %d Secrets are written, %v", round.domain, len(writes), err)
			}
			for _, write := range writes {
				secrets[write.Secret.Name] = write.Secret
			}
		}
		wanted := certificates.Certificates(c, plane)[0]
		leaf, err := pki.ParseLeaf(certificates.Pair(secrets[wanted.Secret]))
		if err != nil {
			t.Fatal(err)
		}
		for _, domain := range []string{"k8s.example", "cluster.local"} {
			c.Domain = domain
			if err := leaf.VerifyHostname(c.Names().Host("demo-0")); err != nil {
				t.Error(err)
			}
			if examined, err := certificates.Examine(c, plane, certificates.Found{Secrets: secrets}, noon); err != nil || !examined.IsSettled() {
				t.Errorf("%v, %+v", err, examined.Plane)
			}
		}
	}
}

func TestSourceWithAReservedName_IsExplained(t *testing.T) {
	c := secured()
	name := certificates.Certificates(c, state.PlanePeer)[0].Secret
	c.Spec.Security.TLS.Peer.Source = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: v1alpha1.CertificateSecret{Name: name}}}
	found := certificates.Found{Secrets: map[string]*corev1.Secret{name: {ObjectMeta: metav1.ObjectMeta{Name: name}}}}
	plane, err := certificates.Examine(c, state.PlanePeer, found, time.Now())
	want := "spec.security.tls names Secret " + name + " as a source, but the operator writes a Secret with that name; give yours another name"
	if err != nil || plane.Problem.Message != want {
		t.Errorf("%+v (%v)", plane.Problem, err)
	}
}
