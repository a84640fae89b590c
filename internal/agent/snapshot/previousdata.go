package snapshot

import (
	"errors"
	"os"
	"path/filepath"
)

// KeptPreviousData reports whether [Swap] has moved data aside, and its WAL if that has a volume of its own.
func (t Target) KeptPreviousData() bool {
	for _, folder := range t.dataFolders() {
		if !exists(folder.aside) {
			return false
		}
	}
	return t.HasPreviousData()
}

// HasPreviousData reports whether the member had data before the restore. Between [Swap] and [RollBack], use
// [Target.KeptPreviousData]. A database without a WAL counts only if it has keys, or is damaged.
//
// etcd creates a database even if it then refuses to start on a new volume. That one has no bucket for keys, and is an
// empty file if etcd was killed early. It does not count, even if the old WAL remains on its own volume.
func (t Target) HasPreviousData() bool {
	data, wal := t.Earlier()
	if !exists(databaseOf(data)) {
		return false
	}
	if database, err := os.Stat(databaseOf(data)); err == nil && database.Size() == 0 {
		return false
	}
	revision, _, err := t.EarlierRevision(0)
	if err != nil {
		return !errors.Is(err, errNoKeyBucket)
	}
	segments, _ := filepath.Glob(filepath.Join(wal, "*.wal"))
	return len(segments) > 0 || revision > 1
}
