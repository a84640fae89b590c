package manager

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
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

func TestCache_PatchesKeepWhatWasDropped(t *testing.T) {
	metadata := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Namespace: "default", Name: name, Labels: map[string]string{v1alpha1.LabelCluster: "db", "team": "a"},
			Annotations: map[string]string{"example.com/bulk": strings.Repeat("x", 5000), v1alpha1.AnnotationRestore: "r"},
		}
	}
	for _, object := range []client.Object{
		&v1alpha1.EtcdCluster{ObjectMeta: metadata("db")}, &v1alpha1.EtcdRestore{ObjectMeta: metadata("r")}, &corev1.Pod{ObjectMeta: metadata("db-0-0")},
		&corev1.ConfigMap{ObjectMeta: metadata("export"), Data: map[string]string{"a": strings.Repeat("x", 5000)}},
	} {
		server := fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(object).Build()
		trimmed, _ := trimForCache(object)
		cached := trimmed.(client.Object)
		changed := cached.DeepCopyObject().(client.Object)
		delete(changed.GetAnnotations(), v1alpha1.AnnotationRestore)
		delete(changed.GetLabels(), v1alpha1.LabelCluster)
		if err := (&kube.Writer{Client: server}).Patch(t.Context(), cached, changed); err != nil {
			t.Fatal(err)
		}
		if changed.GetAnnotations()["example.com/bulk"] == "" || !maps.Equal(changed.GetLabels(), map[string]string{"team": "a"}) {
			t.Errorf("%T has %d annotations and the labels %v", object, len(changed.GetAnnotations()), changed.GetLabels())
		}
	}
}
