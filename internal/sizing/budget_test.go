package sizing_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

func TestFor_LeavesSpaceForARestoreAtTheQuota(t *testing.T) {
	for _, wal := range []int64{0, 512 << 20, 2 << 30} {
		var previous int64
		for size := int64(sizing.MinVolume); size < 32<<30; size += 7 << 20 {
			b := sizing.For(sizing.Volumes{Data: size, WAL: wal})
			used := b.FileSystem + b.Quota() + sizing.ForRestore(b.Quota())
			if wal == 0 {
				used += b.MaxWALs * 64_000_000
			}
			if used > size || b.TooSmall() || b.Quota() < previous {
				t.Fatalf("%+v: a restore uses %d, and a smaller volume has a quota of %d", b, used, previous)
			}
			previous = b.Quota()
		}
	}
}

func TestFor_HoldsTheWALOfTheLargestRequests(t *testing.T) {
	for size := int64(sizing.MinVolume); size < 32<<30; size += 7 << 20 {
		b := sizing.For(sizing.Volumes{Data: size})
		if used := b.FileSystem + b.Quota() + b.SnapshotCount*(3<<19) + sizing.NewWAL; used > size {
			t.Fatalf("%+v uses %d", b, used)
		}
	}
}

func TestSizeFor_ReturnsAVolumeThatHoldsTheDatabase(t *testing.T) {
	for _, files := range []int64{0, 5, 40} {
		for _, database := range []int64{0, 75 << 20, 480 << 20, 8 << 30} {
			size := sizing.For(sizing.Volumes{Data: 64 << 20, WALFiles: files}).SizeFor(database)
			if b := sizing.For(sizing.Volumes{Data: size, WALFiles: files}); !b.Holds(database) || b.TooSmall() || size > 4*database+4<<30 {
				t.Errorf("%d bytes: %+v", database, b)
			}
		}
	}
}

func TestFor_MatchesTheTableInTheManual(t *testing.T) {
	manual, err := os.ReadFile("../../docs/storage.md")
	if err != nil {
		t.Fatal(err)
	}
	for name, size := range map[string]int64{"512Mi": 512 << 20, "1Gi": 1 << 30, "4Gi": 4 << 30, "10Gi": 10 << 30, "20Gi": 20 << 30} {
		b := sizing.For(sizing.Volumes{Data: size})
		row := fmt.Sprintf("| %s | %d MiB | %d MiB | %d | %d |", name, b.Quota()>>20, b.Log>>20, b.MaxWALs, b.SnapshotCount)
		if !strings.Contains(string(manual), row) {
			t.Errorf("docs/storage.md lacks the row %s", row)
		}
	}
}
