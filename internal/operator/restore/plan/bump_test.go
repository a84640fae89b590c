package plan

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Whatever is restored, and rolled back, one after the other, a cluster never serves revisions that its clients have seen before with other
// data: they would hear of no change any more. So it is too with a clock that stands in 1970.
func TestRevisionsOnlyRise(t *testing.T) {
	for name, now := range map[string]time.Time{"a clock": time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC), "a clock that is wrong": time.Unix(10, 0)} {
		t.Run(name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			w := newWorld(t, func(o *Observation) { o.Now, o.Bump, o.Completion = now, 1_000_000_000, Manual })
			w.revision = 100
			ends := map[v1alpha1.RestorePhase]int{}
			for n := range 50 {
				for range random.IntN(30) {
					w.step()
				}
				w.Completion = []Completion{ConfirmNow, RollBackNow, Automatic}[random.IntN(3)]
				w.settle()
				if !w.Recorded.Phase.Finished() {
					t.Fatalf("restore %d: %+v", n, w.Recorded)
				}
				ends[w.Recorded.Phase]++
				// The next one is of the same backup.
				w.Recorded, w.Agents, w.HasFinalizer, w.frozen, w.Completion = Report{}, map[AgentKey]reporting.Job{}, false, false, Manual
				w.Name, w.Safety = fmt.Sprint("undo-", n), Safety{Name: "safety"}
				for member := range w.volumes {
					w.volumes[member], w.Claims[member] = before, Claim{ClusterID: before}
				}
				w.Cluster.Restored, w.Cluster.ClusterID = before, before
			}
			if ends[v1alpha1.RestorePhaseCompleted] < 5 || ends[v1alpha1.RestorePhaseRolledBack] < 5 {
				t.Errorf("they ended as %v", ends)
			}
		})
	}
}
