package snapshot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"golang.org/x/sys/unix"
	"google.golang.org/protobuf/proto"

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

// Copy is a temporary copy of a database.
type Copy struct {
	// Compacted is the revision before which the history is compacted, and Size the size of the file.
	Compacted, Size int64
	// Finished is less than Compacted while a compaction is still removing rows.
	Finished int64

	name string
	db   *bbolt.DB
}

// CopyBackup downloads a backup to a directory.
func CopyBackup(ctx context.Context, s objectstore.Store, m Manifest, identities, directory string) (*Copy, error) {
	return newCopy(fmt.Sprintf("the backup %q", m.Name), directory, func(file *os.File) error {
		return Read(ctx, s, m, identities, guardNode(file, directory, 0))
	})
}

// CopyMember downloads a snapshot of the member that a client is connected to.
func CopyMember(ctx context.Context, client *clientv3.Client, directory string) (*Copy, error) {
	return newCopy("the snapshot", directory, func(file *os.File) error { return downloadSnapshot(ctx, client, guardNode(file, directory, 0)) })
}

func downloadSnapshot(ctx context.Context, client *clientv3.Client, to io.Writer) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	content, err := openSnapshot(ctx, client)
	if err == nil {
		_, err = io.Copy(to, content)
	}
	return err
}

func newCopy(name, directory string, download func(*os.File) error) (*Copy, error) {
	file, err := os.CreateTemp(directory, "backup-")
	if err != nil {
		return nil, fmt.Errorf("creating a temporary file for %s: %w", name, err)
	}
	defer func() { _ = os.Remove(file.Name()) }()
	return openCopy(name, file, download)
}

// openCopy fills a file and opens it as a database. The copy owns the file, which needs no name.
func openCopy(name string, file *os.File, download func(*os.File) error) (_ *Copy, err error) {
	if err := download(file); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	c := &Copy{name: name}
	opened := func(string, int, os.FileMode) (*os.File, error) { return file, nil }
	if c.db, err = bbolt.Open(file.Name(), 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second, OpenFile: opened}); err != nil {
		return nil, fmt.Errorf("%s is not an etcd database: %w", name, err)
	}
	ReadAround(c.db)
	err = c.db.View(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(metaBucket)
		if meta == nil || tx.Bucket(KeyBucket) == nil {
			return fmt.Errorf("%s is not an etcd database: its buckets are missing", name)
		}
		// A compaction that was in progress has already removed some rows.
		c.Finished = RevisionOf(meta.Get(finishedCompactKey))
		c.Compacted, c.Size = max(c.Finished, RevisionOf(meta.Get([]byte("scheduledCompactRev")))), tx.Size()
		return nil
	})
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// Close deletes the copy.
func (c *Copy) Close() error { return c.db.Close() }

// Rows visits the rows in the order of their revisions, or the newest first.
func (c *Copy) Rows(ctx context.Context, newestFirst bool, visit func(Row)) error {
	if newestFirst {
		return c.scan(ctx, (*bbolt.Cursor).Last, (*bbolt.Cursor).Prev, visit)
	}
	return c.RowsFrom(ctx, 0, visit)
}

// RowsFrom visits the rows of a revision and of all later ones, in order.
func (c *Copy) RowsFrom(ctx context.Context, revision int64, visit func(Row)) error {
	seek := func(rows *bbolt.Cursor) (name, row []byte) { return rows.Seek(RowName(revision, 0, false)) }
	return c.scan(ctx, seek, (*bbolt.Cursor).Next, visit)
}

// LeaseTTL returns the TTL with which a lease was granted, or 0 if it has ended.
func (c *Copy) LeaseTTL(id int64) int64 {
	var lease leasepb.Lease
	_ = c.db.View(func(tx *bbolt.Tx) error {
		if leases := tx.Bucket(LeaseBucket); leases != nil {
			return proto.Unmarshal(leases.Get(LeaseName(id)), &lease)
		}
		return nil
	})
	return lease.GetTTL()
}

func (c *Copy) scan(ctx context.Context, first, next func(*bbolt.Cursor) (name, row []byte), visit func(Row)) error {
	return c.db.View(func(tx *bbolt.Tx) error {
		var kv mvccpb.KeyValue
		rows, scanned := tx.Bucket(KeyBucket).Cursor(), 0
		for name, row := first(rows); name != nil; name, row = next(rows) {
			if err := ReadRow(row, &kv); err != nil {
				return fmt.Errorf("the row %x of %s is not a key: %w", name, c.name, err)
			}
			if len(kv.Key) > 0 { // etcdutl bumps the revision with an empty row.
				visit(Row{Revision: RevisionOf(name), Deleted: len(name) > len(RowName(0, 0, false)), KV: &kv})
			}
			if scanned += len(row) + len(name); scanned >= releaseEvery {
				scanned = 0
				_, _, _ = unix.Syscall(unix.SYS_MADVISE, c.db.Info().Data, uintptr(tx.Size()), unix.MADV_DONTNEED) //nolint:gosec // No size is negative.
				if err := ctx.Err(); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// Scan downloads a backup to a directory and visits its rows in the order of their revisions. It returns the revision before which the history
// is compacted.
func Scan(ctx context.Context, s objectstore.Store, m Manifest, identities, directory string, visit func(Row)) (compacted int64, err error) {
	c, err := CopyBackup(ctx, s, m, identities, directory)
	if err != nil {
		return 0, err
	}
	defer func() { _ = c.Close() }()
	return c.Compacted, c.Rows(ctx, false, visit)
}
