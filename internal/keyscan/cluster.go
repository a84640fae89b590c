package keyscan

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// pageKeys is the ceiling for a page.
	pageKeys = 500
	// FewPageKeys is the ceiling for a member that clients depend on. It loads all values of a page, and small values may be followed by large ones.
	FewPageKeys = 64
	// largestPage is the largest answer that is taken, unless it has a single key. No one knows how large keys are before they are read.
	largestPage = 4 * sizing.PageBytes
)

// WithSmallPages returns a KV that may get fewer keys than a request's limit. It requests only as many as the member
// can load if each has the largest possible value, and fewer if the response is too large for the reader.
func WithSmallPages(client *clientv3.Client, memory task.Memory) clientv3.KV {
	return clientv3.NewKVFromKVClient(&smallPages{
		KVClient: clientv3.RetryKVClient(client), member: etcdserverpb.NewMaintenanceClient(client.ActiveConnection()), memory: memory,
	}, client)
}

type smallPages struct {
	etcdserverpb.KVClient
	member etcdserverpb.MaintenanceClient
	memory task.Memory

	mutex sync.Mutex
	// small reports whether the whole database fitted into one page at measuredAt.
	small      bool
	measuredAt time.Time
}

// isSmall reports whether the database is known to be so small that no page can exceed the member's budget.
func (s *smallPages) isSmall(ctx context.Context) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if time.Since(s.measuredAt) > time.Second {
		member, err := s.member.Status(ctx, &etcdserverpb.StatusRequest{})
		s.small, s.measuredAt = err == nil && member.GetDbSizeInUse() <= s.memory.PageBytes(), time.Now()
	}
	return s.small
}

func (s *smallPages) Range(
	ctx context.Context, r *etcdserverpb.RangeRequest, options ...grpc.CallOption,
) (*etcdserverpb.RangeResponse, error) {
	if r.Limit > s.memory.PageKeys() && !s.isSmall(ctx) {
		r.Limit = s.memory.PageKeys()
	}
	for ; r.Limit > 1; r.Limit = max(1, r.Limit/8) {
		page, err := s.KVClient.Range(ctx, r, append(options, grpc.MaxCallRecvMsgSize(largestPage))...)
		if status.Code(err) != codes.ResourceExhausted {
			return page, err
		}
	}
	return s.KVClient.Range(ctx, r, options...)
}

// DigestCluster returns the digest of the keys that a cluster serves at a revision. See [Scan.Visit] for kv.
func DigestCluster(ctx context.Context, kv clientv3.KV, revision int64) (task.Content, error) {
	d := NewDigest()
	if _, err := (Scan{From: FirstKey, End: BeyondAll, Revision: revision}).Visit(ctx, kv, d.Add); err != nil {
		return task.Content{}, err
	}
	return d.Content(revision), nil
}

// Scan reads a range of keys.
type Scan struct {
	From, End string
	// Revision is 0 to read each page at the current revision.
	Revision int64
	// Serializable reads from a member that has the revision, without asking the leader.
	Serializable bool
	// MaxPageKeys, if set, lowers the ceiling for a page.
	MaxPageKeys int
	// Duration, if set, ends the scan with the first page after that time.
	Duration time.Duration
}

// Visit visits the keys in their order, and returns the end of the range that it has covered. kv should be the result
// of [WithSmallPages].
func (s Scan) Visit(ctx context.Context, kv clientv3.KV, visit func(*mvccpb.KeyValue)) (end string, err error) {
	ceiling, began := cmp.Or(s.MaxPageKeys, pageKeys), time.Now()
	options := []clientv3.OpOption{clientv3.WithRev(s.Revision)}
	if s.Serializable {
		options = append(options, clientv3.WithSerializable())
	}
	for pages, limit := NewPages(s.From, s.End), sizing.FirstPageKeys; ; {
		page, err := kv.Get(ctx, pages.From, append(options, clientv3.WithRange(pages.End()), clientv3.WithLimit(int64(limit)))...)
		if err != nil {
			return "", fmt.Errorf("the keys of the cluster at revision %d: %w", s.Revision, err)
		}
		size := 0
		for _, kv := range page.Kvs {
			visit(kv)
			size += len(kv.Key) + len(kv.Value)
		}
		if size > 0 {
			limit = sizing.NextPageKeys(len(page.Kvs), size, ceiling)
		}
		if !pages.Advance(page) {
			return s.End, nil
		}
		if s.Duration > 0 && time.Since(began) >= s.Duration {
			return pages.From, nil
		}
	}
}
