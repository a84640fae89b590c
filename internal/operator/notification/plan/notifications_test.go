package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// receiver is a receiver with an operator that tells it of incidents. Time goes in steps of a second.
type receiver struct {
	*testing.T
	Observation
	start time.Time
	// down is why nothing arrives.
	down string
	// heard is what has arrived, and when.
	heard []string
	tries int
	// last is the last message that has arrived.
	last Message
}

func newReceiver(t *testing.T) *receiver {
	start := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	r := &receiver{T: t, start: start, Observation: Observation{Now: start, MinSeverity: incident.SeverityWarning}}
	r.pass(time.Second)
	r.hears("0s greeting")
	return r
}

// pass lets time pass. The operator looks when it wants to, and no later than it says.
func (r *receiver) pass(span time.Duration) {
	r.Helper()
	next := r.Now
	for end := r.Now.Add(span); r.Now.Before(end); r.Now = r.Now.Add(time.Second) {
		if r.Now.Before(next) {
			continue
		}
		d := Decide(r.Observation)
		r.Recorded, r.Condition = d.Status, d.Condition
		if next = end; d.RequeueAfter > 0 {
			next = r.Now.Add(d.RequeueAfter)
		}
		if d.Message != nil {
			r.send(*d.Message)
			next = r.Now.Add(time.Second)
		}
	}
}

func (r *receiver) send(m Message) {
	r.tries++
	r.Sent.LastAt, r.Sent.Problem = r.Now, r.down
	if r.down != "" {
		r.Sent.Failures++
		return
	}
	r.Sent.Failures, r.Sent.Told = 0, append(m.Told(r.Now), r.Sent.Told...)
	r.last = m
	var said []string
	for _, i := range m.Incidents {
		phase := "lasts"
		if !state.Lasts(i) {
			phase = "is over"
		}
		said = append(said, fmt.Sprint(i.Number, " ", phase))
	}
	if len(said) == 0 {
		said = []string{"greeting"}
	}
	r.heard = append(r.heard, fmt.Sprint(r.Now.Sub(r.start), " ", strings.Join(said, ", ")))
}

// begins lets an incident begin, or return.
func (r *receiver) begins(number int, reason reporting.Reason) {
	if n := slices.IndexFunc(r.Incidents, func(i v1alpha1.Incident) bool { return int(i.Number) == number }); n >= 0 {
		r.Incidents[n].EndedAt, r.Incidents[n].ReturnedAt, r.Incidents[n].Times = nil, reporting.TimeTo(r.Now), r.Incidents[n].Times+1
		return
	}
	r.Incidents = slices.Insert(r.Incidents, 0, v1alpha1.Incident{Number: int32(number), Reason: reason, StartedAt: reporting.TimeTo(r.Now), Times: 1})
}

func (r *receiver) ends(number int) {
	n := slices.IndexFunc(r.Incidents, func(i v1alpha1.Incident) bool { return int(i.Number) == number })
	r.Incidents[n].EndedAt = reporting.TimeTo(r.Now)
}

// hears compares what has arrived since the last look.
func (r *receiver) hears(want ...string) {
	r.Helper()
	if !slices.Equal(r.heard, want) {
		r.Errorf("it hears %q, not %q", r.heard, want)
	}
	r.heard = nil
}

// restarts forgets what is in memory.
func (r *receiver) restarts() { r.Sent = Sent{} }

func TestAnIncidentIsToldOnce(t *testing.T) {
	r := newReceiver(t)
	r.pass(59 * time.Second)
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.pass(10 * time.Minute)
	r.hears("1m30s 1 lasts")
	r.restarts()
	r.pass(10 * time.Minute)
	r.hears()
	r.ends(1)
	r.pass(10 * time.Minute)
	r.hears("21m30s 1 is over")
	r.restarts()
	r.pass(time.Hour)
	r.hears()
}

func TestAMomentIsNotTold(t *testing.T) {
	r := newReceiver(t)
	r.begins(1, v1alpha1.ReasonMemberDown)
	r.pass(20 * time.Second)
	r.ends(1)
	r.pass(time.Hour)
	r.hears()
}

