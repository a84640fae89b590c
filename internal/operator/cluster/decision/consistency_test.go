package decision_test

import (
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// dataLaws are about members that hold different data.
var dataLaws = []law{
	{"while nobody knows whose data is right, no voter goes, and none comes", func(o state.Observation, d decision.Decision) bool {
		if _, known := wrongData(o); known {
			return true
		}
		switch step := disruption(d).(type) {
		case plan.AddMember, plan.PromoteMember:
			return false
		case plan.RemoveMember:
			return listedAs(o, step.Member).Learner
		case plan.RestartMember:
			l := listedAs(o, step.Member)
			return step.OnlyIfDown || l == nil || l.Learner || !serves(o, *l)
		}
		return true
	}},
	{"the leadership goes to nobody cannot determine which data is wrong", func(o state.Observation, d decision.Decision) bool {
		move, ok := disruption(d).(plan.MoveLeader)
		wrong, _ := wrongData(o)
		return !ok || !slices.Contains(wrong, move.To)
	}},
	{"an alarm of a member that is there is cleared only if all voters hold the same data", func(o state.Observation, d decision.Decision) bool {
		disarm, ok := disruption(d).(plan.DisarmAlarm)
		if !ok || !slices.Contains(append(idsOf(o), "0"), disarm.ID) {
			return true
		}
		voters, _ := votersOf(o, "")
		return disarm.Alarm == "CORRUPT" && disarm.IfAllAgree && (voters == 1 || len(votes(o)) == 1 && len(votes(o)[0]) == voters)
	}},
	{"what differs is marked as to be kept before it is removed", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.RemoveMember)
		wrong, _ := wrongData(o)
		if !ok || !slices.Contains(wrong, remove.Member) {
			return true
		}
		for _, volume := range memberOf(o, remove.Member).Volumes {
			marked := volume.Kept || slices.ContainsFunc(d.Actions, func(a state.Action) bool {
				mark, is := a.(plan.MarkVolumes)
				return is && mark.Member == remove.Member && slices.ContainsFunc(mark.Volumes, func(v state.Volume) bool { return v.Name == volume.Name && v.Kept })
			})
			if !slices.Contains(remove.Kept, volume.Name) || !marked && volume.ClusterID == "c1" && volume.Bound && !volume.Deleting && volume.OwnerUID == o.Cluster.UID {
				return false
			}
		}
		return true
	}},
}

// votes are the voters that were compared, by their data.
func votes(o state.Observation) [][]string {
	held := map[uint32][]string{}
	for _, h := range o.Compared.Hashes {
		if l := listedAs(o, h.Member); l != nil && !l.Learner {
			held[h.Hash] = append(held[h.Hash], h.Member)
		}
	}
	var groups [][]string
	for _, names := range held {
		groups = append(groups, names)
	}
	return groups
}

// wrongData are the members whose data is wrong, and whether that is known.
func wrongData(o state.Observation) (wrong []string, known bool) {
	groups := votes(o)
	if len(groups) < 2 {
		return nil, true
	}
	voters := 0
	for _, l := range o.Etcd.List.Members {
		if !l.Learner {
			voters++
		}
	}
	for _, names := range groups {
		if len(names) >= state.Quorum(voters) {
			known = true
		} else {
			wrong = append(wrong, names...)
		}
	}
	if known {
		return wrong, true
	}
	for _, name := range o.Cluster.Spec.WrongData {
		if slices.Contains(slices.Concat(groups...), name) {
			return []string{name}, true
		}
	}
	return nil, false
}

// isCorrupt is whether the data of a member is wrong: etcd may blame another one than the comparison.
func isCorrupt(o state.Observation, s state.MemberStatus) bool {
	wrong, _ := wrongData(o)
	return slices.Contains(wrong, s.Member) || len(wrong) == 0 && slices.Contains(s.Alarms, "CORRUPT")
}

