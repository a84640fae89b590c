//go:build integration

package operator

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// The default settings depend on whether the WAL has its own volume, and a member keeps the layout of its PVCs.
func TestRecreation_WithAnotherWALLayout(t *testing.T) {
	t.Parallel()
	separate := func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Storage.WAL = &v1alpha1.WALStorage{Size: new(resource.MustParse("512Mi"))}
	}
	shared := func(*v1alpha1.EtcdClusterSpec) {}
	for name, layouts := range map[string][2]func(*v1alpha1.EtcdClusterSpec){
		"removed": {separate, shared}, "added": {shared, separate},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.operate()
			cluster := s.running(1, retain, layouts[0])
			s.sealed()
			s.put("key", "value")
			s.delete(cluster)
			s.eventually("the member stops", patience, s.hasNoPods)
			s.create(s.demo(1, retain, layouts[1]))
			s.replaced("demo-0")
			s.holds("key", "value")
		})
	}
}

func (s *scene) hasNoPods() error {
	if pods := s.pods(); len(pods) > 0 {
		return fmt.Errorf("there are %d pods", len(pods))
	}
	return nil
}

func TestHibernation_SecretsFollowTheRetention(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1, secured, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Mode = v1alpha1.AuthEnabled })
	s.secures("authentication is enabled")
	s.sealed()
	s.change(size(0))
	s.eventually("the member stops", patience, s.hasNoPods)

	names := []string{"demo-root", "demo-operator-auth", "demo-token-key", "demo-client-ca", "demo-peer-ca"}
	owned := func(want bool) func() error {
		return func() error {
			others := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
				secret, err := s.secret(name)
				return err == nil && (metav1.GetControllerOf(secret) != nil) == want
			})
			if len(others) > 0 {
				return fmt.Errorf("that is not so for %v", others)
			}
			return nil
		}
	}
	s.change(retain)
	s.eventually("the Secrets would stay with the PVC", patience, owned(false))
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete })
	s.eventually("the Secrets would be deleted with the PVC", patience, owned(true))

	s.change(retain)
	s.eventually("the Secrets would stay again", patience, owned(false))
	s.delete(s.cluster())
	s.running(1, secured, retain, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Mode = v1alpha1.AuthEnabled })
	s.secures("the retained passwords fit the data")
}

func TestLostSecrets_ASavedCopyCanBePutBack(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	o := s.operate()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.TLS.Peer.Mode, spec.Security.Auth.Mode = v1alpha1.PeerTLSRequired, v1alpha1.AuthEnabled
	})
	s.secures("authentication is enabled")
	s.sealed()
	o.stop()
	var saved corev1.SecretList
	s.list(&saved)
	for i := range saved.Items {
		s.delete(&saved.Items[i])
	}
	s.operate()
	s.says("Degraded", "CertificatesLost")
	s.change(retain)
	s.eventually("the PVC is retained", patience, func() error {
		if owners := s.claimOf("demo-0").OwnerReferences; len(owners) > 0 {
			return fmt.Errorf("it has the owners %v", owners)
		}
		return nil
	})
	// The CA comes last, so that the gate stays shut until the passwords are back. It can issue the members' certificate.
	slices.SortStableFunc(saved.Items, func(a, b corev1.Secret) int { return cmp.Compare(len(a.Data["ca.crt"]), len(b.Data["ca.crt"])) })
	for _, secret := range saved.Items {
		if secret.ResourceVersion, secret.UID = "", ""; secret.Name != "demo-peer-tls" {
			s.create(&secret)
		}
	}
	s.secures("the cluster has its passwords")
}
