package snapshot

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

func TestHasPreviousData_IgnoresTheEmptyDatabaseOfAFailedStart(t *testing.T) {
	target := Target{Restore: "r", Data: filepath.Join(t.TempDir(), "data")}
	database := databaseOf(target.Data)
	if err := os.MkdirAll(filepath.Dir(database), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, revision := range []int64{0, 2} {
		db, err := bbolt.Open(database, 0o600, nil)
		if err != nil {
			t.Fatal(err)
		}
		err = db.Update(func(tx *bbolt.Tx) error {
			_, errMeta := tx.CreateBucketIfNotExists(metaBucket)
			keys, errKeys := tx.CreateBucketIfNotExists(KeyBucket)
			if err := errors.Join(errMeta, errKeys); err != nil || revision == 0 {
				return err
			}
			return keys.Put(RowName(revision, 0, false), []byte("key"))
		})
		if err := errors.Join(err, db.Close()); err != nil {
			t.Fatal(err)
		}
		if got := target.HasPreviousData(); got != (revision > 0) {
			t.Errorf("a database at revision %d without a WAL counts as data: %t", revision, got)
		}
	}
}
