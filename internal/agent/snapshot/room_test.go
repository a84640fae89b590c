package snapshot_test

import (
	"errors"
	"os"
	"strings"
	"syscall"
	"testing"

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

// An import never fills the disk, on which members may be.
func TestAnImportWithoutRoom(t *testing.T) {
	scratch := storetest.SmallFileSystem(t, "160m")
	s, folder := volume(t)
	content := make([]byte, 48<<20)
	for name, file := range map[string][]byte{"plain.db": content, "a.db.gz": gzipped(t, content), "a.db.zst": zstandard(t, content)} {
		put(t, folder, name, file)
		_, err := snapshot.TakeFile(t.Context(), s, snapshot.File{Name: name, Version: "3.6.18"}, snapshot.Request{Name: "a", Cluster: owner}, snapshot.Scratch{Folder: scratch})
		// Another node may have room.
		if err == nil || errors.Is(err, snapshot.ErrFile) || !strings.Contains(err.Error(), "and 128 MiB must stay free: free up space") {
			t.Errorf("%s: %v", name, err)
		}
		there, err := os.ReadDir(scratch)
		if err != nil {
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
