//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// migration is a source with an application that runs throughout.
type migration struct {
	*live.Kubernetes
	*live.Application
	statefulSet, clusterIP string
	at                     live.Addresses
}

func beginMigration(k *live.Kubernetes, statefulSet string, at live.Addresses) migration {
	GinkgoHelper()
	return migration{k, k.StartApplication(at, gently), statefulSet, k.ClusterIP(at.Service), at}
}

func (m migration) memberNames() []string {
	return slices.Sorted(maps.Keys(m.MustMembers(m.Client())))
}

// finish checks that the application has lost nothing, that every old address leads to the cluster, and that the source's PVCs exist.
func (m migration) finish() {
	GinkgoHelper()
	cluster := m.WaitSettled("demo", patience)
	Expect(m.ClusterIP(m.at.Service)).To(Equal(m.clusterIP))
	for _, url := range m.at.PodURLs {
		answer, err := m.Dial(m.at, url).Get(context.Background(), "x")
		Expect(err).NotTo(HaveOccurred())
		Expect(fmt.Sprintf("%x", answer.Header.ClusterId)).To(Equal(cluster.Status.ClusterID), url)
	}
	Expect(m.memberNames()).To(HaveEach(HavePrefix("demo-")))
	lost := m.Continuity()
	Expect(lost.WatchMissed).To(BeZero(), guarantee.Marker+"a watch has missed revisions")
	Expect(lost.LeasesLost).To(BeZero())
	m.Finish()
	for i := range m.at.PodURLs {
		pvc := &corev1.PersistentVolumeClaim{}
		Expect(m.Get(context.Background(), objectKey(m.Namespace, fmt.Sprintf("data-%s-%d", m.statefulSet, i)), pvc)).To(Succeed())
		Expect(pvc.DeletionTimestamp).To(BeNil())
	}
}

// refuses runs a command that must fail, and returns its output.
func refuses(k *live.Kubernetes, format string, args ...any) string {
	GinkgoHelper()
	output, err := k.TryShell(fmt.Sprintf(format, args...))
	Expect(err).To(HaveOccurred(), "%s", output)
	return output
}

func enableAuth(etcd *clientv3.Client, password string) {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	Expect(etcd.UserAddWithOptions(ctx, "root", password, &clientv3.UserAddOptions{NoPassword: password == ""})).NotTo(BeNil())
	Expect(etcd.UserGrantRole(ctx, "root", "root")).NotTo(BeNil())
	Expect(etcd.AuthEnable(ctx)).NotTo(BeNil())
}

const standInChart = "../internal/standin/chart"

// waitForStandIn waits for the stand-in for Bitnami's chart in a release named shop, and enables authentication.
func waitForStandIn(k *live.Kubernetes) live.Addresses {
	GinkgoHelper()
	at := live.Addresses{Service: "shop-etcd"}
	for i := range 3 {
		at.PodURLs = append(at.PodURLs, fmt.Sprintf("http://shop-etcd-%d.shop-etcd-headless.%s.svc.cluster.local:2379", i, k.Namespace))
	}
	k.WaitSource("shop-etcd", at)
	enableAuth(k.Dial(at, at.PodURLs...), "secret")
	at.RootPassword = "secret"
	return at
}

