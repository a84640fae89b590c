//go:build integration

package operator

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// TestKamaji_TenantSetup repeats what Kamaji does for a tenant, with the Secrets that docs/kamaji.md names.
func TestKamaji_TenantSetup(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1, byDefault, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Users: []v1alpha1.AuthUser{{Name: "kamaji", Roles: []v1alpha1.AuthName{"root"}}}}
	})
	s.secures("authentication is enabled")

	kamaji, ctx := s.byCertificate("demo-user-kamaji-tls"), s.Context()
	_, errUser := kamaji.UserAddWithOptions(ctx, "tenant", "", &clientv3.UserAddOptions{NoPassword: true})
	_, errRole := kamaji.RoleAdd(ctx, "tenant")
	_, errKeys := kamaji.RoleGrantPermission(ctx, "tenant", "/tenant/", "/tenant0", clientv3.PermissionType(clientv3.PermReadWrite))
	_, errGrant := kamaji.UserGrantRole(ctx, "tenant", "tenant")
	if err := errors.Join(errUser, errRole, errKeys, errGrant); err != nil {
		t.Fatal(err)
	}

	secret := &corev1.Secret{}
	s.get("demo-client-ca", secret)
	ca, errCA := tls.X509KeyPair(secret.Data["tls.crt"], secret.Data["tls.key"])
	key, errKey := rsa.GenerateKey(rand.Reader, 2048)
	if err := errors.Join(errCA, errKey); err != nil {
		t.Fatal(err)
	}
	certificate, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		Subject: pkix.Name{CommonName: "tenant"}, NotBefore: time.Now().Add(-time.Minute), NotAfter: time.Now().AddDate(10, 0, 0),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}, ca.Leaf, &key.PublicKey, ca.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AddCert(ca.Leaf)
	tenant, err := clientv3.New(clientv3.Config{Endpoints: s.cluster().Status.Endpoints[1:], Logger: kamaji.GetLogger(), TLS: &tls.Config{
		MinVersion: tls.VersionTLS12, RootCAs: roots, ServerName: "demo-client." + s.namespace + ".svc",
		Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = tenant.Close() })

	// A change of the spec makes the operator reconcile all users.
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth.Roles = []v1alpha1.AuthRole{{Name: "another"}}
	})
	s.secures("the new role exists")
	s.may("the tenant", tenant, "/tenant/key", true, true)
	s.may("the tenant", tenant, "/another/key", false, false)
}
