//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// retainedVolumes runs the steps of the manual under "Recover from retained volumes".
type retainedVolumes struct{ *live.Kubernetes }

// asClusterAdmin runs a script in the test's namespace, with access to PVs.
func (r *retainedVolumes) asClusterAdmin(script string) string {
	GinkgoHelper()
	return r.AsClusterAdmin().Shell(fmt.Sprintf("set -e; kubectl() { command kubectl --namespace %s \"$@\"; }\n%s", r.Namespace, script))
}

// run runs the first shell block that follows a text of the manual, after assigning variables.
func (r *retainedVolumes) run(after, variables string) string {
	GinkgoHelper()
	script := fromManual("disaster-recovery.md", after+".*?```sh\n(.*?)```")
	script = regexp.MustCompile(`image: \S+`).ReplaceAllLiteralString(script, "image: "+live.EtcdImage())
	return r.asClusterAdmin(variables + "\n" + script)
}

// setReclaimPolicy sets the reclaim policy of all PVs that are or were bound in the namespace.
func (r *retainedVolumes) setReclaimPolicy(policy corev1.PersistentVolumeReclaimPolicy) {
	GinkgoHelper()
	r.asClusterAdmin(fmt.Sprintf(`for pv in $(kubectl get pv --output jsonpath='{.items[?(@.spec.claimRef.namespace=="%s")].metadata.name}'); do
		kubectl patch pv "$pv" --patch '{"spec":{"persistentVolumeReclaimPolicy":"%s"}}'
	done`, r.Namespace, policy))
}

func (r *retainedVolumes) createRootSecret() {
	r.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: "root-password"}, StringData: map[string]string{"password": "of-root"}})
}

// bind binds all PVs that the manual's command lists for the namespace, and returns their members.
func (r *retainedVolumes) bind() (members []string) {
	GinkgoHelper()
	var volumes []string
	listed := regexp.MustCompile(`(?m)^(\S+) +` + r.Namespace + ` +data-(demo-\d+)-0 `)
	for _, row := range listed.FindAllStringSubmatch(r.run("### Bind the volumes", ""), -1) {
		volumes, members = append(volumes, row[1]), append(members, row[2])
	}
	r.run("Set `volumes`", fmt.Sprintf("volumes=%q", strings.Join(volumes, " ")))
	return members
}

// importFile creates the cluster "recovered" from one database file.
func (r *retainedVolumes) importFile() {
	GinkgoHelper()
	backup, cluster := &v1alpha1.EtcdBackup{}, &v1alpha1.EtcdCluster{}
	manifests := strings.Split(fromManual("disaster-recovery.md", "### Import one database file.*?```yaml(.*?)```"), "---")
	Expect(errors.Join(yaml.UnmarshalStrict([]byte(manifests[0]), backup), yaml.UnmarshalStrict([]byte(manifests[1]), cluster))).To(Succeed())
	backup.Namespace, backup.Spec.Snapshot.Version = r.Namespace, live.EtcdVersion()
	cluster.Namespace, cluster.Spec.Version, cluster.Spec.Storage = r.Namespace, live.EtcdVersion(), r.Cluster("recovered", 1).Spec.Storage
	r.MustCreate(backup)
	r.MustCreate(cluster)
}

// expectKeys waits for a cluster, and checks that it has the values and requires authentication.
func (r *retainedVolumes) expectKeys(name string, values ...string) *v1alpha1.EtcdCluster {
	GinkgoHelper()
	cluster := r.WaitSettled(name, 3*patience)
	keys := r.Shell("kubectl etcd shell " + name + " -- get /shop/ --prefix")
	for _, value := range values {
		Expect(keys).To(ContainSubstring(value), guarantee.Marker+"the data is lost")
	}
	Expect(r.Shell("kubectl etcd shell " + name + " -- auth status")).To(ContainSubstring("Authentication Status: true"))
	return cluster
}

