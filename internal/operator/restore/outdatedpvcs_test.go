package restore_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

func TestOutdatedPVCs_AreDeletedOnlyWithoutData(t *testing.T) {
	for name, c := range map[string]struct {
		annotations map[string]string
		deleted     bool
	}{
		"for an earlier spec": {map[string]string{naming.AnnotationStorageHash: "earlier"}, true},
		"created by the user": {nil, false},
		"with restored data":  {map[string]string{naming.AnnotationStorageHash: "earlier", naming.AnnotationClusterID: "c1"}, false},
	} {
		pvc := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-demo-1-0", Annotations: c.annotations}}
		s := executortest.NewServer(t, executortest.ARestore(), executortest.Held(), pvc)
		if err := s.Restore(s.ObserveRestore(t), restoreplan.DeleteOutdatedPVCs{Member: "demo-1"}); err != nil || s.Exists(t, pvc) == c.deleted {
			t.Errorf("an unbound PVC %s: deleted should be %t: %v", name, c.deleted, err)
		}
	}
}
