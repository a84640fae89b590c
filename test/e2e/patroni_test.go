//go:build e2e

package e2e

import (
	"os"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// patroniExample returns the EtcdCluster and the Patroni configuration from the documentation.
func patroniExample() (cluster v1alpha1.EtcdCluster, config string) {
	GinkgoHelper()
	page, err := os.ReadFile("../../docs/patroni.md")
	Expect(err).NotTo(HaveOccurred())
	_, section, _ := strings.Cut(string(page), "\n## Connect Patroni\n")
	blocks := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(section, 2)
	Expect(blocks).To(HaveLen(2))
	Expect(yaml.UnmarshalStrict([]byte(blocks[0][1]), &cluster)).To(Succeed())
	return cluster, blocks[1][1]
}

// startPatroni creates the cluster with the documented users in addition to its own, and starts Patroni as documented.
func startPatroni(k *live.Kubernetes, cluster *v1alpha1.EtcdCluster) *live.Patroni {
	GinkgoHelper()
	example, config := patroniExample()
	k.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: "patroni-etcd"}, StringData: map[string]string{"password": "choose-your-own"}})
	example.Spec.Security.Auth.Users = append(example.Spec.Security.Auth.Users, cluster.Spec.Security.Auth.Users...)
	cluster.Spec.Security = example.Spec.Security
	k.MustCreate(cluster)
	k.WaitCondition("demo", "AuthReady", "AuthEnabled", patience)
	k.WaitSettled("demo", patience)
	k.WaitClusterVersion("demo", patience)
	return k.StartPatroni(strings.ReplaceAll(config, ".default.svc", "."+k.Namespace+".svc"), "demo-login-tls")
}

var _ = Describe("Patroni with PostgreSQL", Label("auth"), func() {
	It("keeps its primary through a rolling update, a replacement, a restore and a recovery", localOnly, longest, func() {
		k := live.Connect(GinkgoTB())
		k.RequirePatroni()
		b := backups{k, k.StartObjectStore(resource.MustParse("128Mi"))}
		patroni := startPatroni(k, k.Cluster("demo", 3))
		started := patroni.WaitPrimary(patience)
		k.MustBackUp("early", "demo", b.store.Bucket("all"), func(s *v1alpha1.EtcdBackupSpec) { s.Verification = v1alpha1.VerifyNever })
		k.WaitBackup("early", "Complete", "Stored", patience)
		backedUp := time.Now()
		settle := func() { k.WaitSettled("demo", 2*patience) }

		By("restarting all members")
		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": "256"} })
		settle()
		Expect(patroni.WaitPrimary(patience)).To(Equal(started), "PostgreSQL was restarted")
		// Whether a lost token demotes the primary depends on which of Patroni's requests fails first.
		Expect(strings.Count(patroni.Log(), "Trying to authenticate")).To(Equal(1), "Patroni had to log in again")

		By("replacing a member, which adds one and removes one as scaling does")
		k.Annotate("demo", "etcd.etcd.io/replace-members", "demo-0")
		Eventually(func() map[string]corev1.Pod { return k.Pods("demo") }, 2*patience, "500ms").ShouldNot(HaveKey("demo-0-0"))
		settle()

		Expect(patroni.WaitPrimary(patience)).To(Equal(started), "PostgreSQL was restarted")
		Expect(strings.ToLower(patroni.Log())).NotTo(ContainSubstring("demot"))

		By("switching over, and committing rows that the former primary does not receive")
		primary := patroni.StartReplica(patience)
		patroni.SwitchOver(primary, patience)
		patroni.WaitFor("SELECT status FROM pg_stat_wal_receiver", "streaming", patience)
		primary.WaitFor("ALTER ROLE replicator NOLOGIN", "", patience)
		primary.WaitFor("SELECT count(pg_terminate_backend(pid)) FROM pg_stat_replication", "0", patience)
		primary.WaitFor("CREATE TABLE orders AS SELECT generate_series(1, 20000)", "", patience)
		staysPrimary := func() {
			GinkgoHelper()
			primary.WaitPrimary(2 * patience)
			primary.WaitFor("SELECT count(*) FROM orders", "20000", patience)
			_, sinceSwitchover, _ := strings.Cut(patroni.Log(), "no action. I am (pg-0), a secondary")
			Expect(sinceSwitchover).NotTo(BeEmpty())
			Expect(sinceSwitchover).NotTo(ContainSubstring("promoted self"), guarantee.Marker+"the lagging replica took the lock")
		}
		Eventually(patroni.Log, patience).Should(ContainSubstring("no action. I am (pg-0), a secondary"))

		By("restoring the backup in which the former primary has the lock")
		const leaseTTL = 30 * time.Second
		time.Sleep(time.Until(backedUp.Add(leaseTTL)))
		k.MustCreate(&v1alpha1.EtcdRestore{
			ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: "undo"},
			Spec: v1alpha1.EtcdRestoreSpec{
				ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, BackupRef: v1alpha1.BackupReference{Name: "early"}, SafetyBackup: v1alpha1.SafetySkip,
			},
		})
		Expect(b.restored("undo").Status.ExpiredLeases).To(BeEquivalentTo(1))
		staysPrimary()

		By("recovering from a survivor")
		settle()
		k.LoseVolumes(func() {}, "demo-1", "demo-2")
		k.WaitCondition("demo", "Available", "QuorumLost", 2*patience)
		k.MustCreate(&v1alpha1.EtcdRestore{
			ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: "recover"},
			Spec:       v1alpha1.EtcdRestoreSpec{ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, Survivor: &v1alpha1.SurvivorSource{}},
		})
		b.restored("recover")
		staysPrimary()
	})
})
