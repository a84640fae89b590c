package decision_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// history is a cluster whose failures are recorded. testdata/incidents.txt tells how they begin and end.
func history(t *testing.T) (look func(lines ...string) decision.Decision) {
	t.Helper()
	w := newWorld()
	look = func(lines ...string) decision.Decision {
		for _, line := range lines {
			w.tell(line)
		}
		w.decision = decision.Decide(w.observe())
		w.Cluster.Recorded = w.decision.Report
		return w.decision
	}
	look("member demo-0..2 settled", "etcd leader=demo-0")
	return look
}

// TestOldIncidentsAreForgotten: the status keeps the last ones, and those that last above all.
func TestOldIncidentsAreForgotten(t *testing.T) {
	look := history(t)
	look("node demo-2 gone", "pod demo-2 down")
	for range 2 * state.KeptIncidents {
		look("after 11m", "pod demo-1 down")
		look("after 1s", "pod demo-1 ready")
	}
	incidents := look().Report.Incidents
	if len(incidents) != state.KeptIncidents || incidents[0].Number != 2*state.KeptIncidents+1 {
		t.Errorf("%d are kept, the last is %+v", len(incidents), incidents[0])
	}
	if oldest := incidents[len(incidents)-1]; oldest.Reason != v1alpha1.ReasonNodeGone || !state.Lasts(oldest) {
		t.Errorf("the node is gone still: %+v", oldest)
	}
}

// TestNewMembersAreNotReadyYet: a new cluster has no incident since its members serve a second before Kubernetes calls them ready. If that lasts, it has.
func TestNewMembersAreNotReadyYet(t *testing.T) {
	w := newWorld()
	for _, line := range []string{"member demo-0..2 settled", "etcd leader=demo-0", "pod demo-0..2 running"} {
		w.tell(line)
	}
	for _, want := range []int{0, 1} {
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		if found := w.Cluster.Recorded.Incidents; len(found) != want {
			t.Errorf("%+v, want %d", found, want)
		}
		w.tell("after 15s")
	}
}

// TestMembersThatAreNotReadyAgain: an outage lasts until clients are served, and is one incident. A clock that was set back hides none.
func TestMembersThatAreNotReadyAgain(t *testing.T) {
	look := history(t)
	look("after 1m", "pod demo-0..2 down", "etcd leaderless")
	for range 2 {
		if i := look("after 15s", "pod demo-0..2 running", "etcd leader=demo-0").Report.Incidents; len(i) != 1 || !state.Lasts(i[0]) {
			t.Errorf("no pod is ready: %+v", i)
		}
	}
	if i := look("after 15s", "pod demo-0..2 ready").Report.Incidents; len(i) != 1 || state.Lasts(i[0]) || i[0].SecondsWithoutWrites != 45 {
		t.Errorf("%+v", i)
	}
	if i := look("after -1h", "pod demo-0..2 running").Report.Incidents; len(i) != 2 || !state.Lasts(i[0]) {
		t.Errorf("the clock was set back: %+v", i)
	}
}

// TestAnOutageThatARestoreEnds: it is not over when the restore stops the members, nor while they start. People would be told that all is well again.
func TestAnOutageThatARestoreEnds(t *testing.T) {
	w := newWorld()
	look := func(lines ...string) []v1alpha1.Incident {
		for _, line := range lines {
			w.tell(line)
		}
		w.Cluster.Recorded = decision.Decide(w.observe()).Report
		return w.Cluster.Recorded.Incidents
	}
	look("member demo-0..2 settled", "etcd leader=demo-0")
	look("after 1m", "pod demo-0..2 down", "etcd leaderless")
	w.Cluster.Spec.Size, w.Cluster.Spec.Restore = 0, "undo"
	for range 2 {
		if i := look("after 1m", "pod demo-0..2 none"); len(i) != 1 || !state.Lasts(i[0]) {
			t.Fatalf("no member runs: %+v", i)
		}
	}
	w.Cluster.Spec.Size, w.Cluster.Spec.Restore = 3, ""
	for _, now := range []string{"starting", "running"} {
		if i := look("after 10s", "pod demo-0..2 "+now); len(i) != 1 || !state.Lasts(i[0]) {
			t.Errorf("members are %s: %+v", now, i)
		}
	}
	if i := look("after 10s", "etcd leader=demo-0", "pod demo-0..2 ready"); len(i) != 1 || state.Lasts(i[0]) || i[0].Times != 1 || i[0].SecondsWithoutWrites != 150 {
		t.Errorf("clients are served: %+v", i)
	}
}

