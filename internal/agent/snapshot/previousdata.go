package snapshot

import "path/filepath"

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
// [Target.KeptPreviousData]. etcd creates an empty database even if it then refuses to start on a new volume, so a
// database without a WAL counts only if it has keys, or cannot be read.
func (t Target) HasPreviousData() bool {
	data, wal := t.Earlier()
	if !exists(databaseOf(data)) {
		return false
	}
	if segments, _ := filepath.Glob(filepath.Join(wal, "*.wal")); len(segments) > 0 {
		return true
	}
	revision, _, err := t.EarlierRevision(0)
	return err != nil || revision > 1
}
