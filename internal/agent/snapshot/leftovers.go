package snapshot

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// preparedBy is a folder of what a restore has prepared, named by the UID of its object.
var preparedBy = regexp.MustCompile(`^restore-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$`)

// removeLeftovers removes what other restores have left on the volumes: those that were killed, and those that failed although their
// volume was filled. They are over, since only one restore at a time works on a volume.
func (t Target) removeLeftovers() error {
	for _, p := range t.dataFolders() {
		mount := filepath.Dir(p.live)
		others, err := t.others(mount)
		if err != nil {
			return fmt.Errorf("finding leftovers of earlier restores: %w", err)
		}
		for _, other := range others {
			if err := other.discard(); err != nil {
				return fmt.Errorf("removing the leftovers of restore %s in %s: %w", other.Restore, mount, err)
			}
		}
	}
	return nil
}

// leftovers is how many bytes removeLeftovers frees in a mount. Folders that cannot be read count as nothing.
func (t Target) leftovers(mount string) (bytes int64) {
	others, err := t.others(mount)
	if err != nil {
		return 0
	}
	for _, other := range others {
		if other.keepsData() {
			continue
		}
		p := other.dataFolder(filepath.Join(mount, "data"))
		bytes += size(filepath.Dir(p.staged)) + size(filepath.Dir(p.aside))
	}
	return bytes
}

// others are the restores that have left a folder in a mount.
func (t Target) others(mount string) (all []Target, err error) {
	entries, err := os.ReadDir(mount)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		if uid := preparedBy.FindStringSubmatch(entry.Name()); uid != nil && entry.IsDir() && uid[1] != t.Restore {
			other := t
			other.Restore = uid[1]
			all = append(all, other)
		}
	}
	return all, nil
}

// keepsData is whether a restore has moved data of a cluster aside, and nobody has said since what is to become of that. Before a cluster's
// first data there was none: what was moved aside then is what another try had brought.
func (t Target) keepsData() bool {
	there, err := t.marker()
	first := err == nil && there.First
	return !first && slices.ContainsFunc(t.dataFolders(), func(p dataFolder) bool { return exists(filepath.Dir(p.aside)) })
}

// discard removes what a restore that is over has left, unless that may be wanted back.
func (t Target) discard() error {
	if t.keepsData() {
		return nil
	}
	for _, p := range t.dataFolders() {
		// Before the marker, which says that it may go.
		if err := os.RemoveAll(filepath.Dir(p.aside)); err != nil {
			return err
		}
	}
	_, err := t.remove()
	return err
}

// size is how many bytes the files in a folder have, as far as they can be read.
func size(folder string) (bytes int64) {
	_ = filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return nil //nolint:nilerr // The rest is counted all the same.
		}
		if file, err := entry.Info(); err == nil {
			bytes += file.Size()
		}
		return nil
	})
	return bytes
}
