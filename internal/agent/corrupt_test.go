package agent_test

import (
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// overwrite fills the objects with this part in their names with zeros.
func (a *archiver) overwrite(t *testing.T, part string) {
	t.Helper()
	objects, err := a.store.List(t.Context(), owner.Folder()+"/")
	if err != nil {
		t.Fatal(err)
	}
	for _, object := range objects {
		if !strings.Contains(object.Name, part) {
			continue
		}
		file := filepath.Join(a.Root, task.Volume, *a.task.Store.Folder, object.Name)
		if err := os.WriteFile(file, make([]byte, object.Size), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// findCorrupt runs the first agent of a restore, and returns the backup that it reports as corrupt.
func (a *archiver) findCorrupt(t *testing.T, backup string, restore task.Restore) (string, error) {
	t.Helper()
	check := a.task
	check.Kind = task.Check
	check.Name = backup
	check.Restore = &restore
	result, err := a.Do(t.Context(), check)
	if err != nil {
		return agent.CorruptBackup(err), err
	}
	return result.Corrupt, nil
}

func TestCorruptArchive_IsNamedAndGetsOneNewBase(t *testing.T) {
	t.Parallel()
	client, url := etcd(t)
	for _, part := range []string{"/snapshot-", "/manifest.json", "/segments/"} {
		t.Run(strings.Trim(part, "/-"), func(t *testing.T) {
			a := newArchiver(t, url)
			a.start(t)
			eventually(t, "there is a base", func() bool { return len(a.bases(t)) == 1 })
			a.stored(t, put(t, client, "before"))
			a.end()
			a.ends(t)
			base := a.bases(t)[0]
			a.overwrite(t, part)
			if corrupt, err := a.findCorrupt(t, "gone", task.Restore{Latest: true}); corrupt != base || err == nil {
				t.Fatalf("the restore reports %q as corrupt, want %s: %v", corrupt, base, err)
			}
			a.task.Archive.CorruptBase = base
			a.task.Archive.Unrestorable = true
			a.start(t)
			eventually(t, "the archiver has a new base", func() bool {
				said := a.archived(t)
				if said.Base == base && said.Missing == "" {
					t.Fatalf("the archiver vouches for the corrupt base: %+v", said)
				}
				return said.Base != "" && said.Base != base && said.Missing == ""
			})
			last := put(t, client, "after")
			a.stored(t, last)
			a.end()
			a.ends(t)
			if bases := a.bases(t); len(bases) != 2 {
				t.Errorf("the bases are %v, want one new one", bases)
			}
			a.comesBack(t, client, last)
		})
	}
}

func TestCorruptBackup_IsNamedOnlyIfTheDataProvesIt(t *testing.T) {
	t.Parallel()
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.task.Archive.BaseEvery = 100 * time.Millisecond
	a.start(t)
	eventually(t, "there are two bases", func() bool {
		put(t, client, "changed")
		return len(a.bases(t)) > 1
	})
	a.stored(t, put(t, client, "last"))
	a.end()
	a.ends(t)
	newest, err := archive.Plan(t.Context(), a.store, owner, archive.Target{}, snapshot.Check)
	if err != nil {
		t.Fatal(err)
	}
	name := newest.Base.Name
	expect := func(situation string, restore task.Restore, want string, fails bool) {
		t.Helper()
		if corrupt, err := a.findCorrupt(t, name, restore); corrupt != want || (err != nil) != fails {
			t.Errorf("%s: the restore reports %q as corrupt, want %q: %v", situation, corrupt, want, err)
		}
	}
	expect("intact", task.Restore{}, "", false)
	later := newest.Base
	later.Member.Version = "3.7.0"
	if err := later.CheckVersion("3.6.0"); err == nil || snapshot.IsCorrupt(err) {
		t.Errorf("a backup of a later etcd version is refused with %v, and must not count as corrupt", err)
	}
	a.overwrite(t, newest.Base.Stored.Object)
	expect("a corrupt snapshot", task.Restore{}, name, true)
	expect("an earlier base stands in", task.Restore{Revision: newest.Last}, name, false)
	a.lose(t, newest.Base.Stored.Object)
	expect("a missing snapshot", task.Restore{}, "", true)
	a.overwrite(t, path.Join(name, "manifest.json"))
	expect("a corrupt manifest", task.Restore{}, name, true)
}
