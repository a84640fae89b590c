package archive

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime/debug"
	"testing"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/heap"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// replayedKeys is how many keys each case of the memory test archives.
const replayedKeys = 1_000_000

func TestReplay_MemoryIsBounded(t *testing.T) {
	skip.IfShort(t, "replays a million keys twice")
	const limit = 128<<20 + 50*replayedKeys          // From docs/reference/backups.md.
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // As in etcd-agent.
	for name, c := range map[string]struct {
		leases, wantLeases int64
		deleted            bool
	}{
		"a lease for each key":           {leases: replayedKeys, wantLeases: replayedKeys},
		"one lease, which is then ended": {leases: 1, deleted: true},
	} {
		t.Run(name, func(t *testing.T) {
			d := openEmptyBase(t)
			peak := heap.SteadyPeak(func() {
				if err := errors.Join(playLeasedKeys(d, c.leases, c.deleted), d.finish()); err != nil {
					t.Fatal(err)
				}
			})
			t.Logf("%d MiB", peak>>20)
			if peak > limit {
				t.Errorf("the heap exceeds %d MiB", limit>>20)
			}
			_ = d.bolt.View(func(tx *bolt.Tx) error {
				keys := int64(tx.Bucket(snapshot.KeyBucket).Stats().KeyN)
				leases := int64(tx.Bucket(snapshot.LeaseBucket).Stats().KeyN)
				if keys != c.wantLeases+1 || leases != c.wantLeases {
					t.Errorf("got %d rows and %d leases, want %d leases and one more row", keys, leases, c.wantLeases)
				}
				return nil
			})
		})
	}
}

// openEmptyBase returns a base at revision 1 that is replayed as in a restore.
func openEmptyBase(t *testing.T) *database {
	t.Helper()
	file := filepath.Join(t.TempDir(), "db")
	emptyDatabase(t, file)
	d, err := openDatabase(file, 1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.close() })
	d.overwritten = &overwritten{base: 1, last: map[keyID]lastChange{}}
	return d
}

// playLeasedKeys writes leased keys, optionally deletes all of them in one revision, and writes a plain key.
func playLeasedKeys(d *database, leases int64, deleted bool) (err error) {
	p := &player{database: d, out: Replayed{Revision: 1}}
	play := func(r record) {
		if err == nil {
			err = p.visit(r)
		}
	}
	nextRevision := func() { play(record{mark: revisionMark, revision: p.out.Revision + 1}) }
	key := func(n int64) []byte {
		return fmt.Appendf(nil, "/registry/events/some-namespace/some-pod-7d9f8c6b5-abcde.%016x", n)
	}
	put := func(key []byte, lease int64) {
		nextRevision()
		kv := &mvccpb.KeyValue{Key: key, CreateRevision: p.out.Revision, Version: 1, Lease: lease}
		play(record{mark: putMark, row: encodeRow(nil, &mvccpb.Event{Kv: kv})})
	}
	for n := range int64(replayedKeys) {
		play(record{mark: leaseMark, lease: n%leases + 1, ttl: 60})
		put(key(n), n%leases+1)
	}
	if deleted {
		nextRevision()
		for n := range int64(replayedKeys) {
			event := &mvccpb.Event{Type: mvccpb.Event_DELETE, Kv: &mvccpb.KeyValue{Key: key(n)}}
			play(record{mark: tombstoneMark, row: encodeRow(nil, event)})
		}
	}
	put([]byte("plain"), 0)
	return err
}