var _ = Describe("A cluster whose namespace was deleted", Label("restore"), func() {
	It("is recovered from retained volumes", localOnly, longest, func() {
		r := &retainedVolumes{live.Connect(GinkgoTB())}
		DeferCleanup(func() { r.setReclaimPolicy(corev1.PersistentVolumeReclaimDelete) })
		manifest := r.Cluster("demo", 3)
		Expect(yaml.UnmarshalStrict([]byte("auth: {mode: Enabled, rootSecret: {name: root-password}}"), &manifest.Spec.Security)).To(Succeed())
		r.createRootSecret()
		r.MustCreate(manifest.DeepCopy())
		r.WaitSettled("demo", 2*patience)
		r.Shell("kubectl etcd shell demo -- put /shop/first before-the-replacement")

		By("replacing a member")
		r.setReclaimPolicy(corev1.PersistentVolumeReclaimRetain)
		r.Annotate("demo", v1alpha1.AnnotationReplaceMembers, "demo-1")
		r.Shell("kubectl wait --for=delete pvc/data-demo-1-0 --timeout=5m")
		before := r.WaitSettled("demo", 2*patience)
		r.setReclaimPolicy(corev1.PersistentVolumeReclaimRetain)
		r.Shell("kubectl etcd shell demo -- put /shop/last after-the-replacement")

		By("deleting the namespace")
		r.Kubernetes = r.LoseNamespace()
		r.createRootSecret()
		members := r.bind()
		Expect(members).To(ConsistOf("demo-0", "demo-1", "demo-2", "demo-3"))

		By("importing one database file")
		r.importFile()
		r.DeleteAndWait(r.expectKeys("recovered", "before-the-replacement"), patience)

		By("restarting the members")
		r.run("### Restart the members", fmt.Sprintf("members=%q", strings.Join(members, " ")))
		Expect(yaml.UnmarshalStrict([]byte("compaction: {mode: Periodic}"), &manifest.Spec.Maintenance)).To(Succeed())
		r.MustCreate(manifest.DeepCopy())
		after := r.expectKeys("demo", "before-the-replacement", "after-the-replacement")
		Expect(after.Status.ClusterID).To(Equal(before.Status.ClusterID))
		Expect(after.Status.Maintenance.Compaction).To(Equal(before.Status.Maintenance.Compaction))
		Expect(after.Status.Members).To(ConsistOf(HaveField("Name", "demo-0"), HaveField("Name", "demo-2"), HaveField("Name", "demo-3")))
	})
})

var _ = Describe("A cluster whose PVCs and Secrets were deleted", Label("restore"), func() {
	It("keeps its data with the steps in its status", localOnly, longest, func() {
		r := &retainedVolumes{live.Connect(GinkgoTB())}
		DeferCleanup(func() { r.setReclaimPolicy(corev1.PersistentVolumeReclaimDelete) })
		manifest := r.Cluster("demo", 3)
		r.MustCreate(manifest.DeepCopy())
		r.WaitSettled("demo", 2*patience)
		r.Shell("kubectl etcd shell demo -- put /shop/last before-the-mistake")
		r.asClusterAdmin("kubectl delete persistentvolumeclaims,secrets --selector etcd.etcd.io/cluster=demo --wait=false")

		By("following the status")
		var advice []string
		Eventually(func() []string {
			advice = regexp.MustCompile(`(?s)first keep their volumes: ([^\n]*).*#recover-from-retained-volumes`).FindStringSubmatch(r.Plugin("status demo"))
			return advice
		}).WithTimeout(patience).WithPolling(3 * time.Second).ShouldNot(BeEmpty())
		r.asClusterAdmin(advice[1])
		r.asClusterAdmin("kubectl delete etcdcluster demo && kubectl wait --for=delete pvc --selector etcd.etcd.io/cluster=demo --timeout=3m")
		r.MustCreate(manifest.DeepCopy()) // As a GitOps tool would. It waits during the next steps.
		r.Shell("kubectl wait --for=condition=Stalled etcdcluster/demo --timeout=2m")
		r.run("### Restart the members", fmt.Sprintf("members=%q", strings.Join(r.bind(), " ")))
		r.WaitSettled("demo", 3*patience)
		Expect(r.Shell("kubectl etcd shell demo -- get /shop/last")).To(ContainSubstring("before-the-mistake"), guarantee.Marker+"the data is lost")
	})
})
