package snapshot

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"time"

	"go.etcd.io/bbolt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// restoration makes a data directory of a database, by etcd's own program.
type restoration struct {
	// etcdutl is the program, and arguments are those of its snapshot restore, without the snapshot and the data directory.
	etcdutl   string
	arguments []string
	// bump, if there is one, tells by how much the revision is raised, given the last one that there is.
	bump func(last int64) uint64
	// auth and authDisabled are as in [Target].
	auth         task.Auth
	authDisabled func()
}

// MakeData makes a data directory of a database, which becomes part of it. The arguments are those of etcdutl snapshot restore that say whose it is.
func MakeData(ctx context.Context, etcdutl, database, data string, arguments ...string) error {
	return restoration{etcdutl: etcdutl, arguments: arguments}.run(ctx, database, data)
}

// run makes the data directory; the database becomes part of it. etcdutl copies a snapshot, and then changes a few of its buckets. So that no
// copy is made of what is large, it is given a skeleton, which has everything but the keys and the leases, and what it has made of that is
// brought into the database. Of the keys it looks for the last revision only, and adds one if that is to be raised
// (etcdutl/snapshot/v3_snapshot.go). Nothing of it may be on the disk yet.
func (r restoration) run(ctx context.Context, database, data string) error {
	if err := CheckVersion(database); err != nil {
		return err
	}
	skeleton := database + ".skeleton"
	last, err := r.strip(database, skeleton)
	if err != nil {
		return err
	}
	// A skeleton has no checksum.
	arguments := append([]string{"snapshot", "restore", skeleton, "--skip-hash-check", "--data-dir", data}, r.arguments...)
	if r.bump != nil && r.bump(last) > 0 {
		arguments = append(arguments, "--bump-revision", strconv.FormatUint(r.bump(last), 10), "--mark-compacted")
	}
	process := exec.CommandContext(ctx, r.etcdutl, arguments...) //nolint:gosec // The caller's program.
	process.SysProcAttr = subprocess.KillWithParent()
	if said, err := process.CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, LastLine(said))
	}
	made := databaseOf(data)
	if err := mergeSkeleton(made, database); err != nil {
		return err
	}
	if err := os.Rename(database, made); err != nil {
		return err
	}
	return os.Remove(skeleton)
}

// strip makes the skeleton of a database, and tells its last revision.
func (r restoration) strip(database, skeleton string) (revision int64, err error) {
	err = changeWith(database, skeleton, OpenDatabase, func(from, to *bbolt.Tx) error {
		for _, name := range [][]byte{KeyBucket, LeaseBucket} {
			if from.Bucket(name) == nil {
				return fmt.Errorf("%s is not an etcd database: it has no bucket %q", database, name)
			}
			if _, err := to.CreateBucket(name); err != nil {
				return err
			}
		}
		if last, row := from.Bucket(KeyBucket).Cursor().Last(); last != nil {
			revision = RevisionOf(last)
			if err := to.Bucket(KeyBucket).Put(last, row); err != nil {
				return err
			}
		}
		if err := replaceSmall(from, to); err != nil {
			return err
		}
		return r.adaptAuth(to)
	})
	return revision, err
}

// mergeSkeleton brings into a database what was made of its skeleton.
func mergeSkeleton(skeleton, database string) error {
	return changeWith(skeleton, database, OpenSnapshot, func(from, to *bbolt.Tx) error {
		err := from.Bucket(KeyBucket).ForEach(func(name, row []byte) error {
			if to.Bucket(KeyBucket).Get(name) != nil {
				return nil
			}
			return to.Bucket(KeyBucket).Put(name, row)
		})
		if err != nil {
			return err
		}
		return replaceSmall(from, to)
	})
}

// replaceSmall gives one database the small buckets of another one.
func replaceSmall(from, to *bbolt.Tx) error {
	return from.ForEach(func(name []byte, bucket *bbolt.Bucket) error {
		if bytes.Equal(name, KeyBucket) || bytes.Equal(name, LeaseBucket) {
			return nil
		}
		if to.Bucket(name) != nil {
			if err := to.DeleteBucket(name); err != nil {
				return err
			}
		}
		target, err := to.CreateBucket(name)
		if err != nil {
			return err
		}
		return bucket.ForEach(target.Put)
	})
}

// changeWith reads one database and changes another one, which is opened in the given way.
func changeWith(from, to string, open func(string) (*bbolt.DB, error), change func(from, to *bbolt.Tx) error) (err error) {
	source, err := bbolt.Open(from, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return fmt.Errorf("%s is not an etcd database: %w", from, err)
	}
	defer func() { _ = source.Close() }()
	target, err := open(to)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()
	return source.View(func(reading *bbolt.Tx) error {
		return target.Update(func(writing *bbolt.Tx) error { return change(reading, writing) })
	})
}
