package etcd

import (
	"context"
	"hash/crc32"
	"math"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// partDuration is how long the first member is read for one part of the keys. All members have to finish that part
	// within the five minutes for which kube-apiserver keeps a revision.
	partDuration = 10 * time.Second
	// partTimeout is how long any member may take for a part.
	partTimeout = 5 * time.Minute
)

// Digests returns a checksum of each member's keys. It takes longer than [Pool.Hashes] and omits the history, but blocks
// no client. The two kinds of checksum cannot be compared with each other.
//
// The keys are read in parts, from each member in turn. Each part has its own revision, so the comparison can take
// longer than the cluster keeps its history.
func (p *Pool) Digests(ctx context.Context, endpoints []Endpoint, memory task.Memory) ([]state.DataHash, error) {
	return p.digests(ctx, endpoints, memory, partDuration)
}

func (p *Pool) digests(
	ctx context.Context, endpoints []Endpoint, memory task.Memory, duration time.Duration,
) ([]state.DataHash, error) {
	digests := make([]*keyscan.Digest, len(endpoints))
	for i := range digests {
		digests[i] = keyscan.NewDigest()
	}
	part := keyscan.Scan{From: keyscan.FirstKey, Serializable: true, MaxPageKeys: keyscan.FewPageKeys}
	for ; part.End != keyscan.BeyondAll; part.From = part.End {
		var err error
		if part.Revision, err = p.commonRevision(ctx, endpoints); err != nil {
			return nil, err
		}
		part.End, part.Duration = keyscan.BeyondAll, duration
		for i, endpoint := range endpoints {
			read := func(ctx context.Context, c *clientv3.Client) (err error) {
				part.End, err = part.Visit(ctx, keyscan.WithSmallPages(c, memory), digests[i].Add)
				return err
			}
			if err := p.call(ctx, endpoint.Address, "reading the keys", partTimeout, read); err != nil {
				return nil, err
			}
			part.Duration = 0 // The first member has set the end of the part.
		}
	}
	hashes := make([]state.DataHash, len(endpoints))
	for i, endpoint := range endpoints {
		checksum := crc32.ChecksumIEEE([]byte(digests[i].Content(part.Revision).Digest))
		hashes[i] = state.DataHash{Member: endpoint.Member, Hash: checksum, Revision: part.Revision}
	}
	return hashes, nil
}

// commonRevision returns the newest revision that all members have reached.
func (p *Pool) commonRevision(ctx context.Context, endpoints []Endpoint) (int64, error) {
	revision := int64(math.MaxInt64)
	for _, endpoint := range endpoints {
		query := func(ctx context.Context, c *clientv3.Client) error {
			response, err := c.Get(ctx, watchedKey, clientv3.WithSerializable(), clientv3.WithCountOnly())
			if err == nil {
				revision = min(revision, response.Header.GetRevision())
			}
			return err
		}
		if err := p.call(ctx, endpoint.Address, "querying the revision", hashTimeout, query); err != nil {
			return 0, err
		}
	}
	return revision, nil
}
