package snapshot_test

import (
	"fmt"
	"math/rand/v2"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// Backups are made in several parts, listed, restored and removed on the servers of all makers.
func TestBackupsOnEachServer(t *testing.T) {
	for _, name := range storetest.Servers {
		t.Run(name, func(t *testing.T) {
			s := bucket(t, storetest.StartServer(t, name).URL)
			m := startMember(t, "3.6", t.TempDir())
			random := rand.NewChaCha8([32]byte{1})
			for n := range 12 {
				value := make([]byte, 1<<20)
				_, _ = random.Read(value)
				if _, err := m.Put(t.Context(), fmt.Sprint("key-", n), string(value)); err != nil {
					t.Fatal(err)
				}
			}
			for _, name := range []string{"first", "second"} {
				if made := take(t, s, m.request(name)); made.Stored.Size < 10<<20 {
					t.Fatalf("%d bytes are stored, which fit into two parts", made.Stored.Size)
				}
			}
			if names := listed(t, s); names != "first second" {
				t.Errorf("there are %s", names)
			}
			if err := snapshot.Delete(t.Context(), s, owner, "first"); err != nil {
				t.Fatal(err)
			}
			if _, err := snapshot.RemoveUnfinished(t.Context(), s, owner, time.Now().Add(48*time.Hour)); err != nil {
				t.Fatal(err)
			}
			if names := listed(t, s); names != "second" {
				t.Errorf("after the first was removed there are %s", names)
			}
			kept, err := snapshot.Load(t.Context(), s, owner, "second")
			if err != nil {
				t.Fatal(err)
			}
			if _, err := snapshot.Verify(t.Context(), s, kept, "", m.scratch(t)); err != nil {
				t.Error(err)
			}
		})
	}
}

// listed are the names of all backups in a store.
func listed(t *testing.T, s objectstore.Store) string {
	t.Helper()
	all, err := snapshot.List(t.Context(), s, "")
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, b := range all {
		if b.Err != nil {
			t.Error(b.Err)
		}
		names = append(names, path.Base(b.Path))
	}
	return strings.Join(names, " ")
}
