// Package plan decides what the receiver of a cluster's notifications is told next, and when. It is a pure
// function: it takes an Observation and returns a Decision. What was told is remembered in the status, so that another operator neither tells
// it twice nor forgets it.
package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const (
	// settled is how long a failure lasts before the receiver is told, and how long it is over before that is told: a member that restarts
	// wakes nobody.
	settled = 30 * time.Second
	// outdated is how long an incident is over before it is not worth telling any more.
	outdated = 24 * time.Hour
	// firstPause is the time between two messages, and longestPause that between two tries while none arrives: each pause is twice as long as
	// the one before.
	firstPause   = 30 * time.Second
	longestPause = 10 * time.Minute
	// resendInterval is how often firing alerts are sent again to a receiver that needs it.
	resendInterval = time.Minute
)

// Observation is all that a decision is made from.
type Observation struct {
	Now time.Time
	// MinSeverity is the least severity that is told.
	MinSeverity incident.Severity
	// Resend reports whether the receiver needs firing alerts repeated. An Alertmanager lets them expire, and forgets them when it restarts.
	Resend bool
	// Incidents are those of the cluster.
	Incidents []v1alpha1.Incident
	// Recorded and Condition are the status that was last written.
	Recorded  v1alpha1.NotificationsStatus
	Condition reporting.Condition
	// Sent is what has become of the messages that this operator has sent.
	Sent Sent
}

// Sent is what has become of messages.
type Sent struct {
	// UnderWay is whether one is being sent.
	UnderWay bool
	// Told is what all that have arrived said, the newest first.
	Told []v1alpha1.ToldIncident
	// LastAt is when the last one had arrived or had failed; zero if none was sent.
	LastAt time.Time
	// Failures is how many have failed in a row, Problem why the last one did.
	Failures int
	Problem  string
}

// Message is what the receiver is told at once.
type Message struct {
	// Incidents are those that there is something new of. Without any, the message says that notifications arrive.
	Incidents []v1alpha1.Incident
	// Alerts is the whole alert group: all alerts that fire, and those that this message resolves.
	Alerts []Alert
}

// Told is what the receiver knows once it has the message.
func (m Message) Told(at time.Time) []v1alpha1.ToldIncident {
	var all []v1alpha1.ToldIncident
	for _, i := range m.Incidents {
		told := v1alpha1.ToldIncident{Incident: i.Number, State: v1alpha1.NotificationResolved, At: reporting.TimeTo(at)}
		if state.Lasts(i) {
			told.State = v1alpha1.NotificationFiring
		}
		for _, a := range m.Alerts {
			if a.Incident.Number == i.Number && state.Lasts(a.Incident) {
				told.AlertName, told.Members = a.Labels.Reason, a.Labels.Members
			}
		}
		all = append(all, told)
	}
	return all
}

// Decision has the next message and the status that follow, and when the next round begins.
type Decision struct {
	Status    v1alpha1.NotificationsStatus
	Condition reporting.Condition
	Events    []reporting.Event
	// Message is nil if there is nothing to be told now.
	Message *Message
	// RequeueAfter is when to look again; 0 means when something has changed.
	RequeueAfter time.Duration
}

// Decide decides what is told next.
func Decide(o Observation) Decision {
	d := Decision{Status: o.status(), Condition: o.condition()}
	d.Events = reporting.EventIfNew(d.Condition, o.Condition, d.Condition.Reason == v1alpha1.ReasonNotificationsFail)
	if o.Sent.UnderWay {
		return d // The round after it decides.
	}
	var due []v1alpha1.Incident
	for _, i := range o.Incidents {
		if rests := state.ReturnsWithin - o.since(reporting.TimeOf(i.EndedAt)); state.Repeats(i) && !state.Lasts(i) && rests > 0 {
			// It is about to come back, and is not over before it has rested.
			i.EndedAt = nil
			d.wakeAfter(rests)
		}
		switch wait, news := o.news(d.Status, i); {
		case news && wait <= 0:
			due = append(due, i)
		case news:
			d.wakeAfter(wait)
		}
	}
	alerts := o.alerts(d.Status, due)
	if len(due) == 0 && d.Condition.Status == reporting.True {
		if !o.Resend || len(alerts) == 0 {
			return d
		}
		if wait := resendInterval - o.since(o.Sent.LastAt); wait > 0 {
			d.wakeAfter(wait)
			return d
		}
	}
	if pause := o.Sent.pause() - o.since(o.Sent.LastAt); !o.Sent.LastAt.IsZero() && pause > 0 {
		d.RequeueAfter = 0
		d.wakeAfter(min(pause, longestPause))
		return d
	}
	d.Message = &Message{Incidents: due, Alerts: alerts}
	return d
}

