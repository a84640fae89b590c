package keyscan

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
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

// DigestCluster tells what a cluster serves at a revision.
func DigestCluster(ctx context.Context, client *clientv3.Client, revision int64) (task.Content, error) {
	return digestWith(ctx, client, revision, pageKeys)
}

// DigestMember returns the digest of a revision that the client's only member has reached. It needs no leader, and blocks no client.
func DigestMember(ctx context.Context, client *clientv3.Client, revision int64) (task.Content, error) {
	return digestWith(ctx, client, revision, FewPageKeys, clientv3.WithSerializable())
}

func digestWith(ctx context.Context, client *clientv3.Client, revision int64, ceiling int, options ...clientv3.OpOption) (task.Content, error) {
	all := clientv3.RetryKVClient(client)
	some := clientv3.NewKVFromKVClient(smallAnswers{all}, client)
	found, err := digestPages(revision, ceiling, func(from, end string, limit int64) (*clientv3.GetResponse, error) {
		kv := some
		if limit == 1 {
			kv = client
		}
		return kv.Get(ctx, from, append(options, clientv3.WithRange(end), clientv3.WithRev(revision), clientv3.WithLimit(limit))...)
	})
	if err != nil {
		return task.Content{}, fmt.Errorf("the keys of the cluster at revision %d: %w", revision, err)
	}
	return found, nil
}

// smallAnswers refuses answers that are larger than the largest page, before they take memory.
type smallAnswers struct{ etcdserverpb.KVClient }

func (s smallAnswers) Range(ctx context.Context, r *etcdserverpb.RangeRequest, options ...grpc.CallOption) (*etcdserverpb.RangeResponse, error) {
	return s.KVClient.Range(ctx, r, append(options, grpc.MaxCallRecvMsgSize(largestPage))...)
}

// WithSmallPages returns a KV that gets fewer keys than a request's limit if they exceed the largest page. That bounds
// the reader's memory when large values follow small ones.
func WithSmallPages(client *clientv3.Client) clientv3.KV {
	return clientv3.NewKVFromKVClient(shrinkingPages{clientv3.RetryKVClient(client)}, client)
}

type shrinkingPages struct{ etcdserverpb.KVClient }

func (s shrinkingPages) Range(
	ctx context.Context, r *etcdserverpb.RangeRequest, options ...grpc.CallOption,
) (*etcdserverpb.RangeResponse, error) {
	for ; r.Limit > 1; r.Limit = max(1, r.Limit/8) {
		page, err := smallAnswers(s).Range(ctx, r, options...)
		if status.Code(err) != codes.ResourceExhausted {
			return page, err
		}
	}
	return s.KVClient.Range(ctx, r, options...)
}

// digestPages gets all keys, page by page.
func digestPages(revision int64, ceiling int, get func(from, end string, limit int64) (*clientv3.GetResponse, error)) (task.Content, error) {
	d, limit := NewDigest(), sizing.FirstPageKeys
	for pages := NewPages("\x00", "\x00"); ; {
		page, err := get(pages.From, pages.End(), int64(limit))
		if status.Code(err) == codes.ResourceExhausted && limit > 1 {
			limit = max(1, limit/8)
			continue
		}
		if err != nil {
			return task.Content{}, err
		}
		size := 0
		for _, kv := range page.Kvs {
			d.Add(kv)
			size += len(kv.Key) + len(kv.Value)
		}
		if size > 0 {
			limit = sizing.NextPageKeys(len(page.Kvs), size, ceiling)
		}
		if !pages.Advance(page) {
			return d.Content(revision), nil
		}
	}
}
