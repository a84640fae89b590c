package etcd

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Compact removes what keys were before a revision. If that is done already, it is fine. etcd answers at once, and then takes its time on each member.
func (p *Pool) Compact(ctx context.Context, address string, revision int64) error {
	return p.call(ctx, address, fmt.Sprintf("compacting up to revision %d", revision), 5*callTimeout, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.Compact(ctx, revision)
		return ignoreError(err, rpctypes.ErrCompacted)
	})
}

// Defragment rewrites the database file of a member, which blocks its clients meanwhile. etcd continues if the call is canceled.
func (p *Pool) Defragment(ctx context.Context, address string, timeout time.Duration) error {
	return p.call(ctx, address, "defragmenting the database", timeout, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.Defragment(ctx, URL(address))
		return err
	})
}
