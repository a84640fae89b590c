package decision_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// criticalIncidents reconciles once, and returns the reasons of the open critical incidents.
func (w *world) criticalIncidents() (reasons []string) {
	w.Cluster.Recorded = decision.Decide(w.observe()).Report
	for _, i := range w.Cluster.Recorded.Incidents {
		if state.Lasts(i) && i.Severity == v1alpha1.SeverityCritical {
			reasons = append(reasons, i.Reason)
		}
	}
	return reasons
}

// runningCluster returns a healthy cluster whose status is recorded.
func runningCluster() *world {
	w := newWorld()
	w.tell("member demo-0..2 settled")
	w.tell("etcd leader=demo-0")
	w.criticalIncidents()
	w.tell("after 1h")
	return w
}

// stop stops all members, as a hibernation does.
func (w *world) stop() {
	w.Cluster.Spec.Size = 0
	w.tell("pod demo-0..2 none")
	w.tell("etcd leaderless")
	for i := range w.Members {
		w.Members[i].Workload.Stopped = true
	}
}

func (w *world) stopFor(restore state.ActiveRestore) {
	w.stop()
	w.Cluster.Spec.Restore = "undo"
	w.Cluster.ActiveRestore = restore
}

// awaitData turns the world into a new cluster that waits for the data of a backup.
func (w *world) awaitData() {
	*w = *newWorld()
	w.Cluster.Spec.Bootstrap = "nightly"
}

var (
	blockedRestore = state.ActiveRestore{Name: "undo", Message: "the store does not respond", Blocked: true}
	runningRestore = state.ActiveRestore{Name: "undo", Message: "1 of 3 volumes restored"}
	deferredChange = reporting.Problem{Reason: v1alpha1.ReasonRestoreInFlight, Message: "spec.size has to wait"}
)

func TestOutage_IsCriticalOnceItDoesNotAdvance(t *testing.T) {
	const never = 24 * time.Hour
	for name, test := range map[string]struct {
		// change is applied before each reconcile, and begin only before the first.
		begin, change func(*world)
		criticalAfter time.Duration
		// reason is that of the only critical incident. The default is OutageStalled.
		reason string
	}{
		"a blocked restore": {begin: func(w *world) { w.stopFor(blockedRestore) }, criticalAfter: time.Minute},
		"a blocked restore whose agent keeps starting": {
			begin:         func(w *world) { w.stopFor(blockedRestore) },
			change:        func(w *world) { w.Cluster.ActiveRestore.ProgressedAt = w.Now },
			criticalAfter: time.Minute,
		},
		"a silent restore": {begin: func(w *world) { w.stopFor(runningRestore) }, criticalAfter: time.Hour},
		"a restore that is gone": {
			begin: func(w *world) { w.stopFor(state.ActiveRestore{}) }, criticalAfter: 5 * time.Minute,
		},
		"a pause during a blocked restore": {
			begin:         func(w *world) { w.stopFor(blockedRestore) },
			change:        func(w *world) { w.Cluster.Spec.Paused = true },
			criticalAfter: 5 * time.Minute,
		},
		"a blocked bootstrap": {
			begin:         (*world).awaitData,
			change:        func(w *world) { w.Cluster.ActiveRestore = blockedRestore },
			criticalAfter: time.Minute,
		},
		"an unusable store": {
			begin: (*world).awaitData,
			change: func(w *world) {
				w.Cluster.StoreCheck = reporting.Problem{Reason: v1alpha1.ReasonStoreUnusable, Message: "denied"}
			},
			criticalAfter: time.Minute,
		},
		"a foreign client Service": {
			begin: func(w *world) { w.tell("object Service/demo-client foreign") }, criticalAfter: time.Minute,
		},
		"blocked clients": {
			begin:         func(w *world) { w.Auth.BlocksClients = true },
			criticalAfter: 5*time.Minute + time.Second, // Running members get time to load their databases.
		},
		"a lost quorum": {
			begin:  func(w *world) { w.tell("pod demo-0..2 down") },
			change: func(w *world) { w.tell("etcd leaderless") },
			reason: v1alpha1.ReasonQuorumLost,
		},
		"a restore that advances": {
			begin: func(w *world) { w.stopFor(runningRestore) },
			change: func(w *world) {
				w.Cluster.ActiveRestore.ProgressedAt = w.Now
				w.Cluster.Spec.DeferredChanges = deferredChange
			},
			criticalAfter: never,
		},
		"a hibernation": {begin: (*world).stop, criticalAfter: never},
		"a blocked restore of a hibernated cluster": {
			begin:         func(w *world) { w.stopFor(blockedRestore) },
			change:        func(w *world) { w.Cluster.Spec.Hibernates = true },
			criticalAfter: never,
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := runningCluster()
			test.begin(w)
			start := w.Now
			for passed := time.Duration(0); passed < 2*time.Hour; passed += 30 * time.Second {
				w.Now = start.Add(passed)
				if test.change != nil {
					test.change(w)
				}
				var want []string
				if passed >= test.criticalAfter {
					want = []string{cmp.Or(test.reason, v1alpha1.ReasonOutageStalled)}
				}
				if got := w.criticalIncidents(); !slices.Equal(got, want) {
					t.Fatalf("after %s, the critical incidents are %v, want %v", passed, got, want)
				}
				if len(want) > 0 && w.Cluster.Recorded.IsPlanned() {
					t.Fatalf("after %s, the outage still suppresses the alert", passed)
				}
			}
		})
	}
}

func TestOutage_EndsWhenTheRestoreAdvancesAgain(t *testing.T) {
	w := runningCluster()
	w.stopFor(blockedRestore)
	for range 3 {
		w.criticalIncidents()
		w.tell("after 1m")
	}
	w.Cluster.ActiveRestore = runningRestore
	w.Cluster.Spec.DeferredChanges = deferredChange
	for range 3 {
		w.Cluster.ActiveRestore.ProgressedAt = w.Now
		if open := w.criticalIncidents(); len(open) > 0 || !w.Cluster.Recorded.IsPlanned() {
			t.Errorf("the critical incidents are %v, and planned is %t", open, w.Cluster.Recorded.IsPlanned())
		}
		w.tell("after 1h")
	}
	incidents := w.Cluster.Recorded.Incidents
	i := slices.IndexFunc(incidents, func(i v1alpha1.Incident) bool { return i.Reason == v1alpha1.ReasonOutageStalled })
	if i < 0 {
		t.Fatalf("the incidents are %+v", incidents)
	}
	if got := incidents[i]; got.SecondsWithoutWrites != 120 || !strings.Contains(got.Message, blockedRestore.Message) {
		t.Errorf("the incident is %+v", got)
	}
}

func TestOutage_DoesNotCountTheHibernationBeforeIt(t *testing.T) {
	w := runningCluster()
	w.stop()
	w.criticalIncidents()
	w.tell("after 24h")
	w.stopFor(runningRestore)
	if open := w.criticalIncidents(); len(open) > 0 {
		t.Errorf("the critical incidents are %v", open)
	}
}
