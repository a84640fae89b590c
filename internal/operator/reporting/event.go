package reporting

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
)

// Event is something that a person would want to know.
type Event struct {
	Warning bool
	// Member is the member that it is about, if it is about one.
	Member  string
	Reason  Reason
	Message string
}

// longestEvent is how many bytes Kubernetes takes at most; it refuses longer events.
const longestEvent = 1024

// Brief is the first line of a message, as far as an event has room. The ways out of a lost quorum stand in the lines after it.
func Brief(message string) string { return FirstLine(message, longestEvent) }

// Keys is a number of keys in words.
func Keys(number int64) string {
	if number == 1 {
		return "1 key"
	}
	return fmt.Sprintf("%d keys", number)
}

// FirstLine is the first line of a message, of so many bytes at most.
func FirstLine(message string, most int) string {
	message, _, _ = strings.Cut(message, "\n")
	if len(message) > most {
		message = human.Shorten(message, most-len("…"))
	}
	return message
}

// EventIfNew returns an event for the condition if its reason differs from that of the recorded condition.
func EventIfNew(c, recorded Condition, warning bool) []Event {
	if c.Reason == recorded.Reason {
		return nil
	}
	return []Event{{Warning: warning, Reason: c.Reason, Message: c.Message}}
}
