package objectstore

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// SkippedError accompanies a listing that lacks some directories, none of which is known to belong to a cluster.
type SkippedError struct {
	// Directories are those that the agent may not read.
	Directories []string
}

func (e *SkippedError) Error() string {
	return "permission denied for the directories " + strings.Join(e.Directories, ", ")
}

// volumeWalk collects the files with a prefix: either the objects, or the files that are being written.
type volumeWalk struct {
	root, prefix string
	unfinished   bool

	files   []Object
	skipped []string
	// empty has the directories without any entry.
	empty map[string]bool
}

// walk reads only the directories that can contain names with the prefix.
func (v *Volume) walk(ctx context.Context, prefix string, unfinished bool) (volumeWalk, error) {
	if _, err := os.Stat(v.folder); err != nil {
		return volumeWalk{}, v.failed("listing", prefix, err)
	}
	start := path.Dir(prefix)
	if start != "." && checkName(start) != nil {
		return volumeWalk{}, nil //nolint:nilerr // No object has such a name.
	}
	w := volumeWalk{root: v.folder, prefix: prefix, unfinished: unfinished, empty: map[string]bool{start: true}}
	err := filepath.WalkDir(v.path(start), func(file string, entry fs.DirEntry, err error) error {
		name := filepath.ToSlash(strings.TrimPrefix(file, w.root+string(filepath.Separator)))
		switch {
		case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ENOTDIR):
			return nil // It was deleted in the meantime, or has never existed.
		case err != nil && file == v.path(start):
			return err
		case err != nil:
			return w.skip(name, err)
		case file == v.path(start):
			return ctx.Err()
		}
		return cmp.Or(ctx.Err(), w.visit(name, entry))
	})
	if err != nil {
		return volumeWalk{}, v.failed("listing", prefix, err)
	}
	slices.SortFunc(w.files, func(a, b Object) int { return cmp.Compare(a.Name, b.Name) })
	if len(w.skipped) > 0 {
		return w, &SkippedError{Directories: w.skipped}
	}
	return w, nil
}

func (w *volumeWalk) visit(name string, entry fs.DirEntry) error {
	matches := strings.HasPrefix(name, w.prefix)
	delete(w.empty, path.Dir(name))
	if entry.IsDir() {
		if !matches || isSystemDirectory(entry.Name()) {
			return fs.SkipDir
		}
		w.empty[name] = true
	}
	if !matches || !entry.Type().IsRegular() || strings.HasPrefix(entry.Name(), partial) != w.unfinished {
		return nil
	}
	info, err := entry.Info()
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return cmp.Or(w.skip(path.Dir(name), err), fs.SkipDir)
	}
	w.files = append(w.files, Object{Name: name, Size: info.Size(), Modified: info.ModTime()})
	return nil
}

// skip records a directory that cannot be read. A cluster's directory fails the listing instead, because a recovery
// would choose older data without it.
func (w *volumeWalk) skip(directory string, err error) error {
	if !errors.Is(err, fs.ErrPermission) || task.InClusterDirectory(directory) ||
		!strings.HasPrefix(directory, w.prefix) {
		return err
	}
	w.skipped = append(w.skipped, directory)
	return nil
}

// isSystemDirectory matches what file systems and file servers add to any directory, such as .snapshot or #recycle.
func isSystemDirectory(name string) bool {
	return name == "lost+found" || strings.ContainsAny(name[:1], ".#@~$")
}
