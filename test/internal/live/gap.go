package live

import (
	"fmt"
	"time"
)

// Gap is a time without an acknowledged write.
type Gap struct {
	Length time.Duration
	// Open reports whether the gap had not ended when it was measured. Its length is then a lower bound.
	Open bool
}

func (g Gap) String() string {
	if g.Open {
		return fmt.Sprintf("at least %.2f s", g.Length.Seconds())
	}
	return fmt.Sprintf("%.2f s", g.Length.Seconds())
}

// gapMeter tracks the longest time between two acknowledgments.
type gapMeter struct {
	last    time.Time
	longest time.Duration
}

// acknowledge records an acknowledgment. Concurrent writes can report theirs out of order.
func (m *gapMeter) acknowledge(at time.Time) {
	if at.After(m.last) {
		m.longest = max(m.longest, at.Sub(m.last))
		m.last = at
	}
}

// longestAt returns the longest gap, including the time since the last acknowledgment.
func (m *gapMeter) longestAt(now time.Time) Gap {
	current := now.Sub(m.last)
	return Gap{Length: max(m.longest, current), Open: current > m.longest}
}
