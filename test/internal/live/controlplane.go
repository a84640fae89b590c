package live

import (
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"os"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// ControlPlane is a kube-apiserver in a pod of the test's namespace, whose etcd is an EtcdCluster.
type ControlPlane struct {
	// Config is that of its administrator.
	Config *rest.Config

	kubernetes *Kubernetes
	server     *server
}

// StartControlPlane starts a kube-apiserver that keeps its objects in a cluster, as docs/connecting.md#kubernetes-control-planes says.
func (k *Kubernetes) StartControlPlane(cluster string) *ControlPlane {
	k.T.Helper()
	return k.StartControlPlaneWith(cluster, "{identity: {}}")
}

// EncryptedSecrets returns a provider that encrypts Secrets at rest.
func EncryptedSecrets() string {
	return fmt.Sprintf("{aescbc: {keys: [{name: key1, secret: %s}]}}", base64.StdEncoding.EncodeToString([]byte(rand.Text()[:16])))
}

// StartControlPlaneWith is like [Kubernetes.StartControlPlane], with a provider of an EncryptionConfiguration for Secrets.
func (k *Kubernetes) StartControlPlaneWith(cluster, provider string) *ControlPlane {
	k.T.Helper()
	return k.StartControlPlaneFor(k.Namespace, cluster, provider)
}

// StartControlPlaneFor starts a kube-apiserver for a cluster in any namespace. It needs a copy of the client certificate.
func (k *Kubernetes) StartControlPlaneFor(namespace, cluster, provider string) *ControlPlane {
	k.T.Helper()
	const name, port, own, etcd = "control-plane", 6443, "/control-plane", "/etcd"
	authority, err := pki.NewAuthority(name, time.Now(), 24*time.Hour)
	if err != nil {
		k.T.Fatal(err)
	}
	certificate, err := authority.Issue(pki.Request{CommonName: name, DNSNames: []string{name}, Server: true, Life: 24 * time.Hour}, time.Now())
	if err != nil {
		k.T.Fatal(err)
	}
	token := strings.ToLower(rand.Text())
	k.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}, Data: map[string][]byte{
		naming.KeyCertificate: certificate.Certificate, naming.KeyPrivate: certificate.Key, "tokens.csv": []byte(token + ",admin,admin,system:masters\n"),
		"encryption.yaml": []byte("apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: [{resources: [secrets], providers: [" + provider + "]}]\n"),
	}})
	c := &ControlPlane{kubernetes: k, server: &server{
		name: name, image: os.Getenv("KUBE_APISERVER_IMAGE"), port: port, health: "/readyz",
		args: []string{
			"/usr/local/bin/kube-apiserver",
			fmt.Sprintf("--etcd-servers=https://%s-client.%s.svc:2379", cluster, namespace),
			"--etcd-cafile=" + etcd + "/ca.crt", "--etcd-certfile=" + etcd + "/tls.crt", "--etcd-keyfile=" + etcd + "/tls.key",
			fmt.Sprintf("--secure-port=%d", port), "--tls-cert-file=" + own + "/tls.crt", "--tls-private-key-file=" + own + "/tls.key",
			"--token-auth-file=" + own + "/tokens.csv", "--authorization-mode=RBAC", "--anonymous-auth=true",
			"--service-account-issuer=https://kubernetes.default.svc", "--service-account-key-file=" + own + "/tls.crt",
			"--service-account-signing-key-file=" + own + "/tls.key", "--service-cluster-ip-range=10.97.0.0/16",
			"--endpoint-reconciler-type=none", "--encryption-provider-config=" + own + "/encryption.yaml",
		},
		files: map[string]corev1.VolumeSource{
			own:  {Secret: &corev1.SecretVolumeSource{SecretName: name}},
			etcd: {Secret: &corev1.SecretVolumeSource{SecretName: cluster + "-client-tls"}},
		},
	}}
	c.Config = &rest.Config{
		Host: "https://" + name, BearerToken: token, TLSClientConfig: rest.TLSClientConfig{CAData: authority.Certificate},
		Dial: k.dial(c.server), Timeout: 10 * time.Second, QPS: 100, Burst: 200,
	}
	k.MustCreate(c.server.pod(k.Namespace))
	k.waitServes(c.server)
	return c
}

// Restart starts the kube-apiserver anew, as its owner has to when the authorities of etcd change.
func (c *ControlPlane) Restart() {
	k := c.kubernetes
	k.T.Helper()
	pod := c.server.pod(k.Namespace)
	k.DeleteAndWait(pod, time.Minute)
	k.MustCreate(c.server.pod(k.Namespace))
	k.waitServes(c.server)
}
