package state

import (
	"slices"
	"strings"
)

// SlowWatchersAdvice is what to do about a member that its watchers block.
const SlowWatchersAdvice = "request progress notifications in clients, so that watches do not resume from old revisions"

// WithSlowWatchers adds a member's slow watchers to a message about its slowness. They are no problem of their own, and
// change no decision, because etcd also counts the watches of slow clients.
func (v *View) WithSlowWatchers(m *MemberView, message string) string {
	const cause = "; it has slow watchers, which can block it: " + SlowWatchersAdvice
	if message = strings.TrimSuffix(message, cause); slices.Contains(v.Etcd.SlowWatchers, m.Name) { // The message of a stall is reused.
		message += cause
	}
	return message
}
