package state

import (
	"time"
)

// Conditions of every object. They say the same as the others, in the words that deployment tools know.
const (
	// `True`: the object is as its spec asks, and serves. `False`: it is not; the reason and the message say what is in the way. `Unknown`: the operator
	// gets no answer.
	Ready = "Ready"
	// `True`: something is still being done, or waited for. It is absent otherwise.
	Reconciling = "Reconciling"
	// `True`: a person has to act. It is absent otherwise.
	Stalled = "Stalled"
)

// StalledAfter is how long a problem lasts before an object is stalled. Some tools give a deployment up as soon as they see that. Until then the missing
// Secret may be applied, or a node be added.
const StalledAfter = time.Minute

// Readiness are the conditions for deployment tools. An object that is not ready is either reconciling or stalled, never both: tools would believe the
// condition that they read first. before has the last conditions.
func Readiness(before []Condition, now time.Time, ready Condition, stalled bool) []Condition {
	if ready.Reason == "" {
		return nil // Nothing is known of the object yet.
	}
	ready.Type = Ready
	said := []Condition{ready}
	if ready.Status != True {
		why := ready
		why.Type, why.Status = Reconciling, True
		if stalled {
			why.Type = Stalled
		}
		said = append(said, why)
	}
	for i := range said {
		said[i].Since = now
		for _, c := range before {
			if c.Type == said[i].Type && c.Status == said[i].Status {
				said[i].Since = c.Since
			}
		}
	}
	return said
}