// TestAMemberThatFlaps: it fills neither the list nor the events, and is looked at less often.
func TestAMemberThatFlaps(t *testing.T) {
	look := history(t)
	events := 0
	for n := range 500 {
		down := look("after 3s", "pod demo-1 down")
		up := look("after 3s", fmt.Sprintf("pod demo-1 ready restarts=%d", n+1))
		if events += len(down.Events) + len(up.Events); n > 3 && down.RequeueAfter < 15*time.Second {
			t.Fatalf("after %d times it is looked at again in %s", n, down.RequeueAfter)
		}
	}
	incidents := look().Report.Incidents
	if len(incidents) != 1 || incidents[0].Times != 500 || incidents[0].Restarts != 500 {
		t.Errorf("%+v", incidents)
	}
	if events > 10 {
		t.Errorf("there were %d events", events)
	}
}

// TestNobodyAnswersForLong: the operator looks less often after two minutes. As long as others answer, it asks them often whom they reach. And where there is no
// quorum, every second counts.
func TestNobodyAnswersForLong(t *testing.T) {
	for _, c := range []struct {
		so   []string
		next time.Duration
	}{
		{[]string{"answer demo-0..2 silent"}, 30 * time.Second},
		{[]string{"answer demo-1 silent"}, 5 * time.Second},
		{[]string{"node demo-1..2 gone", "pod demo-1..2 down", "etcd leaderless"}, 5 * time.Second},
	} {
		look := history(t)
		look(c.so...)
		if next := look("after 1m").RequeueAfter; next != 5*time.Second {
			t.Errorf("%q: after a minute it looks again in %s", c.so, next)
		}
		if next := look("after 1m").RequeueAfter; next != c.next {
			t.Errorf("%q: after two minutes it looks again in %s, want %s", c.so, next, c.next)
		}
		if next := look("after 1h").RequeueAfter; next != min(4*c.next, time.Minute) && next != 5*time.Second {
			t.Errorf("%q: after an hour it looks again in %s", c.so, next)
		}
	}
}

// TestOtherFailuresAreTold: while one member flaps, people hear of others.
func TestOtherFailuresAreTold(t *testing.T) {
	look := history(t)
	for range 5 {
		look("after 3s", "pod demo-1 down")
		look("after 3s", "pod demo-1 ready")
	}
	look("after 3s", "pod demo-1 down")
	d := look("after 3s", "volume demo-2 problem VolumeLost PVC data-demo-2-0 has lost its volume", "pod demo-2 down", "etcd leaderless")
	told := map[reporting.Reason]bool{}
	for _, event := range d.Events {
		told[event.Reason] = event.Warning
	}
	if !told[v1alpha1.ReasonQuorumLost] || !told[v1alpha1.ReasonVolumeLost] {
		t.Errorf("%+v", d.Events)
	}
}

// TestNoWritesAreNotGuessed: while the operator cannot tell whether the cluster serves, nothing is counted.
func TestNoWritesAreNotGuessed(t *testing.T) {
	look := history(t)
	look("after 1m", "answer demo-0..2 silent")
	d := look("after 1h", "answer demo-0..2 usual")
	if i := d.Report.Incidents; len(i) != 1 || i[0].Reason != v1alpha1.ReasonNotAnswering || state.Lasts(i[0]) || i[0].SecondsWithoutWrites != 0 {
		t.Errorf("%+v", i)
	}
}

// TestAnIncidentThatGoesThroughMembers: the API server takes the status however many members fail one after the other. It would refuse more than 32
// names, and 1024 letters about what was done.
func TestAnIncidentThatGoesThroughMembers(t *testing.T) {
	look := history(t)
	name := func(n int) string { return fmt.Sprintf("a-cluster-with-a-name-as-long-as-names-can-be-%d", n) }
	for n := 3; n < 60; n++ {
		look("after 1m", "member "+name(n)+" settled", "listed "+name(n)+" voter", "pod "+name(n)+" down", "pod "+name(n)+" problem CrashLooping it ends")
		if n > 3 {
			look("after 1s", "listed "+name(n-1)+" removed", "member "+name(n-1)+" gone")
		}
	}
	i := look("after 1m", "pod "+name(59)+" ready").Report.Incidents
	if len(i) != 1 || state.Lasts(i[0]) || len(i[0].Members) != 32 || i[0].Members[31] != name(59) || !strings.Contains(i[0].Done, name(28)) || len(i[0].Done) > 1024 {
		t.Errorf("%+v", i)
	}
}

// TestThreeMembersThatStartAgain: a failure of the power is one incident, and not one that keeps coming back.
func TestThreeMembersThatStartAgain(t *testing.T) {
	look := history(t)
	look("after 1m", "pod demo-0..2 down", "etcd leaderless")
	d := look("after 1m", "pod demo-0..2 ready restarts=1", "etcd leader=demo-0")
	if i := d.Report.Incidents; len(i) != 1 || i[0].Restarts != 3 || state.Repeats(i[0]) {
		t.Errorf("%+v", i)
	}
	if !slices.ContainsFunc(d.Events, func(e reporting.Event) bool { return e.Reason == v1alpha1.ReasonQuorumServes }) {
		t.Errorf("nobody is told that it is over: %+v", d.Events)
	}
}

