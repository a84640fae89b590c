package decision_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestRest: a cluster is left at rest for the longer the less happens, and never if a member says something else.
func TestRest(t *testing.T) {
	looked := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	said := func() []state.MemberStatus {
		var all []state.MemberStatus
		for _, name := range []string{"demo-0", "demo-1", "demo-2"} {
			all = append(all, state.MemberStatus{Member: name, Answered: true, ID: name, LeaderID: "demo-0", ClusterID: "c", Version: "3.6.18", Revision: 7, RaftApplied: 9, DBSize: 1 << 20, DBSizeInUse: 1 << 20})
		}
		return all
	}
	for name, c := range map[string]struct {
		quiet, after time.Duration
		change       func(all []state.MemberStatus)
		lasts        bool
	}{
		"it has just settled":                   {0, 15 * time.Second, nil, true},
		"it settled a moment ago":               {0, 16 * time.Second, nil, false},
		"quiet for a minute":                    {time.Minute, time.Minute, nil, true},
		"quiet for a minute, looked at earlier": {time.Minute, 61 * time.Second, nil, false},
		"quiet for hours":                       {time.Hour, 2 * time.Minute, nil, true},
		"quiet for hours, looked at earlier":    {time.Hour, 121 * time.Second, nil, false},
		"the clock was set back":                {time.Hour, -time.Second, nil, false},
		"somebody writes":                       {time.Hour, 59 * time.Second, func(all []state.MemberStatus) { all[0].Revision++ }, true},
		"somebody has written for a minute":     {time.Hour, time.Minute, func(all []state.MemberStatus) { all[0].Revision++ }, false},
		"the database fills":                    {time.Hour, time.Second, func(all []state.MemberStatus) { all[2].DBSizeInUse += 2 << 20 }, false},
		"a member does not answer":              {time.Hour, time.Second, func(all []state.MemberStatus) { all[1] = state.MemberStatus{Member: "demo-1", Error: "no answer"} }, false},
		"another member leads": {time.Hour, time.Second, func(all []state.MemberStatus) {
			for i := range all {
				all[i].LeaderID = "demo-1"
			}
		}, false},
		"a member knows no leader": {time.Hour, time.Second, func(all []state.MemberStatus) { all[1].LeaderID = "" }, false},
		"a member is behind":       {time.Hour, time.Second, func(all []state.MemberStatus) { all[0].RaftApplied += 2000 }, false},
		"an alarm is raised":       {time.Hour, time.Second, func(all []state.MemberStatus) { all[1].ClusterAlarms = []string{"NOSPACE"} }, false},
		"a member runs elsewhere":  {time.Hour, time.Second, func(all []state.MemberStatus) { all[1].ClusterID = "d" }, false},
	} {
		now := said()
		if c.change != nil {
			c.change(now)
		}
		rest := requeue.Rest{Since: looked.Add(-c.quiet), LookedAt: looked, AtMost: 2 * time.Minute, Statuses: said()}
		if got := rest.Lasts(looked.Add(c.after), now); got != c.lasts {
			t.Errorf("%s: it lasts: %v", name, got)
		}
	}
	if (requeue.Rest{LookedAt: looked, AtMost: 2 * time.Minute, Statuses: said()}).Lasts(looked, said()[:2]) {
		t.Error("there is a member less")
	}
}

// TestWhoIsAskedAtRest: the leader alone, which ends the rest as soon as it leads no more.
func TestWhoIsAskedAtRest(t *testing.T) {
	looked := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	said := func(leader string) []state.MemberStatus {
		var all []state.MemberStatus
		for _, name := range []string{"demo-0", "demo-1", "demo-2"} {
			all = append(all, state.MemberStatus{Member: name, Answered: true, ID: name, LeaderID: leader})
		}
		return all
	}
	for name, c := range map[string]struct {
		atMost time.Duration
		leader string
		asked  int
	}{
		"it has settled":         {2 * time.Minute, "demo-1", 1},
		"users are looked after": {30 * time.Second, "demo-1", 3},
		"the leader is not seen": {2 * time.Minute, "demo-3", 3},
	} {
		rest := requeue.Rest{Since: looked, LookedAt: looked, AtMost: c.atMost, Statuses: said(c.leader)}
		rest.Statuses = rest.Asks()
		if len(rest.Statuses) != c.asked || c.asked == 1 && rest.Statuses[0].Member != c.leader {
			t.Errorf("%s: asked are %+v", name, rest.Statuses)
		}
		if c.asked == 1 && (!rest.Lasts(looked, said("demo-1")[1:2]) || rest.Lasts(looked, said("demo-2")[1:2])) {
			t.Errorf("%s: it lasts as long as the same member leads", name)
		}
	}
}