// since is how long ago something was. What is yet to come was written while a clock was ahead: people are told now, not when it is that late.
func (o Observation) since(at time.Time) time.Duration {
	if at.After(o.Now) {
		return state.ReturnsWithin
	}
	return o.Now.Sub(at)
}

func (d *Decision) wakeAfter(wait time.Duration) {
	if d.RequeueAfter == 0 || wait < d.RequeueAfter {
		d.RequeueAfter = wait
	}
}

// pause is how long after the last message the next one may follow.
func (s Sent) pause() time.Duration {
	pause := firstPause
	for range s.Failures - 1 {
		pause = min(2*pause, longestPause)
	}
	return pause
}

// status returns the recorded status with the messages that were delivered since.
func (o Observation) status() v1alpha1.NotificationsStatus {
	r := o.Recorded
	if r.StartedAt.IsZero() {
		r.StartedAt = reporting.TimeTo(o.Now)
	}
	r.Told = nil
	// What this operator has sent is newer than what is recorded, whatever the clocks said.
	told := slices.Concat(o.Sent.Told, o.Recorded.Told)
	for _, i := range o.Incidents {
		if n := slices.IndexFunc(told, func(t v1alpha1.ToldIncident) bool { return t.Incident == i.Number }); n >= 0 {
			r.Told = append(r.Told, told[n])
		}
	}
	return r
}

// condition reports whether the last message was delivered.
func (o Observation) condition() reporting.Condition {
	if o.Sent.LastAt.IsZero() {
		return o.Condition
	}
	c := reporting.Condition{Type: v1alpha1.ConditionNotified, Status: reporting.True, Reason: v1alpha1.ReasonNotificationsArrive, Message: "The receiver accepts notifications"}
	if o.Sent.Problem != "" {
		c.Status, c.Reason, c.Message = reporting.False, v1alpha1.ReasonNotificationsFail, "Failed to deliver a notification: "+o.Sent.Problem+"; retrying"
	}
	return reporting.Following(c, o.Condition, o.Now)
}

// news is whether the receiver does not know how it is with an incident, and how long to wait until that is told.
func (o Observation) news(r v1alpha1.NotificationsStatus, i v1alpha1.Incident) (wait time.Duration, news bool) {
	n := slices.IndexFunc(r.Told, func(t v1alpha1.ToldIncident) bool { return t.Incident == i.Number })
	firing := n >= 0 && r.Told[n].State != v1alpha1.NotificationResolved
	trouble, _ := incident.TroubleOf(i.Reason)
	if !firing && !trouble.Severity.AtLeast(o.MinSeverity) {
		return 0, false
	}
	delay := settled
	if trouble.Class == incident.ClassBackup {
		delay = 0 // It has become an incident only after the delay of its alert.
	}
	if state.Lasts(i) {
		if firing && labelsIn(r.Told[n]).outdated(i) {
			return 0, true
		}
		if state.Repeats(i) {
			return 0, !firing
		}
		return delay - o.since(state.LastStart(i)), !firing
	}
	over := o.since(reporting.TimeOf(i.EndedAt))
	if !firing {
		// It was over before the receiver was told that it began: because that took too long, or because it was short.
		known := n >= 0 && !reporting.TimeOf(r.Told[n].At).Before(state.LastStart(i))
		short := reporting.TimeOf(i.EndedAt).Sub(state.LastStart(i)) < delay && !state.Repeats(i)
		if known || short || over > outdated || reporting.TimeOf(i.EndedAt).Before(reporting.TimeOf(r.StartedAt)) {
			return 0, false
		}
	}
	return settled - over, true
}
