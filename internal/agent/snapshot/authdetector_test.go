package snapshot_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Other buckets move the flag into overflow pages and below a branch. Free pages and a value have misleading copies.
func TestAuthDetector_ReadsOnlyTheCurrentFlag(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for buckets := range 30 {
		db, err := snapshot.OpenDatabase(filepath.Join(t.TempDir(), "db"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = db.Close() })
		for step := range 20 {
			flag := byte(random.IntN(2))
			var file bytes.Buffer
			write := func(tx *bbolt.Tx) (err error) {
				put := func(name, key string, value []byte) {
					bucket, created := tx.CreateBucketIfNotExists([]byte(name))
					err = errors.Join(err, created, bucket.Put([]byte(key), value))
				}
				for n := range buckets {
					put(fmt.Sprintf("%c%d", "az"[n%2], n), "k", make([]byte, 900+random.IntN(90)))
				}
				put("key", "k", bytes.Repeat([]byte("authEnabled\x01"), 100+random.IntN(2000)))
				put("auth", "authEnabled", []byte{flag})
				return err
			}
			read := func(tx *bbolt.Tx) error { _, err := tx.WriteTo(&file); return err }
			if err := errors.Join(db.Update(write), db.View(read)); err != nil {
				t.Fatal(err)
			}
			var detector snapshot.AuthDetector
			for chunk := range slices.Chunk(file.Bytes(), 1+random.IntN(10_000)) {
				_, _ = detector.Write(chunk)
			}
			if got := detector.Enabled(); got != (flag == 1) {
				t.Fatalf("%d buckets, step %d: got %t for the flag %d", buckets, step, got, flag)
			}
		}
	}
}
