package report

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Events returns the events for the change from the recorded report to a new one.
func Events(v *state.View, report state.Report) []reporting.Event {
	return append(changeEvents(v.Cluster.Recorded, report), defragmentationEvents(v, report)...)
}

// changeEvents tells what changed from one report to the next, for a person to read.
func changeEvents(old, now state.Report) []reporting.Event {
	events := conditionEvents(old, now)
	if !onlyRepeats(now) {
		events = append(events, recoveries(old, now)...)
	}
	events = append(events, incidentEvents(old, now, events)...)
	if old.Leader != now.Leader && now.Leader != "" {
		events = append(events, reporting.Event{Reason: v1alpha1.ReasonLeaderChanged, Message: fmt.Sprintf("Member %s is the new leader", now.Leader)})
	}
	return events
}

// conditionEvents tells of the conditions that changed. If two of them say the same, one event is enough.
func conditionEvents(old, now state.Report) []reporting.Event {
	var events []reporting.Event
	quiet := onlyRepeats(now)
	for _, c := range reporting.WithoutReadiness(now.Conditions) {
		if !deservesEvent(c, old) || quiet && (c.Type == v1alpha1.ConditionAvailable || c.Type == v1alpha1.ConditionDegraded) {
			continue
		}
		message := reporting.Brief(c.Message)
		if twin := slices.IndexFunc(events, func(e reporting.Event) bool { return e.Reason == c.Reason && e.Message == message }); twin >= 0 {
			events[twin].Warning = events[twin].Warning || condition.IsProblem(c)
			continue
		}
		events = append(events, reporting.Event{Warning: condition.IsProblem(c), Reason: c.Reason, Message: message})
	}
	return events
}

// onlyRepeats is whether all that is wrong, or was until now, goes on coming and going. People have been told of that.
func onlyRepeats(now state.Report) bool {
	repeats := false
	for _, i := range now.Incidents {
		if state.ConditionOf(i.Reason) != "" {
			continue
		}
		if state.Lasts(i) || reporting.TimeOf(i.EndedAt).Equal(reporting.TimeOf(now.MeasuredAt)) {
			if !state.Repeats(i) {
				return false
			}
			repeats = true
		}
	}
	return repeats
}

// incidentEvents tells of the failures that have begun, or of which it is known by now what they are, and of which no other event tells; and of those
// that go on coming.
func incidentEvents(old, now state.Report, told []reporting.Event) []reporting.Event {
	var events []reporting.Event
	for _, c := range IncidentChanges(old, now) {
		event := reporting.Event{Warning: true, Reason: c.Reason, Message: c.Message}
		if len(c.Members) > 0 {
			event.Member = c.Members[0]
		}
		switch {
		case state.ConditionOf(c.Reason) != "": // The controller that writes the condition has recorded an event.
		case state.Repeats(c.Incident) && !state.Repeats(c.Before):
			event.Message = fmt.Sprintf("%s; flapping since %s, so further events are suppressed until it has been resolved for %s", c.Message, human.Time(reporting.TimeOf(c.StartedAt)), state.ReturnsWithin)
			events = append(events, event)
		case (c.Begins() || c.Explains()) && !slices.ContainsFunc(told, func(e reporting.Event) bool { return e.Reason == c.Reason }):
			events = append(events, event)
		}
	}
	return events
}

// deservesEvent is whether a condition says something new. A new cluster is not available and not degraded, which is no news; and the reason
// why a cluster is or is not available may change without an event.
func deservesEvent(c reporting.Condition, old state.Report) bool {
	before, known := old.Condition(c.Type)
	if !known && c.Type != v1alpha1.ConditionProgressing && (c.Type == v1alpha1.ConditionAvailable || !condition.IsProblem(c)) {
		return false
	}
	return before.Status != c.Status || before.Reason != c.Reason && c.Type != v1alpha1.ConditionAvailable
}

// recoveries tells of the members that have become healthy. For those that have become unhealthy there is a condition.
func recoveries(old, now state.Report) []reporting.Event {
	var events []reporting.Event
	for _, m := range now.Members {
		if before, known := old.Member(m.Name); known && !before.Healthy && m.Healthy {
			events = append(events, reporting.Event{Member: m.Name, Reason: v1alpha1.ReasonMemberHealthy, Message: fmt.Sprintf("Member %s is healthy", m.Name)})
		}
	}
	return events
}