// TestNothingThatMembersSayIsMissed: whatever else a member may say one day ends the rest, unless it changes with each write.
func TestNothingThatMembersSayIsMissed(t *testing.T) {
	figures := []string{"DBSize", "DBSizeInUse", "Revision", "Behind", "RaftApplied"}
	looked := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	said := state.MemberStatus{Member: "demo-0", Answered: true, ID: "a", LeaderID: "a"}
	kind := reflect.TypeFor[state.MemberStatus]()
	for i := range kind.NumField() {
		now := said
		switch field := reflect.ValueOf(&now).Elem().Field(i); field.Kind() {
		case reflect.Bool:
			field.SetBool(!field.Bool())
		case reflect.String:
			field.SetString("other")
		case reflect.Slice:
			field.Set(reflect.ValueOf([]string{"other"}))
		case reflect.Uint64:
			field.SetUint(7)
		default:
			field.SetInt(7)
		}
		rest := requeue.Rest{LookedAt: looked, AtMost: 2 * time.Minute, Statuses: []state.MemberStatus{said}}
		if name := kind.Field(i).Name; rest.Lasts(looked, []state.MemberStatus{now}) != slices.Contains(figures, name) {
			t.Errorf("%s has changed, and the rest lasts: %v", name, slices.Contains(figures, name))
		}
	}
}

// TestWhoRests: clusters with which something is wrong, or under way, are looked at as often as ever.
func TestWhoRests(t *testing.T) {
	for tell, want := range map[string]bool{
		"":                        true,
		"doubtful":                false,
		"cluster size=5":          false,
		"cluster hash=b":          false,
		"pod demo-2 down":         false,
		"answer demo-1 lag=20000": false,
		"cluster size=0":          false, // Its members have yet to be stopped.
		"listed stranger foreign": false,
		"no source":               false,
	} {
		w := newWorld()
		w.tell("member demo-0..2 settled")
		w.tell("etcd leader=demo-0")
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		if tell != "doubtful" && tell != "no source" {
			w.tell(tell)
		}
		o := w.observe()
		o.Etcd.Doubtful = tell == "doubtful"
		if tell == "no source" { // Certificates are valid, and the Secret of the next ones is missing.
			o.Planes = []state.Plane{{Name: state.PlaneClient, Trust: state.TrustExact, Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: "there is no Secret ca"}}}
		}
		if d := decision.Decide(o); d.RestsFor > 0 != want {
			t.Errorf("%q: it rests for %s (%+v)", tell, d.RestsFor, d.Actions)
		}
	}
}

// TestManyClustersRestLongerFromTheStart: new ones would otherwise be looked at six times within ten minutes.
func TestManyClustersRestLongerFromTheStart(t *testing.T) {
	settled := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	for atMost, want := range map[time.Duration][]time.Duration{
		30 * time.Second: {15 * time.Second, 30 * time.Second, time.Minute, 90 * time.Second},
		2 * time.Minute:  {15 * time.Second, 30 * time.Second, time.Minute, 2 * time.Minute},
		10 * time.Minute: {75 * time.Second, 450 * time.Second, 1050 * time.Second, 1650 * time.Second},
	} {
		rest := requeue.Rest{Since: settled, LookedAt: settled, AtMost: atMost}
		for _, looked := range want {
			if at := settled.Add(looked); !rest.Lasts(at, nil) || rest.Lasts(at.Add(time.Second), nil) {
				t.Errorf("a cluster that rests for %s at most is not looked at %s after it has settled", atMost, looked)
			}
			rest.LookedAt = settled.Add(looked)
		}
	}
}

