package objectstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// partial begins the names of files that are being written.
const partial = ".partial-"

// Volume keeps objects as files in a directory.
type Volume struct {
	folder string
}

// NewVolume is a store in a directory that exists: one that is made here would hide that a volume is not mounted.
func NewVolume(folder string) (*Volume, error) {
	info, err := os.Stat(folder)
	if err != nil {
		return nil, fmt.Errorf("the directory %s for backups cannot be used: %w; check that its volume is mounted", folder, err)
	}
	if !info.IsDir() {
		return nil, fmt.Errorf("the backup path %s is not a directory", folder)
	}
	return &Volume{folder: filepath.Clean(folder)}, nil
}

func (v *Volume) String() string { return "directory " + v.folder }

func (v *Volume) path(name string) string { return filepath.Join(v.folder, filepath.FromSlash(name)) }

// Put implements Store: the content goes to a file of another name, to the disk, and only then to its own name.
func (v *Volume) Put(ctx context.Context, name string, from io.Reader) error {
	if err := checkName(name); err != nil {
		return err
	}
	path := v.path(name)
	if isFile(path) {
		return v.failed("writing", name, ErrExists)
	}
	defer v.removeEmpty(filepath.Dir(path)) // After a failure.
	file, err := v.createPartial(filepath.Dir(path))
	if err != nil {
		return v.failed("writing", name, err)
	}
	defer os.Remove(file.Name()) //nolint:errcheck // What is left behind by a full disk or a crash is never listed.
	source := &content{ctx: ctx, from: from}
	_, err = io.Copy(file, source)
	err = source.failure(err)
	if err == nil {
		err = file.Sync()
	}
	if closed := file.Close(); err == nil {
		err = closed
	}
	if err == nil {
		err = giveName(file.Name(), path)
	}
	if err == nil {
		err = syncFolder(filepath.Dir(path))
	}
	return v.failed("writing", name, err)
}

// createPartial creates the file for an upload, and its directory. A concurrent deletion may remove that directory
// for as long as it is empty, and then it is created again.
func (v *Volume) createPartial(directory string) (file *os.File, err error) {
	const attempts = 100
	for range attempts {
		if err = v.makeFolder(directory); err == nil {
			file, err = os.CreateTemp(directory, partial+"*")
		}
		// ESTALE is the error of NFS for a directory that another client has removed.
		if !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ESTALE) {
			break
		}
	}
	return file, err
}

// removeEmpty removes a directory and its parents in the store, as far as they are empty. Unlike os.Remove, rmdir
// leaves files and symbolic links alone. A directory that remains does no harm, so errors are ignored.
func (v *Volume) removeEmpty(directory string) {
	for ; directory != v.folder; directory = filepath.Dir(directory) {
		if err := syscall.Rmdir(directory); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return
		}
	}
}

// link is os.Link, but for tests.
var link = os.Link

// giveName gives a whole file its name by a hard link, which never takes another's place. Some network file systems have none: there it is looked
// right before, and of two writers of a name at the same moment the last one counts.
func giveName(file, path string) error {
	err := link(file, path)
	if lacksLinks(err) {
		if _, err = os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
			return os.Rename(file, path)
		}
		if err == nil {
			err = &fs.PathError{Op: "rename", Path: path, Err: syscall.EEXIST}
		}
	}
	if errors.Is(err, fs.ErrExist) && isFile(path) {
		return because(ErrExists, err)
	}
	return err
}

// isFile reports whether a path has an object. A directory or a broken symbolic link takes the name, but is none.
func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// fileNotFound turns the error for a missing file into [ErrNotFound].
func fileNotFound(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return because(ErrNotFound, err)
	}
	return err
}

// lacksLinks is whether a file system says that it has no hard links (link(2); that of SMB and those of FUSE have words of their own).
func lacksLinks(err error) bool {
	return errors.Is(err, syscall.EPERM) || errors.Is(err, syscall.EOPNOTSUPP) || errors.Is(err, syscall.ENOSYS)
}

// makeFolder makes a folder and those above it, each of them on the disk before anything is put into it.
func (v *Volume) makeFolder(folder string) error {
	if _, err := os.Stat(folder); err == nil || folder == v.folder {
		return err
	}
	if err := v.makeFolder(filepath.Dir(folder)); err != nil {
		return err
	}
	if err := os.Mkdir(folder, 0o750); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return syncFolder(filepath.Dir(folder))
}

// syncFolder brings the names in a folder to the disk. Some network file systems do so by themselves, and refuse to be told.
func syncFolder(folder string) error {
	handle, err := os.Open(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // A concurrent deletion has removed it.
	}
	if err != nil {
		return err
	}
	defer handle.Close()
	if err := handle.Sync(); !errors.Is(err, syscall.EINVAL) && !errors.Is(err, syscall.EOPNOTSUPP) {
		return err
	}
	return nil
}

// Get implements Store.
func (v *Volume) Get(_ context.Context, name string, offset int64) (io.ReadCloser, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	file, err := os.Open(v.path(name))
	if err != nil {
		return nil, v.failed("reading", name, fileNotFound(err))
	}
	if _, err := file.Seek(offset, io.SeekStart); err != nil {
		_ = file.Close()
		return nil, v.failed("reading", name, err)
	}
	return file, nil
}

// Stat implements Store.
func (v *Volume) Stat(_ context.Context, name string) (Object, error) {
	if err := checkName(name); err != nil {
		return Object{}, err
	}
	info, err := os.Stat(v.path(name))
	if err == nil && info.IsDir() {
		err = ErrNotFound
	}
	if err != nil {
		return Object{}, v.failed("looking for", name, fileNotFound(err))
	}
	return Object{Name: name, Size: info.Size(), Modified: info.ModTime()}, nil
}

// List implements Store.
func (v *Volume) List(ctx context.Context, prefix string) ([]Object, error) {
	found, err := v.walk(ctx, prefix, false)
	return found.files, err
}

// RemovePartial implements Tidier. A writer that lives finds out when it gives the file its name, and fails.
// It also removes empty directories, which a killed agent may leave.
func (v *Volume) RemovePartial(ctx context.Context, prefix string, before time.Time) (removed int, err error) {
	found, err := v.walk(ctx, prefix, true)
	if err != nil {
		return 0, err
	}
	for directory := range found.empty {
		v.removeEmpty(v.path(directory))
	}
	for _, file := range found.files {
		if !file.Modified.Before(before) {
			continue
		}
		if err := os.Remove(v.path(file.Name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return removed, v.failed("removing", file.Name, err)
		}
		v.removeEmpty(filepath.Dir(v.path(file.Name)))
		removed++
	}
	return removed, nil
}

// Delete implements Store. It also removes the directories that become empty.
func (v *Volume) Delete(_ context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	defer v.removeEmpty(filepath.Dir(v.path(name)))
	err := os.Remove(v.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = syncFolder(filepath.Dir(v.path(name)))
	}
	return v.failed("deleting", name, err)
}

func (v *Volume) failed(doing, name string, err error) error {
	if err == nil {
		return nil
	}
	if errors.Is(err, fs.ErrPermission) {
		err = fmt.Errorf("%w: give the agent's user %d or group %d read and write access", err, os.Getuid(), os.Getgid())
	}
	return fmt.Errorf("%s %q in %s: %w", doing, name, v, err)
}
