package snapshot

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"syscall"
)

// Shares of a node's disk, in percent. By default, the kubelet deletes images and then evicts pods, which may be members, if less
// than imagePercent is free. Below nodePercent, it evicts pods on any node. A node that runs this pod with less has a lower threshold.
const imagePercent, nodePercent, lowestPercent = 15, 10, 5

// Agents cannot see each other's files, so each checks the disk before every guardBytes. guardMargin covers the writes in between.
const guardBytes, guardMargin = 64 << 10, 1 << 20

// diskSpace returns the free space and the size of a directory's file system.
func diskSpace(directory string) (free, capacity int64, err error) {
	var disk syscall.Statfs_t
	if err := syscall.Statfs(cmp.Or(directory, os.TempDir()), &disk); err != nil {
		return 0, 0, fmt.Errorf("reading the free space of %s: %w", directory, err)
	}
	return int64(disk.Bavail * uint64(disk.Bsize)), int64(disk.Blocks * uint64(disk.Bsize)), nil //nolint:gosec // No disk is that large.
}

func freeIn(directory string) func() (int64, error) {
	return func() (int64, error) {
		free, _, err := diskSpace(directory)
		return free, err
	}
}

// spare returns how much an agent may write that could also do without a snapshot. It never falls as the free space grows.
func spare(free, capacity int64) int64 {
	return max(free-capacity/100*imagePercent, min(free-capacity/100*nodePercent, free/20), 0)
}

// diskGuard fails a write that would leave less than floor bytes free. If agents compete for a disk, the one with the most
// left to write fails first, which leaves the space to the others.
type diskGuard struct {
	to    io.Writer
	free  func() (int64, error)
	floor int64
	// expected is how much is left to write, as far as that is known.
	expected int64
	// advice is added to the error.
	advice string
}

// guardNode guards the writes of an agent that cannot work without its copy of a database. It leaves at least reserve bytes free.
func guardNode(to io.Writer, directory string, reserve int64) io.Writer {
	free, capacity, _ := diskSpace(directory) // The first write returns the error.
	for _, percent := range []int64{nodePercent, lowestPercent} {
		if threshold := capacity / 100 * percent; free >= threshold {
			reserve = max(reserve, threshold)
		}
	}
	return &diskGuard{to: to, free: freeIn(directory), floor: reserve, advice: ": free up space, or choose another node with the agent's nodeSelector"}
}

func (g *diskGuard) Write(p []byte) (written int, err error) {
	for chunk := range slices.Chunk(p, guardBytes) {
		free, err := g.free()
		if err != nil {
			return written, fmt.Errorf("%w: %w", ErrNoScratch, err)
		}
		if needed := max(g.expected, guardBytes) + guardMargin; free-needed < g.floor {
			return written, fmt.Errorf("%w: at least %d MiB more are needed, the node's disk has %d MiB free, and %d MiB must stay free%s",
				ErrNoScratch, needed>>20, free>>20, g.floor>>20, g.advice)
		}
		n, err := g.to.Write(chunk)
		if written, g.expected = written+n, g.expected-int64(n); err != nil {
			return written, fmt.Errorf("%w: %w", ErrNoScratch, err)
		}
	}
	return written, nil
}
