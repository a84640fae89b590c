package agent_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

// putLeased attaches keys to a new lease.
func putLeased(t *testing.T, client *clientv3.Client, ttl int64, keys ...string) clientv3.LeaseID {
	t.Helper()
	lease, err := client.Grant(t.Context(), ttl)
	for i := 0; err == nil && i < len(keys); i++ {
		_, err = client.Put(t.Context(), keys[i], "value", clientv3.WithLease(lease.ID))
	}
	if err != nil {
		t.Fatal(err)
	}
	return lease.ID
}

// The lock's lease lasts ten minutes. The data is an hour old, unless all leases are to be kept.
func TestRestore_RevokesLeasesThatAreShorterThanTheAgeOfTheData(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	putLeased(t, client, 600, "lock", "made-permanent")
	put(t, client, "made-permanent")
	a.start(t)
	a.stored(t, put(t, client, "plain"))
	putLeased(t, client, 600, "archived-lock")
	putLeased(t, client, 86400, "session")
	last := put(t, client, "last")
	a.stored(t, last)
	next := put(t, client, "next")
	a.stored(t, next)
	a.end()
	a.ends(t)
	a.hasPrograms(t)
	later := time.Now().Add(time.Hour)
	for name, c := range map[string]struct {
		restore      task.Restore
		expired      int64
		exist, isNot []string
	}{
		"backup":  {task.Restore{ExpireLeasesAt: later}, 1, []string{"made-permanent"}, []string{"lock"}},
		"archive": {task.Restore{ExpireLeasesAt: later, Revision: last}, 2, []string{"made-permanent", "session"}, []string{"lock", "archived-lock"}},
		"bumped":  {task.Restore{ExpireLeasesAt: later, Revision: last, BumpRevision: 1000}, 2, []string{"session"}, []string{"lock"}},
		"young":   {task.Restore{ExpireLeasesAt: time.Now(), Revision: last}, 0, []string{"lock", "archived-lock"}, nil},
		"idle":    {task.Restore{ExpireLeasesAt: later, DataTime: later, Revision: next}, 0, []string{"lock", "archived-lock"}, nil},
		"changed": {task.Restore{ExpireLeasesAt: later, DataTime: later, Revision: last}, 2, []string{"session"}, []string{"lock"}},
		"kept":    {task.Restore{Revision: last}, 0, []string{"lock", "archived-lock"}, nil},
	} {
		peer := "http://" + loopback.FreeAddress(t)
		fill := a.task
		fill.Kind, fill.Name, fill.Restore = task.Fill, a.bases(t)[0], &c.restore
		c.restore.ID, c.restore.Member, c.restore.InitialCluster = name, "demo-0", map[string]string{"demo-0": peer}
		first, err := a.Do(t.Context(), fill)
		again, errAgain := a.Do(t.Context(), fill)
		if err := errors.Join(err, errAgain); err != nil || first.Filled.ExpiredLeases != c.expired || *again.Filled != *first.Filled {
			t.Fatalf("%s: got %+v, then %+v, want %d expired leases: %v", name, first.Filled, again.Filled, c.expired, err)
		}
		restored := etcdtest.Run(t, "3.6", etcdtest.Settings{Name: "demo-0", Data: filepath.Join(a.Root, task.Data, "data"), Peer: peer})
		restored.Ready(t)
		for want, keys := range [][]string{c.isNot, c.exist} {
			for _, key := range keys {
				if got, err := restored.Get(t.Context(), key); err != nil || len(got.Kvs) != want {
					t.Errorf("%s: key %s: got %v, want %d: %v", name, key, got, want, err)
				}
			}
		}
		all, err := restored.Get(t.Context(), "", clientv3.WithPrefix(), clientv3.WithCountOnly())
		if err != nil || all.Count != first.Filled.Content.Keys || all.Header.Revision != first.Filled.Content.Revision {
			t.Errorf("%s: etcd has %v, but the agent reported %+v: %v", name, all, first.Filled.Content, err)
		}
		restored.Stop(t)
	}
}

// A file has no known age, so it counts as a day old, or as old as its import.
func TestRestore_RevokesTheLocksOfAnImportedFile(t *testing.T) {
	const day = 24 * 60 * 60
	source := etcdtest.Run(t, "3.6", etcdtest.Settings{})
	source.Ready(t)
	putLeased(t, source.Client, 600, "lock")
	putLeased(t, source.Client, day-1, "almost-a-day")
	putLeased(t, source.Client, day, "a-day")
	putLeased(t, source.Client, 7*day, "a-week")
	a := newArchiver(t, source.Endpoint)
	a.hasPrograms(t)
	file, err := os.Open(source.Snapshot(t))
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(a.store.Put(t.Context(), "old.db", file), file.Close())
	if err := errors.Join(err, os.MkdirAll(filepath.Join(a.Root, task.Scratch), 0o750)); err != nil {
		t.Fatal(err)
	}
	asked := a.task
	asked.Kind, asked.Name, asked.Snapshot = task.Import, "old", &task.Snapshot{File: "old.db", Version: "3.6.18"}
	if _, err := a.Do(t.Context(), asked); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		at      time.Time
		expired int64
	}{
		"just-imported":  {time.Now(), 2},
		"after-two-days": {time.Now().Add(48 * time.Hour), 3},
		"drill":          {time.Time{}, 0},
	} {
		asked.Kind = task.Fill
		asked.Restore = &task.Restore{
			ID: name, Member: "demo-0", InitialCluster: map[string]string{"demo-0": "http://127.0.0.1:1"},
			ExpireLeasesAt: c.at,
		}
		got, err := a.Do(t.Context(), asked)
		if err != nil || got.Filled.ExpiredLeases != c.expired || got.Filled.Content.Keys != 4-c.expired {
			t.Errorf("%s: got %+v, want %d expired leases: %v", name, got.Filled, c.expired, err)
		}
	}
}

// A new cluster's check only dates a revision. Reading the backup twice would delay a recovery.
func TestCheck_DatesTheLastRevisionByTheEndOfTheArchive(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	last := put(t, client, "last")
	a.stored(t, last)
	a.end()
	a.ends(t)
	made, err := snapshot.Load(t.Context(), a.store, owner, a.bases(t)[0])
	if err != nil {
		t.Fatal(err)
	}
	check := a.task
	check.Kind, check.Name, check.Restore = task.Check, made.Name, &task.Restore{ID: "r", Latest: true}
	latest, err := a.Do(t.Context(), check)
	if err := errors.Join(err, a.store.Delete(t.Context(), made.Stored.Object)); err != nil {
		t.Fatal(err)
	}
	check.Restore = &task.Restore{ID: "r", Revision: last, TimeOnly: true}
	got, err := a.Do(t.Context(), check)
	if err != nil || !got.Checked.Time.Equal(latest.Checked.Time) {
		t.Errorf("got %+v, want the time of %+v: %v", got.Checked, latest.Checked, err)
	}
}
