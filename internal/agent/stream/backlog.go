package stream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sort"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// For each 1,000 revisions that etcd sends to a lagging watch, it decodes all later ones into its heap, under the lock that
// writes need. These limits bound that cost. docs/reference/backups.md has them as a table.
const (
	// Beyond MaxBacklog revisions or cheapBytes, a watch slows the member's writes more than a snapshot.
	MaxBacklog, cheapBytes = 20_000, 32 << 20
	// A backlog may take 1/memoryShare of the member's memory. Without a known limit, a member has minMemory at least.
	memoryShare, minMemory = 8, 384 << 20
	// A watch adds up to four times its backlog to the member's heap. A reader that can get a snapshot therefore keeps half of the
	// budget in reserve, up to maxReserve.
	maxReserve = 256 << 20
	// An older operator or plugin may not have passed a limit that exists, so the quota then counts only up to maxReportedQuota.
	maxReportedQuota = 1 << 30
	// A revision of unknown size counts as revisionBytes. Any member can load minRevisions of them.
	revisionBytes, minRevisions = 1 << 20, 16
	// rowBytes is the member's memory for each revision that it scans, in addition to the changes that it sends.
	rowBytes = 100
	// A step of a measurement takes as long as stepBytes of a snapshot.
	stepBytes, minSteps, maxSteps = 16 << 20, 8, 600
	// queryTimeout limits the requests that count a backlog.
	queryTimeout = 30 * time.Second
)

// ErrUnsafeWatch reports a backlog that is known to be too large for a watch.
var ErrUnsafeWatch = errors.New("a watch could exhaust the member's memory")

// Backlog is the history that a member has to read for a new watch.
type Backlog struct {
	client *clientv3.Client
	memory task.Memory
	// head is the last of its revisions.
	head, revisions int64
	// Database is the size of the member's file, and inUse the part of it that has data.
	Database, inUse int64
	// progress is called after each step of a measurement.
	progress func()
	// allowed is how many revisions the watch may lag before the decision is outdated.
	allowed int64
}

// BacklogOf counts the backlog of a watch that is needed for the revisions first to last. Compacted revisions do not count,
// because etcd rejects a watch for them at no cost.
func BacklogOf(ctx context.Context, client *clientv3.Client, memory task.Memory, first, last int64) (*Backlog, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	now, err := client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable())
	if err != nil {
		return nil, fmt.Errorf("querying the current revision: %w", err)
	}
	b := &Backlog{client: client, memory: memory, head: now.Header.Revision, progress: func() {}, allowed: MaxBacklog}
	if first, last = max(first, 1), min(last, b.head-minRevisions); first > last {
		return b, nil
	}
	if first, err = firstRetained(ctx, client, first, last); err != nil || first > last {
		return b, err
	}
	status, err := statusOf(ctx, client)
	if err != nil {
		return nil, fmt.Errorf("querying the size of the database: %w", err)
	}
	b.revisions, b.Database, b.inUse = b.head-first+1, status.DbSize, status.DbSizeInUse
	b.memory.Quota = cmp.Or(memory.Quota, min(status.DbSizeQuota, maxReportedQuota))
	return b, nil
}

// statusOf queries any member. client.Status would need an endpoint, which may be down.
func statusOf(ctx context.Context, client *clientv3.Client) (*etcdserverpb.StatusResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	return etcdserverpb.NewMaintenanceClient(client.ActiveConnection()).Status(ctx, &etcdserverpb.StatusRequest{})
}

// firstRetained returns the first revision from first to last that is not compacted, or last+1.
func firstRetained(ctx context.Context, client *clientv3.Client, first, last int64) (_ int64, err error) {
	retained := func(offset int) bool {
		_, failed := client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable(), clientv3.WithRev(first+int64(offset)))
		if errors.Is(failed, rpctypes.ErrCompacted) {
			return false
		}
		if failed != nil && !errors.Is(failed, rpctypes.ErrFutureRev) { // Another member may lag.
			err = fmt.Errorf("querying revision %d: %w", first+int64(offset), failed)
		}
		return true
	}
	if !retained(0) {
		first += int64(sort.Search(int(last-first+1), retained))
	}
	return first, err
}

// bound returns how large the backlog is at most.
func (b *Backlog) bound() int64 {
	return min(b.inUse, b.revisions*revisionBytes) + b.revisions*rowBytes
}

// budget returns how large a backlog the member can afford. If its limit is unknown, it has at least the assumed memory.
func (b *Backlog) budget(assumed int64) int64 {
	return max(cmp.Or(b.memory.Limit, max(assumed, b.Database, minMemory))/memoryShare, minRevisions*revisionBytes)
}

// NeedsSnapshot reports whether a reader that can get a snapshot should read that instead of a watch.
func (b *Backlog) NeedsSnapshot(ctx context.Context) bool {
	if b.revisions > MaxBacklog {
		return true
	}
	budget := b.budget(0)
	limit := min(budget, cheapBytes)
	if b.bound() <= max(limit, budget/2, budget-maxReserve) {
		return false
	}
	size, err := b.measure(ctx, Watch{Keys: AllKeys, CheapOnly: true}, budget, limit, max(b.Database/stepBytes, minSteps))
	return err != nil || size > limit
}

// CheckWatch returns why a reader without a snapshot must not watch some keys either, or nil.
func (b *Backlog) CheckWatch(ctx context.Context, keys Range) (err error) {
	size, budget := b.bound(), b.budget(b.memory.Quota)
	if size > budget {
		if size, err = b.measure(ctx, Watch{Keys: keys}, budget, budget, maxSteps); err != nil {
			return fmt.Errorf("the size of the backlog of %d revisions is unknown: %w", b.revisions, err)
		}
	}
	if size > budget {
		return b.unsafe(budget)
	}
	b.allowed = b.revisions*budget/max(size, 1) + budget/revisionBytes
	return nil
}

// CheckGrowth returns [ErrUnsafeWatch] if the database exceeds a copy from before the backlog by more than the budget.
func (b *Backlog) CheckGrowth(ctx context.Context, before *clientv3.Client) error {
	budget := b.budget(0)
	if status, err := statusOf(ctx, before); err == nil && min(b.bound(), b.inUse-status.DbSizeInUse) > budget {
		return b.unsafe(budget)
	}
	return nil
}

func (b *Backlog) unsafe(budget int64) error {
	return fmt.Errorf("%w: it would load more than %d MiB for %d revisions", ErrUnsafeWatch, budget>>20, b.revisions)
}
