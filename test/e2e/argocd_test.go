//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"filippo.io/age"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// gitOps is the Application from docs/gitops.md with its Git repository.
type gitOps struct {
	*live.Kubernetes
	// argo has the namespace of Argo CD.
	argo                   *live.Kubernetes
	directory, application string
	// manifests and restore are the manual's.
	manifests, restore string
}

// edited replaces pairs of texts, each of which must exist.
func edited(text string, pairs ...string) string {
	GinkgoHelper()
	for i := 0; i < len(pairs); i += 2 {
		Expect(text).To(ContainSubstring(pairs[i]))
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

func startGitOps() *gitOps {
	GinkgoHelper()
	page, err := os.ReadFile("../../docs/gitops.md")
	Expect(err).NotTo(HaveOccurred())
	blocks := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(page), 4)
	Expect(blocks).To(HaveLen(4))
	g := &gitOps{
		Kubernetes: live.Connect(GinkgoTB()), argo: live.Connect(GinkgoTB()).AsClusterAdmin(),
		directory: GinkgoT().TempDir(), manifests: blocks[2][1], restore: blocks[3][1],
	}
	g.application = edited(blocks[1][1], "  namespace: argocd\n", "", "https://git.example.com/shop.git", "file://"+g.directory, "namespace: shop", "namespace: "+g.Namespace)
	// Without Argo CD, the finalizer would keep the namespace.
	DeferCleanup(func() { _, _ = g.argo.TryShell(g.onApplication(removeFinalizers)) })
	g.argo.StartArgoCD(g.Namespace, blocks[0][1], 18000+10*GinkgoParallelProcess())
	g.git("init --initial-branch main")
	return g
}

const removeFinalizers = `patch --type merge --patch '{"metadata":{"finalizers":null}}'`

func (g *gitOps) onApplication(command string) string {
	return fmt.Sprintf("kubectl %s applications.argoproj.io/shop --namespace %s", command, g.argo.Namespace)
}

func (g *gitOps) git(arguments string) string {
	GinkgoHelper()
	return strings.TrimSpace(g.Shell("git -C " + g.directory + " -c user.name=test -c user.email=test@example.com " + arguments))
}

func (g *gitOps) commit(file, content string) {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(g.directory, file), []byte(content), 0o600)).To(Succeed())
	g.git("add --all")
	g.git("commit --message change")
}

// await notifies Argo CD of the latest commit, as a webhook does, and waits until its sync has ended or is retried.
func (g *gitOps) await(outcome string) {
	GinkgoHelper()
	g.argo.Shell(fmt.Sprintf("kubectl annotate applications.argoproj.io/shop --namespace %s --overwrite argocd.argoproj.io/refresh=normal", g.argo.Namespace))
	const state = `get --output 'jsonpath={.status.operationState.syncResult.revision} {.status.operationState.phase} {.status.operationState.message} {.status.conditions}'`
	// A recovery waits until the earlier cluster has been silent for 75 seconds.
	Eventually(func() string { return g.argo.Shell(g.onApplication(state)) }, 2*patience, "1s").Should(MatchRegexp("(?s)^" + g.git("rev-parse HEAD") + " " + outcome))
}

// read returns a field of an object in the application's namespace, or the error.
func (g *gitOps) read(object, field string) string {
	output, _ := g.TryShell(fmt.Sprintf("kubectl get %s --namespace %s --output 'jsonpath=%s'", object, g.Namespace, field))
	return output
}

// stays checks for a while that these objects are not being deleted.
func (g *gitOps) stays(objects string) {
	GinkgoHelper()
	Consistently(func() string { return g.read(objects, "{..deletionTimestamp}") }, "10s", "2s").Should(BeEmpty())
}

// allowDeletion runs the manual's command.
func (g *gitOps) allowDeletion(cluster string) {
	GinkgoHelper()
	g.Shell(fmt.Sprintf(`kubectl patch etcdcluster %s --namespace %s --field-manager etcd-admin --type merge --patch '{"spec":{"deletionProtection":"Disabled"}}'`, cluster, g.Namespace))
}

// etcdctlAsRoot runs a command as root on the first member, and repeats it until it succeeds.
func etcdctlAsRoot(k *live.Kubernetes, cluster, scheme, password string, args ...string) (output string) {
	GinkgoHelper()
	k.Eventually("etcdctl succeeds", patience, func(ctx context.Context) (err error) {
		output, err = k.Exec(ctx, cluster+"-0-0", append([]string{
			"/usr/local/bin/etcdctl", "--endpoints", scheme + "://127.0.0.1:2379", "--insecure-skip-tls-verify", "--user", "root:" + password,
		}, args...)...)
		return err
	})
	return strings.TrimSpace(output)
}

