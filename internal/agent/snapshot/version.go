package snapshot

import (
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"go.etcd.io/bbolt"
)

// newestMinor is the newest etcd 3 whose private formats are known. docs/architecture/formats.md lists what to check
// before raising it.
const newestMinor = 7

// ErrUnknownVersion reports data of an etcd whose private formats may differ from the known ones.
var ErrUnknownVersion = errors.New("upgrade the operator to a release that supports this etcd")

// CheckVersion refuses a database that a newer etcd has written. Everything that changes etcd's files calls it first.
// It accepts a database that is missing or unreadable, which its callers report themselves.
func CheckVersion(path string) (unknown error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() { _ = recover() }()
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return nil
	}
	defer func() { _ = db.Close() }()
	return db.View(func(tx *bbolt.Tx) error {
		for _, key := range [][2]string{{"cluster", "clusterVersion"}, {"meta", "storageVersion"}} {
			var version []byte
			if bucket := tx.Bucket([]byte(key[0])); bucket != nil {
				version = bucket.Get([]byte(key[1]))
			}
			var minor int
			if _, err := fmt.Sscanf(string(version), "3.%d", &minor); len(version) > 0 && (err != nil || minor > newestMinor) {
				return fmt.Errorf("the database %s has the %s %q, but 3.%d is the newest known: %w", path, key[1], version, newestMinor, ErrUnknownVersion)
			}
		}
		return nil
	})
}
