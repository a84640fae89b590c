package survivor

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/heap"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// The WAL has 100 MB since the last snapshot, and a second leader has replaced half of its entries.
func TestRaiseIndex_CopiesTheWALInBoundedMemory(t *testing.T) {
	skip.IfShort(t, "writes a large WAL")
	const entries, replacedFrom, floor, limit = 1000, 500, 1_000_000, 40 << 20
	data := t.TempDir()
	snapDir := filepath.Join(data, "member", "snap")
	walDir := filepath.Join(data, "member", "wal")
	check := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	check(os.MkdirAll(snapDir, 0o700), os.MkdirAll(walDir, 0o700))
	db, err := snapshot.OpenDatabase(filepath.Join(snapDir, "db"))
	check(err)
	check(db.Update(func(tx *bbolt.Tx) error {
		meta, err := tx.CreateBucket(metaBucket)
		check(err)
		return meta.Put(appliedIndexKey, binary.BigEndian.AppendUint64(nil, 1))
	}), db.Close())
	at := &raftpb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1))}
	check(writeSnapshot(snapDir, &raftpb.Snapshot{Metadata: at}))
	payload := func(term, index uint64) []byte { return fmt.Appendf(nil, "%50000d%50000d", term, index) }
	check(writeSynced(filepath.Join(walDir, "0000000000000000-0000000000000000.wal"), func(to *bufio.Writer) {
		w := recordWriter{to: to}
		for n, first := range []uint64{1, replacedFrom} {
			term := uint64(n + 1)
			for index := first; index <= entries; index++ {
				w.write(entryRecord, &raftpb.Entry{Term: &term, Index: &index, Data: payload(term, index)})
			}
		}
	}))

	if peak := heap.SteadyPeak(func() { check(RaiseIndex(data, "", floor)) }); peak > limit {
		t.Errorf("the heap had %d MiB, and the limit is %d MiB", peak>>20, limit>>20)
	}
	log, err := readLog(walDir, floor)
	if err != nil || log.damage != "" || len(log.beyond) != entries-1 {
		t.Fatalf("reading the new WAL: %v", err)
	}
	for n, e := range log.beyond {
		index, term := uint64(n+2), uint64(1)
		if index >= replacedFrom {
			term = 2
		}
		if e.GetIndex() != floor+index || e.GetTerm() != term || !bytes.Equal(e.GetData(), payload(term, index)) {
			t.Fatalf("entry %d has index %d and term %d, or the wrong data", index, e.GetIndex(), e.GetTerm())
		}
	}
}
