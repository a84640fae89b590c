//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// filling is a cluster on volumes of 512Mi, with a client that fills it.
type filling struct {
	*live.Kubernetes
	etcd    *clientv3.Client
	written int
}

func beginFilling(size int32, adjust func(*live.Kubernetes, *v1alpha1.EtcdClusterSpec)) *filling {
	GinkgoHelper()
	k := live.Connect(GinkgoTB())
	if k.RequireLocal("volumes with a size"); os.Getenv("SIZED_VOLUMES") != "1" {
		Skip("needs loop devices")
	}
	cluster := k.Cluster("demo", size)
	cluster.Spec.Storage.Size = new(resource.MustParse("512Mi"))
	adjust(k, &cluster.Spec)
	k.MustCreate(cluster)
	k.WaitSettled("demo", patience)
	etcd, err := k.Etcd(context.Background(), "demo-client")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { _ = etcd.Close() })
	return &filling{Kubernetes: k, etcd: etcd}
}

// write writes up to count values of 256 KiB to that many keys, and returns the first error.
func (f *filling) write(count, keys int, pause time.Duration) error {
	for range count {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		_, err := f.etcd.Put(ctx, fmt.Sprint("large/", f.written%keys), strings.Repeat("x", 256<<10))
		if cancel(); err != nil {
			return err
		}
		f.written++
		time.Sleep(pause)
	}
	return nil
}

func (f *filling) expectAllWrites() {
	GinkgoHelper()
	f.WaitWrites(f.etcd, 2*patience)
	found, err := f.etcd.Get(context.Background(), "large/", clientv3.WithPrefix(), clientv3.WithCountOnly())
	Expect(err).NotTo(HaveOccurred())
	Expect(found.Count).To(BeNumerically(">=", f.written), guarantee.Marker+"acknowledged writes are lost")
}

func (f *filling) expectNoCrash() {
	GinkgoHelper()
	for name, pod := range f.Pods("demo") {
		Expect(pod.Status.ContainerStatuses[0].RestartCount).To(BeZero(), "pod %s has crashed", name)
	}
}

func (f *filling) fillToQuota(keys int) {
	GinkgoHelper()
	// No fixed number of writes is safe: how much of the file is free pages depends on how etcd batches them.
	quota := f.WaitSettled("demo", patience).Status.Maintenance.Quota.Value()
	for size := int64(0); size < quota*82/100; {
		Expect(f.write(4, keys, 10*time.Millisecond)).To(Succeed())
		status, err := f.etcd.Status(context.Background(), f.etcd.Endpoints()[0])
		Expect(err).NotTo(HaveOccurred())
		size = status.DbSize
	}
	f.WaitCondition("demo", "SpaceAvailable", v1alpha1.ReasonDatabaseFilling, patience)
	Expect(f.write(400, keys, 10*time.Millisecond)).To(MatchError(rpctypes.ErrNoSpace))
	f.expectNoCrash()
}

func withMinor(wanted string) func(*live.Kubernetes, *v1alpha1.EtcdClusterSpec) {
	return func(k *live.Kubernetes, s *v1alpha1.EtcdClusterSpec) {
		_, versions := k.EtcdVersions()
		i := slices.IndexFunc(versions, func(version string) bool { return minor(version) == wanted })
		if i < 0 {
			Skip("the nodes have no image of etcd " + wanted)
		}
		s.Version = versions[i]
	}
}