var _ = Describe("With Argo CD", Label("argocd"), localOnly, func() {
	It("the manual's example survives reverts, a restore, a closed window, a total loss and its deletion", longest, func() {
		g := startGitOps()
		store := live.Connect(GinkgoTB()).StartObjectStore(resource.MustParse("128Mi"))
		store.Share(g.Kubernetes)
		bucket, err := json.Marshal(store.Bucket("all"))
		Expect(err).NotTo(HaveOccurred())
		identity, err := age.GenerateX25519Identity()
		Expect(err).NotTo(HaveOccurred())
		manifests := edited(g.manifests, "size: 3", "size: 1", "10Gi", "1Gi", "version: 3.6.18", "version: "+live.EtcdVersion(),
			"AGE-SECRET-KEY-YOUR-OWN", identity.String(), regexp.MustCompile(`age1\w+`).FindString(g.manifests), identity.Recipient().String(),
			"{s3: {bucket: etcd-backups, region: eu-central-1, credentialsSecret: {name: s3}}}", string(bucket))
		etcdctl := func(args ...string) string {
			return etcdctlAsRoot(g.Kubernetes, "etcd", "https", "choose-your-own", args...)
		}
		backUp := func(name string) {
			g.MustBackUp(name, "etcd", nil)
			g.WaitBackup(name, "Ready", "Stored", patience)
		}
		const kept = "etcdcluster/etcd secret/root-password secret/backup-key secret/s3"

		By("deploying the application after the cluster")
		g.commit("shop.yaml", manifests)
		g.argo.Apply(g.application)
		Eventually(func() string { return g.read("configmap/shop", "{.kind}") }, 2*patience, "500ms").Should(Equal("ConfigMap"))
		Expect(g.read("etcdcluster/etcd", "{.status.ready}")).To(Equal("1/1"))
		g.await("Succeeded")
		etcdctl("put", "key", "first")
		backUp("before-import")

		By("reverting a change")
		g.commit("shop.yaml", edited(manifests, "mode: Enabled}", "mode: Enabled, clients: [{podSelector: {}}]}", "@hourly", "@daily"))
		g.await("Succeeded")
		g.git("revert --no-edit HEAD")
		g.await("Succeeded")
		Expect(g.read("etcdcluster/etcd", "{.spec.backup.schedule}")).To(Equal("@hourly"))

		By("returning to a state without the root password and the backup key")
		documents := strings.Split(manifests, "---\n")
		g.commit("shop.yaml", regexp.MustCompile(`, rootSecret: .*?}|    encryption:\n.*\n.*\n`).ReplaceAllString(strings.Join(documents[2:], "---\n"), ""))
		g.await(`.*add "rootSecret: {name: root-password`)
		g.stays(kept)
		g.commit("shop.yaml", edited(manifests, "etcd-client", "repaired"))
		g.await("Succeeded")

		By("restoring a backup, and confirming that from Git")
		etcdctl("put", "key", "mistake")
		g.commit("restore.yaml", g.restore)
		g.await("Succeeded")
		Eventually(func() string { return g.read("etcdrestore/undo-import", "{.status.phase}") }, 2*patience, "1s").Should(Equal("Restored"))
		Expect(etcdctl("get", "key", "--print-value-only")).To(Equal("first"))
		// The cluster's own change is deferred until the confirmation, and must not hold it back.
		manifests = edited(manifests, "  storage:", "  podTemplate: {metadata: {annotations: {release: two}}}\n  storage:")
		g.commit("shop.yaml", manifests)
		g.commit("restore.yaml", edited(g.restore, "Manual", "Confirm"))
		g.await("Succeeded")
		Eventually(func() string { return g.read("etcdrestore/undo-import", "{.status.phase}") }, patience, "1s").Should(Equal("Completed"))
		g.WaitSettled("etcd", patience)

		By("deploying the application while a change waits for the maintenance window")
		window := fmt.Sprintf("  maintenance: {window: {schedule: '0 %d * * *', duration: 1h}}\n  config: {max-txn-ops: '256'}\n  storage:", (time.Now().UTC().Hour()+12)%24)
		g.commit("shop.yaml", edited(manifests, "  storage:", window, "etcd-client", "next"))
		g.await("Succeeded")
		g.WaitCondition("etcd", "Reconciling", v1alpha1.ReasonWaitingForWindow, patience)
		Expect(g.read("configmap/shop", "{.data.etcd}")).To(ContainSubstring("next"))

		By("losing the namespace and the Application, with the restore still in Git")
		etcdctl("put", "key", "latest")
		backUp("latest")
		g.argo.Shell(g.onApplication(removeFinalizers) + " && " + g.onApplication("delete"))
		g.allowDeletion("etcd")
		g.Kubernetes = g.LoseNamespace()
		store.Share(g.Kubernetes)
		g.argo.Apply(g.application)
		g.await("Succeeded")
		Expect(g.read("configmap/shop", "{.data.etcd}")).To(ContainSubstring("next"))
		Eventually(func() string { return g.read("etcdrestore/undo-import", "{.status.conditions[*].reason}") }, patience, "1s").Should(ContainSubstring("AwaitingApproval"))
		Eventually(func() string { return g.argo.Shell(g.onApplication("get --output jsonpath={.status.health.status}")) }, patience, "1s").Should(Equal("Healthy"))
		Consistently(func() string { return etcdctl("get", "key", "--print-value-only") }, "10s", "2s").Should(Equal("latest"), guarantee.Marker+"the restore ran again")

		By("deleting the Application")
		g.argo.Shell(g.onApplication("delete --timeout 90s"))
		g.stays(kept)
		Expect(g.read("configmap/shop", "{.kind}")).To(ContainSubstring("NotFound"))
		Expect(etcdctl("get", "key", "--print-value-only")).To(Equal("latest"))
		g.allowDeletion("etcd")
	})

	It("the cluster chart keeps its root password as a sub-chart", long, func() {
		g := startGitOps()
		Expect(os.CopyFS(g.directory, os.DirFS(parentChart("../../charts/etcd-cluster", "name: etcd-cluster, alias: etcd")))).To(Succeed())
		values := func(more string) string {
			return "{externalEtcd: {host: [a]}, etcd: {enabled: true, replicaCount: 1, persistence: {size: 1Gi}, spec: {deletionProtection: Enabled}, " + more + "}}"
		}
		passwords := func() []string { return chartPasswords(g.Kubernetes) }
		g.commit("values.yaml", values(""))
		g.argo.Apply(g.application)
		g.await("Succeeded")
		g.WaitSettled("shop-etcd", patience)
		first, member := passwords()[0], g.read("pod/shop-etcd-0-0", "{.metadata.uid}")
		etcdctlAsRoot(g.Kubernetes, "shop-etcd", "http", first, "put", "key", "value")

		By("adding an ignored value, and reverting that")
		g.commit("values.yaml", values("metrics: {enabled: true}, service: {annotations: {a: b}}"))
		g.await("Succeeded")
		g.git("revert --no-edit HEAD")
		g.await("Succeeded")
		g.WaitSettled("shop-etcd", patience)
		Consistently(passwords, "10s", "2s").Should(HaveEach(first))
		Expect(g.read("pod/shop-etcd-0-0", "{.metadata.uid}")).To(Equal(member))

		By("changing the password in the operator's Secret")
		g.Shell(`kubectl patch secret shop-etcd-root --patch '{"stringData":{"password":"second"}}' --namespace ` + g.Namespace)
		Eventually(passwords, patience, "1s").Should(HaveEach("second"))
		etcdctlAsRoot(g.Kubernetes, "shop-etcd", "http", "second", "get", "key")

		By("reverting a password from Git")
		g.commit("values.yaml", values("auth: {rbac: {rootPassword: reverted}}"))
		g.await("Succeeded")
		Eventually(passwords, patience, "1s").Should(HaveEach("reverted"))
		g.git("revert --no-edit HEAD")
		g.await("Succeeded")
		Eventually(passwords, patience, "1s").Should(HaveEach("reverted"))
		Consistently(passwords, "15s", "1s").Should(HaveEach("reverted"))
		Expect(g.argo.Shell(g.onApplication("get --output jsonpath={.status.sync.status}"))).To(Equal("Synced"))

		By("deleting the Application of a protected cluster that has its password from Git")
		g.commit("values.yaml", values("auth: {rbac: {rootPassword: third}}"))
		g.await("Succeeded")
		etcdctlAsRoot(g.Kubernetes, "shop-etcd", "http", "third", "get", "key")
		g.argo.Shell(g.onApplication("delete --wait=false"))
		Eventually(func() string { return g.argo.Shell(g.onApplication("get --output jsonpath={.status.conditions}")) }, patience, "1s").Should(ContainSubstring("on the object itself"))
		g.stays("etcdcluster/shop-etcd secret/shop-etcd")
		g.allowDeletion("shop-etcd")
		g.argo.Shell(g.onApplication("wait --for=delete --timeout 5m"))
	})
})
