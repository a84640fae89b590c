package manager

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func TestCacheOptions_KeepOnlyForeignEditsOfAppliedObjects(t *testing.T) {
	for hash, want := range map[string]int{"": 0, "applied": 1} {
		service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{naming.AnnotationAppliedHash: hash}}}
		for _, manager := range []string{naming.FieldManager, "kubectl-edit"} {
			service.ManagedFields = append(service.ManagedFields, metav1.ManagedFieldsEntry{
				Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:selector":{}}}`),
			})
		}
		cached, err := CacheOptions(nil).DefaultTransform(service)
		if err != nil || cached != any(service) || len(service.ManagedFields) != want {
			t.Errorf("applied hash %q: managed fields %v, error %v; want %d entries", hash, service.ManagedFields, err, want)
		}
	}
}
