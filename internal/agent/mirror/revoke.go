package mirror

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// revokeFor revokes a lease on the target if a revision deletes exactly its keys, and reports whether it has. Those keys may lie
// between others, and a transaction cannot have an operation for each. A repeated revocation changes nothing, so it needs no guard.
// If the source has a lease with that ID, it is replaced only as a last resort, since the ID may have been granted again.
func (m *Mirror) revokeFor(ctx context.Context, events []*mvccpb.Event, lastResort bool) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	first, err := m.target.Get(ctx, string(events[0].Kv.Key))
	if err != nil || len(first.Kvs) == 0 || first.Kvs[0].Lease == 0 {
		return false, err
	}
	id, revision := first.Kvs[0].Lease, events[0].Kv.ModRevision
	ttl, err := grantedTTL(ctx, m.source, id)
	if err != nil || ttl > 0 && !lastResort {
		return false, err
	}
	lease, err := m.target.TimeToLive(ctx, clientv3.LeaseID(id), clientv3.WithAttachedKeys())
	if err != nil {
		return false, fmt.Errorf("querying the keys of lease %x on the target: %w", id, err)
	}
	slices.SortFunc(lease.Keys, bytes.Compare) // etcd deletes them in this order.
	deletes := func(e *mvccpb.Event, key []byte) bool {
		return e.Type == mvccpb.Event_DELETE && bytes.Equal(e.Kv.Key, key)
	}
	if !slices.EqualFunc(events, lease.Keys, deletes) {
		return false, nil
	}
	done, err := m.target.Revoke(ctx, clientv3.LeaseID(id))
	if err != nil {
		return false, fmt.Errorf("revoking lease %x on the target: %w", id, err)
	}
	if m.leases.drop(id); done.Header.Revision != revision {
		return true, writtenByOthers(revision, done.Header.Revision)
	}
	if ttl > 0 {
		err = m.grant(ctx, id, ttl)
	}
	return true, err
}
