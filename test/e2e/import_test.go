//go:build e2e

package e2e

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("A new cluster", Label("import"), func() {
	It("mirrors another one that is written to, and takes its place with the same revisions", localOnly, long, func() {
		k := live.Connect(GinkgoTB())
		b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
		k.MustCreate(k.Cluster("old", 1))
		old := k.WaitSettled("old", patience)
		// One transaction at a time is repeated, and here both clusters share disks and processors.
		workload := k.StartWorkload("old", gently)
		cluster := k.Cluster("demo", 1)
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("import")}
		source := &v1alpha1.ExternalEtcd{TLSSecret: &v1alpha1.SecretName{Name: "old-client-tls"}}
		for _, member := range old.Status.Endpoints[1:] {
			source.Endpoints = append(source.Endpoints, v1alpha1.EtcdEndpoint(member))
		}
		cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: source, Mirror: v1alpha1.MirrorFollow}
		began := time.Now()
		k.MustCreate(cluster)
		k.WaitCondition("demo", "Mirrored", "Following", 2*patience)
		GinkgoWriter.Printf("follows after %v\n", time.Since(began).Round(100*time.Millisecond))
		k.WaitRevisions(workload.Client(), 50, patience)
		etcd, err := k.Etcd(context.Background(), "demo-client")
		Expect(err).NotTo(HaveOccurred())
		served := func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			_, err := etcd.Get(ctx, "x")
			return err
		}
		Expect(served(context.Background())).NotTo(Succeed(), "clients are let in while the cluster mirrors")
		GinkgoWriter.Printf("while it was imported and mirrored: %s\n", workload.Finish())

		began = time.Now()
		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Bootstrap.Mirror = v1alpha1.MirrorCutOver })
		k.Eventually("clients are let in", patience, served)
		GinkgoWriter.Printf("cut over after %v\n", time.Since(began).Round(100*time.Millisecond))
		k.WaitCondition("demo", "Mirrored", "CutOver", patience)
		replaced, err := k.Etcd(context.Background(), "old-client")
		Expect(err).NotTo(HaveOccurred())
		has := b.digest(etcd)
		Expect(has).To(Equal(b.digest(replaced)), guarantee.Marker+"the cluster has to have what the one has that it has replaced")
		Expect(has.Keys).NotTo(BeZero())
		k.WaitSettled("demo", patience)
		k.Put("demo", "demo-0-0", "key", "value")
	})
})

// digest is all that an etcd has.
func (b backups) digest(etcd *clientv3.Client) task.Content {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	now, err := etcd.Get(ctx, "x")
	Expect(err).NotTo(HaveOccurred())
	has, err := keyscan.DigestCluster(ctx, etcd, now.Header.Revision)
	Expect(err).NotTo(HaveOccurred())
	return has
}
