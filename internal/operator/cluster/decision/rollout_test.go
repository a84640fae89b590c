package decision_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// tellRollout sets when voluntary changes may start.
func (w *world) tellRollout(words []string) {
	for _, word := range words {
		switch r := &w.Rollout; word {
		case "window=closed":
			r.HasWindow, r.WindowClosed, r.OpensAt = true, true, time.Date(2030, 1, 5, 3, 0, 0, 0, time.UTC)
		case "window=open":
			r.HasWindow, r.WindowClosed, r.OpensAt = true, false, time.Time{}
		case "slot=none", "slot=held":
			r.Limit, r.NoSlot = 2, word == "slot=none"
		case "immediate":
			r.Immediate = true
		default:
			panic("a rollout has no " + word)
		}
	}
}

func worldOf(lines ...string) *world {
	w := newWorld()
	for _, line := range slices.Concat([]string{"member demo-0..2 settled", "etcd leader=demo-0"}, lines) {
		w.tell(line)
	}
	return w
}

func TestWindow_DelaysOnlyTheCertificateStepsThatRestartMembers(t *testing.T) {
	opensAt := worldOf("rollout window=closed").Rollout.OpensAt
	old := func(change func(*state.Plane)) state.Plane {
		plane := state.Plane{AuthorityDue: "it is old", Trust: state.TrustExact, Overlap: 24 * time.Hour, RotateBy: opensAt.AddDate(1, 0, 0)}
		change(&plane)
		return plane
	}
	for name, test := range map[string]struct {
		plane state.Plane
		want  state.CertificateChange
	}{
		"a new CA":                        {old(func(*state.Plane) {}), ""},
		"the removal of the old CA":       {state.Plane{Trust: state.TrustHasOld, NewestInUse: true}, ""},
		"a renewal while a new CA is due": {old(func(p *state.Plane) { p.SecretsDue = []string{"a"} }), state.IssueCertificates},
		"the switch to a trusted CA":      {state.Plane{Trust: state.TrustExact, HasNext: true}, state.UseAuthority},
		"a CA that is expiring":           {old(func(p *state.Plane) { p.Expiring = true }), state.MakeAuthority},
		"a CA that expires too soon":      {old(func(p *state.Plane) { p.RotateBy = opensAt.Add(47 * time.Hour) }), state.MakeAuthority},
	} {
		o := worldOf("rollout window=closed").observe()
		o.Planes = []state.Plane{test.plane}
		d := decision.Decide(o)
		var got state.CertificateChange
		for _, action := range d.Actions {
			if write, is := action.(tlsplan.WriteCertificates); is {
				got = write.Change
			}
		}
		if got != test.want {
			t.Errorf("%s: the step is %q, want %q", name, got, test.want)
		}
		if progress, _ := d.Report.Condition(v1alpha1.ConditionProgressing); got == "" && (progress.Reason != v1alpha1.ReasonWaitingForWindow || reporting.ReadinessOf(d.Report.Conditions)[0].Status != reporting.True) {
			t.Errorf("%s: %+v and %+v, want a ready cluster that waits for the window", name, progress, reporting.ReadinessOf(d.Report.Conditions))
		}
	}
}

func TestPendingChange_LeavesTheClusterIdleUntilTheWindowOpens(t *testing.T) {
	w := worldOf("rollout window=closed", "cluster hash=b compared-every=24h")
	o := w.observe()
	if len(plan.ComparesData(o).Members) != 3 {
		t.Error("the pending change has suspended the data check")
	}
	d := decision.Decide(o)
	if d.RestsFor == 0 || !d.WakeAt.Equal(w.Rollout.OpensAt) {
		t.Fatalf("the cluster is idle for %s, until %s", d.RestsFor, d.WakeAt)
	}
	rest := requeue.Rest{LookedAt: d.WakeAt.Add(-time.Second), AtMost: d.RestsFor, Until: d.WakeAt,
		Statuses: o.Etcd.Statuses}
	rest.Since = rest.LookedAt
	if !rest.Lasts(rest.LookedAt, o.Etcd.Statuses) || rest.Lasts(d.WakeAt, o.Etcd.Statuses) {
		t.Error("the cluster must be idle before the window, and not when it opens")
	}
}

func TestLostNode_SetsTheDeadline(t *testing.T) {
	w := worldOf("node demo-2 gone", "pod demo-2 down deleting")
	d := decision.Decide(w.observe())
	if want := w.Now.Add(10 * time.Minute); !d.Deadline.Equal(want) {
		t.Errorf("the deadline is %s, want %s", d.Deadline, want)
	}
	for _, test := range []struct {
		fleetSize  int
		left, want time.Duration
		urgent     bool
	}{
		{10, 10 * time.Minute, 5 * time.Second, false}, {1000, 10 * time.Minute, time.Minute, false}, {1000, 30 * time.Second, 25 * time.Second, true},
		{10, 11 * time.Second, 5 * time.Second, false}, {10, 2 * time.Second, 2 * time.Second, true},
	} {
		after, urgent := requeue.Next(requeue.Situation{Need: d.Need, FleetSize: test.fleetSize, Now: d.Deadline.Add(-test.left)})
		if after != test.want || urgent != test.urgent {
			t.Errorf("%+v: the next reconcile is in %s, urgent: %t", test, after, urgent)
		}
	}
	w.tell("answer demo-1 alarm=NOSPACE")
	if decision.Decide(w.observe()).AwaitsDeadline {
		t.Error("a cluster with another problem is polled less often")
	}
}

func TestFigures_AreWrittenLessOftenInALargeFleet(t *testing.T) {
	for name, test := range map[string]struct {
		clusters int
		change   string
		after    time.Duration
		written  bool
	}{
		"a small fleet":         {100, "revision=200", time.Minute, true},
		"a large fleet":         {1000, "revision=200", 9 * time.Minute, false},
		"after ten minutes":     {5000, "revision=200", 10 * time.Minute, true},
		"a database that grows": {1000, "size=50", time.Minute, true},
	} {
		w := worldOf()
		w.FleetSize = test.clusters
		before := decision.Decide(w.observe()).Report
		w.Cluster.Recorded, w.Now = before, w.Now.Add(test.after)
		w.tell("answer demo-0..2 " + test.change)
		if written := !decision.Decide(w.observe()).Report.Equal(before); written != test.written {
			t.Errorf("%s: written is %t", name, written)
		}
	}
}
