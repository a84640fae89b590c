package snapshot

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"golang.org/x/sys/unix"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// Row is one change in a database or an archive. Its key and value are only valid during the call that receives it.
type Row struct {
	Revision int64
	Deleted  bool
	KV       *mvccpb.KeyValue
}

// releaseEvery is the number of scanned bytes after which their pages are unmapped, so that memory does not grow with the database. The kernel
// maps many neighboring pages with each one that is read.
const releaseEvery = 256 << 10

// Scan downloads a backup to a directory and visits its rows in the order of their revisions. It returns the revision before which the history
// is compacted.
func Scan(ctx context.Context, s objectstore.Store, m Manifest, identities, directory string, visit func(Row)) (compacted int64, err error) {
	file, err := os.CreateTemp(directory, "backup-")
	if err != nil {
		return 0, fmt.Errorf("creating a temporary file for the backup %q: %w", m.Name, err)
	}
	defer func() { _ = os.Remove(file.Name()) }()
	if err := errors.Join(Read(ctx, s, m, identities, file), file.Close()); err != nil {
		return 0, err
	}
	db, err := bbolt.Open(file.Name(), 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return 0, fmt.Errorf("the backup %q is not an etcd database: %w", m.Name, err)
	}
	defer func() { _ = db.Close() }()
	err = db.View(func(tx *bbolt.Tx) error {
		meta, keys := tx.Bucket(metaBucket), tx.Bucket(KeyBucket)
		if meta == nil || keys == nil {
			return fmt.Errorf("the backup %q is not an etcd database: its buckets are missing", m.Name)
		}
		// A compaction that was in progress has already removed some rows.
		compacted = max(RevisionOf(meta.Get(finishedCompactKey)), RevisionOf(meta.Get([]byte("scheduledCompactRev"))))
		var kv mvccpb.KeyValue
		rows, scanned := keys.Cursor(), 0
		for name, row := rows.First(); name != nil; name, row = rows.Next() {
			if err := ReadRow(row, &kv); err != nil {
				return fmt.Errorf("the row %x of the backup %q is not a key: %w", name, m.Name, err)
			}
			if len(kv.Key) > 0 { // etcdutl bumps the revision with an empty row.
				visit(Row{Revision: RevisionOf(name), Deleted: len(name) > len(RowName(0, 0, false)), KV: &kv})
			}
			if scanned += len(row) + len(name); scanned >= releaseEvery {
				scanned = 0
				_, _, _ = unix.Syscall(unix.SYS_MADVISE, db.Info().Data, uintptr(tx.Size()), unix.MADV_DONTNEED) //nolint:gosec // No size is negative.
				if err := ctx.Err(); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return compacted, err
}
