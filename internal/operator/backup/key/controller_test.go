package key_test

import (
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/key"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func TestDecryptable_NamesEachMistakeUntilItIsCorrected(t *testing.T) {
	var keys [3]*age.X25519Identity
	for i := range keys {
		var err error
		if keys[i], err = age.GenerateX25519Identity(); err != nil {
			t.Fatal(err)
		}
	}
	right, wrong := keys[0].String(), keys[1].String()
	cluster := controllertest.Demo()
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Encryption: &v1alpha1.BackupEncryption{
		Recipients: []string{keys[2].Recipient().String(), keys[0].Recipient().String()}, IdentitySecret: &v1alpha1.SecretName{Name: "backup-key"},
	}}
	s := controllertest.NewSituation(t, cluster)
	s.Controller = key.Reconciler{Frame: s.Frame}
	expect := func(want string) {
		t.Helper()
		result, err := s.Reconcile()
		got := s.Condition(v1alpha1.ConditionDecryptable)
		if err != nil || !strings.Contains(got, want) || !strings.Contains(got, "Secret backup-key") || strings.Contains(got, "AGE-SECRET") {
			t.Errorf("got %q, want %q: %v", got, want, err)
		}
		if result.RequeueAfter <= 0 || result.RequeueAfter > 2*time.Minute {
			t.Errorf("the next check is after %s", result.RequeueAfter)
		}
	}
	expect("False KeyUnusable: Backups cannot be restored: Secret backup-key in spec.backup.encryption.identitySecret does not exist")
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "backup-key"}, Data: map[string][]byte{"key.txt": []byte(right)}}
	if err := s.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	expect("has no key identity.txt")
	for content, want := range map[string]string{
		right: "True KeyMatches",
		"\ufeff# created: today\r\n" + wrong + " \r\n" + right + "\r\n": "True KeyMatches",
		wrong:                        "has no private key for spec.backup.encryption.recipients",
		"":                           "has no private key for spec.backup.encryption.recipients",
		keys[0].Recipient().String(): "line 1 of identity.txt",
		strings.ToLower(right):       "line 1 of identity.txt",
		right + "\n" + wrong[:60]:    "line 2 of identity.txt",
		right[:70] + wrong[70:]:      "line 1 of identity.txt",
	} {
		secret.Data = map[string][]byte{"identity.txt": []byte(content)}
		if err := s.Update(t.Context(), secret); err != nil {
			t.Fatal(err)
		}
		expect(want)
	}
	both := cluster.Spec.Backup.Encryption
	for unset, encryption := range map[string]*v1alpha1.BackupEncryption{
		"identitySecret": {Recipients: both.Recipients}, "recipients": {IdentitySecret: both.IdentitySecret},
	} {
		cluster = s.Cluster()
		cluster.Spec.Backup.Encryption = encryption
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Reconcile(); err != nil || s.Condition(v1alpha1.ConditionDecryptable) != "" {
			t.Errorf("without %s, got %q: %v", unset, s.Condition(v1alpha1.ConditionDecryptable), err)
		}
	}
}