// TestRestsGrowWithTheNumberOfClusters: the operator looks at a hundred settled clusters in a minute, but at each every ten minutes. Those that were made at the
// same time take turns.
func TestRestsGrowWithTheNumberOfClusters(t *testing.T) {
	for _, c := range []struct {
		alone    time.Duration
		clusters int
		chance   float64
		want     time.Duration
	}{
		{2 * time.Minute, 1, 0.5, 2 * time.Minute},
		{2 * time.Minute, 100, 1, 2 * time.Minute},
		{2 * time.Minute, 200, 0.5, 2 * time.Minute},
		{2 * time.Minute, 500, 0.5, 5 * time.Minute},
		{2 * time.Minute, 500, 0, 150 * time.Second},
		{2 * time.Minute, 5000, 0.5, 10 * time.Minute},
		{2 * time.Minute, 5000, 0, 5 * time.Minute},
		{2 * time.Minute, 5000, 1, 15 * time.Minute},
		{30 * time.Second, 5000, 1, 30 * time.Second}, // Its users are looked after.
		{0, 5000, 1, 0},
	} {
		if got := (requeue.Need{RestsFor: c.alone}).RestsAmong(c.clusters, c.chance); got != c.want {
			t.Errorf("one of %d clusters that would rest for %s alone rests for %s, want %s", c.clusters, c.alone, got, c.want)
		}
	}
}

// TestMembersOfManyClustersAreAskedLessOften: a database can fill up meanwhile, so it is a minute at most.
func TestMembersOfManyClustersAreAskedLessOften(t *testing.T) {
	for clusters, want := range map[int]time.Duration{1: 15 * time.Second, 250: 15 * time.Second, 500: 30 * time.Second, 5000: time.Minute} {
		if got := (requeue.Need{RequeueAfter: 15 * time.Second}).AsksAmong(clusters, false); got != want {
			t.Errorf("of %d clusters each is asked every %s, want %s", clusters, got, want)
		}
	}
	if got := (requeue.Need{}).AsksAmong(1000, true); got != 0 {
		t.Errorf("a cluster that sleeps is asked every %s", got)
	}
}

// TestQuietClustersAreAskedHalfAsOften, unless the operator has few, or has to set back within a minute what others change of their users.
func TestQuietClustersAreAskedHalfAsOften(t *testing.T) {
	rest := requeue.Rest{Statuses: []state.MemberStatus{{Member: "demo-1", Revision: 7}}}
	for _, c := range []struct {
		clusters    int
		revision    int64
		rests, want time.Duration
	}{
		{1000, 7, 2 * time.Minute, 2 * time.Minute},
		{1000, 8, 2 * time.Minute, time.Minute},
		{1000, 7, 30 * time.Second, time.Minute},
		{250, 7, 2 * time.Minute, 30 * time.Second},
		{125, 7, 2 * time.Minute, 15 * time.Second},
	} {
		quiet := rest.WasQuiet([]state.MemberStatus{{Member: "demo-0", Revision: c.revision}, {Member: "demo-1", Revision: 7}})
		if got := (requeue.Need{RequeueAfter: 15 * time.Second, RestsFor: c.rests}).AsksAmong(c.clusters, quiet); got != c.want {
			t.Errorf("one of %d clusters that rests for %s, and has gone from revision 7 to %d, is asked every %s, want %s", c.clusters, c.rests, c.revision, got, c.want)
		}
	}
}

// TestCertificatesAreRenewedInTime: they may live for ten minutes, and the operator may have a thousand clusters.
func TestCertificatesAreRenewedInTime(t *testing.T) {
	for _, c := range []struct{ valid, rests time.Duration }{
		{90 * 24 * time.Hour, 10 * time.Minute},
		{4 * time.Minute, 30 * time.Second},
	} {
		w := newWorld()
		w.tell("member demo-0..2 settled")
		w.tell("etcd leader=demo-0")
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		o := w.observe()
		o.Planes = []state.Plane{{Name: state.PlaneClient, Trust: state.TrustExact}, {Name: state.PlanePeer, Trust: state.TrustExact, Expires: o.Now.Add(c.valid)}}
		if got := decision.Decide(o).RestsAmong(1000, 0.5); got != c.rests {
			t.Errorf("with a certificate that is valid for %s, the cluster rests for %s, want %s", c.valid, got, c.rests)
		}
	}
}
