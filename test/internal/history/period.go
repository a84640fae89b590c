package history

import (
	"fmt"
	"slices"
	"time"
)

// Period is a span of time.
type Period struct{ From, To time.Time }

// Length returns how long the period lasts.
func (p Period) Length() time.Duration { return p.To.Sub(p.From) }

func (p Period) String() string {
	return fmt.Sprintf("%s from %s", p.Length().Round(100*time.Millisecond), p.From.UTC().Format(time.RFC3339))
}

// Without returns the parts of a period that none of the others covers.
func (p Period) Without(others []Period) (parts []Period) {
	for _, other := range slices.SortedFunc(slices.Values(others), func(a, b Period) int { return a.From.Compare(b.From) }) {
		if !other.To.After(p.From) || !other.From.Before(p.To) {
			continue
		}
		if other.From.After(p.From) {
			parts = append(parts, Period{p.From, other.From})
		}
		p.From = other.To
	}
	if p.To.After(p.From) {
		parts = append(parts, p)
	}
	return parts
}
