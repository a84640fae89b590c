package snapshot

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"google.golang.org/protobuf/proto"
)

// expiredName is the file in the staging directory that has the number of expired leases, for an agent that is restarted.
const expiredName = "expired-leases"

// ExpireLeases revokes the leases that are shorter than the age of a downloaded database. Call it from [Target.Prepare].
func (t Target) ExpireLeases(database string, age time.Duration) error {
	db, err := OpenSnapshot(database)
	if err != nil {
		return err
	}
	expired, err := t.expireLeases(db, age)
	if err = errors.Join(err, db.Close()); err != nil {
		return fmt.Errorf("revoking expired leases: %w", err)
	}
	return os.WriteFile(filepath.Join(t.Staging(), expiredName), strconv.AppendInt(nil, expired, 10), 0o600)
}

// ExpiredLeases returns how many leases [Target.ExpireLeases] has revoked.
func (t Target) ExpiredLeases() (int64, error) {
	count, err := os.ReadFile(filepath.Join(t.Staging(), expiredName))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return strconv.ParseInt(string(count), 10, 64)
}

// expireLeases deletes the leases whose TTL is shorter than age, and their keys in one new revision. etcd would grant each
// of them its whole TTL again, and so return a lock to a client that has lost it since.
//
// It changes the database, and not the running cluster, because clients also reach members without the client Service.
// Databases with the same keys and leases get the same rows, also if an earlier call was interrupted.
func (t Target) expireLeases(db *bbolt.DB, age time.Duration) (int64, error) {
	r := &revocation{Restore: t.Restore, Age: age, batchBytes: revocationBatchBytes}
	if err := db.View(r.begin); err != nil {
		return 0, err
	}
	for r.step != nil {
		if err := db.Update(r.step); err != nil {
			return 0, err
		}
	}
	return r.Leases, nil
}

// bbolt keeps a transaction in memory until it commits. revocationBatchBytes limits the size of its rows, each of which
// counts with rowOverhead.
const (
	revocationBatchBytes = 4 << 20
	rowOverhead          = 256
)

// revocationKey is our key in the bucket meta. It holds the last [revocation], which etcd ignores.
var revocationKey = []byte("etcd-operator/revoked-leases")

// revocation revokes expired leases in several transactions. It deletes the leases last, because their TTLs determine
// which keys to delete. The exported fields are committed with each batch of keys, so a restarted agent can resume.
type revocation struct {
	// Restore and Age identify it. A backup can contain the revocation of an earlier restore.
	Restore string        `json:"restore"`
	Age     time.Duration `json:"age"`
	// Leases is the number of expired leases, including those that are already deleted.
	Leases int64 `json:"leases"`
	// Keys is the number of tombstones that have been written at Revision.
	Keys     int64 `json:"keys"`
	Revision int64 `json:"revision"`

	batchBytes int
	// step is the next transaction, or nil at the end.
	step    func(*bbolt.Tx) error
	scanner *keyScanner
	// skip is the number of expired keys that the scanner has yet to pass, because an earlier agent deleted them.
	skip int64
	// nextLease is the row at which the deletion of leases continues.
	nextLease []byte
}

// begin counts the expired leases, and resumes an interrupted revocation or starts a new one.
func (r *revocation) begin(tx *bbolt.Tx) error {
	remaining, err := r.countExpired(tx)
	if err != nil {
		return err
	}
	earlier := r.recorded(tx)
	r.Leases = max(earlier.Leases, remaining)
	if remaining == 0 {
		return nil
	}
	last, err := LastRevision(tx)
	if err != nil {
		return err
	}
	r.Revision = last + 1
	// If etcd has written since, the earlier revision must not get more rows.
	if earlier.Keys > 0 && earlier.Revision == last {
		r.Revision = earlier.Revision
		r.Keys = earlier.Keys
		r.skip = earlier.Keys
	}
	r.scanner = newKeyScanner(tx)
	r.scanner.before = RowName(r.Revision, 0, false)
	r.step = r.deleteKeys
	return nil
}

// recorded returns the committed state of this revocation, which is zero if there is none.
func (r *revocation) recorded(tx *bbolt.Tx) revocation {
	var earlier revocation
	meta := tx.Bucket(metaBucket)
	if meta == nil || json.Unmarshal(meta.Get(revocationKey), &earlier) != nil {
		return revocation{}
	}
	if earlier.Restore != r.Restore || earlier.Age != r.Age {
		return revocation{}
	}
	return earlier
}

func (r *revocation) record(tx *bbolt.Tx) error {
	meta, err := tx.CreateBucketIfNotExists(metaBucket)
	if err != nil {
		return err
	}
	state, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return meta.Put(revocationKey, state)
}

func (r *revocation) countExpired(tx *bbolt.Tx) (count int64, err error) {
	leases := tx.Bucket(LeaseBucket)
	if leases == nil {
		return 0, nil
	}
	err = leases.ForEach(func(_, row []byte) error {
		if r.isExpired(row) {
			count++
		}
		return proto.Unmarshal(row, &leasepb.Lease{}) // A corrupt lease fails the task before any change.
	})
	return count, err
}

// isExpired reports whether a row holds an expired lease.
func (r *revocation) isExpired(row []byte) bool {
	var lease leasepb.Lease
	return row != nil && proto.Unmarshal(row, &lease) == nil && float64(lease.GetTTL()) < r.Age.Seconds()
}

// deleteKeys writes the tombstones of the next batch of keys.
func (r *revocation) deleteKeys(tx *bbolt.Tx) error {
	var keys [][]byte // A bucket must not change during a scan.
	size := 0
	leases := tx.Bucket(LeaseBucket)
	done, err := r.scanner.scan(tx, func(kv *mvccpb.KeyValue) bool {
		switch {
		case kv.Lease == 0 || !r.isExpired(leases.Get(LeaseName(kv.Lease))):
		case r.skip > 0:
			r.skip--
		default:
			keys = append(keys, kv.Key)
			size += len(kv.Key) + rowOverhead
		}
		return size < r.batchBytes
	})
	if err != nil {
		return err
	}
	rows := tx.Bucket(KeyBucket)
	rows.FillPercent = 0.9 // As in etcd, because rows are only appended.
	for _, key := range keys {
		tombstone, err := proto.Marshal(&mvccpb.KeyValue{Key: key})
		if err := errors.Join(err, rows.Put(RowName(r.Revision, r.Keys, true), tombstone)); err != nil {
			return err
		}
		r.Keys++
	}
	if done {
		r.step = r.deleteLeases
	}
	return r.record(tx)
}

// deleteLeases deletes the expired ones among the next batch of leases.
// The others count toward the batch, too, because bbolt rewrites the pages that they share.
func (r *revocation) deleteLeases(tx *bbolt.Tx) error {
	var expired [][]byte
	leases := tx.Bucket(LeaseBucket)
	rows := leases.Cursor()
	name, row := rows.Seek(r.nextLease)
	for size := 0; name != nil && size < r.batchBytes; name, row = rows.Next() {
		size += len(row) + rowOverhead
		if r.isExpired(row) {
			expired = append(expired, name)
		}
	}
	r.nextLease = bytes.Clone(name)
	if name == nil {
		r.step = nil
	}
	for _, name := range expired {
		if err := leases.Delete(name); err != nil {
			return err
		}
	}
	return nil
}

// LeaseName returns the name of a lease's row.
func LeaseName(id int64) []byte {
	return binary.BigEndian.AppendUint64(nil, uint64(id)) //nolint:gosec // As etcd does.
}
