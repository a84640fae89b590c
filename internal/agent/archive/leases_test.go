package archive_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// slowLeases responds as slowly as a busy leader on another node.
type slowLeases struct{ clientv3.Lease }

func (l slowLeases) TimeToLive(ctx context.Context, id clientv3.LeaseID, options ...clientv3.LeaseOption) (*clientv3.LeaseTimeToLiveResponse, error) {
	time.Sleep(50 * time.Millisecond)
	return l.Lease.TimeToLive(ctx, id, options...)
}

func TestArchiver_StoresTheTTLsOfManyNewLeases(t *testing.T) {
	skip.IfShort(t, "writes thousands of keys or leases")
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	client := etcdtest.Connect(t, m.Endpoint)
	client.Lease = slowLeases{client.Lease}
	a, stop := follow(t, client, s, m.options(s))
	m.put(t, a, 1)
	stop()
	for n := range 300 {
		lease, err := m.Grant(t.Context(), 600)
		if err == nil {
			_, err = m.Put(t.Context(), fmt.Sprint("leased-", n), "", clientv3.WithLease(lease.ID))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	a, stop = follow(t, client, s, m.options(s))
	m.archived(t, a)
	stop()
	restored, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, m.state(t))
}
