package snapshot

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

// A database that was changed without knowing its free pages has all of its rows, and those pages are found again when it is opened the next time.
func TestChangesWithoutFreePages(t *testing.T) {
	path := filepath.Join(t.TempDir(), "database")
	change := func(open func(string) (*bbolt.DB, error), change func(rows *bbolt.Bucket) error) {
		t.Helper()
		db, err := open(path)
		if err != nil {
			t.Fatal(err)
		}
		err = db.Update(func(tx *bbolt.Tx) error {
			rows, err := tx.CreateBucketIfNotExists(KeyBucket)
			if err != nil {
				return err
			}
			return change(rows)
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
	}
	name := func(n int) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }
	put := func(from, to int) func(*bbolt.Bucket) error {
		return func(rows *bbolt.Bucket) error {
			for n := from; n < to; n++ {
				if err := rows.Put(name(n), bytes.Repeat([]byte{byte(n)}, 1000)); err != nil {
					return err
				}
			}
			return nil
		}
	}
	change(OpenDatabase, put(0, 2000))
	change(OpenDatabase, func(rows *bbolt.Bucket) error {
		for n := range 1000 {
			if err := rows.Delete(name(n)); err != nil {
				return err
			}
		}
		return nil
	})
	for round := range 3 { // Each of the two meta pages is the last one in turn.
		change(OpenSnapshot, put(2000+round, 2001+round))
	}

	db, err := OpenDatabase(path)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if free := db.Stats().FreePageN; free < 200 {
		t.Errorf("%d free pages are known, and 1000 of 2000 rows were deleted", free)
	}
	err = db.View(func(tx *bbolt.Tx) error {
		for damage := range tx.Check() {
			t.Errorf("the database is damaged: %v", damage)
		}
		for n := 1000; n < 2003; n++ {
			if row := tx.Bucket(KeyBucket).Get(name(n)); !bytes.Equal(row, bytes.Repeat([]byte{byte(n)}, 1000)) {
				return fmt.Errorf("row %d has %d bytes, or others", n, len(row))
			}
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}
