package manager

import (
	"encoding/json"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func TestCache_DropsBulkThatTheOperatorDidNotWrite(t *testing.T) {
	bulk := strings.Repeat("x", 100_000)
	named := func(name string, annotations map[string]string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Name: name, Labels: map[string]string{v1alpha1.LabelCluster: "db"}, Annotations: annotations}
	}
	data := func() map[string]string { return map[string]string{"a": bulk} }
	applied := map[string]string{naming.AnnotationAppliedHash: "1"}
	pod := corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Args: []string{bulk}}}}}
	for object, kept := range map[client.Object]bool{
		&corev1.ConfigMap{ObjectMeta: named("db-trust-0123456789", applied), Data: data()}:              true,
		&corev1.ConfigMap{ObjectMeta: named("db-trust-0123456789", nil), Data: data()}:                  false,
		&corev1.ConfigMap{ObjectMeta: named("export", applied), Data: data()}:                           false,
		&corev1.Pod{ObjectMeta: named("db-0-0", nil), Spec: pod.Spec}:                                   true,
		&corev1.Pod{ObjectMeta: named("db-0-0", data())}:                                                false,
		&corev1.Pod{ObjectMeta: named("web", nil), Spec: pod.Spec}:                                      false,
		&appsv1.StatefulSet{ObjectMeta: named("web", nil), Spec: appsv1.StatefulSetSpec{Template: pod}}: false,
		&batchv1.Job{ObjectMeta: named("web", nil), Spec: batchv1.JobSpec{Template: pod}}:               false,
		&v1alpha1.EtcdBackup{ObjectMeta: named("nightly", data())}:                                      false,
	} {
		cached, _ := CacheOptions(nil).DefaultTransform(object)
		text, err := json.Marshal(cached)
		if err != nil || len(text) > len(bulk) != kept || !strings.Contains(string(text), object.GetName()) {
			t.Errorf("%T %s takes %d bytes, want its content kept: %v (%v)", object, object.GetName(), len(text), kept, err)
		}
	}
}
