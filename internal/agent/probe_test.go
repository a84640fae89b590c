package agent_test

import (
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// lose deletes the cluster's objects whose names contain a text.
func (a *archiver) lose(t *testing.T, text string) {
	t.Helper()
	objects, err := a.store.List(t.Context(), owner.Folder()+"/")
	if err != nil {
		t.Fatal(err)
	}
	for _, object := range objects {
		if strings.Contains(object.Name, text) {
			if err := a.store.Delete(t.Context(), object.Name); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestArchive_RecoversFromLostData(t *testing.T) {
	t.Parallel()
	client, url := etcd(t)
	for name, lost := range map[string]string{"everything": "/", "the snapshot": "/snapshot-", "the base marker": "/bases/", "the segments": "/segments/"} {
		t.Run(name, func(t *testing.T) {
			a := newArchiver(t, url)
			a.start(t)
			a.archived(t)
			a.stored(t, put(t, client, "before"))
			a.lose(t, lost)
			eventually(t, "the loss is counted", func() bool { return a.metric(t, "data_losses_total") == 1 })
			eventually(t, "the archiver has a new base", func() bool { return a.archived(t).Missing == "" })
			if said := a.archived(t); said.LostAt.IsZero() || !strings.Contains(said.Lost, "object not found") {
				t.Errorf("the archiver reports %+v", said)
			}
			last := put(t, client, "after")
			a.stored(t, last)
			a.end()
			a.ends(t)
			a.comesBack(t, client, last)
		})
	}
}

func TestArchive_ReportsLostDataWhileEtcdIsDown(t *testing.T) {
	t.Parallel()
	member := etcdtest.Run(t, "3.6", etcdtest.Settings{})
	a := newArchiver(t, member.Endpoint)
	revision := put(t, member.Client, "before")
	a.start(t)
	a.stored(t, revision)
	a.archived(t)
	member.Stop(t)
	a.lose(t, "/")
	eventually(t, "the loss is reported", func() bool { return a.archived(t).Missing != "" })
	if code, text := a.ask("/readyz"); code == http.StatusOK || !strings.Contains(text, "the archive cannot be restored") {
		t.Errorf("/readyz answers %d %s", code, text)
	}
	a.end()
	a.ends(t)
}

func TestProbe_FindsMissingObjects(t *testing.T) {
	_, url := etcd(t)
	a := newArchiver(t, url)
	do := func(kind task.Kind) task.Result {
		t.Helper()
		a.task.Kind, a.task.Name = kind, "nightly"
		result, err := a.Do(t.Context(), a.task)
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	do(task.Backup)
	if result := do(task.Probe); !result.Present || result.Missing != "" {
		t.Errorf("a complete backup: %+v", result)
	}
	m, err := snapshot.Load(t.Context(), a.store, owner, "nightly")
	if err != nil {
		t.Fatal(err)
	}
	for _, object := range []string{path.Base(m.Stored.Object), "manifest.json"} {
		a.lose(t, object)
		if result := do(task.Probe); result.Present || !strings.Contains(result.Missing, object) {
			t.Errorf("without %s: %+v", object, result)
		}
	}
}

// A starting archiver also checks whether its base suits the members' version. That check must not replace a lost base silently.
func TestArchive_ReportsASnapshotLostBeforeItsStart(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	a.stored(t, put(t, client, "before"))
	a.end()
	a.ends(t)
	a.lose(t, "/snapshot-")
	a.task.Archive.FlushInterval = 250 * time.Millisecond // As in production, that check then precedes the first probe.
	a.start(t)
	eventually(t, "the loss is counted", func() bool { return a.metric(t, "data_losses_total") == 1 })
	eventually(t, "the archiver has a new base", func() bool { return a.archived(t).Missing == "" })
	a.end()
	a.ends(t)
}
