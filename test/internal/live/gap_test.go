package live

import (
	"testing"
	"time"
)

func TestGapMeter_ReportsLongestGap(t *testing.T) {
	for name, c := range map[string]struct {
		acknowledged []int64
		now          int64
		want         string
	}{
		"writes have resumed":          {[]int64{1, 6, 7}, 8, "5.00 s"},
		"writes have not resumed":      {[]int64{1, 3}, 23, "at least 20.00 s"},
		"no write was acknowledged":    {nil, 4, "at least 4.00 s"},
		"acknowledgments out of order": {[]int64{2, 1, 4}, 4, "2.00 s"},
	} {
		meter := gapMeter{last: time.Unix(0, 0)}
		for _, second := range c.acknowledged {
			meter.acknowledge(time.Unix(second, 0))
		}
		if got := meter.longestAt(time.Unix(c.now, 0)).String(); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