// TestComparesData: by schedule the voters are compared only while all is well; if something says that their data differs, at once. The leader is asked last.
func TestComparesData(t *testing.T) {
	all := []string{"demo-1", "demo-2", "demo-0"}
	for name, test := range map[string]struct {
		tell    []string
		members []string
		cause   state.Cause
	}{
		"a day has passed":                          {nil, all, state.Regular},
		"an hour has passed":                        {[]string{"cluster compared-every=25h"}, nil, state.Regular},
		"it is turned off":                          {[]string{"cluster compared-every=0s"}, nil, state.Regular},
		"a member is away":                          {[]string{"answer demo-1 silent"}, nil, state.Regular},
		"a member lags":                             {[]string{"answer demo-1 lag=50000"}, nil, state.Regular},
		"a member joins":                            {[]string{"member demo-3 made", "listed demo-3 learner"}, nil, state.Regular},
		"members are restarted":                     {[]string{"cluster hash=b"}, nil, state.Regular},
		"the cluster is paused":                     {[]string{"cluster paused", "etcd alarm=CORRUPT"}, nil, state.Regular},
		"the alarm is raised, and members restart":  {[]string{"cluster hash=b", "etcd alarm=CORRUPT"}, all, state.Alarm},
		"the alarm is that of a removed member":     {[]string{"answer demo-1 alarm=CORRUPT", "listed demo-1 removed", "member demo-1 gone"}, nil, state.Regular},
		"there is an alarm for space":               {[]string{"answer demo-1 alarm=NOSPACE"}, all, state.Regular},
		"a window cannot be read":                   {[]string{"maintenance window-invalid"}, all, state.Regular},
		"nobody may delete an old claim":            {[]string{"volume demo-3 bound marked removed"}, all, state.Regular},
		"there is no room to defragment":            {[]string{"maintenance quota=1000 free-percent=50", "volume demo-0..2 size=1", "answer demo-0..2 size=800 used=300"}, all, state.Regular},
		"one of them does not start, for its data":  {[]string{"pod demo-1 down", "pod demo-1 problem DataDiffers it differs"}, []string{"demo-2", "demo-0"}, state.Suspicion},
		"two are away, and the alarm is raised":     {[]string{"etcd alarm=CORRUPT", "answer demo-1..2 silent"}, nil, state.Alarm},
		"a person says that the data of one is bad": {[]string{"cluster wrong-data=demo-1", "answer demo-2 lag=50000"}, all, state.Suspicion},
	} {
		w := newWorld()
		for _, line := range append([]string{"cluster compared-every=24h", "member demo-0..2 settled", "etcd leader=demo-0"}, test.tell...) {
			w.tell(line)
		}
		o := w.observe()
		o.Compared, o.Cluster.Recorded.DataCheck = state.Comparison{}, &v1alpha1.DataCheckStatus{ComparedAt: reporting.TimeTo(o.Now.Add(-24 * time.Hour))}
		if due := plan.ComparesData(o); !slices.Equal(due.Members, test.members) || len(due.Members) > 0 && (due.Cause != test.cause || due.Revision != 100) {
			t.Errorf("%s: %+v", name, due)
		}
	}
}

// TestFirstComparison: members that have begun with nothing held the same then, so that there is time. Those that were filled from a backup are compared soon.
func TestFirstComparison(t *testing.T) {
	for name, test := range map[string]struct {
		age       time.Duration
		bootstrap string
		due       bool
	}{
		"an hour old":                  {age: time.Hour},
		"a day old":                    {age: 24 * time.Hour, due: true},
		"made by a clock that is fast": {age: -time.Minute},
		"made by one that was wrong":   {age: -1000 * time.Hour, due: true},
		"an hour old, from a backup":   {age: time.Hour, bootstrap: "nightly", due: true},
	} {
		w := newWorld()
		for _, line := range []string{"cluster compared-every=24h", "member demo-0..2 settled", "etcd leader=demo-0"} {
			w.tell(line)
		}
		o := w.observe()
		o.Compared, o.Cluster.Recorded.DataCheck = state.Comparison{}, nil
		o.Cluster.Made, o.Cluster.Spec.Bootstrap = o.Now.Add(-test.age), test.bootstrap
		if due := plan.ComparesData(o); len(due.Members) > 0 != test.due {
			t.Errorf("%s: %+v", name, due)
		}
	}
}

