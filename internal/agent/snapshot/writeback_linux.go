package snapshot

import (
	"os"

	"golang.org/x/sys/unix"
)

// startWriteback starts writing a range of a file to disk, without waiting. File systems that do not support it write at the next sync.
func startWriteback(file *os.File, offset, length int64) {
	_ = unix.SyncFileRange(int(file.Fd()), offset, length, unix.SYNC_FILE_RANGE_WRITE)
}
