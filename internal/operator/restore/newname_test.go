package restore_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestNewName_SkipsTheNameOfAForeignObject(t *testing.T) {
	s := readertest.NewSituation(&corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-3"}})
	s.Cluster.Status.NextOrdinal = 3
	if got := s.Add(s.Cluster).Restore(t, readertest.ARestore(survives)).Cluster.NewName; got != "demo-4" {
		t.Errorf("the new member would be %s, want demo-4", got)
	}
}
