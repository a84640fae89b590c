package decision_test

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestWrongDataIsRemembered: the status says whose data was wrong, and when it was last right, also when the member is gone. Backups of the time between may
// have the wrong.
func TestWrongDataIsRemembered(t *testing.T) {
	w := newWorld()
	look := func(change func(*state.Observation), lines ...string) state.Report {
		t.Helper()
		for _, line := range lines {
			w.tell(line)
		}
		o := w.observe()
		if change != nil {
			change(&o)
		}
		w.Cluster.Recorded = decision.Decide(o).Report
		return w.Cluster.Recorded
	}
	compared := w.Now
	if r := look(nil, "cluster compared-every=24h", "member demo-0..2 settled", "etcd leader=demo-0"); !reporting.TimeOf(r.Data().AgreedAt).Equal(compared) || len(r.Data().Wrong) > 0 {
		t.Fatalf("all hold the same, and it says %+v, %+v", r.Data(), r.Data().Wrong)
	}
	// etcd compares what it compacts, and that is what was there at the last comparison.
	w.Now = w.Now.Add(24 * time.Hour)
	byEtcd := func(o *state.Observation) { o.Compared = state.Comparison{At: o.Now, Revision: 200, ByEtcd: true} }
	if r := look(byEtcd); !reporting.TimeOf(r.Data().ComparedAt).Equal(w.Now) || !reporting.TimeOf(r.Data().AgreedAt).Equal(compared) {
		t.Errorf("compared by etcd it is %+v", r.Data())
	}
	w.Now = w.Now.Add(24 * time.Hour)
	r := look(nil, "answer demo-1 data=b", "etcd alarm=CORRUPT")
	if len(r.Data().Wrong) != 1 || r.Data().Wrong[0].Member != "demo-1" || !reporting.TimeOf(r.Data().Wrong[0].Since).Equal(compared) || !r.Data().Alarm || !reporting.TimeOf(r.Data().AgreedAt).Equal(compared) {
		t.Errorf("demo-1 is wrong, and it says %+v, %+v", r.Data(), r.Data().Wrong)
	}
	w.Now = w.Now.Add(time.Minute)
	if again := look(nil); len(again.Data().Wrong) != 1 || !reporting.TimeOf(again.Data().Wrong[0].Since).Equal(compared) {
		t.Errorf("a minute later it says %+v", again.Data().Wrong)
	}
}

// TestWrongDataThatCannotBeCompared: a member whose data differs does not start again by default, and what differed may have been compacted away. It is remembered
// all the same if the others are a majority that agrees.
func TestWrongDataThatCannotBeCompared(t *testing.T) {
	for name, c := range map[string]struct {
		tell  []string
		wrong int
	}{
		"it cannot start for the same reason":    {[]string{"pod demo-1 down", "pod demo-1 problem DataDiffers it differs"}, 1},
		"etcd blames it":                         {[]string{"answer demo-1 alarm=CORRUPT"}, 1},
		"one of the others is away, too":         {[]string{"pod demo-1 down", "pod demo-1 problem DataDiffers it differs", "answer demo-2 silent"}, 0},
		"the others differ, and it may be right": {[]string{"pod demo-1 down", "pod demo-1 problem DataDiffers it differs", "answer demo-2 data=b"}, 0},
		"it is down for something else":          {[]string{"pod demo-1 down", "pod demo-1 problem CrashLooping it ended"}, 0},
	} {
		w := newWorld()
		for _, line := range []string{"cluster compared-every=24h", "member demo-0..2 settled", "etcd leader=demo-0"} {
			w.tell(line)
		}
		compared := w.Now
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		w.Now = w.Now.Add(time.Hour)
		for _, line := range c.tell {
			w.tell(line)
		}
		got := decision.Decide(w.observe()).Report.Data().Wrong
		if len(got) != c.wrong || c.wrong > 0 && (got[0].Member != "demo-1" || !reporting.TimeOf(got[0].Since).Equal(compared)) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
