package archive

import "time"

// Gap is a time of which no moment can be recovered, between two of which any can.
type Gap struct {
	From time.Time
	// Until is when the base was made with which the archive begins again; zero if there is none yet.
	Until time.Time
}

// Equal is whether two gaps are the same.
func (g Gap) Equal(other Gap) bool { return g.From.Equal(other.From) && g.Until.Equal(other.Until) }

// IsOpen is whether the archive has not begun again yet: no restore reaches the present.
func (g Gap) IsOpen() bool { return !g.From.IsZero() && g.Until.IsZero() }

// LastGap is the last gap of what is archived; zero if there is none.
func LastGap(stretches []Stretch) Gap {
	for n := len(stretches) - 1; n >= 0; n-- {
		switch s := stretches[n]; {
		case n == len(stretches)-1 && s.Missing > 0:
			return Gap{From: s.Until}
		case n > 0 && s.From.After(stretches[n-1].Until):
			return Gap{From: stretches[n-1].Until, Until: s.From}
		}
	}
	return Gap{}
}
