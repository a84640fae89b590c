package archive

import "testing"

func TestTheLastGap(t *testing.T) {
	t.Parallel()
	stretch := func(from, until int, missing int64) Stretch {
		return Stretch{From: at(from), Until: at(until), Missing: missing}
	}
	for name, c := range map[string]struct {
		stretches []Stretch
		want      Gap
	}{
		"nothing":                            {nil, Gap{}},
		"all":                                {[]Stretch{stretch(0, 9, 0)}, Gap{}},
		"started a new history":              {[]Stretch{stretch(0, 9, 0), stretch(12, 20, 0)}, Gap{at(9), at(12)}},
		"a segment, until the next base":     {[]Stretch{stretch(0, 9, 5), stretch(12, 20, 0)}, Gap{at(9), at(12)}},
		"a segment, and there is no base":    {[]Stretch{stretch(0, 9, 0), stretch(12, 20, 3)}, Gap{From: at(20)}},
		"two":                                {[]Stretch{stretch(0, 9, 0), stretch(12, 20, 0), stretch(30, 40, 0)}, Gap{at(20), at(30)}},
		"none between two archivers at once": {[]Stretch{stretch(0, 9, 0), stretch(12, 20, 0), stretch(18, 40, 0)}, Gap{at(9), at(12)}},
	} {
		if got := LastGap(c.stretches); !got.Equal(c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
