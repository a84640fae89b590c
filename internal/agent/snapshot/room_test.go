package snapshot_test

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// A trial looks for room before it downloads anything.
func TestATrialWithoutRoom(t *testing.T) {
	s, _ := volume(t)
	m := snapshot.Manifest{Name: "big", Snapshot: snapshot.Snapshot{Size: 1 << 50}, Stored: snapshot.Stored{Object: "none"}}
	_, err := snapshot.Verify(t.Context(), s, m, "", snapshot.Scratch{Folder: t.TempDir()})
	if err == nil || !strings.Contains(err.Error(), `but verifying the backup "big" needs 1073741952 MiB: free up space`) {
		t.Errorf("the error is %v", err)
	}
}

// An import looks for room before it downloads anything, as far as the file says how much it needs. It never fills the disk, on which members may be.
func TestAnImportWithoutRoom(t *testing.T) {
	scratch := storetest.SmallFileSystem(t, "160m")
	s, folder := volume(t)
	content := make([]byte, 48<<20)
	var streamed bytes.Buffer
	to, err := zstd.NewWriter(&streamed)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := to.Write(content); err != nil || to.Close() != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		content []byte
		written bool
	}{
		"plain.db": {content, false}, "a.db.gz": {gzipped(t, content), false}, "a.db.zst": {zstandard(t, content), false},
		"does-not-say.zst": {streamed.Bytes(), true},
	} {
		put(t, folder, name, c.content)
		_, err := snapshot.TakeFile(t.Context(), s, snapshot.File{Name: name, Version: "3.6.18"}, snapshot.Request{Name: "a", Cluster: owner}, snapshot.Scratch{Folder: scratch})
		// Another node may have room.
		want := map[bool]string{false: "MiB free, but the import of the file needs ", true: "and 128 MiB must stay free: free up space"}[c.written]
		if err == nil || errors.Is(err, snapshot.ErrFile) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", name, err)
		}
		there, err := os.ReadDir(scratch)
		if err != nil || (len(there) > 0) != c.written {
			t.Errorf("%s: there are %v, %v", name, there, err)
		}
		var disk syscall.Statfs_t
		if err := syscall.Statfs(scratch, &disk); err != nil || disk.Bavail*uint64(disk.Bsize) < 128<<20 {
			t.Errorf("%s: %d blocks are left, %v", name, disk.Bavail, err)
		}
		for _, file := range there {
			if err := os.Remove(scratch + "/" + file.Name()); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// The check before a restore has no access to the volume, only an upper bound for its free space.
func TestCheckTarget_RefusesDataThatCannotFit(t *testing.T) {
	target := targets(t, t.TempDir())[0]
	target.Data, target.Added = "/not/mounted/data", 100<<20
	if err := os.WriteFile(target.Etcdutl, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	m := snapshot.Manifest{Snapshot: snapshot.Snapshot{Size: 900 << 20}}
	for free, refused := range map[int64]bool{0: false, 1227 << 20: true, 1228 << 20: false} {
		if err := snapshot.CheckTarget(m, target, free); errors.Is(err, snapshot.ErrNoRoom) != refused || !refused && err != nil {
			t.Errorf("with %d MiB free: %v", free>>20, err)
		}
	}
}
