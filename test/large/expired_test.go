package large

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var expiredKeys = flag.Int64("expired", 0, "the number of keys whose leases expire in TestExpiredKeys")

// agentMemory is what docs/reference/backups.md asks for a restore if no key was changed since the last compaction.
const agentMemory = 128 << 20

// TestExpiredKeys measures the agents that restore and roll back a volume when the leases of all keys have expired.
func TestExpiredKeys(t *testing.T) {
	if *expiredKeys == 0 {
		t.Skip("takes minutes: set the number of keys with -expired")
	}
	t.Setenv("GOGC", "50") // As in etcd-agent.
	for _, leases := range []int64{1, *expiredKeys} {
		t.Run(fmt.Sprintf("leases=%d", leases), func(t *testing.T) {
			b := newBench(t, dataset{keys: *expiredKeys, leases: leases, valueSize: 200})
			b.do(task.Backup, nil)
			b.member.Stop(t)
			data := filepath.Join(b.pod("alone"), task.Data, "data")
			if err := os.Rename(filepath.Join(b.folder, "data"), data); err != nil {
				t.Fatal(err)
			}
			for _, kind := range []task.Kind{task.Fill, task.RollBack} {
				now := time.Now()
				restore := &task.Restore{
					ID: "1", Member: "alone", InitialCluster: map[string]string{"alone": "http://127.0.0.1:1"},
					RaiseTo: now.UnixMicro(), DataTime: now, ExpireLeasesAt: now.Add(2 * leaseTTL * time.Second),
				}
				result, used := b.begin("alone", kind, func(asked *task.Task) { asked.Restore = restore }).wait()
				t.Logf("%-8s %s", kind, used)
				left, err := snapshot.DigestFile(data)
				revoked := result.Filled.ExpiredLeases
				if err != nil || left.Keys != 1 || revoked != leases {
					t.Errorf("%s revoked %d leases, and left %d keys: %v", kind, revoked, left.Keys, err)
				}
				if used.agent > agentMemory {
					t.Errorf("%s needs more than %d MiB", kind, agentMemory>>20)
				}
			}
		})
	}
}
