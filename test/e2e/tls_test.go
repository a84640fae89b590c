//go:build e2e

package e2e

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func modesOfTLS(client v1alpha1.ClientTLSMode, peer v1alpha1.PeerTLSMode) func(*v1alpha1.EtcdClusterSpec) {
	return func(s *v1alpha1.EtcdClusterSpec) { s.Security.TLS.Client.Mode, s.Security.TLS.Peer.Mode = client, peer }
}

// atOnce gives clients no time to follow a change of authorities: they follow at once.
func atOnce(spec *v1alpha1.EtcdClusterSpec) {
	spec.Security.TLS.Certificates.Overlap = &metav1.Duration{}
}

var _ = Describe("A cluster in use", Label("tls"), func() {
	// Members talk TLS to each other from then on, and clients that have changed meanwhile to them.
	It("turns TLS on", localOnly, sweep, long, func() {
		l := beginLife(3, modesOfTLS(v1alpha1.ClientTLSDisabled, v1alpha1.PeerTLSDisabled))
		l.Change("demo", modesOfTLS(v1alpha1.ClientTLSPermissive, v1alpha1.PeerTLSRequired))
		GinkgoWriter.Printf("while it was turned on: %s\n", l.finish(3))
		l.Change("demo", modesOfTLS(v1alpha1.ClientTLSRequired, v1alpha1.PeerTLSRequired))
		l.WaitSettled("demo", 4*patience)
		_, err := l.Exec(context.Background(), "demo-0-0", "/usr/local/bin/etcdctl", "--endpoints=http://demo-client."+l.Namespace+".svc:2379", "--command-timeout=3s", "get", "x")
		Expect(err).To(HaveOccurred(), "a client without TLS is still served")
		l.Put("demo", "demo-1-0", "key", "value")
		l.WantValue("demo", "demo-0-0", "key", "value")
	})
})

// authoritiesAreOthers waits until nobody trusts the earlier authorities any more of those Secrets.
func (l *life) authoritiesAreOthers(before map[string]string, changed ...string) {
	GinkgoHelper()
	leaves := map[string]string{"demo-client-ca": "demo-server-tls", "demo-peer-ca": "demo-peer-tls"}
	l.Eventually("members trust only the new authorities", 4*patience, func(ctx context.Context) error {
		for _, secret := range changed {
			var members, authority corev1.Secret
			if err := l.Get(ctx, objectKey(l.Namespace, secret), &authority); err != nil {
				return err
			}
			if err := l.Get(ctx, objectKey(l.Namespace, leaves[secret]), &members); err != nil {
				return err
			}
			if now := string(authority.Data[naming.KeyCertificate]); now == before[secret] || string(members.Data[naming.KeyAuthority]) != now {
				return fmt.Errorf("%s is not there yet", secret)
			}
		}
		return nil
	})
}

// authorities are the certificates of the authorities, by Secret.
func (l *life) authorities() map[string]string {
	GinkgoHelper()
	found := map[string]string{}
	for _, name := range []string{"demo-client-ca", "demo-peer-ca"} {
		var secret corev1.Secret
		Expect(l.Get(context.Background(), objectKey(l.Namespace, name), &secret)).To(Succeed())
		found[name] = string(secret.Data[naming.KeyCertificate])
	}
	return found
}
