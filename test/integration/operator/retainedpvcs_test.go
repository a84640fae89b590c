//go:build integration

package operator

import (
	"testing"
	"time"

	"filippo.io/age"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func retainsPVCs(spec *v1alpha1.EtcdClusterSpec) {
	spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionRetain
}

func TestRecreation_WithBootstrapWaitsBesideItsPVCs(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1, retainsPVCs)
	s.sealed()
	s.put("key", "backed up")
	s.backup("good", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("good", "Completed", "Complete", metav1.ConditionTrue)
	s.put("key", "on the PVC")
	bootstrap := func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "good"}}
	}

	s.recreate(retainsPVCs, bootstrap)
	s.awaitsDecision(v1alpha1.ReasonDataVolumesExist, "remove spec.bootstrap", "another name", "delete pvc data-demo-0-0")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Bootstrap = nil })
	s.settled()
	s.holds("key", "on the PVC")

	s.recreate(retainsPVCs, bootstrap, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, InitialData: v1alpha1.InitialDataLatest}
	})
	s.awaitsDecision(v1alpha1.ReasonDataVolumesExist, "remove spec.bootstrap", "initialData to Empty")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Bootstrap = nil })
	s.settled()
	s.holds("key", "on the PVC")

	s.recreate(retainsPVCs, bootstrap)
	s.awaitsDecision(v1alpha1.ReasonDataVolumesExist)
	s.delete(s.claimOf("demo-0"))
	s.restoreIs("demo-bootstrap", "Completed")
	s.holds("key", "backed up")

	// Nothing but the status shows any longer that the cluster continues an earlier one.
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Bootstrap = nil })
	s.settled()
	s.restore("from-git", "not-yet-taken")
	s.restoreIs("from-git", v1alpha1.RestorePhasePending, "continues an earlier cluster")
	s.backup("not-yet-taken", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("not-yet-taken", "Completed", "Complete", metav1.ConditionTrue)
	s.restoreIs("from-git", v1alpha1.RestorePhasePending, "continues an earlier cluster")
}

func TestRecreation_WithoutEncryptionStoresNothingUntilThatIsStated(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	s.create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "identity"},
		StringData: map[string]string{task.KeyIdentity: identity.String()},
	})
	store := s.store()
	encryption := func(recipients ...string) func(*v1alpha1.EtcdClusterSpec) {
		return func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Backup.Encryption = &v1alpha1.BackupEncryption{
				Recipients: append([]string{}, recipients...), IdentitySecret: &v1alpha1.SecretName{Name: "identity"},
			}
		}
	}
	backups := func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} }
	s.running(1, retainsPVCs, backups, encryption(identity.Recipient().String()))
	s.sealed()
	s.put("key", "secret")
	s.backup("encrypted")
	s.becomes("encrypted", "Completed", "Complete", metav1.ConditionTrue)

	s.recreate(retainsPVCs, backups, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Continuous = &v1alpha1.ContinuousBackup{} })
	s.availableWith(1)
	s.holds("key", "secret")
	s.backup("plain")
	for range 2 {
		s.becomes("plain", "Pending", "Complete", metav1.ConditionFalse, "encryption: {recipients: []}")
		s.says("Archived", v1alpha1.ReasonArchiverNotReady, "spec.backup.encryption is unset")
		if err := env.Client.Get(t.Context(), s.key("demo-archiver"), &appsv1.Deployment{}); !apierrors.IsNotFound(err) {
			t.Fatalf("an archiver runs without encryption: %v", err)
		}
		time.Sleep(2 * time.Second)
	}
	// The safety backup gets the encryption of the restored one, so a restore does not wait for it.
	s.kubectlEtcd("restore", "demo", "--backup", "encrypted", "--name", "undo", "--wait")
	if safety := s.becomes("undo-safety", "Completed", "Complete", metav1.ConditionTrue); safety.Status.Encryption == nil {
		t.Error("the safety backup is not encrypted")
	}
	s.change(encryption())
	s.becomes("plain", "Completed", "Complete", metav1.ConditionTrue)
	s.keepsUp()
}