var _ = Describe("A cluster on small volumes", Label("storage"), func() {
	DescribeTable("warns, reaches its quota, and accepts writes again after an expansion", localOnly, func(minor string) {
		f := beginFilling(1, withMinor(minor))
		f.fillToQuota(1000)
		f.WaitCondition("demo", "SpaceAvailable", v1alpha1.ReasonDatabaseFull, patience, "increase spec.storage.size to at least 1Gi")
		f.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Storage.Size = new(resource.MustParse("1Gi")) })
		f.expectAllWrites()
	}, Entry("3.5", sweep, "3.5"), Entry("3.6", "3.6"), Entry("3.7", sweep, "3.7"))

	DescribeTable("survives overwrites of more than its volume, with the documented remedy", localOnly, sweep, func(minor string) {
		f := beginFilling(1, func(k *live.Kubernetes, s *v1alpha1.EtcdClusterSpec) {
			withMinor(minor)(k, s)
			s.Maintenance.Compaction.Mode = v1alpha1.CompactionDisabled
		})
		f.fillToQuota(200)
		for f.written < 2200 {
			f.Plugin("compact demo")
			f.Plugin("defrag demo --wait")
			f.WaitWrites(f.etcd, patience)
			Expect(f.write(800, 20, 10*time.Millisecond)).To(MatchError(rpctypes.ErrNoSpace))
			f.expectNoCrash()
			Expect(f.etcd.Delete(context.Background(), "large/", clientv3.WithPrefix())).Error().NotTo(HaveOccurred())
		}
	}, Entry("3.5", "3.5"), Entry("3.6", "3.6"), Entry("3.7", "3.7"))

	It("restores a backup in place at its quota", localOnly, sweep, func() {
		f := beginFilling(1, func(k *live.Kubernetes, s *v1alpha1.EtcdClusterSpec) {
			s.Backup = &v1alpha1.BackupSpec{Store: *k.StartObjectStore(resource.MustParse("64Mi")).Bucket("full")}
		})
		f.fillToQuota(1000)
		f.MustBackUp("full", "demo", nil)
		f.Plugin("restore demo --backup full --wait")
		f.expectAllWrites()
	})

	It("keeps accepting writes with autoGrow", localOnly, sweep, func() {
		f := beginFilling(3, func(_ *live.Kubernetes, s *v1alpha1.EtcdClusterSpec) {
			s.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("2Gi")}
		})
		f.Eventually("1.3 times the first quota is written", 4*patience, func(context.Context) error {
			return f.write(520-f.written, 1000, 100*time.Millisecond)
		})
		f.expectAllWrites()
		f.expectNoCrash()
	})

	DescribeTable("recovers as advised if all are full and cannot be expanded", localOnly, sweep, func(size int32, minor string) {
		f := beginFilling(size, func(k *live.Kubernetes, s *v1alpha1.EtcdClusterSpec) {
			withMinor(minor)(k, s)
			makeStorageClass(k, k.Namespace)
			s.Storage.StorageClassName = &k.Namespace
			s.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "429496728", "max-wals": "5", "snapshot-count": "10000"}
		})
		Expect(f.write(2000, 2000, 0)).NotTo(Succeed())
		f.WaitCondition("demo", "Available", v1alpha1.ReasonQuorumLost, patience, "kubectl etcd expand demo")
		f.Change("demo", func(s *v1alpha1.EtcdClusterSpec) {
			s.Storage.Size, s.Storage.StorageClassName = new(resource.MustParse("3Gi")), new("missing")
		})
		Expect(f.Plugin("expand demo --dry-run")).To(ContainSubstring("two spare volumes"))
		Eventually(func() string {
			output, _ := f.TryShell("timeout 5 kubectl etcd expand demo --namespace " + f.Namespace + "; kubectl etcd status demo --namespace " + f.Namespace)
			return output
		}, patience).Should(ContainSubstring("is being moved through PVC"))
		f.Change("demo", func(s *v1alpha1.EtcdClusterSpec) {
			s.Storage.Size, s.Storage.StorageClassName = new(resource.MustParse("2Gi")), &f.Namespace
		})
		_, _ = f.TryShell("timeout 8 kubectl etcd expand demo --namespace " + f.Namespace) // An interruption.
		f.Plugin("expand demo")
		f.expectAllWrites()
		f.WaitSettled("demo", 4*patience)
		f.expectAllWrites()
	}, Entry("one member of 3.5", int32(1), "3.5"), Entry("three members of 3.6", int32(3), "3.6"), Entry("one member of 3.7", int32(1), "3.7"))
})
