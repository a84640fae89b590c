package restore_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestActiveRestore_HasTheTimeOfItsLastProgress(t *testing.T) {
	at := readertest.Now.Truncate(time.Second)
	restore := readertest.ARestore()
	restore.Status.ProgressedAt = new(metav1.NewTime(at))
	s := readertest.NewSituation(restore)
	s.Cluster.Annotations = map[string]string{v1alpha1.AnnotationRestore: restore.Name}
	if got := s.Observe(t).Cluster.ActiveRestore; !got.ProgressedAt.Equal(at) {
		t.Errorf("%+v, want progress at %s", got, at)
	}
}