var _ = Describe("A migration by joining", Label("migration"), func() {
	It("is aborted, repeated and confirmed for a plain StatefulSet, whose addresses outlive it", localOnly, sweep, longest, func() {
		k := live.Connect(GinkgoTB())
		m := beginMigration(k, source.Name, k.StartSource(source.StatefulSet{Namespace: k.Namespace, Version: live.EtcdVersion(), Replicas: 3}))
		members, set := k.MustMembers(m.Client()), &appsv1.StatefulSet{}

		k.Shell("kubectl etcd migrate statefulset/old --name demo --namespace " + k.Namespace + " | kubectl apply --filename -")
		k.WaitCondition("demo", "Available", "QuorumServes", patience)
		Expect(refuses(k, "kubectl delete etcdcluster demo --namespace %s", k.Namespace)).To(ContainSubstring("migrate abort"))
		k.Plugin("migrate abort demo --wait")
		Expect(k.MustMembers(m.Client())).To(Equal(members))
		Expect(k.Get(context.Background(), objectKey(k.Namespace, source.Name), set)).To(Succeed())
		Expect(set.Generation).To(BeEquivalentTo(1), "the abort must leave the source as it was")

		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Migration.Stage = v1alpha1.MigrationConfirm })
		k.WaitCondition("demo", "Migrated", "Migrated", 3*patience)
		// As Helm 3 does, whoever owns them by now.
		for _, name := range []string{source.Name, source.ClientService} {
			k.MustDelete(&corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}})
		}
		k.MustDelete(set)
		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Migration = nil })
		replaced := m.memberNames()[0]
		id := k.MustMembers(m.Client())[replaced]
		k.Annotate("demo", "etcd.etcd.io/replace-members", replaced)
		k.WaitReplaced("demo", m.Client(), replaced, id, 2*patience)
		m.finish()
	})

	It("keeps the clients of a source with TLS and passwords", localOnly, sweep, func() {
		k := live.Connect(GinkgoTB())
		at := k.StartSource(source.StatefulSet{
			Namespace: k.Namespace, Version: live.EtcdVersion(), Replicas: 1, CA: source.NewCA(GinkgoTB()), NoClientCertificates: true,
		})
		enableAuth(k.Dial(at, at.PodURLs...), "secret")
		k.Shell("kubectl create secret generic login --from-literal password=secret --namespace " + k.Namespace)
		at.RootPassword = "secret"
		etcd := k.Dial(at, at.PodURLs...)
		Expect(etcd.Put(context.Background(), "from", "the source")).NotTo(BeNil())

		k.Plugin("migrate statefulset/old --name demo --root-secret login --apply")
		k.Plugin("migrate confirm demo --wait")
		Expect(k.WaitSettled("demo", patience).Spec.Security.TLS.Client.ClientCertificates).To(Equal(v1alpha1.ClientCertificatesDisabled))
		k.WaitWrites(etcd, patience)
		Expect(k.Shell("kubectl etcd shell demo --namespace " + k.Namespace + " -- get from")).To(ContainSubstring("the source"))
	})

	// Its clients would lose their leases if other specs took the CPU.
	It("replaces a Helm release with Bitnami's hooks and JWTs", localOnly, Serial, sweep, func() {
		k := live.Connect(GinkgoTB())
		k.RequireLocal("the image of the stand-in")
		release := fmt.Sprintf("shop %s --namespace %s --set image=%s,rootPassword=secret", standInChart, k.Namespace, os.Getenv("STANDIN_IMAGE"))
		k.Shell("helm install " + release)
		m := beginMigration(k, "shop-etcd", waitForStandIn(k))

		Expect(refuses(k, "kubectl etcd migrate statefulset/shop-etcd --name shop-etcd --namespace %s", k.Namespace)).To(ContainSubstring("--name"))
		Expect(k.Plugin("migrate statefulset/shop-etcd --name demo")).To(And(ContainSubstring("kind: NetworkPolicy"), ContainSubstring("preStop"), Not(ContainSubstring(": secret"))))
		k.Plugin("migrate statefulset/shop-etcd --name demo --apply")
		Expect(m.memberNames()).To(HaveLen(6))
		Expect(refuses(k, "helm upgrade %s", release)).To(ContainSubstring("would remove the members of EtcdCluster demo"))

		k.Plugin("migrate confirm demo")
		k.WaitCondition("demo", "Migrated", "Migrated", 3*patience)
		Expect(refuses(k, "helm upgrade --no-hooks --take-ownership --force-conflicts %s", release)).To(And(ContainSubstring("cannot be scaled up"), ContainSubstring("selector")))
		uninstall := regexp.MustCompile(`helm uninstall .*`).FindString(k.Plugin("migrate confirm demo --wait"))
		Expect(k.Shell("kubectl get networkpolicies --output name --namespace " + k.Namespace)).NotTo(ContainSubstring("demo-migration"))
		Expect(refuses(k, "helm upgrade %s", release)).To(ContainSubstring("EtcdCluster demo"))
		k.Shell(uninstall + " --wait=legacy")
		Expect(k.Get(context.Background(), objectKey(k.Namespace, "shop-etcd"), &corev1.Secret{})).To(Succeed(), "clients read their password from it")
		k.WaitCondition("demo", "AuthReady", "AuthEnabled", patience)
		k.Plugin("migrate confirm demo --wait") // As it has advised: a namespace's admin cannot see the policy that protects the cluster from the source.
		Expect(k.WaitSettled("demo", patience).Spec.Migration).To(BeNil())
		m.finish()
	})

	It("moves a kube-apiserver's etcd with TLS and authentication, after a backup", localOnly, long, func() {
		k := live.Connect(GinkgoTB())
		b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
		at := k.StartSource(source.StatefulSet{Namespace: k.Namespace, Version: live.EtcdVersion(), Replicas: 3, CA: source.NewCA(GinkgoTB())})
		enableAuth(k.Dial(at, at.PodURLs...), "")
		c, m := beginControlPlane(b, source.Name), beginMigration(k, source.Name, at)

		k.Plugin("migrate statefulset/old --name demo --apply-secrets")
		cluster := &v1alpha1.EtcdCluster{}
		Expect(yaml.UnmarshalStrict([]byte(k.Plugin("migrate statefulset/old --name demo")), cluster)).To(Succeed())
		cluster.Spec.Backup, cluster.Spec.Migration.Stage = &v1alpha1.BackupSpec{Store: *b.store.Bucket("migration")}, v1alpha1.MigrationConfirm
		k.MustCreate(cluster)
		k.WaitCondition("demo", "Migrated", "JoiningSource", 2*patience)
		backup := &v1alpha1.EtcdBackup{}
		Expect(k.Get(context.Background(), objectKey(k.Namespace, "demo-migration"), backup)).To(Succeed())
		Expect(backup.Status.Phase).To(BeEquivalentTo("Completed"), "the backup must precede the first member")
		k.WaitCondition("demo", "Migrated", "Migrated", 4*patience)

		c.etcd = m.Client()
		c.agrees("the migration")
		m.finish()
	})
})
