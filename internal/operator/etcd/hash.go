package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// hashTimeout is for how long a member may take at least to hash its data, and slowestRead how many bytes a second it reads at least: a tenth of what was
// measured. It goes on when nobody waits any more, and who asks again has it read everything twice, which would take too long again.
const (
	hashTimeout = 2 * time.Minute
	slowestRead = 10 << 20
)

// Hashes asks members for the hash of all their keys and values up to a revision, one after the other: a member reads all its data for that, and
// writes nothing meanwhile (hashByRev in etcd's server/storage/mvcc/kvstore.go). What was compacted is not part of it, so that members can
// only be compared which have compacted alike. If they have not, that is an error that passes.
func (p *Pool) Hashes(ctx context.Context, endpoints []Endpoint, revision int64) ([]state.DataHash, error) {
	hashes, err := p.hashesAt(ctx, endpoints, revision)
	if err != nil || compactedAlike(hashes) == nil {
		return hashes, err
	}
	// Members remember the hash that they had when they compacted at a revision, as it was before; one that has started since does not. If nobody has
	// written since, that is the newest revision, which is hashed anew if it is asked for as 0.
	written := func(h state.DataHash) bool { return h.Revision != revision }
	if slices.ContainsFunc(hashes, written) {
		return nil, compactedAlike(hashes)
	}
	if hashes, err = p.hashesAt(ctx, endpoints, 0); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(hashes, written) {
		return nil, errors.New("keys were written while the members were hashing their data")
	}
	return hashes, compactedAlike(hashes)
}

func (p *Pool) hashesAt(ctx context.Context, endpoints []Endpoint, revision int64) ([]state.DataHash, error) {
	var hashes []state.DataHash
	var cluster uint64
	for _, endpoint := range endpoints {
		limit, err := p.hashLimit(ctx, endpoint)
		if err != nil {
			return nil, err
		}
		err = p.call(ctx, endpoint.Address, "hashing the keys", limit, func(ctx context.Context, c *clientv3.Client) error {
			answer, err := c.HashKV(ctx, URL(endpoint.Address), revision)
			if err == nil && answer.Header == nil {
				err = errNoEtcd
			}
			if err != nil {
				return err
			}
			// An address may be another pod's by now.
			if cluster = cmp.Or(cluster, answer.Header.ClusterId); answer.Header.ClusterId != cluster {
				return fmt.Errorf("it belongs to the etcd cluster %s, not to %s", ID(answer.Header.ClusterId), ID(cluster))
			}
			hashes = append(hashes, state.DataHash{Member: endpoint.Member, Hash: answer.Hash, Compacted: answer.CompactRevision, Revision: answer.Header.Revision})
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return hashes, nil
}

// hashLimit is for how long a member may take to hash what it has.
func (p *Pool) hashLimit(ctx context.Context, endpoint Endpoint) (limit time.Duration, err error) {
	err = p.call(ctx, endpoint.Address, "querying the database size", callTimeout, func(ctx context.Context, c *clientv3.Client) error {
		answer, err := c.Status(ctx, URL(endpoint.Address))
		if err == nil {
			limit = hashTimeout + time.Duration(answer.DbSizeInUse/slowestRead)*time.Second
		}
		return err
	})
	return limit, err
}

// compactedAlike says which members cannot be compared.
func compactedAlike(hashes []state.DataHash) error {
	for _, h := range hashes {
		if first := hashes[0]; h.Compacted != first.Compacted {
			return fmt.Errorf("members %s and %s have different compact revisions", first.Member, h.Member)
		}
	}
	return nil
}

// Compacted is whether a cluster has compacted what it had at a revision. The member that is asked looks that up.
func (p *Pool) Compacted(ctx context.Context, endpoint Endpoint, revision int64) (bool, error) {
	err := p.call(ctx, endpoint.Address, "reading an earlier revision", callTimeout, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.Get(ctx, watchedKey, clientv3.WithRev(revision), clientv3.WithSerializable())
		return err
	})
	if ignoreError(err, rpctypes.ErrCompacted) == nil {
		return err != nil, nil
	}
	return false, err
}
