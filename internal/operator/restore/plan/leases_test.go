package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestLeases_ExpireAtOneTimeForAllMembers(t *testing.T) {
	for name, w := range map[string]*world{"in place": newWorld(t, nil), "bootstrap": newCluster(t)} {
		for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
			w.step()
		}
		at := w.Recorded.LeasesExpiredAt
		if at == nil || w.Now.Sub(at.Time) > time.Second {
			t.Fatalf("%s: leases expire at %v, but the volumes are restored at %v", name, at, w.Now)
		}
		w.ends(v1alpha1.RestorePhaseCompleted, after, "2 leases had expired")
		if !w.Recorded.LeasesExpiredAt.Equal(at) {
			t.Errorf("%s: the time changed from %v to %v", name, at, w.Recorded.LeasesExpiredAt)
		}
	}
	w := newWorld(t, func(o *Observation) { o.KeepsLeases = true })
	if w.settle(); w.Recorded.LeasesExpiredAt != nil || strings.Contains(w.Recorded.Condition().Message, "lease") {
		t.Errorf("all leases were to be kept: %+v", w.Recorded)
	}
}

func TestRollBack_ExpiresLeasesWhenTheRestoredDataStopsServing(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Bump, o.Completion = 1_000_000_000, Manual })
	w.settle()
	w.Completion, w.Discarded.Name = RollBackNow, "discarded"
	w.step()
	w.step()
	w.Now, w.Discarded.Complete = w.Now.Add(time.Hour), true
	stopped := w.Now
	w.ends(v1alpha1.RestorePhaseRolledBack, before, "1 lease had expired")
	if at := reporting.TimeOf(w.Recorded.LeasesExpiredAt); at.Sub(stopped).Abs() > time.Second {
		t.Errorf("leases expire at %v, but the members stopped at %v", at, stopped)
	}
}

func TestRollBack_KeepsLeasesIfMembersWereNotFrozen(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.settle()
	w.Completion, w.Recorded.EarlierRevision = RollBackNow, 0
	w.ends(v1alpha1.RestorePhaseRolledBack, before, "all leases were kept")
	if w.Recorded.LeasesExpiredAt != nil {
		t.Error("members with different keys would revoke leases at different revisions")
	}
}

func TestCheck_RecordsOneTimeOfTheDataForAllVolumes(t *testing.T) {
	w := newWorld(t, nil)
	for w.backedUp = w.Now.Add(-time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseFilling; {
		w.step()
	}
	if got := reporting.TimeOf(w.Recorded.DataTime); !got.Equal(w.backedUp) {
		t.Errorf("got %v, want %v", got, w.backedUp)
	}
}
