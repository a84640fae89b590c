package snapshot

import (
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
		last, err = currentKeys(tx, d.Add)
		return err
	})
	if err != nil {
		return task.Content{}, fmt.Errorf("the database %s: %w", path, err)
	}
	return d.Content(last), nil
}

// currentKeys visits the current version of each key, and returns the last revision. The rows are in the order of their
// revisions, so it reads them from the end.
func currentKeys(tx *bbolt.Tx, visit func(*mvccpb.KeyValue)) (last int64, err error) {
	var compacted int64
	if meta := tx.Bucket(metaBucket); meta != nil {
		compacted = RevisionOf(meta.Get(finishedCompactKey))
	}
	seed, changed := maphash.MakeSeed(), map[uint64]struct{}{}
	rows := tx.Bucket(KeyBucket).Cursor()
	var kv mvccpb.KeyValue
	for name, row := rows.Last(); name != nil; name, row = rows.Prev() {
		// See [RowName].
		if len(name) < 17 {
			return 0, fmt.Errorf("its row %x is not a revision", name)
		}
		if err := ReadRow(row, &kv); err != nil {
			return 0, fmt.Errorf("its row %x is not a key: %w", name, err)
		}
		revision, deleted := RevisionOf(name), len(name) > 17
		last = max(last, revision)
		key := maphash.Bytes(seed, kv.Key)
		if _, newer := changed[key]; newer {
			continue
		}
		// A key has an earlier row only if that was not compacted. Before the first version there is at most a deletion, which is remembered itself.
		if revision > compacted && (deleted || kv.Version > 1) {
			changed[key] = struct{}{}
		}
		// By a row without a key etcdutl raises the revision.
		if !deleted && len(kv.Key) > 0 {
			visit(&kv)
		}
	}
	return last, nil
}
