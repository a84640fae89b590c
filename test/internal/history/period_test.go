package history

import (
	"slices"
	"testing"
	"time"
)

func TestPeriod_Without(t *testing.T) {
	periods := func(seconds ...int64) (all []Period) {
		for pair := range slices.Chunk(seconds, 2) {
			all = append(all, Period{time.Unix(pair[0], 0), time.Unix(pair[1], 0)})
		}
		return all
	}
	for name, test := range map[string]struct{ others, want []Period }{
		"no others":                {nil, periods(10, 50)},
		"others before and after":  {periods(0, 10, 50, 60), periods(10, 50)},
		"covered by two":           {periods(25, 60, 0, 30), nil},
		"one inside another":       {periods(15, 40, 20, 30), periods(10, 15, 40, 50)},
		"longer than what covered": {periods(5, 20), periods(20, 50)},
	} {
		if got := periods(10, 50)[0].Without(test.others); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
