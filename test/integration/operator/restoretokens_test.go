//go:build integration

package operator

import (
	"errors"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Some clients, such as Patroni 3.0, never log in again after etcd has rejected their JWT as outdated.
func TestRestore_RevokesJWTsOnlyAfterAChangeOfUsers(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	store := s.store()
	s.running(1, authOn, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.secures("authentication is enabled")
	s.sealed()
	s.put("key", "value") // A rollback raises nothing in a database that was never written to.
	s.backup("good")
	s.becomes("good", "Completed", "Complete", metav1.ConditionTrue)
	token := s.token("app", "the app's")
	expect := func(restore string, phase v1alpha1.RestorePhase, want error) {
		t.Helper()
		s.restoreIs(restore, phase)
		s.secures("the cluster has its users")
		if err := s.putWithToken(token); !errors.Is(err, want) {
			t.Errorf("restore %s is %s: got %v, want %v", restore, phase, err, want)
		}
	}
	manual := func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion, spec.SafetyBackup = v1alpha1.CompleteManually, v1alpha1.SafetySkip
	}

	s.restore("unchanged", "good", manual)
	expect("unchanged", "Restored", nil)
	s.changeRestore("unchanged", v1alpha1.CompleteByRollBack)
	expect("unchanged", "RolledBack", nil)

	// The restore starts before the cluster's status can show this change.
	root, err := s.as(rootLogin.user, rootLogin.password)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := root.UserChangePassword(t.Context(), "app", "the app's"); err != nil {
		t.Fatal(err)
	}
	s.restore("changed", "good", manual)
	expect("changed", "Restored", rpctypes.ErrAuthOldRevision)
	token = s.token("app", "the app's")
	s.changeRestore("changed", v1alpha1.CompleteByRollBack)
	expect("changed", "RolledBack", rpctypes.ErrAuthOldRevision)
}
