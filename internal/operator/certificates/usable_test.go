package certificates_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"maps"
	"math/big"
	"net"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// userCA returns an intermediate CA with its chain. The root's path length of 0 does not matter, because only the
// intermediate is trusted.
func userCA(constrain func(*x509.Certificate)) pki.Pair {
	root := must(pki.NewAuthority("company", noon, 2000*time.Hour))
	block, _ := pem.Decode(root.Key)
	key := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "issuing"}, IsCA: true, BasicConstraintsValid: true,
		NotBefore: noon.Add(-time.Hour), NotAfter: noon.Add(1000 * time.Hour), KeyUsage: x509.KeyUsageCertSign,
	}
	constrain(template)
	rootKey := must(x509.ParsePKCS8PrivateKey(block.Bytes))
	der := must(x509.CreateCertificate(rand.Reader, template, root.Bundle[0], key.Public(), rootKey))
	return pki.Pair{
		Certificate: slices.Concat(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), root.Certificate),
		Key:         pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(key))}),
	}
}

func onlyFor(usage x509.ExtKeyUsage) func(*x509.Certificate) {
	return func(ca *x509.Certificate) { ca.ExtKeyUsage = []x509.ExtKeyUsage{usage} }
}

func permitMemberNames(ca *x509.Certificate) {
	ca.PermittedDNSDomains = []string{"cluster.local", "svc", "localhost", "default", "demo-client"}
}

// tlsCluster has the Secrets of client TLS or peer TLS, and one running member.
type tlsCluster struct {
	resources.Cluster
	plane state.PlaneName
	found certificates.Found
}

func newTLSCluster(plane state.PlaneName) *tlsCluster {
	c := &tlsCluster{Cluster: secured(), plane: plane}
	c.Spec.Security.TLS.Client.Mode, c.found.Secrets = v1alpha1.ClientTLSRequired, map[string]*corev1.Secret{}
	c.reconcile()
	c.restartMember()
	return c
}

func (c *tlsCluster) examine() *certificates.Plane {
	return new(must(certificates.Examine(c.Cluster, c.plane, c.found, noon)))
}

func (c *tlsCluster) restartMember() {
	data := map[string]string{resources.TrustKey(c.plane): string(c.examine().Trusted.PEM())}
	c.found.Trust = []*corev1.ConfigMap{{ObjectMeta: metav1.ObjectMeta{Name: "trust"}, Data: data}}
	c.found.Usage = certificates.Usage{Any: true, Tokens: []string{c.Token()}, TrustByMember: map[string]string{"demo-0": "trust"}}
}

func (c *tlsCluster) view() *state.View {
	return state.NewView(state.Observation{Now: noon, Planes: []state.Plane{c.examine().Plane}})
}

// reconcile applies the planned steps until none is left, and returns CertificatesValid.
func (c *tlsCluster) reconcile() reporting.Condition {
	for range 10 {
		plane := c.examine()
		change, _ := tlsplan.NextChange(c.view(), plane.Plane)
		if change == "" || change == state.UseAuthority && len(plane.LackNextCA) > 0 { // It waits for restartMember.
			return tlsplan.Condition(c.view())
		}
		for _, write := range must(plane.Change(change)) {
			c.found.Secrets[write.Secret.Name] = write.Secret
		}
	}
	panic("the certificates keep changing")
}

func (c *tlsCluster) setSource(ca pki.Pair) {
	name, tls := &v1alpha1.CertificateSecret{Name: "own-ca"}, &c.Spec.Security.TLS
	tls.Client.Source, tls.Peer.Source = &v1alpha1.ClientCertificateSource{CA: name}, &v1alpha1.PeerCertificateSource{CA: name}
	c.found.Secrets[name.Name] = certificates.Secret(c.Cluster, name.Name, ca, nil)
}

// store writes the Secrets of a rotation to a CA without checking it, before or after the switch.
func (c *tlsCluster) store(pair pki.Pair, switched bool) {
	plane, ca := c.examine(), must(pki.ParseAuthority(pair))
	signs, next, trusted := plane.Authority, &ca, plane.Trusted.With(ca.Bundle...).PEM()
	if switched {
		signs, next = next, nil
	}
	c.found.Secrets[plane.AuthoritySecret.Name] = certificates.Authorities(c.Cluster, c.plane, signs, next, trusted, noon, false)
	for _, wanted := range certificates.Certificates(c.Cluster, c.plane) {
		c.found.Secrets[wanted.Secret] = certificates.Secret(c.Cluster, wanted.Secret, must(signs.Issue(wanted.Request, noon)), trusted)
	}
	c.restartMember()
}

func (c *tlsCluster) expectRefusal(t *testing.T, cause string) {
	t.Helper()
	before := maps.Clone(c.found.Secrets)
	if got := c.reconcile(); got.Status != reporting.False || got.Reason != v1alpha1.ReasonCertificateSourceNotReady ||
		!strings.Contains(got.Message, cause) {
		t.Errorf("CertificatesValid is %+v, want the cause %q", got, cause)
	}
	if plane := c.examine(); !reflect.DeepEqual(c.found.Secrets, before) || plane.HasNext {
		t.Errorf("the Secrets have changed, or will: %+v", plane.Plane)
	}
}

var bothPlanes = []state.PlaneName{state.PlaneClient, state.PlanePeer}

