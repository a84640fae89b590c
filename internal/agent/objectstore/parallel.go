package objectstore

import (
	"cmp"
	"context"

	"golang.org/x/sync/errgroup"
)

// ForEach calls request for the indexes below count, [ParallelRequests] at a time. It stops at the first error.
func ForEach(ctx context.Context, count int, request func(ctx context.Context, i int) error) error {
	group, running := errgroup.WithContext(ctx)
	group.SetLimit(ParallelRequests)
	for i := 0; i < count && running.Err() == nil; i++ {
		group.Go(func() error { return request(running, i) })
	}
	return cmp.Or(group.Wait(), ctx.Err())
}