// TestReportsComparisons: the status says when the data of all was last compared, and whether it differed, until it does not any more.
func TestReportsComparisons(t *testing.T) {
	w := newWorld()
	for _, line := range []string{"cluster compared-every=24h", "member demo-0..2 settled", "etcd leader=demo-0"} {
		w.tell(line)
	}
	look := func(after time.Duration) v1alpha1.DataCheckStatus {
		w.Now = w.Now.Add(after)
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		return w.Cluster.Recorded.Data()
	}
	first := w.Now
	if got := look(0); !equality.Semantic.DeepEqual(got, v1alpha1.DataCheckStatus{ComparedAt: reporting.TimeTo(first), Revision: 100, AgreedAt: reporting.TimeTo(first)}) {
		t.Errorf("%+v", got)
	}
	if got := look(time.Hour); !reporting.TimeOf(got.ComparedAt).Equal(first) {
		t.Errorf("compared again too early: %+v", got)
	}
	w.tell("answer demo-2 data=b")
	if got := look(23 * time.Hour); !reporting.TimeOf(got.ComparedAt).Equal(w.Now) || !got.Differs {
		t.Errorf("%+v", got)
	}
	w.tell("answer demo-2 data=0")
	if got := look(time.Second); !reporting.TimeOf(got.ComparedAt).Equal(w.Now) || got.Differs {
		t.Errorf("%+v", got)
	}
	o := w.observe()
	o.Compared = state.Comparison{At: o.Now, Revision: 200, ByEtcd: true}
	if got := decision.Decide(o).Report.Data(); !equality.Semantic.DeepEqual(got, v1alpha1.DataCheckStatus{ComparedAt: reporting.TimeTo(o.Now), Revision: 200, AgreedAt: reporting.TimeTo(w.Now), Wrong: o.Cluster.Recorded.Data().Wrong}) {
		t.Errorf("compared by etcd: %+v", got)
	}
	o.Compared.ByEtcd, o.Compared.Error = false, "different compact revisions"
	want := o.Cluster.Recorded.Data()
	want.Failures, want.FailedAt, want.Error = 1, reporting.TimeTo(o.Now), o.Compared.Error
	for range 2 { // The reader returns the same result until it compares again.
		o.Cluster.Recorded = decision.Decide(o).Report
		if got := o.Cluster.Recorded.Data(); !equality.Semantic.DeepEqual(got, want) {
			t.Errorf("not compared: %+v", got)
		}
	}
}

// TestWaitsForAComparison: while etcd says that data differs, and the voters cannot be compared, nobody goes who may have the right data, and
// nobody comes who would copy the wrong one.
func TestWaitsForAComparison(t *testing.T) {
	for name, test := range map[string]struct {
		tell []string
		want string
	}{
		"one is to go": {[]string{"member demo-0..2 settled", "cluster size=1", "etcd alarm=CORRUPT"}, ""},
		"one of two is to go, and etcd blames one": {[]string{"member demo-0..1 settled", "cluster size=1", "answer demo-1 alarm=CORRUPT"}, ""},
		"one is to come": {[]string{"member demo-0..2 settled", "listed demo-0 voter", "cluster size=5", "etcd alarm=CORRUPT"}, ""},
		"one is lost":    {[]string{"member demo-0..2 settled", "etcd alarm=CORRUPT", "node demo-2 gone", "pod demo-2 down"}, ""},
		"two others can judge one that is blamed": {[]string{"member demo-0..2 settled", "answer demo-2 alarm=CORRUPT"}, "RemoveMember"},
	} {
		w := newWorld()
		for _, line := range append(test.tell, "etcd leader=demo-0") {
			w.tell(line)
		}
		var d decision.Decision
		for range 2 {
			o := w.observe()
			o.Compared = state.Comparison{Revision: 100, Error: "hashing the keys took too long"}
			d = decision.Decide(o)
			w.Cluster.Recorded, w.Now = d.Report, w.Now.Add(11*time.Minute)
		}
		got := ""
		if step := disruption(d); step != nil {
			got = step.Describe().Step
		}
		if got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

// TestWhileMembersAreCompared: if something says that their data differs, none goes until it is known whose is right. Otherwise nothing waits for that.
func TestWhileMembersAreCompared(t *testing.T) {
	for _, differed := range []bool{true, false} {
		w := newWorld()
		for _, line := range []string{"member demo-0..2 settled", "cluster size=1", "etcd leader=demo-0"} {
			w.tell(line)
		}
		w.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{Differs: differed}
		o := w.observe()
		o.Compared = state.Comparison{Revision: 100, Pending: true, Error: "they are asked"}
		d := decision.Decide(o)
		if _, removes := disruption(d).(plan.RemoveMember); removes == differed || d.Report.Data().Differs != differed {
			t.Errorf("it differed: %t; %v, %+v", differed, d.Actions, d.Report.Data())
		}
	}
}

// TestTheAlarmOfARemovedMember says nothing of the others' data: it does not hold their backups up, also if the operator may not clear it.
func TestTheAlarmOfARemovedMember(t *testing.T) {
	w := newWorld()
	for _, step := range []struct {
		line  string
		alarm bool
	}{
		{"member demo-0..2 settled", false}, {"etcd leader=demo-0", false}, {"cluster paused", false},
		{"answer demo-2 alarm=CORRUPT", true}, {"listed demo-2 removed", false}, {"etcd alarm=CORRUPT", true},
	} {
		w.tell(step.line)
		if got := decision.Decide(w.observe()).Report.Data().Alarm; got != step.alarm {
			t.Errorf("%s: the data is said to differ: %t", step.line, got)
		}
	}
}
