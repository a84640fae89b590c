package snapshot

import (
	"bytes"
	"fmt"
	"hash/maphash"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// DigestFile tells what is in etcd's database of a data directory, which no etcd may have open. Its memory grows with the keys that were changed since
// etcd has last compacted: up to 50 bytes for each.
func DigestFile(data string) (task.Content, error) {
	path := databaseOf(data)
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return task.Content{}, fmt.Errorf("the database %s cannot be read: %w", path, err)
	}
	defer func() { _ = db.Close() }()
	ReadAround(db)
	d, last := keyscan.NewDigest(), int64(0)
	err = db.View(func(tx *bbolt.Tx) error {
		name, _ := tx.Bucket(KeyBucket).Cursor().Last()
		last = RevisionOf(name)
		return CurrentKeys(tx, 0, d.Add)
	})
	if err != nil {
		return task.Content{}, fmt.Errorf("the database %s: %w", path, err)
	}
	return d.Content(last), nil
}

// CurrentKeys visits the current version of each key that was written after a revision, newest first.
// Its memory grows as in [DigestFile].
func CurrentKeys(tx *bbolt.Tx, after int64, visit func(*mvccpb.KeyValue)) error {
	scanner := newKeyScanner(tx)
	scanner.after = after
	_, err := scanner.scan(tx, func(kv *mvccpb.KeyValue) bool {
		visit(kv)
		return true
	})
	return err
}

// keyScanner finds the current version of each key, and can continue in a later transaction.
// The rows are in the order of their revisions, so it reads them from the end.
type keyScanner struct {
	// It has yet to read the rows between the revision after and the row before, which is nil at the start.
	after  int64
	before []byte

	compacted int64
	// changed has the hashes of the keys whose earlier rows must be skipped.
	changed map[uint64]struct{}
	seed    maphash.Seed
}

func newKeyScanner(tx *bbolt.Tx) *keyScanner {
	s := &keyScanner{changed: map[uint64]struct{}{}, seed: maphash.MakeSeed()}
	if meta := tx.Bucket(metaBucket); meta != nil {
		s.compacted = RevisionOf(meta.Get(finishedCompactKey))
	}
	return s
}

// scan visits keys until visit returns false, and reports whether it has reached the end.
func (s *keyScanner) scan(tx *bbolt.Tx, visit func(*mvccpb.KeyValue) bool) (done bool, err error) {
	rows := tx.Bucket(KeyBucket).Cursor()
	var kv mvccpb.KeyValue
	for name, row := s.seek(rows); name != nil; name, row = rows.Prev() {
		// See [RowName].
		if len(name) < 17 {
			return false, fmt.Errorf("its row %x is not a revision", name)
		}
		revision, deleted := RevisionOf(name), len(name) > 17
		if revision <= s.after {
			break
		}
		if err := ReadRow(row, &kv); err != nil {
			return false, fmt.Errorf("its row %x is not a key: %w", name, err)
		}
		key := maphash.Bytes(s.seed, kv.Key)
		if _, newer := s.changed[key]; newer {
			continue
		}
		// A key has an earlier row only if that was not compacted. Before the first version there is at most a deletion, which is remembered itself.
		if revision > s.compacted && (deleted || kv.Version > 1) {
			s.changed[key] = struct{}{}
		}
		// By a row without a key etcdutl raises the revision.
		if !deleted && len(kv.Key) > 0 && !visit(&kv) {
			s.before = bytes.Clone(name)
			return false, nil
		}
	}
	return true, nil
}

// seek returns the newest row that has not been read yet.
func (s *keyScanner) seek(rows *bbolt.Cursor) (name, row []byte) {
	if s.before == nil {
		return rows.Last()
	}
	if next, _ := rows.Seek(s.before); next == nil {
		return rows.Last()
	}
	return rows.Prev()
}
