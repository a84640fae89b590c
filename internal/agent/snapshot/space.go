package snapshot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// ErrNoScratch reports that an agent cannot keep a snapshot on its node's disk.
var ErrNoScratch = errors.New("no scratch space for a snapshot")

// logBytes is the part of a pod's ephemeral storage that its logs may need.
const logBytes = 64 << 20

// Space is a scratch directory on a node's disk.
type Space struct {
	Directory string
	// Limit is the pod's limit for ephemeral storage in bytes, or 0 if it has none.
	Limit int64
}

// ScratchFile is a file without a name, so that a process that is killed leaves nothing behind.
type ScratchFile struct {
	io.Writer
	file *os.File
}

// Create creates a file. A write fails with [ErrNoScratch] as soon as it, or the rest of the expected size, no longer fits.
func (s Space) Create(expected int64) (*ScratchFile, error) {
	free, capacity, _ := diskSpace(s.Directory) // Creating the file fails too.
	file, err := os.CreateTemp(s.Directory, "backup-")
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoScratch, err)
	}
	if err := os.Remove(file.Name()); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoScratch, errors.Join(err, file.Close()))
	}
	return &ScratchFile{&diskGuard{to: file, free: freeIn(s.Directory), floor: free - spare(free, capacity), expected: expected}, file}, nil
}

// ReadAt implements [io.ReaderAt].
func (f *ScratchFile) ReadAt(p []byte, offset int64) (int, error) { return f.file.ReadAt(p, offset) }

// Close deletes the file.
func (f *ScratchFile) Close() error { return f.file.Close() }

// Remaining returns how many bytes may still be written after a file of the given size. It fails with [ErrNoScratch] if that file does not fit.
func (s Space) Remaining(size int64) (int64, error) {
	free, capacity, err := diskSpace(s.Directory)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", ErrNoScratch, err)
	}
	return s.remaining(size, free, capacity)
}

func (s Space) remaining(size, free, capacity int64) (int64, error) {
	usable := spare(free, capacity)
	switch {
	case s.Limit > 0 && size > s.Limit-logBytes:
		return 0, fmt.Errorf("%w: the database has %d MiB, and the agent's ephemeral-storage limit is %d MiB", ErrNoScratch, size>>20, s.Limit>>20)
	case size > usable:
		return 0, fmt.Errorf("%w: the database has %d MiB, and the node's disk can spare %d MiB", ErrNoScratch, size>>20, usable>>20)
	case s.Limit > 0:
		usable = min(usable, s.Limit-logBytes)
	}
	return usable - size, nil
}

// CopyMember downloads a snapshot of about size bytes, unless the disk cannot spare them. It calls progress whenever data has arrived.
func (s Space) CopyMember(ctx context.Context, client *clientv3.Client, size int64, progress func()) (*Copy, error) {
	file, err := s.Create(size)
	if err != nil {
		return nil, err
	}
	return openCopy("the snapshot", file.file, func(*os.File) error {
		return downloadSnapshot(ctx, client, io.MultiWriter(progressWriter(progress), file))
	})
}

type progressWriter func()

func (progress progressWriter) Write(p []byte) (int, error) {
	progress()
	return len(p), nil
}
