//go:build integration

package operator

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// readWithoutCertificate reads a key as a client that has only the CA.
func (s *scene) readWithoutCertificate(endpoint string, as login) error {
	secret, err := s.secret(cmp.Or(s.certificate, "demo-client-tls"))
	if err != nil {
		return err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(secret.Data["ca.crt"])
	connection, err := clientv3.New(clientv3.Config{
		Endpoints: []string{endpoint}, TLS: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}, Logger: zap.NewNop(),
		Username: as.user, Password: as.password, DialTimeout: 3 * time.Second,
	})
	if err != nil {
		return err
	}
	defer func() { _ = connection.Close() }()
	ctx, cancel := context.WithTimeout(s.Context(), time.Second)
	defer cancel()
	_, err = connection.Get(ctx, "key")
	return err
}

func TestTLS_SwitchesBetweenCertificatesAndPasswordsWithoutOpening(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1, secured)
	endpoint, store := s.cluster().Status.Endpoints[1], s.store()
	watching, stop := context.WithCancel(t.Context())
	var stranger sync.WaitGroup
	defer stranger.Wait()
	defer stop()
	stranger.Go(func() {
		wait.UntilWithContext(watching, func(context.Context) {
			if s.readWithoutCertificate(endpoint, login{}) == nil {
				t.Error(guarantee.Marker + "a client with neither a certificate nor a password has read a key")
			}
		}, 100*time.Millisecond)
	})
	choose := func(certificates v1alpha1.ClientCertificateMode, auth v1alpha1.AuthMode) {
		s.change(func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.TLS.Client.ClientCertificates = certificates
			spec.Security.Auth.Mode, spec.Security.Auth.RootSecret = auth, &v1alpha1.AuthSecret{Name: "root-password"}
		})
	}

	choose(v1alpha1.ClientCertificatesDisabled, v1alpha1.AuthEnabled)
	s.says("AuthReady", v1alpha1.ReasonSecretMissing)
	s.become(rootLogin)
	s.eventually("a password suffices", 2*patience, func() error { return s.readWithoutCertificate(endpoint, *rootLogin) })
	s.secures("authentication is enabled")
	s.put("key", "value")
	s.backup("first", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("first", "Completed", "Verified", metav1.ConditionTrue)
	s.put("key", "later")
	s.restore("back", "first", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	s.restoreIs("back", "Completed")
	s.holds("key", "value")

	// A change that is undone halfway leaves no trace in the conditions.
	choose("", v1alpha1.AuthDisabled)
	s.says("AuthReady", v1alpha1.ReasonChangingAuth)
	choose(v1alpha1.ClientCertificatesDisabled, v1alpha1.AuthEnabled)
	s.secures("authentication is enabled")

	choose("", v1alpha1.AuthDisabled)
	s.eventually("authentication is disabled", 2*patience, s.isAuthOff)
	stop()
	stranger.Wait()
	choose(v1alpha1.ClientCertificatesDisabled, v1alpha1.AuthDisabled)
	s.says("AuthReady", v1alpha1.ReasonOpenToAllClients)
	s.settled()
}
