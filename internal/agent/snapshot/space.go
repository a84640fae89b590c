package snapshot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// ErrNoScratch reports that an agent cannot keep a snapshot on its node's disk.
var ErrNoScratch = errors.New("no scratch space for a snapshot")

const (
	// evictionPercent is the share of a node's disk that must stay free. Below it, the kubelet evicts pods by default, which may be members.
	evictionPercent = 15
	// logBytes is the part of a pod's ephemeral storage that its logs may need.
	logBytes = 64 << 20
)

// Space is a scratch directory on a node's disk.
type Space struct {
	Directory string
	// Limit is the pod's limit for ephemeral storage in bytes, or 0 if it has none.
	Limit int64
}

// TempFile creates a file without a name, so that a process that is killed leaves nothing behind.
func TempFile(directory string) (*os.File, error) {
	file, err := os.CreateTemp(directory, "backup-")
	if err == nil {
		if err = os.Remove(file.Name()); err == nil {
			return file, nil
		}
		_ = file.Close()
	}
	return nil, fmt.Errorf("%w: %w", ErrNoScratch, err)
}

// Remaining returns how many bytes may still be written after a file of the given size. It fails with [ErrNoScratch] if that file does not fit.
func (s Space) Remaining(size int64) (int64, error) {
	var disk syscall.Statfs_t
	if err := syscall.Statfs(cmp.Or(s.Directory, os.TempDir()), &disk); err != nil {
		return 0, fmt.Errorf("%w: %s: %w", ErrNoScratch, s.Directory, err)
	}
	return s.remaining(size, int64(disk.Bavail*uint64(disk.Bsize)), int64(disk.Blocks*uint64(disk.Bsize))) //nolint:gosec // No disk is that large.
}

func (s Space) remaining(size, free, capacity int64) (int64, error) {
	// A node with less free space has a lower threshold, or it would not run this pod. A small share of the rest does no harm there.
	usable := max(free-capacity/100*evictionPercent, free/20)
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

// CopyMember downloads a snapshot of the member that a client is connected to, if it fits. It calls progress whenever data has arrived.
func (s Space) CopyMember(ctx context.Context, client *clientv3.Client, progress func()) (*Copy, error) {
	status, err := client.Status(ctx, client.Endpoints()[0])
	if err != nil {
		return nil, fmt.Errorf("reading the size of the database: %w", err)
	}
	if _, err := s.Remaining(status.DbSize); err != nil {
		return nil, err
	}
	file, err := TempFile(s.Directory)
	if err != nil {
		return nil, err
	}
	return openCopy("the snapshot", file, func(file *os.File) error { return downloadSnapshot(ctx, client, scratchWriter{file, progress}) })
}

type scratchWriter struct {
	file     *os.File
	progress func()
}

func (w scratchWriter) Write(p []byte) (int, error) {
	w.progress()
	n, err := w.file.Write(p)
	if err != nil {
		return n, fmt.Errorf("%w: %w", ErrNoScratch, err)
	}
	return n, nil
}
