package stream

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// MaxBacklog is how many revisions a watch may lag. For each 1,000 revisions that it sends to a lagging watch, etcd decodes all later ones under the
// lock that writes need. docs/development/benchmarks.md has the measurements.
const MaxBacklog = 20_000

// queryTimeout limits each request that decides how a backlog is read.
const queryTimeout = 30 * time.Second

// NeedsSnapshot reports whether a watch for the revisions first to last would lag by more than [MaxBacklog], so that they should be read from a snapshot.
// Compacted revisions do not count, because etcd rejects a watch for them at no cost.
func NeedsSnapshot(ctx context.Context, client *clientv3.Client, first, last int64) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	now, err := client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable())
	if err != nil {
		return false, fmt.Errorf("querying the current revision: %w", err)
	}
	newestCostly := min(last, now.Header.Revision-MaxBacklog-1)
	if newestCostly < max(first, 1) {
		return false, nil
	}
	_, err = client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable(), clientv3.WithRev(newestCostly))
	switch {
	case errors.Is(err, rpctypes.ErrCompacted):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("querying revision %d: %w", newestCostly, err)
	}
	return true, nil
}
