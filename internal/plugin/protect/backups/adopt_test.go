package backups

import (
	"slices"
	"testing"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestAdopt_DerivesRecipientsFromTheIdentity(t *testing.T) {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	k := plugintest.ClientWith(t, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "key"}, Data: map[string][]byte{"identity.txt": []byte("# created\n" + key.String() + "\n")},
	})
	_, err = run(t, k, "backups adopt a/b/c/d --name last --identity-secret key --store "+plugintest.SavedAs(t, "s3: {bucket: b}", false))
	backup := &v1alpha1.EtcdBackup{}
	if err != nil || k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "last"}, backup) != nil {
		t.Fatal("no EtcdBackup was created:", err)
	}
	if got := backup.Spec.Encryption.Recipients; !slices.Equal(got, []string{key.Recipient().String()}) {
		t.Errorf("got the recipients %v", got)
	}
}

func TestAdopt_ReplacesOnlyAFailedAdoption(t *testing.T) {
	for name, test := range map[string]struct {
		spec     v1alpha1.EtcdBackupSpec
		phase    v1alpha1.BackupPhase
		replaced bool
	}{
		"failed adoption":         {v1alpha1.EtcdBackupSpec{Path: "a/b/c/typo"}, "Failed", true},
		"running adoption":        {v1alpha1.EtcdBackupSpec{Path: "a/b/c/other"}, "Running", false},
		"adoption that owns data": {v1alpha1.EtcdBackupSpec{Path: "a/b/c/other", DeletionPolicy: v1alpha1.BackupDelete}, "Failed", false},
		"failed regular backup":   {v1alpha1.EtcdBackupSpec{}, "Failed", false},
	} {
		backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "last"}, Spec: test.spec}
		backup.Status.Phase = test.phase
		k := plugintest.ClientWith(t, backup)
		_, err := run(t, k, "backups adopt a/b/c/d --name last --store "+plugintest.SavedAs(t, "s3: {bucket: b}", false))
		if k.Get(t.Context(), client.ObjectKeyFromObject(backup), backup) != nil || (err == nil) != test.replaced || (backup.Spec.Path == "a/b/c/d") != test.replaced {
			t.Errorf("%s: got the path %q and %v, want replaced: %t", name, backup.Spec.Path, err, test.replaced)
		}
	}
}

func TestAdopt_RefersToAFileOrToABackup(t *testing.T) {
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Name: "old"}}
	if standFor(backup, "old/a.db", "", "3.5.21"); backup.Spec.Snapshot.File != "old/a.db" || backup.Spec.ClusterRef.Name != "old" || backup.Spec.Path != "" {
		t.Errorf("of a file it is %+v", backup.Spec)
	}
	backup.Spec.Snapshot = nil
	if standFor(backup, "default/demo/1b4e/last", "", ""); backup.Spec.Snapshot != nil || backup.Spec.ClusterRef.Name != "demo" || backup.Spec.Path != "default/demo/1b4e/last" {
		t.Errorf("of a backup it is %+v", backup.Spec)
	}
}
