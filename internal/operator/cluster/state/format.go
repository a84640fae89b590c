package state

import "time"

func Moment(at time.Time) string { return at.UTC().Format(time.RFC3339) }
