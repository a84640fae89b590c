package stream

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// For each 1,000 revisions that etcd sends to a lagging watch, it decodes all later ones into its heap, under the lock that
// writes need. These limits bound that cost. docs/reference/backups.md has them as a table.
const (
	// Beyond MaxBacklog revisions or cheapBytes, a watch slows the member's writes more than a snapshot.
	MaxBacklog, cheapBytes = 20_000, 32 << 20
	// Without a known limit, a member has minMemory at least.
	minMemory = 384 << 20
	// A watch adds up to four times its backlog to the member's heap. A watch of some keys therefore keeps half of the
	// budget in reserve, up to maxReserve.
	maxReserve = 256 << 20
	// A revision of unknown size counts as revisionBytes. Any member can load minRevisions of them.
	revisionBytes, minRevisions = 1 << 20, 16
	// rowBytes is the member's memory for each revision that it scans, in addition to the changes that it sends.
	rowBytes = 100
	// queryTimeout limits the requests that count a backlog.
	queryTimeout = 30 * time.Second
)

// ErrUnsafeWatch reports a backlog that is not known to be small enough for a watch.
var ErrUnsafeWatch = errors.New("a watch could exhaust the member's memory")

// Backlog is the history that a member has to read for a new watch.
type Backlog struct {
	client *clientv3.Client
	memory task.Memory
	// head is the last of its revisions.
	head, revisions int64
	// database is the size of the member's file, and inUse the part of it that has data.
	database, inUse int64
	// allowed is how many revisions the watch may lag before the decision is outdated.
	allowed int64
}

// BacklogOf counts the backlog of a watch from a revision. If that is compacted, there is none, because etcd rejects
// the watch at no cost.
func BacklogOf(ctx context.Context, client *clientv3.Client, memory task.Memory, from int64) (*Backlog, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	// client.Status would need an endpoint, which may be down.
	status, err := etcdserverpb.NewMaintenanceClient(client.ActiveConnection()).Status(ctx, &etcdserverpb.StatusRequest{}, grpc.WaitForReady(true))
	if err != nil {
		return nil, fmt.Errorf("querying the size of the database: %w", err)
	}
	b := &Backlog{client: client, memory: memory, head: status.Header.Revision, database: status.DbSize, inUse: status.DbSizeInUse, allowed: MaxBacklog}
	if from = max(from, 1); b.head-from >= minRevisions {
		_, err := client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable(), clientv3.WithRev(from))
		if !errors.Is(err, rpctypes.ErrCompacted) {
			b.revisions = b.head - from + 1
		}
	}
	return b, nil
}

// bound returns how large the backlog is at most.
func (b *Backlog) bound() int64 {
	return min(b.inUse, b.revisions*revisionBytes) + b.revisions*rowBytes
}

// budget returns how large a backlog the member can afford. If its limit is unknown, it has at least the assumed memory.
func (b *Backlog) budget(assumed int64) int64 {
	return b.memory.Budget(max(assumed, b.database, minMemory))
}

// Read chooses how the changes of w are read, and calls watch or snapshot to read them.
// It prefers a cheap watch, then a snapshot, then a safe watch. If none is possible, it returns [ErrUnsafeWatch].
func Read(ctx context.Context, w *Watch, memory task.Memory,
	watch func(b *Backlog, noSnapshot error) error, snapshot func(size int64) (downloaded bool, err error),
) error {
	b, err := BacklogOf(ctx, w.Client, memory, w.From)
	if err != nil {
		return err
	}
	if w.CheapOnly = b.isCheap(ctx, w.Keys); w.CheapOnly {
		if err := watch(b, nil); !errors.Is(err, ErrCostly) {
			return err
		}
	}
	downloaded, cause := snapshot(b.database)
	if downloaded {
		return cause
	}
	// The watch may have advanced, and the backlog may have grown.
	if b, err = BacklogOf(ctx, w.Client, memory, w.From); err == nil {
		err = b.checkWatch(ctx, w.Keys)
	}
	if w.CheapOnly = false; err != nil {
		return fmt.Errorf("%w; %w", cause, err)
	}
	return watch(b, cause)
}

// isCheap reports whether a watch of some keys costs the member less than a snapshot.
func (b *Backlog) isCheap(ctx context.Context, keys Range) bool {
	if b.revisions > MaxBacklog {
		return false
	}
	budget := b.budget(0)
	// A watch of all keys receives the whole backlog, so it would end with ErrCostly beyond cheapBytes.
	if b.bound() <= min(budget, cheapBytes) || keys != AllKeys && b.bound() <= max(budget/2, budget-maxReserve) {
		return true
	}
	_, err := b.measure(ctx, AllKeys, budget, minSteps)
	return err == nil
}

// checkWatch returns why a reader without a snapshot must not watch some keys either, or nil.
func (b *Backlog) checkWatch(ctx context.Context, keys Range) (err error) {
	size, budget := b.bound(), b.budget(b.memory.Quota)
	if size > budget {
		size, err = b.measure(ctx, keys, budget, stepsWithoutSnapshot)
	}
	if errors.Is(err, ErrCostly) {
		return b.unsafe(budget)
	}
	b.allowed = b.revisions*budget/max(size, 1) + budget/revisionBytes
	return err
}

// CheckGrowth returns [ErrUnsafeWatch] if the database exceeds a copy from before the backlog by more than the budget.
func (b *Backlog) CheckGrowth(ctx context.Context, before *clientv3.Client) error {
	budget := b.budget(0)
	if copied, err := BacklogOf(ctx, before, b.memory, b.head); err == nil && min(b.bound(), b.inUse-copied.inUse) > budget {
		return b.unsafe(budget)
	}
	return nil
}

func (b *Backlog) unsafe(budget int64) error {
	return fmt.Errorf("%w: it may load more than %d MiB for %d revisions", ErrUnsafeWatch, budget>>20, b.revisions)
}
