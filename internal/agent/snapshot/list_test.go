package snapshot_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

const (
	snapshotOne   = "snapshot-AAAAAAAAAAAAAAAAAAAAAAAAAA"
	snapshotTwo   = "snapshot-BBBBBBBBBBBBBBBBBBBBBBBBBB"
	snapshotThree = "snapshot-CCCCCCCCCCCCCCCCCCCCCCCCCC"
)

// A list has all backups of a store, also those that cannot be used. It tells them from the remains of failed tries, and from backups that are
// still being made.
func TestListStore(t *testing.T) {
	s, folder := volume(t)
	m := startMember(t, "3.6", t.TempDir())
	place := func(elements ...string) string {
		return filepath.Join(append([]string{folder, "default", "demo", owner.UID}, elements...)...)
	}
	for _, name := range []string{"b", "a", "damaged"} {
		take(t, s, m.request(name))
	}
	other := m.request("c")
	other.Cluster = snapshot.Cluster{Namespace: "other", Name: "demo", UID: "2"}
	take(t, s, other)
	rewrite(t, place("damaged", "manifest.json"), func([]byte) []byte { return []byte("[") })
	now := time.Now()
	long := now.Add(-25 * time.Hour)
	leave := func(elements ...string) string {
		path := place(elements...)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o750), os.WriteFile(path, []byte("x"), 0o600), os.Chtimes(path, long, long)); err != nil {
			t.Fatal(err)
		}
		return path
	}
	killed, second := leave("killed", snapshotOne), leave("a", snapshotTwo)
	leave("damaged", snapshotThree)
	leave("killed", "something-else")
	if err := os.WriteFile(place("killed", snapshotThree), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(folder, "manifest.json"), []byte("somebody else's"), 0o600); err != nil {
		t.Fatal(err)
	}
	// The snapshots of whole backups are as old.
	for _, name := range []string{"a", "b"} {
		made, err := snapshot.Load(t.Context(), s, owner, name)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(filepath.Join(folder, made.Stored.Object), long, long); err != nil {
			t.Fatal(err)
		}
	}
	listed := func(prefix string) string {
		all, err := snapshot.List(t.Context(), s, prefix)
		if err != nil {
			t.Fatal(err)
		}
		var told []string
		for _, l := range all {
			cluster, name, err := snapshot.ParsePath(l.Path)
			if err != nil {
				t.Error(err)
			}
			if l.Err == nil && (l.Manifest.Name != name || l.Manifest.Cluster.UID != cluster.UID) {
				t.Errorf("%s has the manifest %+v", l.Path, l.Manifest)
			}
			if l.Err != nil {
				name += ": " + l.Err.Error()
			}
			told = append(told, name)
		}
		return strings.Join(told, "\n")
	}
	if got := listed("default/demo/"); !strings.HasPrefix(got, "a\nb\ndamaged: the backup cannot be used") {
		t.Errorf("listed are %s", got)
	}
	if got := listed(""); !strings.HasSuffix(got, "\nc") {
		t.Errorf("listed are %s", got)
	}
	left, _, err := snapshot.Unfinished(t.Context(), s, "", now)
	if err != nil || len(left) != 2 || filepath.Join(folder, left[0].Name) != second || filepath.Join(folder, left[1].Name) != killed {
		t.Errorf("left behind are %v, %v", left, err)
	}
	// Clocks that are wrong make nothing older than it is.
	if left, _, err := snapshot.Unfinished(t.Context(), s, "", now.Add(-2*time.Hour)); err != nil || len(left) != 0 {
		t.Errorf("by a clock that is late, left behind are %v, %v", left, err)
	}
	if left, _, err := snapshot.Unfinished(t.Context(), s, "", now.AddDate(1, 0, 0)); err != nil || len(left) != 2 {
		t.Errorf("by a clock that is a year ahead, left behind are %v, %v", left, err)
	}
}

// withheld is a store that does not give out one object.
type withheld struct {
	objectstore.Store
	name string
	why  error
}

func (w withheld) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	if name == w.name {
		return nil, w.why
	}
	return w.Store.Get(ctx, name, offset)
}

