package plan

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestRestore_ReportsTimeOfData(t *testing.T) {
	at := time.Date(2026, 2, 27, 9, 30, 0, 0, time.UTC)
	inPlace, bootstrap := newWorld(t, nil), newCluster(t)
	inPlace.backedUp, bootstrap.backedUp = at, at
	survivor := newWorld(t, func(o *Observation) { o.Survivor, o.Cluster.LostSince = &SurvivorWanted{}, at })
	survivor.noQuorum = true
	for name, w := range map[string]*world{"in place": inPlace, "bootstrap": bootstrap, "survivor": survivor} {
		w.ends(v1alpha1.RestorePhaseCompleted, after, " 2026-02-27T09:30:00Z")
		if got := reporting.TimeOf(w.Recorded.DataTime); !got.Equal(at) {
			t.Errorf("%s: status.dataTime is %s", name, got)
		}
	}
}
