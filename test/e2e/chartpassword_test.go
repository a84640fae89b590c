//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// chartPasswords returns the passwords in the two Secrets of the release shop.
func chartPasswords(k *live.Kubernetes) (found []string) {
	for name, key := range map[string]string{"shop-etcd": "etcd-root-password", "shop-etcd-root": "password"} {
		secret := &corev1.Secret{}
		_ = k.Get(context.Background(), objectKey(k.Namespace, name), secret) // A missing Secret has no password.
		found = append(found, cmp.Or(string(secret.Data["from-values"]), string(secret.Data[key])))
	}
	return found
}

var _ = DescribeTable("No retired root password returns", localOnly, Label("helm"), func(binary string) {
	k := live.Connect(GinkgoTB())
	if _, err := k.TryShell(binary + " version"); err != nil {
		Skip("needs Helm 3, which hack/test-e2e.sh installs where there is micromamba")
	}
	const upgrade = "upgrade --install shop ../../charts/etcd-cluster --set replicaCount=1,persistence.size=1Gi"
	helm := func(arguments string) { k.Shell(fmt.Sprintf("%s %s --namespace %s", binary, arguments, k.Namespace)) }
	change := func(password string) {
		k.Shell(fmt.Sprintf(`kubectl patch secret shop-etcd-root --patch '{"stringData":{"password":%q}}' --namespace %s`, password, k.Namespace))
	}
	has := func(password string) {
		GinkgoHelper()
		Eventually(chartPasswords, patience, "1s").WithArguments(k).Should(HaveEach(password))
		etcdctlAsRoot(k, "shop-etcd", "http", password, "get", "key")
		k.WaitSettled("shop-etcd", patience)
		Consistently(chartPasswords, "5s", "1s").WithArguments(k).Should(HaveEach(password))
	}
	helm(upgrade)
	k.WaitSettled("shop-etcd", patience)
	generated := chartPasswords(k)[0]

	By("rolling back a password from the values")
	helm(upgrade + ",auth.rbac.rootPassword=bad")
	has("bad")
	helm("rollback shop 1")
	has(generated)

	By("rolling back after a change of the password")
	change("second")
	has("second")
	helm("rollback shop 1")
	has("second")
	helm(upgrade + ",auth.rbac.rootPassword=bad")
	has("bad")
	helm("rollback shop 1")
	has("second")

	By("installing again without the password from the values")
	helm(upgrade + ",auth.rbac.rootPassword=third")
	has("third")
	uninstall := func() {
		helm("uninstall shop")
		Eventually(func() map[string]corev1.Pod { return k.Pods("shop-etcd") }, patience, "1s").Should(BeEmpty())
	}
	uninstall()
	helm(upgrade)
	has("third")

	By("supplying the password after the Secrets were lost")
	uninstall()
	k.Shell("kubectl delete secret shop-etcd-root shop-etcd-operator-auth --namespace " + k.Namespace)
	helm(upgrade)
	k.WaitCondition("shop-etcd", "AuthReady", "LoginRefused", patience)
	change("third")
	has("third")
},
	Entry("with Helm 4", long, "helm"),
	Entry("with Helm 3", sweep, helm3),
)

var _ = It("No retired root password returns in a release that uses the operator's Secret", localOnly, Label("helm"), long, func() {
	k := live.Connect(GinkgoTB())
	// The chart of earlier releases named no Secret.
	cluster := k.Cluster("shop-etcd", 1)
	cluster.Spec.Services.Client.Name, cluster.Spec.Security.Auth.Mode = "shop-etcd", v1alpha1.AuthEnabled
	cluster.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
	k.MustCreate(cluster)
	k.WaitSettled("shop-etcd", patience)
	generated := strings.Join(chartPasswords(k), "")
	const upgrade = "helm upgrade --install shop ../../charts/etcd-cluster --take-ownership --set replicaCount=1,persistence.size=1Gi"
	for _, step := range [][2]string{{upgrade, generated}, {upgrade + ",auth.rbac.rootPassword=bad", "bad"}, {"helm rollback shop 1", generated}} {
		k.Shell(step[0] + " --force-conflicts --namespace " + k.Namespace)
		etcdctlAsRoot(k, "shop-etcd", "http", step[1], "get", "key")
		k.WaitSettled("shop-etcd", patience)
	}
	Consistently(chartPasswords, "5s", "1s").WithArguments(k).Should(ConsistOf(generated, ""))
})
