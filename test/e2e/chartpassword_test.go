//go:build e2e

package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// chartPasswords returns the passwords in the two Secrets of the release shop.
func chartPasswords(k *live.Kubernetes) (found []string) {
	for name, key := range map[string]string{"shop-etcd": "etcd-root-password", "shop-etcd-root": "password"} {
		secret := &corev1.Secret{}
		_ = k.Get(context.Background(), objectKey(k.Namespace, name), secret) // A missing Secret has no password.
		found = append(found, string(secret.Data[key]))
	}
	return found
}

var _ = It("A release recovers when its lost root password is supplied", localOnly, Label("helm"), long, func() {
	k := live.Connect(GinkgoTB())
	run := func(command string) { k.Shell(command + " --namespace " + k.Namespace) }
	const install = "helm install shop ../../charts/etcd-cluster --set replicaCount=1,persistence.size=1Gi"
	run(install + ",auth.rbac.rootPassword=first")
	k.WaitSettled("shop-etcd", patience)
	etcdctlAsRoot(k, "shop-etcd", "http", "first", "put", "key", "value")

	run("helm uninstall shop")
	Eventually(func() map[string]corev1.Pod { return k.Pods("shop-etcd") }, patience, "1s").Should(BeEmpty())
	run("kubectl delete secret shop-etcd-root shop-etcd-operator-auth")
	run(install)
	k.WaitCondition("shop-etcd", "AuthReady", "LoginRefused", patience)

	run(`kubectl patch secret shop-etcd-root --patch '{"stringData":{"password":"first"}}'`)
	Eventually(chartPasswords, patience, "1s").WithArguments(k).Should(HaveEach("first"))
	Expect(etcdctlAsRoot(k, "shop-etcd", "http", "first", "get", "key")).To(ContainSubstring("value"))
	k.WaitSettled("shop-etcd", patience)
	Consistently(chartPasswords, "5s", "1s").WithArguments(k).Should(HaveEach("first"))
})
