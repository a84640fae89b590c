//go:build integration

package operator

import (
	"fmt"
	"os"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// TestCopiedPod_DoesNotStartInAnotherNamespace copies a member without TLS as Velero does, while no operator runs.
func TestCopiedPod_DoesNotStartInAnotherNamespace(t *testing.T) {
	t.Parallel()
	size := resource.MustParse("512Mi")
	for name, test := range map[string]struct {
		version string
		storage v1alpha1.StorageSpec
		change  func(*corev1.Pod)
	}{
		"with its data and WAL": {"3.5.37", v1alpha1.StorageSpec{Size: &size, WAL: &v1alpha1.WALStorage{Size: &size}}, func(*corev1.Pod) {}},
		"with a writable root file system": {version, v1alpha1.StorageSpec{Size: &size}, func(pod *corev1.Pod) {
			pod.Spec.Containers[0].SecurityContext.ReadOnlyRootFilesystem = new(false)
		}},
		"in memory, before the bootstrap": {"3.7.5", v1alpha1.StorageSpec{Size: &size, Medium: v1alpha1.StorageMediumMemory}, func(pod *corev1.Pod) {
			pod.Annotations[naming.AnnotationInitialState] = "new"
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(test.version)
			o := s.operate()
			s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Version, spec.Storage = test.version, test.storage })
			s.sealed()
			s.put("key", "value")
			o.stop()

			copied := newScene(t)
			s.copyVolumesTo(copied)
			original := s.pods()["demo-0-0"]
			pod := &corev1.Pod{ObjectMeta: copied.metadataOf(original), Spec: original.Spec}
			pod.Spec.NodeName = ""
			test.change(pod)
			copied.create(pod)

			want := fmt.Sprintf("cannot access data directory: mkdir /var/lib/etcd-only-in-%s/%s: ", s.namespace, copied.namespace)
			copied.eventually("the copy fails at each start, and names both namespaces", patience, func() error {
				copied.get(pod.Name, pod)
				for _, status := range pod.Status.ContainerStatuses {
					if status.Ready {
						t.Fatal("the copy is ready")
					}
					if last := status.LastTerminationState.Terminated; status.RestartCount > 1 && last != nil && strings.Contains(last.Message, want) {
						return nil
					}
				}
				return fmt.Errorf("its containers are %+v", pod.Status.ContainerStatuses)
			})
			s.holds("key", "value")
		})
	}
}

// metadataOf returns the metadata for a copy of an object in the scene's namespace.
func (s *scene) metadataOf(object client.Object) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: s.namespace, Name: object.GetName(), Labels: object.GetLabels(), Annotations: object.GetAnnotations()}
}

// copyVolumesTo copies the ConfigMaps, and the PVCs with their content.
func (s *scene) copyVolumesTo(target *scene) {
	s.Helper()
	var configs corev1.ConfigMapList
	s.list(&configs)
	for _, config := range configs.Items {
		if config.Labels[v1alpha1.LabelCluster] != "" {
			target.create(&corev1.ConfigMap{ObjectMeta: target.metadataOf(&config), Data: config.Data})
		}
	}
	for _, pvc := range s.claims() {
		copied := &corev1.PersistentVolumeClaim{ObjectMeta: target.metadataOf(&pvc), Spec: pvc.Spec}
		copied.Annotations, copied.Spec.VolumeName = nil, ""
		target.create(copied)
		if err := os.CopyFS(env.VolumeFolder(copied), os.DirFS(env.VolumeFolder(&pvc))); err != nil {
			s.Fatal(err)
		}
	}
}
