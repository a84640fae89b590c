package observe

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
)

// Each letter is one member during five seconds: f is fast, s slow, x stalled, p partitioned, d defragmenting, i idle, r restarted,
// and n restored with a new raft log.
// The result is the state of the first member after each reading: . is normal, ? suspect, r recovering, S slow and X stalled.
//
//nolint:dupword // Readings repeat.
func TestDiskTrackers(t *testing.T) {
	for name, test := range map[string]struct{ readings, want string }{
		"a slow disk":           {"fff sff sff sff sff", ".??SS"},
		"a spike":               {"fff sff sff fff sff fff", ".??.?."},
		"all are slow":          {"fff sss sss sss sss", "....."},
		"a majority is slow":    {"fff ssf ssf ssf ssf", "....."},
		"a minority is slow":    {"fffff ssfff ssfff ssfff", ".??S"},
		"few writes":            {"fff sff iii sff iii sff", ".????S"},
		"it recovers":           {"fff sff sff sff" + strings.Repeat(" fff", 60), ".??S" + "SSSSS" + strings.Repeat("r", 54) + "."},
		"it relapses":           {"fff sff sff sff" + strings.Repeat(" fff", 6) + " sff sff sff", ".??SSSSSSrrrS"},
		"a stall":               {"fff xff xff xff xii fff", "..?XXr"},
		"a stall, alone":        {"f x x x", "..?X"},
		"a partition":           {"fff pff pff pff pff", "....."},
		"a defragmentation":     {"fff dff dff dff dff fff", "......"},
		"an idle cluster":       {"fff iii iii iii iii", "....."},
		"a restart while slow":  {"fff sff sff sff rff fff", ".??SSS"},
		"a restore":             {"fff iff nnn iii iii", "....."},
		"a restore, read late":  {"fff fff nii inn iii iii", "......"},
		"a restore, then a lag": {"fff fff iff nff fff", "....."},
	} {
		trackers, now, got := diskTrackers{}, time.Unix(0, 0), ""
		metrics, newest := map[string]etcd.Metrics{}, uint64(0)
		for reading := range strings.FieldsSeq(test.readings) {
			if now = now.Add(5 * time.Second); strings.ContainsAny(reading, "fs") {
				newest += 10
			}
			for i, kind := range reading {
				member := string(rune('a' + i))
				m := metrics[member].Disk
				m.HasLeader, m.Busy, m.Pending = kind != 'p', kind == 'd', 0
				switch kind {
				case 'f':
					m.Fsyncs, m.Applied = etcd.Writes{Count: m.Fsyncs.Count + 10, Took: m.Fsyncs.Took + 20*time.Millisecond}, newest
				case 's':
					m.Fsyncs, m.Applied = etcd.Writes{Count: m.Fsyncs.Count + 10, Took: m.Fsyncs.Took + 3*time.Second}, newest
				case 'x':
					m.Pending = 1
				case 'r':
					m.Fsyncs = etcd.Writes{}
				case 'n':
					m.Applied = 10
				}
				metrics[member] = etcd.Metrics{Disk: m}
			}
			trackers.add(metrics, now, nil)
			got += string(".?rSX"[trackers["a"].State])
		}
		if got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