func TestUnusableCA_IsRefused(t *testing.T) {
	for cause, constrain := range map[string]func(*x509.Certificate){
		"lacks keyCertSign": func(ca *x509.Certificate) { ca.KeyUsage = x509.KeyUsageCRLSign },
		"lacks serverAuth":  onlyFor(x509.ExtKeyUsageClientAuth),
		"lacks clientAuth":  onlyFor(x509.ExtKeyUsageServerAuth),
		"is not permitted":  func(ca *x509.Certificate) { ca.PermittedDNSDomains = []string{"cluster.local"} },
		"is excluded":       func(ca *x509.Certificate) { ca.ExcludedDNSDomains = []string{"localhost"} },
		"critical extension": func(ca *x509.Certificate) {
			ca.ExtraExtensions = []pkix.Extension{{Id: asn1.ObjectIdentifier{1, 2, 3}, Critical: true, Value: asn1.NullBytes}}
		},
	} {
		for _, plane := range bothPlanes {
			t.Run(string(plane)+"/"+cause, func(t *testing.T) {
				c := newTLSCluster(plane)
				c.setSource(userCA(constrain))
				c.expectRefusal(t, cause)
				if got := certificates.SourceProblem(c.Cluster, plane, c.found.Secrets, noon); !strings.Contains(got.Message, cause) {
					t.Errorf("the source's problem is %q", got.Message)
				}
			})
		}
	}
}

func TestUnusableCA_IsRefusedOnEveryPath(t *testing.T) {
	unusable := userCA(onlyFor(x509.ExtKeyUsageOCSPSigning))
	for cause, change := range map[string]func(*tlsCluster){
		"Secret demo-client-ca cannot issue": func(c *tlsCluster) {
			data := c.found.Secrets["demo-client-ca"].Data
			data["tls.crt"], data["tls.key"] = unusable.Certificate, unusable.Key
		},
		"Secret own-ca cannot issue": func(c *tlsCluster) { // The rotation has already started.
			c.store(unusable, false)
			c.setSource(unusable)
		},
		"etcd.example.com": func(c *tlsCluster) {
			ca := userCA(permitMemberNames)
			c.store(ca, true)
			c.setSource(ca)
			c.Spec.Security.TLS.Client.DNSNames = []string{"etcd.example.com"}
		},
		"127.0.0.1": func(c *tlsCluster) {
			_, private, _ := net.ParseCIDR("10.0.0.0/8")
			c.setSource(userCA(func(ca *x509.Certificate) { ca.PermittedIPRanges = []*net.IPNet{private} }))
		},
	} {
		t.Run(cause, func(t *testing.T) {
			c := newTLSCluster(state.PlaneClient)
			change(c)
			c.expectRefusal(t, cause)
			if plane := c.examine(); plane.CertificateMissing || !plane.Expired.IsZero() {
				t.Errorf("the current certificates count as invalid: %+v", plane.Plane)
			}
		})
	}
}

func TestConstrainedCA_IsAcceptedIfItsCertificatesWork(t *testing.T) {
	for name, test := range map[string]struct {
		constrain func(*x509.Certificate)
		clients   v1alpha1.ClientCertificateMode
	}{
		"name constraints": {constrain: permitMemberNames},
		"not valid yet":    {constrain: func(ca *x509.Certificate) { ca.NotBefore = noon.Add(time.Hour) }},
		"only for servers": {constrain: onlyFor(x509.ExtKeyUsageServerAuth), clients: v1alpha1.ClientCertificatesDisabled},
	} {
		t.Run(name, func(t *testing.T) {
			c := newTLSCluster(state.PlaneClient)
			c.Spec.Security.TLS.Client.ClientCertificates = test.clients
			c.Spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "app", PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: "a"}}}
			c.setSource(userCA(test.constrain))
			got := c.reconcile()
			if plane := c.examine(); got.Status != reporting.True || !plane.HasNext {
				t.Errorf("no rotation has started: %+v, %+v", got, plane.Plane)
			}
		})
	}
}

func TestUnusableCA_RecoversAfterTheSwitch(t *testing.T) {
	for name, correct := range map[string]func(*tlsCluster){
		"source removed": func(c *tlsCluster) { c.Spec.Security.TLS.Client.Source, c.Spec.Security.TLS.Peer.Source = nil, nil },
		"CA replaced":    func(c *tlsCluster) { c.setSource(userCA(permitMemberNames)) },
	} {
		for _, plane := range bothPlanes {
			t.Run(string(plane)+"/"+name, func(t *testing.T) {
				c, unusable := newTLSCluster(plane), userCA(onlyFor(x509.ExtKeyUsageOCSPSigning))
				c.store(unusable, true)
				c.setSource(unusable)
				c.expectRefusal(t, "incompatible key usage. Put a valid CA into Secret own-ca")
				if p := c.examine(); !p.CertificateMissing || p.Expired.AffectsClients != (plane == state.PlaneClient) {
					t.Errorf("the outage is not reported: %+v", p.Plane)
				}

				correct(c)
				got := c.reconcile()
				if p := c.examine(); got.Status != reporting.True || len(p.Rejecting) != 1 {
					t.Fatalf("want valid certificates, and a member to restart: %+v, %+v", got, p.Plane)
				}
				c.restartMember()
				got = c.reconcile()
				if p := c.examine(); got.Status != reporting.True || p.AwaitedCertificate() == nil || len(p.Rejecting) > 0 {
					t.Errorf("the rotation does not continue after the restart: %+v, %+v", got, p.Plane)
				}
			})
		}
	}
}
