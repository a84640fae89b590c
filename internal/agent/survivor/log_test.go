package survivor

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
)

// Later records of a log may replace earlier ones.
func TestTheOrderOfRecords(t *testing.T) {
	type record struct {
		kind int64
		position
	}
	entries := func(term, from, to uint64) (all []record) {
		for index := from; index <= to; index++ {
			all = append(all, record{entryRecord, position{term, index}})
		}
		return all
	}
	snapshot := func(term, index uint64) []record { return []record{{snapshotRecord, position{term, index}}} }
	for situation, c := range map[string]struct {
		records [][]record
		want    string
	}{
		"one after the other":             {[][]record{entries(1, 1, 9)}, "{1 9} [{1 6} {1 7} {1 8} {1 9}]"},
		"another leader replaces some":    {[][]record{entries(1, 1, 9), entries(2, 7, 8)}, "{2 8} [{1 6} {2 7} {2 8}]"},
		"a snapshot of its own":           {[][]record{entries(1, 1, 4), entries(2, 5, 8), snapshot(1, 4), entries(2, 9, 9)}, "{2 9} [{2 6} {2 7} {2 8} {2 9}]"},
		"a snapshot of the leader, ahead": {[][]record{entries(1, 1, 3), snapshot(2, 7), entries(2, 8, 9)}, "{2 9} [{2 8} {2 9}]"},
		// The leader's snapshot replaces all entries, also later ones: they were never committed.
		"a snapshot of the leader, behind": {[][]record{entries(1, 1, 9), snapshot(2, 7)}, "{2 7} []"},
		"but the WAL continues at":         {[][]record{entries(1, 1, 9), snapshot(2, 7), entries(2, 8, 8)}, "{2 8} [{2 8}]"},
		"entries are missing":              {[][]record{entries(1, 1, 5), entries(1, 7, 7)}, "entries 6 to 6 are missing"},
	} {
		t.Run(situation, func(t *testing.T) {
			log := &raftLog{}
			var err error
			for _, records := range c.records {
				for _, r := range records {
					data := marshal(&walpb.Snapshot{Index: &r.Index, Term: &r.Term})
					if r.kind == entryRecord {
						data = marshal(&raftpb.Entry{Index: &r.Index, Term: &r.Term})
					}
					if err == nil {
						err = log.add(r.kind, data, 5)
					}
				}
			}
			var beyond []position
			for _, e := range log.beyond {
				beyond = append(beyond, position{e.GetTerm(), e.GetIndex()})
			}
			got := fmt.Sprint(log.last, beyond)
			if err != nil {
				got = err.Error()
			}
			if got != c.want {
				t.Errorf("it has %s, want %s", got, c.want)
			}
		})
	}
}
