package snapshot

import (
	"errors"
	"testing"
)

func TestSpace_StaysWithinTheLimitAndAboveTheEvictionThreshold(t *testing.T) {
	const mib, disk = 1 << 20, 100_000 << 20
	for name, c := range map[string]struct{ limit, size, free, want int64 }{
		"a large disk":                    {size: 1000 * mib, free: 50_000 * mib, want: 34_000 * mib},
		"a limit":                         {limit: 1024 * mib, size: 900 * mib, free: 50_000 * mib, want: 60 * mib},
		"above the limit":                 {limit: 1024 * mib, size: 1000 * mib, free: 50_000 * mib, want: -1},
		"it would cause evictions":        {size: 2000 * mib, free: 16_000 * mib, want: -1},
		"just above the threshold":        {size: 800 * mib, free: 15_500 * mib, want: -1},
		"just above a lower threshold":    {size: 200 * mib, free: 10_100 * mib, want: -1},
		"a small database on a full disk": {size: 100 * mib, free: 12_000 * mib, want: 500 * mib},
	} {
		got, err := Space{Limit: c.limit}.remaining(c.size, c.free, disk)
		if errors.Is(err, ErrNoScratch) {
			got = -1
		}
		if got != c.want {
			t.Errorf("%s: got %d bytes and the error %v, want %d", name, got, err, c.want)
		}
	}
}

func TestSpace_NeverShrinksOnADiskWithMoreFreeSpace(t *testing.T) {
	const disk = 100_000 << 20
	for free, previous := int64(0), int64(0); free <= disk; free += disk / 1000 {
		got, err := Space{}.remaining(0, free, disk)
		if err != nil || got < previous {
			t.Fatalf("with %d MiB free, got %d MiB instead of at least %d: %v", free>>20, got>>20, previous>>20, err)
		}
		previous = got
	}
}
