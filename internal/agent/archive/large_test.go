package archive_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// TestALargeClusterWithoutAChange: nothing is received by which the cluster could be known again, and it is not asked for its hash. So the next archiver begins
// anew.
func TestALargeClusterWithoutAChange(t *testing.T) {
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	asked := m.Maintenance
	m.Maintenance = etcdtest.Large{Maintenance: asked}
	a, stop := follow(t, m.Client, s, m.options(s))
	m.archived(t, a)
	stop()
	first := a.Status().History
	a, stop = follow(t, m.Client, s, m.options(s))
	m.archived(t, a)
	m.put(t, a, 3)
	stop()
	if now := a.Status(); now.Broken != nil || now.History == first {
		t.Errorf("it goes on with %q after %q, which is broken: %v", now.History, first, now.Broken)
	}
	m.Maintenance = asked
	recovered, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
	recovered.same(t, m.state(t))
}
