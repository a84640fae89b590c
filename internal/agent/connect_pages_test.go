package agent

import (
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func TestConnect_LimitsPagesToTheMembersMemory(t *testing.T) {
	t.Parallel()
	m := etcdtest.Cluster(t, "3.6", 1)[0]
	etcdtest.AddKeys(t, m.Client, "/keys/", 100)
	etcdtest.AddValues(t, m.Client, "/values/", 60, 500_000)         // The database exceeds the budget.
	if _, err := m.Defragment(t.Context(), m.Endpoint); err != nil { // It commits, which updates the size that etcd reports.
		t.Fatal(err)
	}
	given := task.Task{Memory: task.Memory{Limit: 200 << 20}, Source: &task.Source{}}
	for _, access := range []etcdAccess{Agent{}.members(given), Agent{}.source(given)} {
		client, err := access.connect(t.Context(), m.Endpoint)
		if err != nil {
			t.Fatal(err)
		}
		page, err := client.Get(t.Context(), "/keys/", clientv3.WithPrefix(), clientv3.WithLimit(500))
		if _ = client.Close(); err != nil {
			t.Fatal(err)
		}
		if len(page.Kvs) != 13 || !page.More {
			t.Errorf("%s: got %d keys, want 13", access.name, len(page.Kvs))
		}
	}
}
