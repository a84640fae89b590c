//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// onDriver puts a cluster on one of the StorageClasses that hack/local/README.md describes.
func onDriver(class string) func(*v1alpha1.EtcdClusterSpec) {
	if live.OnKind() {
		Skip("the simulated CSI drivers need the local cluster")
	}
	return func(s *v1alpha1.EtcdClusterSpec) { s.Storage.StorageClassName = &class }
}

var _ = Describe("A cluster on CSI volumes", Label("storage"), func() {
	DescribeTable("finishes an offline expansion", localOnly, func(class string, size, everMembers int) {
		l := beginLife(int32(size), onDriver(class))
		l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Storage.Size = new(resource.MustParse("2Gi")) })
		l.grown("2Gi")
		l.finish(size)
		Expect(l.ids).To(HaveLen(everMembers))
	},
		Entry("by restarting members if the file system needs a remount", "expand-remounted", 3, 3),
		Entry("by replacing members if the disk has to be detached", "expand-detached", 1, 2),
	)

	It("replaces its leader on request, and places the new member in the same zone", localOnly, func() {
		l := beginLife(3, func(s *v1alpha1.EtcdClusterSpec) {
			onDriver("single-mount")(s)
			s.PodTemplate.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{
				{MaxSkew: 1, TopologyKey: corev1.LabelTopologyZone, WhenUnsatisfiable: corev1.DoNotSchedule},
			}
		})
		member, id := l.member(true)
		node := l.Pods("demo")[member+"-0"].Spec.NodeName
		l.Annotate("demo", "etcd.etcd.io/replace-members", member)
		l.WaitReplaced("demo", l.workload.Client(), member, id, 4*patience)
		l.finish(3)
		Expect(l.Pods("demo")["demo-3-0"].Spec.NodeName).To(Equal(node), "each zone has one node that members may use")
		l.WaitCondition("demo", "MembersSpread", "WellSpread", patience, "No node or zone")
	})

	It("reports a disk that cannot be attached", localOnly, func(ctx context.Context) {
		k := live.Connect(GinkgoTB())
		cluster := k.Cluster("demo", 1)
		onDriver("zonal")(&cluster.Spec)
		k.MustCreate(cluster)
		k.WaitSettled("demo", patience)
		pvc, volume := &corev1.PersistentVolumeClaim{}, &corev1.PersistentVolume{}
		Expect(k.Get(ctx, objectKey(k.Namespace, "data-demo-0-0"), pvc)).To(Succeed())
		volume.Name = pvc.Spec.VolumeName
		fail := func(operation string) {
			patch := fmt.Appendf(nil, `{"metadata": {"annotations": {"etcd-operator.local/fail": %q}}}`, operation)
			Expect(k.Patch(ctx, volume, client.RawPatch(types.MergePatchType, patch))).To(Succeed())
		}

		fail("attach")
		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Size = new(int32(0)) })
		k.Eventually("the disk is detached", patience, func(ctx context.Context) error {
			var attachments storagev1.VolumeAttachmentList
			err := k.List(ctx, &attachments)
			if slices.ContainsFunc(attachments.Items, func(a storagev1.VolumeAttachment) bool { return *a.Spec.Source.PersistentVolumeName == volume.Name }) {
				return fmt.Errorf("volume %s is attached", volume.Name)
			}
			return err
		})
		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Size = new(int32(1)) })
		k.WaitCondition("demo", "Degraded", "VolumeAttachFailed", patience, "PVC data-demo-0-0 cannot be attached", "could not attach disk")

		fail("")
		k.WaitSettled("demo", patience)
	})
})