// TestAnAlarmIsNoAbsence: that a member is away has nothing to do with an alarm that it raised before, or raises afterwards.
func TestAnAlarmIsNoAbsence(t *testing.T) {
	look := history(t)
	look("after 1m", "answer demo-1 alarm=NOSPACE")
	look("after 1m", "answer demo-1 usual")
	look("after 1m", "pod demo-1 down")
	look("after 1m", "pod demo-1 ready restarts=1")
	i := look("after 1m", "answer demo-1 alarm=NOSPACE").Report.Incidents
	if len(i) != 2 || i[0].Reason != v1alpha1.ReasonMemberDown || i[0].Times != 1 || i[0].Restarts != 1 || i[1].Reason != v1alpha1.ReasonAlarmRaised || i[1].Times != 2 || !state.Lasts(i[1]) {
		t.Errorf("%+v", i)
	}
}

// TestNoWritesBeforeAMemberIsReplaced: what an alarm has cost is known, though the incident is over only when the cluster is complete again.
func TestNoWritesBeforeAMemberIsReplaced(t *testing.T) {
	look := history(t)
	look("after 1m", "answer demo-1 alarm=CORRUPT")
	look("after 40s", "answer demo-1 usual", "listed demo-1 removed", "member demo-1 gone")
	d := look("after 5m", "member demo-3 settled", "listed demo-3 voter")
	if i := d.Report.Incidents; len(i) != 1 || state.Lasts(i[0]) || i[0].SecondsWithoutWrites != 40 {
		t.Errorf("%+v", i)
	}
}

// TestWhatAFlappingMemberHasIsTold: people are told once it is known why a member keeps failing, though not each time that it does.
func TestWhatAFlappingMemberHasIsTold(t *testing.T) {
	look := history(t)
	for range 4 {
		look("after 3s", "pod demo-1 down")
		look("after 3s", "pod demo-1 ready")
	}
	d := look("after 3s", "pod demo-1 down", "volume demo-1 problem VolumeLost PVC data-demo-1-0 has lost its volume")
	if len(d.Report.Incidents) != 1 || !slices.ContainsFunc(d.Events, func(e reporting.Event) bool { return e.Warning && e.Reason == v1alpha1.ReasonVolumeLost }) {
		t.Errorf("%+v, %+v", d.Report.Incidents, d.Events)
	}
}

// TestAnIncidentEndsOnce: a restart that is seen only afterwards is no other end.
func TestAnIncidentEndsOnce(t *testing.T) {
	look := history(t)
	look("after 3s", "pod demo-1 down")
	before := look("after 3s", "pod demo-1 ready restarts=2").Report
	changes := report.IncidentChanges(before, look("after 3s", "pod demo-1 ready restarts=3").Report)
	if len(changes) != 1 || changes[0].Ends() || state.Lasts(changes[0].Incident) {
		t.Errorf("%+v", changes)
	}
}

// TestNothingFailsInHibernation: nobody looks at users and databases then, and the conditions about them stay as they were. That is no failure until the
// cluster wakes, nor is a source of certificates that gives none. That members cannot be stopped is.
func TestNothingFailsInHibernation(t *testing.T) {
	w := newWorld()
	for _, line := range []string{"member demo-0..2 settled", "etcd leader=demo-0", "cluster size=0"} {
		w.tell(line)
	}
	since := w.observe().Now
	w.Cluster.Recorded.Conditions = []reporting.Condition{
		{Type: v1alpha1.ConditionAuthReady, Status: reporting.False, Reason: v1alpha1.ReasonAuthNotManaged, Message: "others have turned it on", LastTransitionTime: metav1.NewTime(since)},
		{Type: v1alpha1.ConditionSpaceAvailable, Status: reporting.False, Reason: v1alpha1.ReasonDatabaseFilling, Message: "it fills", LastTransitionTime: metav1.NewTime(since)},
	}
	w.Cluster.Recorded.Incidents = []v1alpha1.Incident{{Number: 1, Reason: v1alpha1.ReasonAuthNotManaged, StartedAt: reporting.TimeTo(since), Times: 1}}
	o := w.observe()
	o.Planes = []state.Plane{{Name: state.PlaneClient, Trust: state.TrustExact, Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: "the issuer is gone"}}}
	if found := decision.Decide(o).Report.Incidents; len(found) != 1 || state.Lasts(found[0]) {
		t.Errorf("%+v", found)
	}
	o.Failure = state.Failure{Step: "ApplyMember", Problem: reporting.Problem{Reason: v1alpha1.ReasonStepFailed, Message: "a policy refuses it"}}
	if found := decision.Decide(o).Report.Incidents; len(found) != 2 || found[0].Reason != v1alpha1.ReasonStepFailed || !state.Lasts(found[0]) {
		t.Errorf("%+v", found)
	}
}
