//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("A retired cluster", Label("backup"), func() {
	It("leaves its successor's recovery unchanged, and then frees its name", localOnly, longest, func() {
		k := live.Connect(GinkgoTB())
		store := k.StartObjectStore(resource.MustParse("128Mi"))
		manifest, file := k.Cluster("demo", 1), filepath.Join(GinkgoT().TempDir(), "store.yaml")
		manifest.Spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket("loss"), InitialData: v1alpha1.InitialDataLatest, Continuous: &v1alpha1.ContinuousBackup{}}
		// run starts a cluster that has one value, and archives the next one. It returns the cluster's directory.
		run := func(reason, has, next string) string {
			GinkgoHelper()
			k.MustCreate(manifest.DeepCopy())
			k.WaitCondition("demo", "DataContinued", reason, 2*patience) // The archive must be silent for 75 seconds.
			cluster := k.WaitSettled("demo", patience)
			if has != "" {
				k.WantValue("demo", "demo-0-0", "key", has)
			}
			k.Put("demo", "demo-0-0", "key", next)
			awaitArchived(k, store, time.Now().Add(time.Second))
			return fmt.Sprintf("%s/demo/%s", k.Namespace, cluster.UID)
		}
		remove := func() {
			k.Shell("kubectl get etcdcluster demo --output yaml > " + file)
			k.Shell("kubectl delete etcdclusters.etcd.etcd.io/demo --cascade=foreground && kubectl delete pvc,secrets --selector etcd.etcd.io/cluster=demo")
		}
		command := func(arguments string) string {
			return "kubectl etcd backups " + arguments + " --store " + file + live.ImageFlag()
		}

		first := run(v1alpha1.ReasonNoEarlierData, "", "first")
		remove()
		second := run(v1alpha1.ReasonContinued, "first", "second")
		Expect(k.Shell(command("list"))).To(And(MatchRegexp(first+" +continued"), MatchRegexp(second+" +running")))
		Expect(refuses(k, "%s", command("delete --yes "+second))).To(ContainSubstring("EtcdCluster demo exists"))
		Expect(k.Shell(command("delete --yes " + first))).To(ContainSubstring("Deleted all of " + first))
		remove()
		third := run(v1alpha1.ReasonContinued, "second", "third")

		By("retiring the last two clusters")
		remove()
		Expect(refuses(k, "%s", command("delete --yes "+third))).To(ContainSubstring("the older data of " + second))
		for range 2 {
			k.Shell(command("delete --yes " + second + " " + third))
		}
		Expect(store.Objects("loss")).To(BeEmpty())
		Expect(k.Shell("kubectl get etcdbackups --output name")).To(BeEmpty())
		manifest.Spec.Backup.InitialData = ""
		run(v1alpha1.ReasonNoEarlierData, "", "new")
	})
})
