//go:build integration

package operator

import (
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// undeletedKeys are the keys of the objects that the recorded undelete has restored.
var undeletedKeys = []string{"/registry/namespaces/shop", "/registry/configmaps/shop/settings", "/registry/secrets/shop/password"}

// prepareUndelete restores a namespace that was deleted through a kube-apiserver. The EtcdRestore can still be rolled back.
func (s *scene) prepareUndelete(string) {
	store := s.store()
	endpoint := s.running(1, continuous(store)).Status.Endpoints[1]
	s.sealed()
	s.keepsUp()
	// The kube-apiserver stops with the subtest.
	s.Run("kube-apiserver", func(t *testing.T) { createAndDeleteShop(t, env.APIServer(t, endpoint, "6445")) })
	s.restore("undelete", "", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Keys = &v1alpha1.KeyRestoreSpec{Object: &v1alpha1.KubernetesObject{Kind: "Namespace", Name: "shop"}}
	})
	s.restoreIs("undelete", "Completed", "3 created")
	from, cluster := s.archiveOf(store)
	s.archived(from, cluster, s.revision())
	s.settled()
}

// createAndDeleteShop sends the requests of a user, and then the requests of the namespace controller.
func createAndDeleteShop(t *testing.T, api kubernetes.Interface) {
	t.Helper()
	ctx, core := t.Context(), api.CoreV1()
	_, errNamespace := core.Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}}, metav1.CreateOptions{})
	_, errSettings := core.ConfigMaps("shop").Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "settings"}}, metav1.CreateOptions{})
	_, errPassword := core.Secrets("shop").Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "password"}}, metav1.CreateOptions{})
	err := errors.Join(errNamespace, errSettings, errPassword,
		core.Namespaces().Delete(ctx, "shop", metav1.DeleteOptions{}),
		core.ConfigMaps("shop").Delete(ctx, "settings", metav1.DeleteOptions{}),
		core.Secrets("shop").Delete(ctx, "password", metav1.DeleteOptions{}))
	terminating, errGet := core.Namespaces().Get(ctx, "shop", metav1.GetOptions{})
	if err := errors.Join(err, errGet); err != nil {
		t.Fatal(err)
	}
	terminating.Spec.Finalizers = nil
	if _, err := core.Namespaces().Finalize(ctx, terminating, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
}

// checkUndelete rolls back the undelete of the release, which removes its objects and no others.
func (s *scene) checkUndelete(release string) {
	s.takeOver(release, func() { s.keepsUp() })
	connection := s.connect()
	mustExist := func(keys ...string) {
		for _, key := range keys {
			if found, err := connection.Get(s.Context(), key); err != nil {
				s.Fatal(err)
			} else if found.Count != 1 {
				guarantee.Violated(s, "%s is missing", key)
			}
		}
	}
	mustExist(undeletedKeys...)
	s.changeRestore("undelete", v1alpha1.CompleteByRollBack)
	s.restoreIs("undelete", "RolledBack")
	for _, key := range undeletedKeys {
		s.lacks(key)
	}
	mustExist("/registry/namespaces/kube-system")
}

// terminatingKey is the key of the object whose deletion the recorded undelete has canceled.
const terminatingKey = "/registry/configmaps/default/held"

// prepareCanceledDeletion restores an object that is still terminating, which writes an undo record of format 2.
func (s *scene) prepareCanceledDeletion(string) {
	endpoint := s.running(1, continuous(s.store())).Status.Endpoints[1]
	s.sealed()
	s.keepsUp()
	s.Run("kube-apiserver", func(t *testing.T) {
		configMaps := env.APIServer(t, endpoint, "6445").CoreV1().ConfigMaps("default")
		held := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "held", Finalizers: []string{"example.com/hold"}}}
		s.eventually("the ConfigMap is created", patience, func() error {
			_, err := configMaps.Create(t.Context(), held, metav1.CreateOptions{})
			return err
		})
		if err := configMaps.Delete(t.Context(), held.Name, metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
	})
	s.restore("undelete", "", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Keys = &v1alpha1.KeyRestoreSpec{Object: &v1alpha1.KubernetesObject{Kind: "ConfigMap", Name: "held"}}
	})
	s.restoreIs("undelete", "Completed", "1 overwritten")
	s.settled()
}

// checkCanceledDeletion rolls that undelete back. The record says that the object must not become terminating again.
func (s *scene) checkCanceledDeletion(release string) {
	s.takeOver(release, func() {})
	before, err := s.connect().Get(s.Context(), terminatingKey)
	if err != nil || before.Count != 1 {
		s.Fatalf("reading %s: %v, %v", terminatingKey, before, err)
	}
	s.changeRestore("undelete", v1alpha1.CompleteByRollBack)
	s.restoreIs("undelete", "RolledBack")
	s.holds(terminatingKey, string(before.Kvs[0].Value))
}
