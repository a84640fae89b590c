package storage

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

// imageSize is the size of a volume's sparse image, and so the limit of its expansion.
const imageSize = 128 << 30

// fileSystem gives a volume's directory an ext4 file system of its own. Resizing a mounted ext4 needs CAP_SYS_RESOURCE, which
// many containers lack. So the image is large, and a preallocated file outside the volume takes all space beyond its size.
type fileSystem string

func (f fileSystem) image() string { return string(f) + ".img" }
func (f fileSystem) mount() string { return string(f) + ".mnt" }

func (f fileSystem) create(ctx context.Context, size int64) error {
	if err := errors.Join(f.remove(ctx), os.MkdirAll(f.mount(), 0o700)); err != nil {
		return err
	}
	inner := filepath.Join(f.mount(), "volume")
	for _, command := range [][]string{
		{"truncate", "--size", fmt.Sprint(imageSize), f.image()},
		{"mkfs.ext4", "-q", "-m0", "-N65536", "-O", "^has_journal,^resize_inode,sparse_super2", f.image()},
		{"mount", "-o", "loop,noinit_itable,nobarrier", f.image(), f.mount()},
		{"install", "-d", "-m", "0700", filepath.Join(inner, "lost+found")},
		{"mount", "--bind", inner, string(f)},
	} {
		if err := run(ctx, command...); err != nil {
			return err
		}
	}
	return f.resize(ctx, size)
}

// resize leaves the space that a new ext4 of that size has: 93% for 512Mi and 1Gi. It ignores a plain directory.
func (f fileSystem) resize(ctx context.Context, size int64) error {
	var stats syscall.Statfs_t
	if err := syscall.Statfs(f.mount(), &stats); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	usable := int64(stats.Blocks-stats.Bfree+stats.Bavail) << 12 // Blocks of 4 KiB.
	ballast, length := filepath.Join(f.mount(), "ballast"), fmt.Sprint(max(1, usable-size/100*93))
	return errors.Join(run(ctx, "truncate", "--size", length, ballast), run(ctx, "fallocate", "--length", length, ballast))
}

func (f fileSystem) remove(ctx context.Context) error {
	if _, err := os.Stat(f.mount()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	_ = run(ctx, "umount", "--lazy", string(f), f.mount()) // If one is still mounted, its removal fails.
	return errors.Join(os.RemoveAll(f.image()), os.Remove(f.mount()))
}

func run(ctx context.Context, command ...string) error {
	if output, err := exec.CommandContext(ctx, command[0], command[1:]...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(command, " "), err, output)
	}
	return nil
}
