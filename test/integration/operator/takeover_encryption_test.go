//go:build integration

package operator

import (
	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func omitsEncryption(spec *v1alpha1.EtcdClusterSpec) {
	spec.Backup = &v1alpha1.BackupSpec{Store: storeOfRecordings}
}

// prepareRetainedEncryption deletes an EtcdCluster that encrypts its backups, and retains its PVC.
func (s *scene) prepareRetainedEncryption(release string) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		s.Fatal(err)
	}
	s.create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: identitySecret},
		StringData: map[string]string{task.KeyIdentity: identity.String()},
	})
	store := s.store()
	s.running(1, retainPVCs, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Encryption: &v1alpha1.BackupEncryption{
			Recipients:     []string{identity.Recipient().String()},
			IdentitySecret: &v1alpha1.SecretName{Name: identitySecret},
		}}
	})
	s.sealed()
	s.put("written/then", "by "+release)
	cluster := s.cluster()
	pod := s.pods()["demo-0-0"]
	s.delete(cluster)
	s.gone(cluster)
	s.gone(pod)
}

// checkRetainedEncryption recreates the cluster without spec.backup.encryption. Only the PVC's record shows that the
// backups were encrypted.
func (s *scene) checkRetainedEncryption(release string) {
	s.upgradeOperator()
	s.create(s.demo(1, retainPVCs, omitsEncryption))
	s.availableWith(1)
	s.holds("written/then", "by "+release)
	s.expectBackupWaitsForEncryption()
}

// prepareOmittedEncryption recreates that cluster without spec.backup.encryption.
func (s *scene) prepareOmittedEncryption(release string) {
	s.prepareRetainedEncryption(release)
	s.create(s.demo(1, retainPVCs, omitsEncryption))
	s.availableWith(1)
	s.sealed()
}

// checkOmittedEncryption removes the PVC's record, so that only the status shows that the backups were encrypted.
func (s *scene) checkOmittedEncryption(release string) {
	s.patch(s.claimOf("demo-0"), `{"metadata":{"annotations":{"`+naming.AnnotationRecord+`":null}}}`)
	s.takeOver(release, func() {})
	s.expectBackupWaitsForEncryption()
}

// expectBackupWaitsForEncryption checks that a backup only starts once the spec allows unencrypted backups.
func (s *scene) expectBackupWaitsForEncryption() {
	s.Helper()
	s.backup("plain", func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	s.becomes("plain", "Pending", "Complete", metav1.ConditionFalse, "spec.backup.encryption is unset")
	s.patch(s.cluster(), `{"spec":{"backup":{"encryption":{"recipients":[]}}}}`)
	s.becomes("plain", "Completed", "Complete", metav1.ConditionTrue)
}
