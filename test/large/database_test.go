package large

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// checksumSize is how long etcd's checksum at the end of a snapshot is.
const checksumSize = 32

// leaseTTL is that of Kubernetes' events, in seconds.
const leaseTTL = 3600

// dataset describes the keys of a database. They are spread evenly over its leases, if it has any.
type dataset struct {
	keys, leases int64
	valueSize    int
}

// grant returns the lease of the nth key, and adds it to the database with its first key.
func (d dataset) grant(tx *bbolt.Tx, n int64) (id int64, err error) {
	if d.leases == 0 {
		return 0, nil
	}
	id = (n-1)%d.leases + 1
	if n > d.leases {
		return id, nil
	}
	row, err := proto.Marshal(&leasepb.Lease{ID: id, TTL: leaseTTL})
	return id, errors.Join(err, tx.Bucket(snapshot.LeaseBucket).Put(snapshot.LeaseName(id), row))
}

// makeData makes a data directory of etcd with so many keys. Writing them through etcd would take hours: they are put into the database of an
// empty one, as etcd has them there.
func makeData(t *testing.T, minor, peer, folder string, content dataset) (data string) {
	t.Helper()
	empty := etcdtest.Run(t, minor, etcdtest.Settings{})
	empty.Ready(t)
	if _, err := empty.Put(t.Context(), "first", ""); err != nil {
		t.Fatal(err)
	}
	last, snap := empty.Revision(t), empty.Snapshot(t)
	empty.Kill()
	size, err := os.Stat(snap)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(snap, size.Size()-checksumSize); err != nil {
		t.Fatal(err)
	}
	database := filepath.Join(folder, "database")
	if err := os.Rename(snap, database); err != nil {
		t.Fatal(err)
	}
	addKeys(t, database, last, content)
	data = filepath.Join(folder, "data")
	err = snapshot.MakeData(t.Context(), etcdtest.Programs(t, minor)+"/etcdutl", database, data,
		"--name=alone", "--initial-cluster=alone="+peer, "--initial-advertise-peer-urls="+peer)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// addKeys adds keys after the last revision, each written once. Half of each value can be compressed.
func addKeys(t *testing.T, database string, last int64, content dataset) {
	t.Helper()
	keys, valueSize := content.keys, content.valueSize
	db, err := snapshot.OpenDatabase(database)
	if err != nil {
		t.Fatal(err)
	}
	source, value := rand.NewChaCha8([32]byte{3}), make([]byte, valueSize)
	for written := int64(0); written < keys; {
		err := db.Update(func(tx *bbolt.Tx) error {
			rows := tx.Bucket(snapshot.KeyBucket)
			rows.FillPercent = 0.9
			for bytes := 0; bytes < 16<<20 && written < keys; bytes += valueSize {
				written++
				last++
				_, _ = source.Read(value[:valueSize/2])
				lease, err := content.grant(tx, written)
				if err != nil {
					return err
				}
				row, err := proto.Marshal(&mvccpb.KeyValue{
					Key: []byte(key(written)), Value: value, Lease: lease,
					CreateRevision: last, ModRevision: last, Version: 1,
				})
				if err != nil {
					return err
				}
				name := append(binary.BigEndian.AppendUint64(nil, uint64(last)), '_')
				if err := rows.Put(binary.BigEndian.AppendUint64(name, 0), row); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

// key is one as Kubernetes has them.
func key(n int64) string { return fmt.Sprintf("/registry/pods/namespace-%03d/pod-%09d", n%1000, n) }
