//go:build integration

package operator

import (
	"errors"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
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

// Both clusters come from one manifest, so their revisions of users and roles are equal.
func TestRestore_OfAnotherClusterGetsThePasswordsOfTheSecrets(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	store := s.store()
	s.running(1, chartSecurity)
	s.secures("authentication is enabled")
	s.backup("production", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("production", "Completed", "Complete", metav1.ConditionTrue)
	production := s.cluster()
	s.delete(production)
	s.nothingOf(production)

	s.setPassword("app-password", "staging's")
	s.running(1, chartSecurity)
	s.secures("authentication is enabled")
	if staging := s.cluster().Status.Auth.Revision; staging != production.Status.Auth.Revision {
		t.Fatalf("the revisions %d and %d differ, so this test shows nothing", staging, production.Status.Auth.Revision)
	}
	token := s.token("app", "staging's")
	s.restore("refresh", "production", skipSafety)
	s.restoreIs("refresh", "Completed")
	s.takes("app", "staging's", true)
	s.takes("app", "the app's", false)
	if err := s.putWithToken(token); !errors.Is(err, rpctypes.ErrAuthOldRevision) {
		t.Errorf("a token from before the restore: %v", err)
	}
}

func TestRestore_GivesNoPasswordToACertificateUser(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	store := s.store()
	s.running(1, secured, authOn)
	s.secures("authentication is enabled")
	s.takes("app", "the app's", true)
	s.backup("earlier", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("earlier", "Completed", "Complete", metav1.ConditionTrue)

	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Users[1].PasswordSecret = nil })
	s.takes("app", "the app's", false)
	s.secures("authentication is enabled")
	s.restore("back", "earlier", skipSafety)
	s.restoreIs("back", "Completed")
	s.secures("authentication is enabled")
	s.takes("app", "the app's", false)
}

// nothingOf waits until a deleted cluster and its PVCs are gone.
func (s *scene) nothingOf(cluster *v1alpha1.EtcdCluster) {
	s.Helper()
	s.gone(cluster.DeepCopy())
	for _, pvc := range s.claims() {
		s.gone(&pvc)
	}
}

func skipSafety(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip }

func TestRestore_KeepsAuthenticationThatWasEnabledWithoutTheOperator(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1, byDefault, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.put("key", "private")
	root := s.byCertificate("demo-operator-tls")
	_, added := root.UserAddWithOptions(t.Context(), "root", "", &clientv3.UserAddOptions{NoPassword: true})
	_, granted := root.UserGrantRole(t.Context(), "root", "root")
	_, enabled := root.AuthEnable(t.Context())
	if err := errors.Join(added, granted, enabled); err != nil {
		t.Fatal(err)
	}
	s.backup("own")
	s.becomes("own", "Completed", "Complete", metav1.ConditionTrue)
	s.restore("undo", "own", skipSafety)
	s.restoreIs("undo", "Completed", "1 key")
	if _, err := s.byCertificate("demo-client-tls").Get(t.Context(), "key"); !errors.Is(err, rpctypes.ErrPermissionDenied) {
		t.Errorf("a read with a certificate that has no user: %v", err)
	}
}

func TestSurvivor_KeepsTokensAndLeases(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.spread(3, chartSecurity)
	s.secures("authentication is enabled")
	token := s.token("app", "the app's")
	s.putLeased("lock", 3600)
	_, _, lost, _ := s.loseMajority(env.RemoveNode)
	s.forget(lost)
	s.restore("recover", "", fromSurvivor)
	if restore := s.restoreIs("recover", "Completed"); restore.Status.LeasesExpiredAt != nil {
		t.Errorf("leases expired at %v", restore.Status.LeasesExpiredAt)
	}
	s.eventually("the cluster has its members and users", longPatience, s.isAuthOn)
	s.holds("lock", "holder")
	if err := s.putWithToken(token); err != nil {
		t.Errorf("a token from before the recovery: %v", err)
	}
}
