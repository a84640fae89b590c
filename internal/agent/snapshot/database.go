package snapshot

import (
	"fmt"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
)

// KeyBucket and LeaseBucket have what grows with use. Everything else in a database of etcd is small.
var (
	KeyBucket   = []byte("key")
	LeaseBucket = []byte("lease")
)

// OpenDatabase opens a database of etcd, which no etcd may have open, to change it; it is made if there is none. There is no list of free pages
// in it, as etcd keeps it. Whoever changes it has to bring it to the disk.
func OpenDatabase(path string) (*bbolt.DB, error) {
	if err := CheckVersion(path); err != nil {
		return nil, err
	}
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Second, NoFreelistSync: true, FreelistType: bbolt.FreelistMapType, NoSync: true, NoGrowSync: true})
	if err != nil {
		return nil, fmt.Errorf("%s is not an etcd database: %w", path, err)
	}
	return db, nil
}

// databaseOf is where etcd has the database of a data directory.
func databaseOf(data string) string { return filepath.Join(data, "member", "snap", "db") }

// ReadAround is for who reads a whole database: Linux then reads what stands around each page, too. bbolt asks it not to, since mostly few pages are looked
// up, and so each 4 KiB would be waited for: for 0.7 GB that takes 7 s rather than 1 s. If Linux refuses, it only takes longer.
func ReadAround(db *bbolt.DB) {
	_ = db.View(func(tx *bbolt.Tx) error {
		_, _, _ = unix.Syscall(unix.SYS_MADVISE, db.Info().Data, uintptr(tx.Size()), unix.MADV_NORMAL) //nolint:gosec // No size is negative.
		return nil
	})
}
