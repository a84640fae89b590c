package snapshot

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// Millions of keys that were never changed take no memory when a volume is filled.
func TestKeysThatNobodyRemembers(t *testing.T) {
	const keys = 100_000
	data := t.TempDir()
	if err := os.MkdirAll(filepath.Dir(databaseOf(data)), 0o700); err != nil {
		t.Fatal(err)
	}
	db, err := OpenDatabase(databaseOf(data))
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Update(func(tx *bbolt.Tx) error {
		rows, err := tx.CreateBucket(KeyBucket)
		for n := uint64(1); n <= keys && err == nil; n++ {
			row, failed := proto.Marshal(&mvccpb.KeyValue{Key: fmt.Appendf(nil, "key-%d", n), Version: 1})
			err = errors.Join(failed, rows.Put(append(binary.BigEndian.AppendUint64(nil, n), "_00000000"...), row))
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	found, err := DigestFile(data)
	runtime.ReadMemStats(&after)
	if taken := after.TotalAlloc - before.TotalAlloc; err != nil || found.Keys != keys || taken > 5*keys {
		t.Errorf("%+v takes %d bytes, %v", found, taken, err)
	}
}
