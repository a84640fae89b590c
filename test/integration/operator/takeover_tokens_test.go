//go:build integration

package operator

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// prepareKeyHistory changes the password of a user without the role root, which only the key's history remembers.
// The root password is generated as for the cluster chart under Argo CD.
func (s *scene) prepareKeyHistory(string) {
	s.become(rootLogin)
	cluster := s.demo(1, authOn, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth.RootSecret = &v1alpha1.AuthSecret{Name: "chart", Key: "etcd-root-password"}
	})
	cluster.Annotations = map[string]string{"etcd-cluster/generated-secret": "chart"}
	s.create(cluster)
	s.secures("authentication is enabled")
	s.setPassword("app-password", "the second")
	s.takes("app", "the second", true)
	s.secures("the password has changed")
	s.sealed()
}

// checkKeyHistory checks that the signing key is rotated when that user gets the role root, and not before.
func (s *scene) checkKeyHistory(release string) {
	root, err := s.secret("chart")
	if err != nil {
		s.Fatal(err)
	}
	s.takeOver(release, func() { s.secures("authentication is enabled") })
	s.takes("root", string(root.Data["etcd-root-password"]), true)
	rotated := s.newTokenKey()
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth.Users = []v1alpha1.AuthUser{withPassword("admin", "root"), withPassword("app", "root")}
	})
	s.eventually("the signing key is rotated", patience, rotated)
}

// prepareRestoreWithTokens leaves a restore of a cluster with JWTs unconfirmed.
func (s *scene) prepareRestoreWithTokens(string) {
	s.become(rootLogin)
	s.running(1, authOn)
	s.secures("authentication is enabled")
	s.restoreUnconfirmed()
	s.secures("the restored cluster has its users")
}

// checkRestoreWithTokens checks that the rollback keeps the tokens valid, and that the restore's name is remembered.
func (s *scene) checkRestoreWithTokens(release string) {
	s.login = rootLogin
	s.takeOver(release, func() { s.secures("authentication is enabled") })
	token := s.token("app", "the app's")
	s.rollsBack()
	s.secures("the earlier data is back")
	if err := s.putWithToken(token); err != nil {
		s.Errorf("a token from before the rollback: %v", err)
	}
	finished := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "unconfirmed"}}
	s.delete(finished)
	s.gone(finished)
	s.restore("unconfirmed", "seed")
	s.restoreIs("unconfirmed", v1alpha1.RestorePhasePending, "approvedUID")
}