// After a disaster, somebody looks for the newest backup. That a rule has moved the oldest to cold storage must not keep them from finding it.
func TestListBesideWhatCannotBeRead(t *testing.T) {
	on, folder := volume(t)
	for _, name := range []string{"old/manifest.json", "old/" + snapshotOne, "old/" + snapshotTwo,
		"new/manifest.json"} {
		if err := on.Put(t.Context(), path.Join(owner.Folder(), name), strings.NewReader("{}")); err != nil {
			t.Fatal(err)
		}
		if long := time.Now().Add(-25 * time.Hour); strings.Contains(name, "snapshot") {
			if err := os.Chtimes(filepath.Join(folder, owner.Folder(), name), long, long); err != nil {
				t.Fatal(err)
			}
		}
	}
	away := errors.New("the server does not answer")
	for _, why := range []error{objectstore.ErrCold, objectstore.ErrDenied, away} {
		s := withheld{on, path.Join(owner.Folder(), "old", "manifest.json"), why}
		all, err := snapshot.List(t.Context(), s, "")
		left, _, failed := snapshot.Unfinished(t.Context(), s, "", time.Now())
		switch {
		case errors.Is(why, away):
			if !errors.Is(err, away) || !errors.Is(failed, away) {
				t.Errorf("%v: it is no error: %v, %v", why, err, failed)
			}
		case errors.Join(err, failed) != nil || len(all) != 2 || !errors.Is(all[1].Err, why) || len(left) != 0:
			t.Errorf("%v: listed are %+v, and left behind %v: %v, %v", why, all, left, err, failed)
		}
	}
}

// Where thousands of backups are kept, it takes no more to find what was never finished: none that is whole is read for that.
func TestUnfinishedBesideManyBackups(t *testing.T) {
	s, folder := volume(t)
	for n := range 100 {
		for _, name := range []string{"manifest.json", snapshotOne} {
			name = path.Join(owner.Folder(), fmt.Sprint("b", n), name)
			if err := s.Put(t.Context(), name, strings.NewReader("{}")); err != nil {
				t.Fatal(err)
			}
			if long := time.Now().Add(-25 * time.Hour); n > 0 {
				if err := os.Chtimes(filepath.Join(folder, name), long, long); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	counting := &counting{Store: s}
	if left, _, err := snapshot.Unfinished(t.Context(), counting, "", time.Now()); err != nil || len(left) > 0 || counting.read > 0 {
		t.Errorf("left behind are %v, after %d objects were read: %v", left, counting.read, err)
	}
}

// counting is a store that counts what is read.
type counting struct {
	objectstore.Store
	read int
}

func (c *counting) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	c.read++
	return c.Store.Get(ctx, name, offset)
}

// After a day, the remains of killed agents are removed, and nothing else: no object that a manifest names, however old, none of another
// cluster, and no backup that is still being made.
func TestRemoveUnfinished(t *testing.T) {
	onVolume, folder := volume(t)
	gateway := storetest.Start(t, "", "")
	for kind, c := range map[string]struct {
		store  objectstore.Store
		folder string
	}{"volume": {onVolume, folder}, "s3": {bucket(t, gateway.URL), gateway.Folder}} {
		t.Run(kind, func(t *testing.T) {
			s, m, now := c.store, startMember(t, "3.6", t.TempDir()), time.Now()
			age := func(name string, by time.Duration) {
				at := now.Add(-by)
				if err := os.Chtimes(filepath.Join(c.folder, name), at, at); err != nil {
					t.Fatal(err)
				}
			}
			put := func(name string, by time.Duration) string {
				if err := s.Put(t.Context(), name, strings.NewReader(name)); err != nil {
					t.Fatal(err)
				}
				age(name, by)
				return name
			}
			old, last := take(t, s, m.request("old")), take(t, s, m.request("new"))
			prefix := owner.Folder() + "/"
			const aged = 48 * time.Hour
			age(old.Stored.Object, aged)
			stays := []string{
				old.Stored.Object, prefix + "old/manifest.json", last.Stored.Object, prefix + "new/manifest.json",
				put(prefix+"being-made/"+snapshotOne, 23*time.Hour), put(prefix+"unusable/manifest.json", aged),
				put(prefix+"unusable/"+snapshotOne, aged),
				put("default/demo/another/killed/"+snapshotOne, aged), put(prefix+"archive/x/segments/1", aged),
			}
			gone, want := []string{}, []int{3, 0}
			if kind == "volume" {
				// A file that never became an object has no name in the store.
				gone, want = []string{prefix + "killed/.partial-1", prefix + "archive/x/segments/.partial-2"}, []int{5, 0}
				kept := []string{prefix + "being-made/.partial-3", "default/demo/another/killed/.partial-4"}
				for _, name := range slices.Concat(gone, kept) {
					file := filepath.Join(c.folder, name)
					if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o750), os.WriteFile(file, []byte("half"), 0o600)); err != nil {
						t.Fatal(err)
					}
					age(name, aged)
				}
				age(kept[0], 23*time.Hour)
				defer func() {
					for _, name := range kept {
						if _, err := os.Stat(filepath.Join(c.folder, name)); err != nil {
							t.Error(err)
						}
					}
				}()
			}
			put(prefix+"old/"+snapshotTwo, aged)
			put(prefix+"base-1234567890123456789/"+snapshotOne, aged)
			put(prefix+"killed/"+snapshotOne, 25*time.Hour)
			for _, want := range want {
				if removed, err := snapshot.RemoveUnfinished(t.Context(), s, owner, now); err != nil || removed != want {
					t.Errorf("%d are removed, want %d: %v", removed, want, err)
				}
			}
			for _, name := range gone {
				if _, err := os.Stat(filepath.Join(c.folder, name)); !errors.Is(err, os.ErrNotExist) {
					t.Errorf("%s is there: %v", name, err)
				}
			}
			objects, err := s.List(t.Context(), "default/")
			if err != nil {
				t.Fatal(err)
			}
			var names []string
			for _, object := range objects {
				names = append(names, object.Name)
			}
			slices.Sort(stays)
			if !slices.Equal(names, stays) {
				t.Errorf("there are left %v, want %v", names, stays)
			}
			for _, made := range []snapshot.Manifest{old, last} {
				if err := snapshot.Read(t.Context(), s, made, "", io.Discard); err != nil {
					t.Error(err)
				}
			}
		})
	}
}

