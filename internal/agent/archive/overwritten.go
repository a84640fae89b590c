package archive

import (
	"bytes"
	"crypto/sha256"

	bolt "go.etcd.io/bbolt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// pageOfRow is about how much is written anew if a row is removed.
const pageOfRow = 4 << 10

// overwritten removes what keys had before their last change, as etcd does when it compacts at the last revision. A cluster may write more in a day than its volumes
// hold, or than etcd takes: with all of that it would refuse writes.
type overwritten struct {
	// base is the last revision of the base.
	base int64
	// last are the changed keys that are there, and those that the base has.
	last map[keyID]lastChange
	// deletedAt is the revision whose tombstones are still in the database, or 0.
	// As in a compaction, the last revision keeps its tombstones, because clients may watch from there.
	deletedAt int64
}

// keyID stands for a key, of which there may be millions.
type keyID [16]byte

func idOf(key []byte) keyID {
	sum := sha256.Sum256(key)
	return keyID(sum[:len(keyID{})])
}

// lastChange is the row of a key, by its revision and its place in it; of one that was deleted there is none.
type lastChange struct {
	revision int64
	place    int32
	// inBase is whether the base has the key.
	inBase bool
}

// change removes what the rows of other changes have of a key that is changed once more, and is how many rows that are. Created is when the key was, by its revision.
func (o *overwritten) change(keys *bolt.Bucket, key []byte, created, revision, place int64, deletes bool) (removed int, err error) {
	id := idOf(key)
	before, known := o.last[id]
	if before.revision != 0 {
		if err := keys.Delete(snapshot.RowName(before.revision, int64(before.place), false)); err != nil {
			return 0, err
		}
		removed++
	}
	now := lastChange{inBase: before.inBase || !known && (deletes || created <= o.base)}
	if deletes {
		o.deletedAt = revision
	} else {
		now.revision, now.place = revision, int32(place) //nolint:gosec // No revision has 2^31 changes.
	}
	o.last[id] = now
	return removed, nil
}

// forgetDeletions removes a batch of the tombstones of deletedAt, and resets deletedAt after the last batch.
func (o *overwritten) forgetDeletions(keys *bolt.Bucket) (removed int, err error) {
	var tombstones [][]byte // A bucket must not change during a scan.
	rows := keys.Cursor()
	first := snapshot.RowName(o.deletedAt, 0, false)
	for name, row := rows.Seek(first); name != nil && len(tombstones) < batchPages; name, row = rows.Next() {
		if len(name) == len(first) {
			continue // It is a put.
		}
		key, _, _, err := parseRow(row)
		if err != nil {
			return 0, err
		}
		id := idOf(key)
		if change := o.last[id]; change.revision == 0 && !change.inBase {
			delete(o.last, id)
		}
		tombstones = append(tombstones, name)
	}
	if len(tombstones) < batchPages {
		o.deletedAt = 0
	}
	for _, name := range tombstones {
		if err := keys.Delete(name); err != nil {
			return 0, err
		}
	}
	return len(tombstones), nil
}

// finish removes what the base has of the keys that were changed since, and has etcd refuse to read any revision before the last one.
func (o *overwritten) finish(db *bolt.DB, last int64) error {
	for next := []byte{0}; next != nil && len(o.last) > 0; {
		err := db.Update(func(tx *bolt.Tx) (err error) {
			next, err = o.clearBase(tx.Bucket(snapshot.KeyBucket), next)
			return err
		})
		if err != nil {
			return err
		}
	}
	return db.Update(func(tx *bolt.Tx) error { return snapshot.MarkCompacted(tx, last) })
}

// clearBase removes some rows from one on, and tells where to go on; nothing at the end.
func (o *overwritten) clearBase(keys *bolt.Bucket, from []byte) (next []byte, err error) {
	var gone [][]byte
	size, rows := 0, keys.Cursor()
	name, row := rows.Seek(from)
	for ; name != nil && snapshot.RevisionOf(name) <= o.base && size < batchBytes; name, row = rows.Next() {
		if len(row) == 0 {
			continue // By such a row etcdutl raises the revision.
		}
		key, _, _, err := parseRow(row)
		if err != nil {
			return nil, err
		}
		if _, changed := o.last[idOf(key)]; changed {
			gone, size = append(gone, bytes.Clone(name)), size+len(row)+pageOfRow
		}
	}
	if size >= batchBytes && name != nil {
		next = bytes.Clone(name)
	}
	for _, name := range gone {
		if err := keys.Delete(name); err != nil {
			return nil, err
		}
	}
	return next, nil
}

// growth is how much changes add to a database from which [overwritten] removes rows. What the base has of their keys goes last.
type growth struct {
	// rows is how many bytes the last row of a key has.
	rows      map[keyID]int
	now, most int64
}

func (g *growth) visit(r record) error {
	if r.mark != putMark && r.mark != tombstoneMark {
		return nil
	}
	key, _, _, err := parseRow(r.row)
	if err != nil {
		return err
	}
	id, size := idOf(key), len(r.row)
	if r.mark == tombstoneMark {
		size = 0
	}
	g.now += int64(size - g.rows[id])
	g.most = max(g.most, g.now)
	if g.rows[id] = size; size == 0 {
		delete(g.rows, id)
	}
	return nil
}
