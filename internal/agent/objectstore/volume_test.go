package objectstore_test

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func partials(t *testing.T, folder string) (names []string) {
	t.Helper()
	err := filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
		if strings.HasPrefix(filepath.Base(path), ".partial-") {
			names = append(names, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestVolumeConforms(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	v, err := objectstore.NewVolume(folder)
	if err != nil {
		t.Fatal(err)
	}
	conform(t, v, func() []string { return partials(t, folder) })
}

// Some network file systems know no hard links, and each says so in its way. Objects do not change there either.
func TestVolumeWithoutHardLinks(t *testing.T) {
	for _, answer := range []syscall.Errno{syscall.EPERM, syscall.EOPNOTSUPP, syscall.ENOSYS} {
		objectstore.WithoutLinks(t, answer)
		folder := t.TempDir()
		v, err := objectstore.NewVolume(folder)
		if err != nil {
			t.Fatal(err)
		}
		if answer == syscall.EPERM {
			conform(t, v, func() []string { return partials(t, folder) })
		}
		put(t, v, "a", "first")
		if err := v.Put(t.Context(), "a", strings.NewReader("second")); !errors.Is(err, objectstore.ErrExists) || get(t, v, "a") != "first" {
			t.Errorf("the second write where links are refused with %v: %v", answer, err)
		}
	}
	objectstore.WithoutLinks(t, syscall.EIO)
	v, err := objectstore.NewVolume(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	if err := v.Put(t.Context(), "a", strings.NewReader("b")); !errors.Is(err, syscall.EIO) {
		t.Errorf("another error: %v", err)
	}
}

// The root of many file systems has a folder of its own, which only root can read.
func TestVolumeWithLostAndFound(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	if err := os.MkdirAll(filepath.Join(folder, "lost+found"), 0o700); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(folder, "lost+found", "#1"), "found")
	v, err := objectstore.NewVolume(folder)
	if err != nil {
		t.Fatal(err)
	}
	put(t, v, "a", "b")
	if names := list(t, v, ""); strings.Join(names, " ") != "a" {
		t.Errorf("listed: %v", names)
	}
}

func TestVolumeThatIsNotMounted(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	if _, err := objectstore.NewVolume(filepath.Join(folder, "none")); err == nil || !strings.Contains(err.Error(), "check that its volume is mounted") {
		t.Errorf("no directory: %v", err)
	}
	file := filepath.Join(folder, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := objectstore.NewVolume(file); err == nil || !strings.Contains(err.Error(), "is not a directory") {
		t.Errorf("a file: %v", err)
	}
	lost := volumeAt(t, filepath.Join(folder, "lost"))
	if err := os.Remove(filepath.Join(folder, "lost")); err != nil {
		t.Fatal(err)
	}
	if _, err := lost.List(t.Context(), ""); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a volume that went away: %v", err)
	}
}

// volumeAt is the store in a folder that is made for it.
func volumeAt(t *testing.T, folder string) *objectstore.Volume {
	t.Helper()
	if err := os.Mkdir(folder, 0o750); err != nil {
		t.Fatal(err)
	}
	opened, err := objectstore.NewVolume(folder)
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

// The file of a writer that was killed is no object, and does not disturb other writers.
func TestVolumeAfterACrash(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, ".partial-123"), []byte("half"), 0o600); err != nil {
		t.Fatal(err)
	}
	v, err := objectstore.NewVolume(folder)
	if err != nil {
		t.Fatal(err)
	}
	if names := list(t, v, ""); len(names) > 0 {
		t.Errorf("listed: %v", names)
	}
	put(t, v, "a", "b")
}

// This test is not parallel: a process that another test forks holds all open files until its exec, and so keeps the space of a deleted one.
func TestVolumeThatIsFull(t *testing.T) {
	folder := storetest.SmallFileSystem(t, "1m")
	v, err := objectstore.NewVolume(folder)
	if err != nil {
		t.Fatal(err)
	}
	if err := v.Put(t.Context(), "torn/big", bytes.NewReader(sample(2<<20))); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("the error is %v", err)
	}
	nothing(t, v, func() []string { return partials(t, folder) })
	put(t, v, "small", "fits")
}
