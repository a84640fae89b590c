package observe_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestVolumes_CapacityOfAStaticVolumeCounts(t *testing.T) {
	for size, replaced := range map[string]bool{"20Gi": false, "375Gi": false, "400Gi": true} {
		s := readertest.NewSituation(growing("local", nil))
		pvc := expanded(s.Claim("demo-0"), "10Gi")
		pvc.Spec.StorageClassName, pvc.Status.Capacity = new("local"), corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("375Gi")}
		s.Cluster.Spec.Storage.Size = new(resource.MustParse(size))
		if got := s.Add(pvc).Member(t, "demo-0").Volumes[0].Mismatch; (got != "") != replaced {
			t.Errorf("for %s, the reason to replace the member is %q", size, got)
		}
	}
	cluster := readertest.NewSituation().Cluster
	cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("50Gi"), ThresholdPercent: 80}
	settings := resources.Cluster{EtcdCluster: cluster, VolumeSize: 10 * gib}.Settings()
	for database, want := range map[int64]string{gib: "1Gi", 7 * gib: "15Gi"} {
		if got := settings.GrownSize(new(resource.MustParse("1Gi")), gib, database); got.String() != want {
			t.Errorf("with %d GiB on a volume of 10Gi, autoGrow wants %s instead of %s", database/gib, got, want)
		}
	}
}
