package stream

import (
	"context"
	"errors"
	"fmt"
	"sort"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// For each 1,000 revisions that etcd sends to a lagging watch, it decodes all later ones into its heap, under the lock that
// writes need. These limits bound that cost. docs/reference/backups.md has them as a table.
const (
	// cheapBytes is the largest backlog for which a watch is preferred to a snapshot.
	cheapBytes = 32 << 20
	// MaxBacklog is the same limit in revisions, for a database that is too small to exceed cheapBytes.
	MaxBacklog = 20_000
	// A larger database allows one revision for each bytesPerRevision, because that balances the cost of measuring the
	// backlog against the cost of the download.
	bytesPerRevision, minRevisions, maxRevisions = 40 << 10, 2_000, 50_000
	// A watch is safe up to safeBytes, or up to 1/safeShare of the database if that is more.
	safeBytes, safeShare = 48 << 20, 8
)

// queryTimeout limits the requests that count a backlog.
const queryTimeout = 30 * time.Second

// ErrUnsafeWatch reports a backlog that is too large for a watch.
var ErrUnsafeWatch = errors.New("a watch could exhaust the member's memory")

// Backlog is the history that a member has to read for a new watch.
type Backlog struct {
	client *clientv3.Client
	// header has the revision at which the backlog ends.
	header    *etcdserverpb.ResponseHeader
	revisions int64
	// database is the size of the member's file, and inUse the part of it that has data.
	database, inUse int64
	// progress, if set, is called after each step of a measurement.
	progress func()

	// allowed is how many revisions the watch may lag before the decision is outdated.
	allowed int64
	// largeValues reports that a response could be large, and that etcd can split it cheaply.
	largeValues bool
}

// BacklogOf counts the backlog of a watch that is needed for the revisions first to last. Compacted revisions do not count,
// because etcd rejects a watch for them at no cost.
func BacklogOf(ctx context.Context, client *clientv3.Client, first, last int64) (*Backlog, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	now, err := client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable())
	if err != nil {
		return nil, fmt.Errorf("querying the current revision: %w", err)
	}
	b, head := &Backlog{client: client, header: now.Header, allowed: MaxBacklog}, now.Header.Revision
	if first, last = max(first, 1), min(last, head-firstStep); first > last {
		return b, nil
	}
	if first, err = firstRetained(ctx, client, first, last); err != nil || first > last {
		return b, err
	}
	// client.Status would need an endpoint, which may be down.
	status, err := etcdserverpb.NewMaintenanceClient(client.ActiveConnection()).Status(ctx, &etcdserverpb.StatusRequest{})
	if err != nil {
		return nil, fmt.Errorf("querying the size of the database: %w", err)
	}
	b.revisions, b.database, b.inUse = head-first+1, status.DbSize, status.DbSizeInUse
	return b, nil
}

// Unmeasured returns a backlog that is assumed to be empty.
func Unmeasured(client *clientv3.Client) *Backlog { return &Backlog{client: client} }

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

// NeedsSnapshot reports whether a snapshot costs the member less than a watch.
func (b *Backlog) NeedsSnapshot(ctx context.Context) (bool, error) {
	if b.inUse <= cheapBytes {
		return b.revisions > MaxBacklog, nil
	}
	limit := min(max(b.database/bytesPerRevision, minRevisions), maxRevisions)
	if b.allowed = maxRevisions; b.revisions > limit { // The backlog grows during the measurement.
		return true, nil
	}
	// An unnecessary snapshot does no harm, so a large sample is extrapolated instead of being completed.
	costly := func(s sample) bool { return s.bytes > cheapBytes/4 && s.estimate(b) > cheapBytes }
	s, err := b.measure(ctx, AllKeys, minStep, costly)
	if errors.Is(err, ErrUnsafeWatch) {
		return true, nil
	}
	return costly(s), err
}

// CheckWatch returns [ErrUnsafeWatch] if a watch of some keys would endanger the member. It is for readers without a snapshot.
func (b *Backlog) CheckWatch(ctx context.Context, keys Range) error {
	return b.check(ctx, keys, b.stepWithoutSnapshot())
}

// CheckWatchQuickly is like [Backlog.CheckWatch], for a reader that will watch all keys in any case. It costs about as much as that watch.
func (b *Backlog) CheckWatchQuickly(ctx context.Context) error { return b.check(ctx, AllKeys, maxStep) }

func (b *Backlog) check(ctx context.Context, keys Range, step int64) error {
	limit, size := max(safeBytes, b.database/safeShare), b.inUse+b.revisions*rowBytes
	if size > limit {
		// The member has already held each single revision in memory, and a mass deletion must remain readable.
		sizeOf := func(s sample) int64 { return s.bytes - s.largest + (b.revisions-s.revisions)*rowBytes }
		s, err := b.measure(ctx, keys, step, func(s sample) bool { return sizeOf(s) > limit })
		if size = sizeOf(s); err != nil {
			return err
		}
	}
	if size > limit {
		return fmt.Errorf("%w: it would load more than %d MiB for %d revisions", ErrUnsafeWatch, limit>>20, b.revisions)
	}
	b.allowed = b.revisions * limit / max(size, 1)
	return nil
}
