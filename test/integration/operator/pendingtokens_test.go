//go:build integration

package operator

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func noWindow(spec *v1alpha1.EtcdClusterSpec) { spec.Maintenance.Window = nil }

func TestClosedWindow_AuthReadyAnnouncesTheRevocation(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(appLogin)
	s.operate()
	s.running(1, chartSecurity, closedWindow)
	s.secures("authentication is enabled")
	s.sealed()
	earlier, rotated := s.token(rootLogin.user, rootLogin.password), s.newTokenKey()

	s.setPassword("root-password", "the second")
	s.says("AuthReady", "AuthEnabled", "Earlier tokens", "-01-01")
	if err := s.listUsersWithToken(earlier); err != nil {
		t.Errorf("the earlier token, while the window is closed: %v", err)
	}

	s.change(noWindow)
	s.eventually("the signing key is rotated", patience, rotated)
	s.secures("the member has restarted")
	if err := s.listUsersWithToken(earlier); !errors.Is(err, rpctypes.ErrInvalidAuthToken) {
		t.Errorf("the earlier token, after the restart: %v", err)
	}
	if ready := meta.FindStatusCondition(s.cluster().Status.Conditions, "AuthReady"); strings.Contains(ready.Message, "tokens") {
		t.Errorf("AuthReady still says: %s", ready.Message)
	}
}

// Outside a rolling update, every pod starts with a template that names the lost key.
func TestLostTokenKey_MembersStartInAClosedWindow(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	store := s.store()
	s.running(1, chartSecurity, closedWindow)
	s.secures("authentication is enabled")
	s.sealed()
	s.put("key", "in the backup")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("seed", "Completed", "Complete", metav1.ConditionTrue)

	s.deleteSecret("demo-token-key")
	s.change(size(3))
	s.availableWith(3)

	s.deleteSecret("demo-token-key")
	s.restore("undo", "seed", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	s.restoreIs("undo", v1alpha1.RestorePhaseCompleted)
	s.availableWith(3)
	s.holds("key", "in the backup")

	s.change(noWindow)
	s.eventually("only the new key is left", longPatience, func() error {
		if secret, err := s.secret("demo-token-key"); err != nil || len(secret.Data) != 1 {
			return errors.Join(err, fmt.Errorf("the Secret has %d keys", len(secret.Data)))
		}
		return s.hasOneTokenKey()
	})
}

func TestSurvivor_GrowsWhileTheTokensChange(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(appLogin)
	s.spread(3, chartSecurity)
	s.secures("authentication is enabled")
	w, _, lost, _ := s.loseMajority(env.RemoveNode)
	s.forget(lost)
	rotated := s.newTokenKey()
	s.change(tokens(v1alpha1.AuthTokens{KeyVersion: 1}))
	s.restore("recover", "", fromSurvivor)
	s.eventually("the cluster has three members with the new key", walkPatience, func() error {
		return errors.Join(rotated(), s.isAuthOn())
	})
	w.finish()
}
