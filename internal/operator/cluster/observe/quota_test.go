package observe

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func TestMinQuota_KeepsTheQuotaAboveExistingData(t *testing.T) {
	c := resourcetest.Plain()
	c.Spec.Storage.Size = resourcetest.Quantity("1Gi")
	earlier := inventory.Objects{
		Workloads: []appsv1.StatefulSet{*c.StatefulSet(resources.Member{Name: "demo-0"})},
		Configs: []corev1.ConfigMap{{
			ObjectMeta: metav1.ObjectMeta{Name: c.Settings().ConfigMap()}, Data: map[string]string{"ETCD_QUOTA_BACKEND_BYTES": "858993456"},
		}},
	}
	retained := func(record string) inventory.Objects {
		annotations := map[string]string{naming.AnnotationClusterID: "c1", naming.AnnotationRecord: record}
		return inventory.Objects{Claims: []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Annotations: annotations}}}}
	}
	for name, test := range map[string]struct {
		held                     inventory.Objects
		database, restored, want int64
	}{
		"new":                           {want: 318},
		"earlier release, little data":  {held: earlier, database: 100, want: 318},
		"earlier release, much data":    {held: earlier, database: 300, want: 819},
		"earlier release, size unknown": {held: earlier, want: 819},
		"PVCs of an earlier release":    {held: retained(""), want: 819},
		"PVCs of this release":          {held: retained(`{"nextOrdinal":1,"quota":333447168}`), want: 318},
		"small backup":                  {held: retained(""), restored: 10, want: 318},
		"large backup":                  {held: retained(""), restored: 400, want: 500},
	} {
		c.Database, c.Annotations = test.database<<20, map[string]string{naming.AnnotationRestoredSize: fmt.Sprint(test.restored << 20)}
		if c.MinQuota = minQuota(c, state.Report{}, test.held); c.Settings().LargestDatabase()>>20 != test.want {
			t.Errorf("%s: the quota is %d MiB, want %d", name, c.Settings().LargestDatabase()>>20, test.want)
		}
	}
}