// TestReturns: one that comes back is told again; one that goes on coming is told at once, and to be over only after it has rested.
func TestReturns(t *testing.T) {
	r := newReceiver(t)
	r.pass(59 * time.Second)
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.pass(time.Minute)
	r.ends(1)
	r.pass(time.Minute)
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.pass(time.Minute)
	r.hears("1m30s 1 lasts", "2m30s 1 is over", "3m30s 1 lasts")
	r.ends(1)
	r.pass(10 * time.Second)
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.pass(10 * time.Second)
	r.ends(1)
	r.pass(time.Hour)
	r.hears("14m20s 1 is over")

	r = newReceiver(t)
	r.pass(59 * time.Second)
	for range 4 {
		r.begins(1, v1alpha1.ReasonCrashLooping)
		r.pass(5 * time.Second)
		r.ends(1)
		r.pass(5 * time.Second)
	}
	r.hears("1m20s 1 lasts")
	r.pass(time.Hour)
	r.hears("11m35s 1 is over")

	// Each time it was over before anybody could look.
	r = newReceiver(t)
	r.pass(59 * time.Second)
	r.begins(1, v1alpha1.ReasonCrashLooping)
	r.Incidents[0].EndedAt, r.Incidents[0].Restarts = reporting.TimeTo(r.Now), 3
	r.pass(time.Hour)
	r.hears("1m0s 1 lasts", "11m0s 1 is over")
}

// TestAReceiverThatIsDown: it is tried less and less often, and hears everything when it is back; what was over for a day is no news.
func TestAReceiverThatIsDown(t *testing.T) {
	r := newReceiver(t)
	r.pass(time.Minute)
	r.down = "the webhook returned 500 Internal Server Error"
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.pass(time.Minute)
	if c := r.Condition; c.Status != reporting.False || c.Reason != v1alpha1.ReasonNotificationsFail || !strings.Contains(c.Message, r.down) {
		t.Errorf("%+v", c)
	}
	r.ends(1)
	r.tries = 0
	r.pass(48 * time.Hour)
	if r.tries < 48*6 || r.tries > 48*6+10 {
		t.Errorf("it is tried %d times in two days", r.tries)
	}
	r.begins(2, v1alpha1.ReasonDiskFull)
	r.pass(10 * time.Minute)
	r.ends(2)
	r.pass(10 * time.Minute)
	r.begins(3, v1alpha1.ReasonDiskFull)
	r.restarts()
	r.pass(time.Minute)
	r.hears()
	r.down = ""
	r.pass(20 * time.Minute)
	if len(r.heard) != 1 || !strings.HasSuffix(r.heard[0], " 3 lasts, 2 is over") || r.Condition.Status != reporting.True {
		t.Errorf("it hears %q: %+v", r.heard, r.Condition)
	}
}

// TestWhatIsNotTold: what was over before anybody was to be told, and what is not severe enough.
func TestWhatIsNotTold(t *testing.T) {
	r := newReceiver(t)
	r.restarts()
	r.Recorded, r.Condition, r.start = v1alpha1.NotificationsStatus{}, reporting.Condition{}, r.Now
	r.MinSeverity = incident.SeverityCritical
	r.begins(1, v1alpha1.ReasonQuorumLost)
	r.Incidents[0].StartedAt = reporting.TimeTo(r.Now.Add(-time.Hour))
	r.Incidents[0].EndedAt = reporting.TimeTo(r.Now.Add(-time.Minute))
	r.begins(2, v1alpha1.ReasonNodeGone)
	r.begins(3, v1alpha1.ReasonQuorumLost)
	r.pass(time.Hour)
	r.hears("0s greeting", "30s 3 lasts")
}

// TestAClockThatWasAhead: once it is right again, nothing is told twice, and nobody waits for the time that it had shown.
func TestAClockThatWasAhead(t *testing.T) {
	r := newReceiver(t)
	r.pass(59 * time.Second)
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.pass(time.Minute)
	r.hears("1m30s 1 lasts")
	r.begins(2, v1alpha1.ReasonQuorumLost)
	r.Now = r.Now.Add(-time.Hour)
	r.ends(1)
	r.pass(2 * time.Minute)
	r.hears("-58m0s 2 lasts", "-57m30s 1 is over")
	r.pass(2 * time.Hour)
	r.hears()
}

// TestOneAtATime: while a message is under way, no other one is sent.
func TestOneAtATime(t *testing.T) {
	r := newReceiver(t)
	r.begins(1, v1alpha1.ReasonNodeGone)
	r.Now, r.Sent.UnderWay = r.Now.Add(time.Hour), true
	if d := Decide(r.Observation); d.Message != nil || d.RequeueAfter != 0 {
		t.Errorf("%+v", d)
	}
}
