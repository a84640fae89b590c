package manager

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// MemoryLimitFile has the container's memory limit in bytes, or "max" (https://docs.kernel.org/admin-guide/cgroup-v2.html).
const MemoryLimitFile = "/sys/fs/cgroup/memory.max"

// TuneGC makes Go collect garbage earlier than by default, and before it fills the container. A fifth of the limit is left for the binary and the
// kernel. GOGC and GOMEMLIMIT take precedence.
func TuneGC(ctx context.Context, limitFile string) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(defaultGCPercent)
		go adjustGCPercent(ctx)
	}
	text, err := os.ReadFile(limitFile)
	if err != nil || os.Getenv("GOMEMLIMIT") != "" {
		return
	}
	if limit, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64); err == nil {
		debug.SetMemoryLimit(limit / 5 * 4)
	}
}

// The GC percent is the default while the live heap is smaller than largeHeap, and otherwise between the minimum and the maximum.
const (
	defaultGCPercent = 50
	minGCPercent     = 25
	maxGCPercent     = 100
	largeHeap        = 40 << 20
)

func adjustGCPercent(ctx context.Context) {
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/objects:bytes"}, {Name: "/memory/classes/heap/unused:bytes"}}
	last := defaultGCPercent
	wait.UntilWithContext(ctx, func(context.Context) {
		metrics.Read(heap)
		percent := gcPercent(heap[0].Value.Uint64(), heap[1].Value.Uint64()+heap[2].Value.Uint64())
		if percent-last >= 5 || last-percent >= 5 { // Setting it briefly stops all goroutines.
			debug.SetGCPercent(percent)
			last = percent
		}
	}, 2*time.Second)
}

// gcPercent lets garbage fill the gaps in the heap's pages, but not new pages. Go cannot release a page that is partly in use, so a low percent while
// many clusters are created keeps the long-lived objects close together.
func gcPercent(live, pages uint64) int {
	if live < largeHeap {
		return defaultGCPercent
	}
	gaps := int(pages/5*4*100/live) - 100 //nolint:gosec // Both are some megabytes.
	return min(max(gaps, minGCPercent), maxGCPercent)
}
