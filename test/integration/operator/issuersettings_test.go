//go:build integration

package operator

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// The operator, an agent, the peers and a client must all work with each type of key, and with a longer subject.
func TestCertManager_ChangesKeysAndSubjectsWithoutARestart(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.certManager()
	s.operate()
	s.authorityIssuer("clients")
	s.authorityIssuer("peers")
	store := s.store()
	s.become(rootLogin)
	s.running(3, secured, authOn, issuedBy("clients", "peers"))
	s.secures("authentication is enabled")
	s.sealed()
	pods := s.readyPods()
	for i, algorithm := range []x509.PublicKeyAlgorithm{x509.RSA, x509.Ed25519} {
		key := &v1alpha1.CertificatePrivateKey{Algorithm: v1alpha1.KeyAlgorithm(algorithm.String())}
		s.change(func(spec *v1alpha1.EtcdClusterSpec) {
			both := spec.Security.TLS
			for _, source := range []*v1alpha1.CertManagerSource{
				both.Client.Source.CertManager, both.Peer.Source.CertManager,
			} {
				source.PrivateKey = key
				source.Subject = &v1alpha1.CertificateSubject{Organizations: []string{"Example"}}
			}
		})
		s.eventually("all certificates have a key of the type "+algorithm.String(), patience, func() error {
			return s.certificatesHave(algorithm, "Example")
		})
		s.secures("the operator logs in")
		s.put("key", algorithm.String())
		backup := s.backup(fmt.Sprint("backup-", i), func(spec *v1alpha1.EtcdBackupSpec) {
			spec.Store = &store
			spec.Verification = v1alpha1.VerifyNever
		})
		s.becomes(backup.Name, "Completed", "Complete", metav1.ConditionTrue)
	}
	if diff := cmp.Diff(pods, s.readyPods()); diff != "" {
		t.Errorf("members have restarted:\n%s", diff)
	}
	// The peers and the operator need new connections to a restarted member.
	s.change(annotatePods)
	s.podsAreAnnotated()
	s.settled()
	s.holds("key", x509.Ed25519.String())
}

// certificatesHave checks the copies that members and clients use, and the certificate that each member serves.
func (s *scene) certificatesHave(algorithm x509.PublicKeyAlgorithm, organization string) error {
	all := map[string]*x509.Certificate{}
	for _, name := range s.certificatesAsked() {
		secret, err := s.secret(name)
		if err != nil {
			return err
		}
		pair, err := tls.X509KeyPair(secret.Data[naming.KeyCertificate], secret.Data[naming.KeyPrivate])
		if err != nil {
			return err
		}
		all["Secret "+name] = pair.Leaf
	}
	for _, member := range s.members() {
		all["member "+member] = s.shown(member, naming.ClientPort)
	}
	for name, leaf := range all {
		switch {
		case leaf == nil:
			return fmt.Errorf("%s has no certificate", name)
		case leaf.PublicKeyAlgorithm != algorithm, !slices.Contains(leaf.Subject.Organization, organization):
			return fmt.Errorf("%s has a key of the type %s for %s", name, leaf.PublicKeyAlgorithm, leaf.Subject)
		}
	}
	return nil
}
