//go:build integration

package operator

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func inMemory(spec *v1alpha1.EtcdClusterSpec) {
	spec.Storage = v1alpha1.StorageSpec{Medium: v1alpha1.StorageMediumMemory, Size: ptr.To(resource.MustParse("256Mi"))}
}

func TestAMemberInMemoryIsReplaced(t *testing.T) {
	replacesLeader(t, func(s *scene, member string) { s.delete(s.pods()[member+"-0"]) }, inMemory)
}

func TestSettingsOfMembersInMemory(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3, inMemory)
	before := s.members()
	s.change(settings("200"))
	l.exchanged(before)
	s.checkTransactionLimit(200)
}
