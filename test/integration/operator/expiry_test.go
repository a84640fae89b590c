//go:build integration

package operator

import (
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// TestExpiredCAs_ClusterRecoversWithNewOnes lets the client CA and the peer CA of three running members expire.
func TestExpiredCAs_ClusterRecoversWithNewOnes(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.provideCAs(40 * time.Second) // The cluster has to start within this time.
	s.running(3, byDefault, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{CA: &v1alpha1.CertificateSecret{Name: "clients"}}
		spec.Security.TLS.Peer.Source = &v1alpha1.PeerCertificateSource{CA: &v1alpha1.CertificateSecret{Name: "peers"}}
		spec.Maintenance.Window = &v1alpha1.MaintenanceWindow{Schedule: fmt.Sprintf("0 %d * * *", (time.Now().UTC().Hour()+12)%24)}
	})
	s.put("key", "value")
	members := s.members()
	s.says("Available", "CertificateExpired", "Secret clients")

	s.provideCAs(365 * 24 * time.Hour)
	s.says("Progressing", "WaitingForWindow", "CA") // Only the removal of the old CAs waits.
	s.availableWith(3)
	s.holds("key", "value")
	if now := s.members(); !slices.Equal(now, members) {
		t.Errorf("the members were %v and are %v", members, now)
	}
}

// provideCAs writes new CAs to the Secrets clients and peers.
func (s *scene) provideCAs(life time.Duration) {
	s.Helper()
	for _, name := range []string{"clients", "peers"} {
		ca, err := pki.NewAuthority(name, time.Now(), life)
		if err != nil {
			s.Fatal(err)
		}
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: name}}
		_, err = controllerutil.CreateOrUpdate(s.Context(), env.Client, secret, func() error {
			secret.Data = map[string][]byte{"ca.crt": ca.Certificate, "ca.key": ca.Key}
			return nil
		})
		if err != nil {
			s.Fatal(err)
		}
	}
}
