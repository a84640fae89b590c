package state

import "time"

// Moment formats a time for messages.
func Moment(at time.Time) string { return at.UTC().Format(time.RFC3339) }
