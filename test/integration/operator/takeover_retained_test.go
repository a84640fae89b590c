//go:build integration

package operator

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// savedCertificate is the Secret in which an application keeps its certificate while the EtcdCluster is deleted.
const savedCertificate = "saved-client-tls"

func retainPVCs(spec *v1alpha1.EtcdClusterSpec) {
	spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionRetain
}

// prepareRetained deletes an EtcdCluster, which leaves its PVC, CAs, passwords and signing key.
func (s *scene) prepareRetained(release string) {
	s.become(rootLogin)
	s.running(1, longLivedTLS, authOn, retainPVCs)
	s.secures("authentication is enabled")
	s.sealed()
	s.put("written/then", "by "+release)
	for _, name := range []string{"demo-client-ca", "demo-peer-ca", "demo-token-key"} {
		s.retained(name)
	}
	issued := &corev1.Secret{}
	s.get("demo-client-tls", issued)
	s.create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: savedCertificate}, Data: issued.Data})
	pod := s.pods()["demo-0-0"]
	s.delete(s.cluster())
	s.gone(pod)
	s.gone(issued)
}

// checkRetained recreates the cluster, and reads its data with the certificate that the release issued.
func (s *scene) checkRetained(release string) {
	s.login, s.certificate = rootLogin, savedCertificate
	s.upgradeOperator()
	s.running(1, longLivedTLS, authOn, retainPVCs)
	s.holds("written/then", "by "+release)
	want := int64(318)
	if release == "d875e75f" {
		want = 819
	}
	if quota := s.cluster().Status.Maintenance.Quota; quota.Value()>>20 != want {
		s.Errorf("the quota is %s, and was %d MiB", quota, want)
	}
}
