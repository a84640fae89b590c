package snapshot_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/heap"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// memoryLimit is what a backup may hold in memory, whatever the size of the database.
const memoryLimit = 64 << 20

func TestMemoryIsBounded(t *testing.T) {
	skip.IfShort(t, "fills a database with 200 MB")
	s := bucket(t, storetest.Start(t, "", "").URL)
	m := startMember(t, "3.6", t.TempDir())
	value := make([]byte, 1<<20)
	source := rand.NewChaCha8([32]byte{3})
	for n := range 200 {
		_, _ = source.Read(value)
		if _, err := m.Put(t.Context(), fmt.Sprintf("big-%d", n), string(value)); err != nil {
			t.Fatal(err)
		}
	}
	key := identity(t)
	began := time.Now()
	var size int64
	written := heap.Peak(func() { size = take(t, s, m.request("big", key.Recipient().String())).Snapshot.Size })
	t.Logf("%d MB were stored in %s with a heap of at most %d MiB", size/1_000_000, time.Since(began), written>>20)
	made, err := snapshot.Load(t.Context(), s, owner, "big")
	if err != nil {
		t.Fatal(err)
	}
	began = time.Now()
	read := heap.Peak(func() {
		if err := snapshot.Read(t.Context(), s, made, key.String(), io.Discard); err != nil {
			t.Fatal(err)
		}
	})
	t.Logf("and read back in %s with at most %d MiB", time.Since(began), read>>20)
	compared := heap.Peak(func() {
		if found, err := keyscan.DigestCluster(t.Context(), keyscan.WithSmallPages(m.Client, task.Memory{}), m.Revision(t)); err != nil || found.Keys != 200 {
			t.Fatalf("compared are %+v, %v", found, err)
		}
	})
	t.Logf("its keys are compared with at most %d MiB", compared>>20)
	if size < 200<<20 || written > memoryLimit || read > memoryLimit || compared > memoryLimit {
		t.Errorf("a snapshot of %d bytes needs %d bytes to be written, %d to be read, and %d to be compared; the limit is %d", size, written, read, compared, memoryLimit)
	}
}
