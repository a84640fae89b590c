package plan

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func verifiedBackup(t *testing.T) *world {
	t.Helper()
	w := taken(t, nil)
	w.ends(task.Verify, reporting.Job{Result: task.Result{Trial: &task.Verified{Took: time.Second}}})
	w.settle(t)
	return w
}

// probedAfter reconciles until a probe starts, and returns how long that took. It returns -1 if no reconcile is scheduled.
func (w *world) probedAfter() time.Duration {
	start, before := w.Now, w.started[task.Probe]
	for range 10 {
		at := w.Now
		d := w.step()
		if w.started[task.Probe] > before {
			w.Agents[task.Probe] = reporting.Job{Exists: true, Since: at}
			return at.Sub(start).Round(time.Minute)
		}
		if d.RequeueAfter == 0 {
			break
		}
	}
	return -1
}

// probeEnds lets the running probe end, and reconciles once.
func (w *world) probeEnds(agent reporting.Job) {
	w.ends(task.Probe, agent)
	w.step()
}

func TestProbe_StartsOneJobAnHour(t *testing.T) {
	w := verifiedBackup(t)
	w.RecoveryPoint = true
	for end := w.Now.Add(24 * time.Hour); w.Now.Before(end) && w.probedAfter() >= 0; {
		w.probeEnds(reporting.Job{Result: task.Result{Present: true}})
	}
	if jobs := w.started[task.Probe]; jobs != 24 {
		t.Errorf("%d Jobs in a day, want 24", jobs)
	}
}

func TestProbe_OfAMissingBackupIsLessFrequentInALargeFleet(t *testing.T) {
	for clusters, want := range map[int]time.Duration{100: 5 * time.Minute, 1000: 50 * time.Minute, 5000: time.Hour} {
		w := verifiedBackup(t)
		w.RecoveryPoint, w.FleetSize = true, clusters
		w.probedAfter()
		w.probeEnds(reporting.Job{Result: task.Result{Missing: "object not found"}})
		if after := w.probedAfter(); after != want {
			t.Errorf("with %d clusters, the backup is probed after %s, want %s", clusters, after, want)
		}
	}
}

func TestBackupSlot(t *testing.T) {
	w := taken(t, nil)
	if !w.Recorded.HoldsSlot(w.Now.Add(time.Hour)) {
		t.Error("a backup that is being verified has no slot")
	}
	delete(w.Agents, task.Verify)
	w.Refused = "quota exceeded"
	blocked := w.step().Report
	if start := reporting.TimeOf(blocked.StartedAt); !blocked.HoldsSlot(start.Add(4*time.Minute)) || blocked.HoldsSlot(start.Add(5*time.Minute)) {
		t.Error("a blocked backup must keep its slot for five minutes")
	}
	if verifiedBackup(t).Recorded.HoldsSlot(w.Now) {
		t.Error("a completed backup has a slot")
	}
}

func TestProbe_MarksAMissingBackupUntilItReturns(t *testing.T) {
	w := verifiedBackup(t)
	if after := w.probedAfter(); after != -1 {
		t.Fatalf("an older backup is probed after %s", after)
	}
	w.RecoveryPoint = true
	for _, result := range []reporting.Job{{Result: task.Result{Present: true}}, {Result: task.Result{Missing: "object not found"}}} {
		w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.True)
		if after := w.probedAfter(); after != time.Hour {
			t.Fatalf("probed after %s", after)
		}
		w.probeEnds(result)
	}
	w.RecoveryPoint = false
	for _, want := range []time.Duration{5 * time.Minute, 5 * time.Minute, 10 * time.Minute, 20 * time.Minute} {
		if after := w.probedAfter(); after < want || after > want+time.Minute {
			t.Fatalf("a missing backup is probed after %s, want %s", after, want)
		}
		w.probeEnds(reporting.Job{Result: task.Result{Missing: "object not found"}})
		w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.False, "The backup is no longer in the store: object not found")
	}
	w.probedAfter()
	w.probeEnds(reporting.Job{Result: task.Result{Present: true}})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown)
	w.ends(task.Verify, reporting.Job{Result: task.Result{Trial: &task.Verified{Took: time.Second}}})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.True)
}

func TestProbe_FollowsAFailedRestoreOnce(t *testing.T) {
	w := verifiedBackup(t)
	w.SuspectSince = w.Now
	if after := w.probedAfter(); after != 0 {
		t.Fatalf("probed after %s", after)
	}
	w.probeEnds(reporting.Job{Result: task.Result{Present: true}})
	if after := w.probedAfter(); after != -1 {
		t.Errorf("probed again after %s", after)
	}
}

func TestProbe_KeepsTheVerdictIfInconclusive(t *testing.T) {
	for name, fail := range map[string]func(*world){
		"the store refuses": func(w *world) {
			w.probedAfter()
			w.ends(task.Probe, reporting.Job{Failed: true, Message: "access is denied"})
		},
		"the pod is pending": func(w *world) { w.probedAfter(); w.Now = w.Now.Add(probeTimeout) },
		"the Secret is gone": func(w *world) {
			w.Now, w.StoreProblem = w.Now.Add(probeInterval), reporting.Problem{Reason: "StoreMissing", Message: "no Secret"}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := verifiedBackup(t)
			w.RecoveryPoint = true
			fail(w)
			w.step()
			w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.True)
			if len(w.Agents) > 0 || !slices.Contains(w.events, v1alpha1.ReasonStoreCheckFailed) {
				t.Errorf("agents %+v, events %v", w.Agents, w.events)
			}
		})
	}
}
