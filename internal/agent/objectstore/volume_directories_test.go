package objectstore_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"
)

// expectEntries compares all files and directories below a directory.
func expectEntries(t *testing.T, when, directory, want string) {
	t.Helper()
	var names []string
	err := fs.WalkDir(os.DirFS(directory), ".", func(name string, _ fs.DirEntry, err error) error {
		names = append(names, name)
		return err
	})
	if got := strings.Join(names[1:], " "); err != nil || got != want {
		t.Errorf("%s, the volume has %q, want %q: %v", when, got, want, err)
	}
}

func TestVolume_LeavesNoEmptyDirectory(t *testing.T) {
	t.Parallel()
	directory := filepath.Join(t.TempDir(), "store")
	v := volumeAt(t, directory)
	put(t, v, "c/old/manifest", "")
	put(t, v, "c/new/manifest", "")
	if err := v.Put(t.Context(), "c/failed/deep/snapshot", iotest.ErrReader(errors.New("broken"))); err == nil {
		t.Fatal("a broken upload has succeeded")
	}
	if err := v.Delete(t.Context(), "c/old/manifest"); err != nil {
		t.Fatal(err)
	}
	expectEntries(t, "after a failed upload and a deletion", directory, "c c/new c/new/manifest")
	if err := v.Delete(t.Context(), "c/new/manifest"); err != nil {
		t.Fatal(err)
	}
	expectEntries(t, "after the last deletion", directory, "")
}

func TestVolume_TidiesEmptyDirectoriesOfOneCluster(t *testing.T) {
	t.Parallel()
	directory := filepath.Join(t.TempDir(), "store")
	v := volumeAt(t, directory)
	for _, name := range []string{"c/archive/history/segments", "c/deleted", "c/killed", "c/.snapshot", "other/empty"} {
		if err := os.MkdirAll(filepath.Join(directory, name), 0o750); err != nil {
			t.Fatal(err)
		}
	}
	write(t, filepath.Join(directory, "c", "killed", ".partial-1"), "")
	if _, err := v.RemovePartial(t.Context(), "c/", time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	expectEntries(t, "after tidying", directory, "c c/.snapshot other other/empty")
}

func TestVolume_KeepsASymbolicLinkToADirectory(t *testing.T) {
	t.Parallel()
	directory := filepath.Join(t.TempDir(), "store")
	v := volumeAt(t, directory)
	if err := os.Symlink(t.TempDir(), filepath.Join(directory, "c")); err != nil {
		t.Fatal(err)
	}
	put(t, v, "c/backup/manifest", "")
	if err := v.Delete(t.Context(), "c/backup/manifest"); err != nil {
		t.Fatal(err)
	}
	expectEntries(t, "after a deletion", directory, "c")
}

func TestVolume_WritesWhileOthersRemoveItsDirectory(t *testing.T) {
	t.Parallel()
	directory := filepath.Join(t.TempDir(), "store")
	v := volumeAt(t, directory)
	var agents sync.WaitGroup
	for agent := range 3 {
		agents.Go(func() {
			name := fmt.Sprint("namespace/cluster/uid/segments/", agent)
			for range 100 {
				errPut := v.Put(t.Context(), name, strings.NewReader("content"))
				_, errStat := v.Stat(t.Context(), name)
				errDelete := v.Delete(t.Context(), name)
				_, errTidy := v.RemovePartial(t.Context(), "namespace/", time.Time{})
				if err := errors.Join(errPut, errStat, errDelete, errTidy); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	agents.Wait()
	expectEntries(t, "after all deletions", directory, "")
}
