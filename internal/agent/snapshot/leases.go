package snapshot

import (
	"encoding/binary"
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
	var expired int64
	err = db.Update(func(tx *bbolt.Tx) (err error) {
		expired, err = expireLeases(tx, age)
		return err
	})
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
// Databases with the same keys and leases get the same rows.
func expireLeases(tx *bbolt.Tx, age time.Duration) (int64, error) {
	leases, expired := tx.Bucket(LeaseBucket), map[int64]bool{}
	if leases == nil {
		return 0, nil
	}
	err := leases.ForEach(func(_, row []byte) error {
		var lease leasepb.Lease
		err := proto.Unmarshal(row, &lease)
		if float64(lease.GetTTL()) < age.Seconds() {
			expired[lease.GetID()] = true
		}
		return err
	})
	if err != nil || len(expired) == 0 {
		return 0, err
	}
	last, err := LastRevision(tx)
	if err != nil {
		return 0, err
	}
	var keys [][]byte // A bucket must not change during a scan.
	if _, err := currentKeys(tx, func(kv *mvccpb.KeyValue) {
		if expired[kv.Lease] {
			keys = append(keys, kv.Key)
		}
	}); err != nil {
		return 0, err
	}
	for i, key := range keys {
		tombstone, err := proto.Marshal(&mvccpb.KeyValue{Key: key})
		if err := errors.Join(err, tx.Bucket(KeyBucket).Put(RowName(last+1, int64(i), true), tombstone)); err != nil {
			return 0, err
		}
	}
	for id := range expired {
		if err := leases.Delete(binary.BigEndian.AppendUint64(nil, uint64(id))); err != nil { //nolint:gosec // As etcd does.
			return 0, err
		}
	}
	return int64(len(expired)), nil
}