// Objects that the store was told to keep stay, and a store that fails says so.
func TestRetainedObjectsStay(t *testing.T) {
	s, folder := volume(t)
	for _, name := range []string{"a/" + snapshotOne, "b/" + snapshotOne, "c/" + snapshotOne} {
		name = owner.Folder() + "/" + name
		if err := s.Put(t.Context(), name, strings.NewReader("")); err != nil {
			t.Fatal(err)
		}
		if at := time.Now().Add(-48 * time.Hour); !strings.Contains(name, "/c/") {
			if err := os.Chtimes(filepath.Join(folder, name), at, at); err != nil {
				t.Fatal(err)
			}
		}
	}
	refusing := &refusing{Store: s, err: objectstore.ErrRetained}
	if removed, err := snapshot.RemoveUnfinished(t.Context(), refusing, owner, time.Now()); err != nil || removed != 0 || refusing.asked != 2 {
		t.Errorf("retained: %d of %d, %v", removed, refusing.asked, err)
	}
	// One that is kept does not keep the others.
	keeping := keeping{s, snapshotOne}
	for _, name := range []string{"d/manifest.json", "d/" + snapshotOne, "d/" + snapshotTwo} {
		if err := s.Put(t.Context(), owner.Folder()+"/"+name, strings.NewReader("")); err != nil {
			t.Fatal(err)
		}
	}
	if err := snapshot.Delete(t.Context(), keeping, owner, "d"); !errors.Is(err, objectstore.ErrRetained) {
		t.Errorf("a snapshot that is retained: %v", err)
	}
	if left, err := s.List(t.Context(), owner.Folder()+"/d/"); err != nil || len(left) != 1 {
		t.Errorf("there are left %v, %v", left, err)
	}
	refusing.err = objectstore.ErrDenied
	_, err := snapshot.RemoveUnfinished(t.Context(), refusing, owner, time.Now())
	if !errors.Is(err, objectstore.ErrDenied) || !strings.Contains(err.Error(), "removing an unfinished backup of the cluster default/demo: ") {
		t.Errorf("denied: %v", err)
	}
}

// keeping is a store that was told to keep objects of a name.
type keeping struct {
	objectstore.Store
	name string
}

func (k keeping) Delete(ctx context.Context, name string) error {
	if path.Base(name) == k.name {
		return objectstore.ErrRetained
	}
	return k.Store.Delete(ctx, name)
}

// refusing is a store that deletes nothing.
type refusing struct {
	objectstore.Store
	err   error
	asked int
}

func (r *refusing) Delete(context.Context, string) error {
	r.asked++
	return r.err
}

// A backup that takes too long is given up, long before what it has stored is removed.
func TestABackupThatTakesTooLong(t *testing.T) {
	s, _ := volume(t)
	m := startMember(t, "3.6", t.TempDir())
	slow := hooked{s, func(object string) {
		if strings.HasSuffix(object, "manifest.json") {
			time.Sleep(time.Second)
		}
	}}
	r := m.request("late")
	r.Limit = 500 * time.Millisecond
	_, err := snapshot.Take(t.Context(), slow, r)
	if err == nil || !strings.Contains(err.Error(), "it timed out") || !strings.Contains(err.Error(), "the limit is 500ms") {
		t.Errorf("it is %v", err)
	}
	if _, err := snapshot.Load(t.Context(), s, owner, "late"); !errors.Is(err, snapshot.ErrNoBackup) {
		t.Errorf("there is a backup: %v", err)
	}
}

func TestParsePath(t *testing.T) {
	for _, wrong := range []string{"", "a/b/c", "a/b/c/d/e", "a//c/d", "a/b/../d", "/a/b/c"} {
		_, _, err := snapshot.ParsePath(wrong)
		if err == nil || !strings.Contains(err.Error(), "use <namespace>/<cluster>/<uid>/<name>") {
			t.Errorf("%q: %v", wrong, err)
		}
	}
	cluster, name, err := snapshot.ParsePath("default/demo/1b4e28ba/nightly")
	if err != nil || cluster != owner || name != "nightly" {
		t.Errorf("%+v %q %v", cluster, name, err)
	}
}
