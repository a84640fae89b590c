package snapshot

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// CopyVolume copies a member's volume to another one. Each top-level directory appears complete or not at all. With keepData, it
// skips a directory in which the target has etcd's data: an earlier attempt has copied it, and etcd may have written to it since.
func CopyVolume(from, to string, keepData bool) error {
	const staging = ".copying"
	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		source, staged, target := filepath.Join(from, entry.Name()), filepath.Join(to, staging), filepath.Join(to, entry.Name())
		if entry.Name() == "lost+found" || entry.Name() == staging || keepData && hasData(target) {
			continue
		}
		if err := errors.Join(os.RemoveAll(staged), os.RemoveAll(target)); err != nil {
			return err
		}
		if err := errors.Join(copyEntry(source, staged, entry), syncAll(staged)); err != nil {
			return fmt.Errorf("copying %s: %w", source, err)
		}
		if err := errors.Join(os.Rename(staged, target), SyncPath(to)); err != nil {
			return err
		}
	}
	return nil
}

// hasData reports whether a directory has a WAL file or a raft snapshot.
func hasData(directory string) bool {
	return slices.ContainsFunc([]string{"*.wal", "member/wal/*.wal", "member/snap/*.snap"}, func(pattern string) bool {
		found, _ := fs.Glob(os.DirFS(directory), pattern) // The patterns are valid.
		return len(found) > 0
	})
}

func copyEntry(source, target string, entry fs.DirEntry) error {
	if entry.IsDir() {
		return errors.Join(os.Mkdir(target, 0o700), os.CopyFS(target, os.DirFS(source)))
	}
	from, err := os.Open(filepath.Clean(source))
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	to, err := newFile(target)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}
