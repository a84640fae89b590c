package survivor

import (
	"bufio"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

func TestUnknownVersion_IsRefusedBeforeAnyWrite(t *testing.T) {
	for _, marker := range [][3]string{{"cluster", "clusterVersion", "3.8.0"}, {"meta", "storageVersion", "3.10.0"}, {"cluster", "clusterVersion", "4.0.0"}} {
		data := t.TempDir()
		path := filepath.Join(data, "member", "snap", "db")
		before := writeDatabase(t, path, marker)
		for name, write := range map[string]func() error{
			"RaiseIndex": func() error { return RaiseIndex(data, "", 1000) },
			"Advance": func() error {
				_, err := snapshot.Advance(snapshot.Target{Data: data, RaiseTo: 1000}, 0)
				return err
			},
			"Inspect":      func() error { _, err := Inspect(data, ""); return err },
			"OpenDatabase": func() error { _, err := snapshot.OpenDatabase(path); return err },
			"OpenSnapshot": func() error { _, err := snapshot.OpenSnapshot(path); return err },
			"MakeData":     func() error { return snapshot.MakeData(t.Context(), "false", path, t.TempDir()) },
		} {
			err := write()
			if after, _ := os.ReadFile(path); !errors.Is(err, snapshot.ErrUnknownVersion) || !bytes.Equal(before, after) {
				t.Fatalf("%s with %v: error %v, database unchanged: %t", name, marker, err, bytes.Equal(before, after))
			}
		}
	}
}

// writeDatabase creates a database with one key in a bucket, and returns its content.
func writeDatabase(t *testing.T, path string, marker [3]string) []byte {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	db, err := snapshot.OpenDatabase(path)
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		bucket, err := tx.CreateBucket([]byte(marker[0]))
		if err != nil {
			return err
		}
		return bucket.Put([]byte(marker[1]), []byte(marker[2]))
	})
	closed := db.Close()
	content, unread := os.ReadFile(path)
	if err := errors.Join(err, closed, unread); err != nil {
		t.Fatal(err)
	}
	return content
}

func TestReadLog_RefusesUnknownRecordType(t *testing.T) {
	var content bytes.Buffer
	w, directory := recordWriter{to: bufio.NewWriter(&content)}, t.TempDir()
	w.write(snapshotRecord+1, nil)
	if err := errors.Join(w.to.Flush(), os.WriteFile(filepath.Join(directory, "0000000000000000-0000000000000000.wal"), content.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	if _, err := readLog(directory, 0); !errors.Is(err, snapshot.ErrUnknownVersion) {
		t.Errorf("got %v", err)
	}
}
