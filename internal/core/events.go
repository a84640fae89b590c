package core

import (
	"fmt"
	"slices"
	"strings"
)

// events returns the events for the change from the recorded report to a new one.
func (v *view) events(report Report) []Event {
	return append(changeEvents(v.Cluster.Recorded, report), v.defragmentationEvents(report)...)
}

// changeEvents tells what changed from one report to the next, for a person to read.
func changeEvents(old, now Report) []Event {
	events := conditionEvents(old, now)
	if !onlyRepeats(now) {
		events = append(events, recoveries(old, now)...)
	}
	events = append(events, incidentEvents(old, now, events)...)
	if old.Leader != now.Leader && now.Leader != "" {
		events = append(events, Event{Reason: ReasonLeaderChanged, Message: fmt.Sprintf("member %s leads", now.Leader)})
	}
	return events
}

// conditionEvents tells of the conditions that changed. If two of them say the same, one event is enough.
func conditionEvents(old, now Report) []Event {
	var events []Event
	quiet := onlyRepeats(now)
	for _, c := range now.Conditions {
		if !c.deservesEvent(old) || quiet && (c.Type == Available || c.Type == Degraded) {
			continue
		}
		message := Brief(c.Message)
		if twin := slices.IndexFunc(events, func(e Event) bool { return e.Reason == c.Reason && e.Message == message }); twin >= 0 {
			events[twin].Warning = events[twin].Warning || c.isBad()
			continue
		}
		events = append(events, Event{Warning: c.isBad(), Reason: c.Reason, Message: message})
	}
	return events
}

// longestEvent is how many bytes Kubernetes takes at most; it refuses longer events.
const longestEvent = 1024

// Brief is the first line of a message, as far as an event has room. The ways out of a lost quorum stand in the lines after it.
func Brief(message string) string { return firstLine(message, longestEvent) }

// Keys is a number of keys in words.
func Keys(number int64) string {
	if number == 1 {
		return "1 key"
	}
	return fmt.Sprintf("%d keys", number)
}

// firstLine is the first line of a message, of so many bytes at most.
func firstLine(message string, most int) string {
	message, _, _ = strings.Cut(message, "\n")
	if len(message) > most {
		message = strings.ToValidUTF8(message[:most-len("…")], "") + "…"
	}
	return message
}

// onlyRepeats is whether all that is wrong, or was until now, goes on coming and going. People have been told of that.
func onlyRepeats(now Report) bool {
	repeats := false
	for _, i := range now.Incidents {
		if i.Lasts() || i.Ended.Equal(now.MeasuredAt) {
			if !i.Repeats() {
				return false
			}
			repeats = true
		}
	}
	return repeats
}

// incidentEvents tells of the failures that have begun, or of which it is known by now what they are, and of which no other event tells; and of those
// that go on coming.
func incidentEvents(old, now Report, told []Event) []Event {
	var events []Event
	for _, c := range IncidentChanges(old, now) {
		event := Event{Warning: true, Reason: c.Reason, Message: c.Message}
		if len(c.Members) > 0 {
			event.Member = c.Members[0]
		}
		switch {
		case c.Repeats() && !c.Before.Repeats():
			event.Message = fmt.Sprintf("%s; it has kept coming back since %s: there are no more events about it until it has been over for %s", c.Message, moment(c.Started), ReturnsWithin)
			events = append(events, event)
		case (c.Begins() || c.Explains()) && !slices.ContainsFunc(told, func(e Event) bool { return e.Reason == c.Reason }):
			events = append(events, event)
		}
	}
	return events
}

// deservesEvent is whether a condition says something new. A new cluster is not available and not degraded, which is no news; and the reason
// why a cluster is or is not available may change without an event.
func (c Condition) deservesEvent(old Report) bool {
	before, known := old.condition(c.Type)
	if !known && c.Type != Progressing && (c.Type == Available || !c.isBad()) {
		return false
	}
	return before.Status != c.Status || before.Reason != c.Reason && c.Type != Available
}

// isBad is whether a condition is something to warn of.
func (c Condition) isBad() bool {
	return c.Type == Degraded && c.Status == True || (c.Type == CertificatesValid || c.Type == SpaceAvailable || c.Type == MembersSpread) && c.Status == False ||
		c.Type == AuthReady && (c.Status == False && !isAuthProgress(c.Reason) || c.Reason == ReasonTrailingNewline) ||
		c.Type == Available && c.Status != True && c.Reason != ReasonHibernated && c.Reason != ReasonRestoring
}

// recoveries tells of the members that have become healthy. For those that have become unhealthy there is a condition.
func recoveries(old, now Report) []Event {
	var events []Event
	for _, m := range now.Members {
		if before, known := old.member(m.Name); known && !before.Healthy && m.Healthy {
			events = append(events, Event{Member: m.Name, Reason: ReasonMemberHealthy, Message: fmt.Sprintf("member %s is healthy", m.Name)})
		}
	}
	return events
}
