package manager

import (
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"
)

func TestTuneGC_FollowsTheContainerLimit(t *testing.T) {
	percent, limit := debug.SetGCPercent(100), debug.SetMemoryLimit(-1)
	defer func() {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
	}()
	for name, c := range map[string]struct {
		file, set string
		want      int64
	}{
		"a limit":           {"268435456\n", "", 214748364},
		"no limit":          {"max\n", "", math.MaxInt64},
		"GOMEMLIMIT is set": {"268435456\n", "200MiB", math.MaxInt64},
	} {
		debug.SetMemoryLimit(math.MaxInt64)
		t.Setenv("GOMEMLIMIT", c.set)
		file := filepath.Join(t.TempDir(), "memory.max")
		if err := os.WriteFile(file, []byte(c.file), 0o600); err != nil {
			t.Fatal(err)
		}
		TuneGC(t.Context(), file)
		if got := debug.SetMemoryLimit(-1); got != c.want {
			t.Errorf("%s: Go's limit is %d, want %d", name, got, c.want)
		}
	}
	TuneGC(t.Context(), filepath.Join(t.TempDir(), "missing"))
}

func TestGCPercent(t *testing.T) {
	for _, c := range []struct {
		what         string
		alive, pages uint64
		want         int
	}{
		{"few clusters", 20 << 20, 60 << 20, 50},
		{"many are being created", 80 << 20, 100 << 20, 25},
		{"they have settled", 60 << 20, 120 << 20, 60},
		{"most of them are gone", 45 << 20, 150 << 20, 100},
	} {
		if got := gcPercent(c.alive, c.pages); got < c.want-1 || got > c.want {
			t.Errorf("%s: %d %%, want %d %%", c.what, got, c.want)
		}
	}
}
