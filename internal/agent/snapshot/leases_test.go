package snapshot

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/heap"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// testDatabase writes rows as etcd does.
type testDatabase struct {
	*testing.T
	tx       *bbolt.Tx
	revision int64
}

func (d *testDatabase) write(bucket, name []byte, message proto.Message) {
	row, err := proto.Marshal(message)
	if err := errors.Join(err, d.tx.Bucket(bucket).Put(name, row)); err != nil {
		d.Fatal(err)
	}
}

func (d *testDatabase) grant(id, ttl int64) {
	d.write(LeaseBucket, LeaseName(id), &leasepb.Lease{ID: id, TTL: ttl})
}

// put writes a version of a key. Version 0 deletes it.
func (d *testDatabase) put(key string, version, lease int64) {
	d.revision++
	kv := &mvccpb.KeyValue{Key: []byte(key), Version: version, Lease: lease}
	d.write(KeyBucket, RowName(d.revision, 0, version == 0), kv)
}

// memberWith returns a member whose database has what fill writes.
func memberWith(t *testing.T, fill func(*testDatabase)) Target {
	t.Helper()
	member := Target{Restore: "r1", Member: "demo-0", Data: filepath.Join(t.TempDir(), "data")}
	for _, directory := range []string{filepath.Dir(databaseOf(member.Data)), member.Staging()} {
		if err := os.MkdirAll(directory, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	update(t, member, func(tx *bbolt.Tx) error {
		for _, name := range [][]byte{KeyBucket, LeaseBucket, metaBucket} {
			if _, err := tx.CreateBucket(name); err != nil {
				return err
			}
		}
		fill(&testDatabase{T: t, tx: tx, revision: 1})
		return nil
	})
	return member
}

func update(t *testing.T, member Target, change func(*bbolt.Tx) error) {
	t.Helper()
	db, err := OpenDatabase(databaseOf(member.Data))
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(db.Update(change), db.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestExpireLeases_MemoryIsBounded(t *testing.T) {
	skip.IfShort(t, "revokes 200,000 keys four times")
	const keys, limit = 200_000, 32 << 20
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // As in etcd-agent.
	for agent, revoke := range map[string]func(Target) (int64, error){
		"restore": func(member Target) (int64, error) {
			if err := member.ExpireLeases(databaseOf(member.Data), time.Hour); err != nil {
				return 0, err
			}
			return member.ExpiredLeases()
		},
		"rollback": func(member Target) (int64, error) { return Advance(member, time.Hour) },
	} {
		for _, leases := range []int64{1, keys} {
			member := memberWith(t, func(d *testDatabase) {
				for n := range leases {
					d.grant(n+1, 60)
				}
				for n := range int64(keys) {
					key := fmt.Sprintf("/registry/events/some-namespace/some-pod-7d9f8c6b5-abcde.%016x", n)
					d.put(key, 1, n%leases+1)
				}
			})
			runtime.GC() // bbolt pools the pages that it has written, so they survive one collection.
			peak := heap.SteadyPeak(func() {
				if expired, err := revoke(member); err != nil || expired != leases {
					t.Fatalf("%s: revoked %d of %d leases: %v", agent, expired, leases, err)
				}
				content, err := DigestFile(member.Data)
				if err != nil || content.Keys != 0 || content.Revision != keys+2 {
					t.Fatalf("%s: got %+v: %v", agent, content, err)
				}
			})
			t.Logf("%s, %d leases: %d MiB", agent, leases, peak>>20)
			if peak > limit {
				t.Errorf("%s, %d leases: the heap exceeds %d MiB", agent, leases, limit>>20)
			}
		}
	}
}

// mixedLeases writes five leases that are shorter than an hour, and keys with every kind of history.
// The keys that must be revoked start with "expired".
func mixedLeases(d *testDatabase) {
	const long = 3
	for _, id := range []int64{1, 2, 4, 5, -6} {
		d.grant(id, 60)
	}
	d.grant(long, 3600)
	d.put("expired-oldest", 1, 1)
	d.put("made-permanent", 1, 1)
	d.put("deleted", 1, 2)
	d.put("moved-to-long", 1, 2)
	d.put("expired-rewritten", 1, 1)
	d.put("expired-moved", 1, long)
	d.put("expired-recreated", 1, 2)
	d.put("expired-recreated", 0, 0)
	d.put("plain", 1, 0)
	d.put("expired-negative", 1, -6)
	d.put("unknown-lease", 1, 99)
	d.put("expired-moved", 2, 4)
	d.put("expired-rewritten", 2, 1)
	d.put("made-permanent", 2, 0)
	d.put("deleted", 0, 0)
	d.put("moved-to-long", 2, long)
	d.put("expired-recreated", 1, 2)
}

// allRows returns the content of all buckets.
func allRows(t *testing.T, member Target) (rows []string) {
	t.Helper()
	update(t, member, func(tx *bbolt.Tx) error {
		return tx.ForEach(func(bucket []byte, b *bbolt.Bucket) error {
			return b.ForEach(func(name, row []byte) error {
				rows = append(rows, fmt.Sprintf("%s %q %q\n", bucket, name, row))
				return nil
			})
		})
	})
	return rows
}

func wantKeys(t *testing.T, member Target, want ...string) {
	t.Helper()
	var got []string
	update(t, member, func(tx *bbolt.Tx) error {
		return CurrentKeys(tx, 0, func(kv *mvccpb.KeyValue) { got = append(got, string(kv.Key)) })
	})
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("the keys are %v, want %v", got, want)
	}
}

// interrupt commits some transactions of a revocation, with one row each. It reports whether those were all.
func interrupt(t *testing.T, member Target, transactions int) (done bool) {
	t.Helper()
	r := &revocation{Restore: member.Restore, Age: time.Hour, batchBytes: 1}
	update(t, member, r.begin)
	for ; transactions > 0 && r.step != nil; transactions-- {
		update(t, member, r.step)
	}
	return r.step == nil
}

func advance(t *testing.T, member Target, wantLeases int64) {
	t.Helper()
	member.RaiseTo = 1000
	member.Auth.Revision = 1 << 30
	if expired, err := Advance(member, time.Hour); err != nil || expired != wantLeases {
		t.Fatalf("revoked %d leases, want %d: %v", expired, wantLeases, err)
	}
}

func TestAdvance_ResumesAfterEachTransaction(t *testing.T) {
	uninterrupted := memberWith(t, mixedLeases)
	advance(t, uninterrupted, 5)
	wantKeys(t, uninterrupted, "made-permanent", "moved-to-long", "plain", "unknown-lease")
	want := allRows(t, uninterrupted)
	advance(t, uninterrupted, 5)
	if got := allRows(t, uninterrupted); !slices.Equal(got, want) {
		t.Errorf("after a repetition, the rows are\n%s, want\n%s", got, want)
	}
	transactions := 0
	for done := false; !done; transactions++ {
		for _, second := range []int{0, 1, 3} { // The second agent is killed, too.
			member := memberWith(t, mixedLeases)
			done = interrupt(t, member, transactions)
			interrupt(t, member, second)
			advance(t, member, 5)
			if got := allRows(t, member); !slices.Equal(got, want) {
				t.Fatalf("after %d and %d transactions, the rows are\n%s, want\n%s", transactions, second, got, want)
			}
		}
	}
	if transactions < 12 {
		t.Errorf("five keys and six leases took only %d transactions", transactions)
	}
}

// The state of a revocation stays in the database, and so gets into backups.
func TestAdvance_DoesNotResumeAnOutdatedRevocation(t *testing.T) {
	for name, change := range map[string]func(*Target){
		"of another restore": func(member *Target) { member.Restore = "r2" },
		"after etcd has written": func(member *Target) {
			update(t, *member, func(tx *bbolt.Tx) (err error) {
				d := &testDatabase{T: t, tx: tx}
				d.revision, err = LastRevision(tx)
				d.put("expired-later", 1, 1)
				return err
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			member := memberWith(t, mixedLeases)
			interrupt(t, member, 2)
			change(&member)
			before, errBefore := DigestFile(member.Data)
			_, err := Advance(member, time.Hour)
			after, errAfter := DigestFile(member.Data)
			if err := errors.Join(errBefore, err, errAfter); err != nil || after.Revision != before.Revision+1 {
				t.Errorf("the revision went from %d to %d: %v", before.Revision, after.Revision, err)
			}
			wantKeys(t, member, "made-permanent", "moved-to-long", "plain", "unknown-lease")
		})
	}
}
