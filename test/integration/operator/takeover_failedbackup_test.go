//go:build integration

package operator

import (
	"fmt"
	"strings"
	"time"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// prepareFailedBackup lets the first scheduled backup fail, with a recipient whose checksum is invalid. The store has no
// Secret, because the hash of the settings would include its resourceVersion, which a replay changes.
func (s *scene) prepareFailedBackup(string) {
	store := s.store()
	s.create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: identitySecret},
		StringData: map[string]string{task.KeyIdentity: newIdentity()},
	})
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Schedule: "0 0 29 2 *", Encryption: &v1alpha1.BackupEncryption{
			Recipients: []string{"age1" + strings.Repeat("q", 58)}, IdentitySecret: &v1alpha1.SecretName{Name: identitySecret},
		}}
	})
	s.eventually("the backup's Job has used up its retries", failureLimit, func() error {
		if phase := s.expectBackupCount(1)[0].Status.Phase; phase != v1alpha1.BackupPhaseFailed {
			return fmt.Errorf("the backup is %s", phase)
		}
		return nil
	})
	s.says(v1alpha1.ConditionBackedUp, v1alpha1.ReasonBackupFailed)
	s.says(v1alpha1.ConditionDecryptable, v1alpha1.ReasonKeyUnusable)
	s.sealed()
}

// checkFailedBackup checks that the backup is retried once the settings differ from its recorded hash, and not before.
func (s *scene) checkFailedBackup(release string) {
	failed := s.expectBackupCount(1)[0]
	// Every failed backup is retried after an hour, so the schedule may only run with the clock set to the recording's time.
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Suspend = true })
	clock := s.takeOver(release, func() { s.settled() })
	clock.jump(time.Until(failed.CreationTimestamp.Add(time.Minute)))
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Suspend = false })
	s.settled()
	time.Sleep(3 * time.Second) // An operator that computes another hash would start a backup now.
	s.expectBackupCount(1)
	s.says(v1alpha1.ConditionDecryptable, v1alpha1.ReasonKeyUnusable)

	secret := &corev1.Secret{}
	s.get(identitySecret, secret)
	identity, err := age.ParseX25519Identity(string(secret.Data[task.KeyIdentity]))
	if err != nil {
		s.Fatal(err)
	}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Encryption.Recipients = []string{identity.Recipient().String()}
	})
	s.says(v1alpha1.ConditionDecryptable, v1alpha1.ReasonKeyMatches)
	s.expectBackupCount(2)
}

// expectBackupCount waits until the namespace has this many EtcdBackups, and returns them.
func (s *scene) expectBackupCount(want int) []v1alpha1.EtcdBackup {
	s.Helper()
	var backups v1alpha1.EtcdBackupList
	s.eventually(fmt.Sprint("the number of EtcdBackups is ", want), patience, func() error {
		err := env.Client.List(s.Context(), &backups, client.InNamespace(s.namespace))
		if err == nil && len(backups.Items) != want {
			return fmt.Errorf("it is %d", len(backups.Items))
		}
		return err
	})
	return backups.Items
}
