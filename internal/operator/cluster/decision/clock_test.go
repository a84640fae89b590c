package decision_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// replaces tells whether the member is removed.
func replaces(d decision.Decision, member string) bool {
	return slices.ContainsFunc(d.Actions, func(a state.Action) bool {
		removed, ok := a.(plan.RemoveMember)
		return ok && removed.Member == member
	})
}

// TestTimeThatNobodyWatched: a time that another clock has written, or this one before it jumped, does not count towards the time that a
// member has been away. That begins when this operator began to watch, and the member is replaced as long after as usual.
func TestTimeThatNobodyWatched(t *testing.T) {
	for _, trouble := range []struct {
		what     string
		tell     []string
		patience time.Duration
	}{
		{"its node is gone", []string{"node demo-2 gone", "pod demo-2 down"}, 10 * time.Minute},
		{"it raised the CORRUPT", []string{"pod demo-2 down", "pod demo-2 problem DataCorrupt pod demo-2-0: etcd ended: walpb: crc mismatch"}, 30 * time.Second},
	} {
		for _, jump := range []time.Duration{time.Hour, -time.Hour, 365 * 24 * time.Hour} {
			t.Run(trouble.what+" "+jump.String(), func(t *testing.T) {
				w := newWorld()
				w.tell("member demo-0..2 settled")
				w.tell("etcd leader=demo-0")
				look := func(after time.Duration) decision.Decision {
					w.Now = w.Now.Add(after)
					d := decision.Decide(w.observe())
					w.Cluster.Recorded = d.Report
					return d
				}
				look(0)
				for _, line := range trouble.tell {
					w.tell(line)
				}
				w.WatchedSince = w.Now
				look(time.Second)
				w.WatchedSince = w.Now.Add(jump)
				for i := range w.Members { // The operator measures it by a clock that does not jump.
					w.Members[i].Pod.ProblemSince = w.Members[i].Pod.ProblemSince.Add(jump)
				}
				if d := look(jump); replaces(d, "demo-2") {
					t.Fatal("it is replaced since the clock has jumped")
				}
				if jump < 0 && trouble.patience > time.Minute {
					return // The node's own time is an hour ahead: it is waited for.
				}
				if d := look(trouble.patience - time.Second); replaces(d, "demo-2") {
					t.Error("it is replaced too early")
				}
				if d := look(time.Second); !replaces(d, "demo-2") {
					t.Errorf("it is not replaced in the end: %v", d.Actions)
				}
			})
		}
	}
}

// TestAClockThatWasAhead: what it has dated in advance is not waited for.
func TestAClockThatWasAhead(t *testing.T) {
	const refused = "workload demo-2 problem QuotaExceeded exceeded quota: compute"
	w := newWorld()
	for _, line := range []string{
		"member demo-0..1 settled", "etcd leader=demo-0", "workload demo-2 current bootstrap", "volume demo-2 pending", refused,
	} {
		w.tell(line)
	}
	nudged := func() bool {
		w.decision = decision.Decide(w.observe())
		w.Cluster.Recorded = w.decision.Report
		nudge := slices.ContainsFunc(w.decision.Actions, func(a state.Action) bool {
			apply, ok := a.(plan.ApplyMember)
			return ok && apply.Member == "demo-2"
		})
		w.act()
		w.tell(refused)
		return nudge
	}
	if !nudged() || nudged() {
		t.Fatal("a refused pod is to be tried again, once at a time")
	}
	w.Now = w.Now.Add(-time.Hour)
	if !nudged() || nudged() {
		t.Error("a refused pod is not tried again, since that was done at a time that is yet to come")
	}

	o := w.observe()
	o.Cluster.Recorded.MeasuredAt = reporting.TimeTo(o.Now.Add(time.Hour))
	o.Etcd.Statuses[0].Revision += 1000
	if report := decision.Decide(o).Report; report.Members[0].Revision != o.Etcd.Statuses[0].Revision {
		t.Error("figures are not reported, since others were at a time that is yet to come")
	}
}

// TestHistoryWaitsForTheArchive: that the archive keeps up may have been written before this operator began, and a mark by another clock. History that it
// may lack is kept until the operator has watched for as long as that takes to be noticed.
func TestHistoryWaitsForTheArchive(t *testing.T) {
	w := newWorld()
	for _, line := range []string{"member demo-0..2 settled", "etcd leader=demo-0", "maintenance compaction=Periodic archive-lag=3m"} {
		w.tell(line)
	}
	compacts := func(after time.Duration) bool {
		w.Now = w.Now.Add(after)
		d := decision.Decide(w.observe())
		w.Cluster.Recorded = d.Report
		return slices.ContainsFunc(d.Actions, func(a state.Action) bool { _, is := a.(plan.Compact); return is })
	}
	compacts(0)
	w.WatchedSince = w.Now.Add(2 * time.Hour)
	if compacts(2*time.Hour) || compacts(3*time.Minute-time.Second) {
		t.Error("history is removed that the archive may lack")
	}
	if !compacts(time.Second) {
		t.Error("history is never removed")
	}
}

// TestDefragmentedInAdvance: that a clock which was ahead has dated a defragmentation does not have the member restart again and again.
func TestDefragmentedInAdvance(t *testing.T) {
	w := newWorld()
	for _, line := range []string{"member demo-0..2 settled", "etcd leader=demo-0", "maintenance quota=1000 free-percent=50", "answer demo-0..2 size=600 used=100"} {
		w.tell(line)
	}
	w.Cluster.Recorded = decision.Decide(w.observe()).Report
	for i := range w.Cluster.Recorded.Members {
		w.Cluster.Recorded.Members[i].DefragmentedAt = reporting.TimeTo(w.Now.Add(72 * time.Hour))
	}
	w.member("demo-1").Pod.Defragments = true
	w.tell("answer demo-1 size=100")
	if noted := reporting.TimeOf(decision.Decide(w.observe()).Report.Members[1].DefragmentedAt); !noted.Equal(w.Now) {
		t.Errorf("it is noted at %v that demo-1 has defragmented its database, and it is %v", noted, w.Now)
	}
}
