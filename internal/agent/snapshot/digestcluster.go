package snapshot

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
	// largestPage is the largest answer that is taken, unless it has a single key. No one knows how large keys are before they are read.
	largestPage = 4 * sizing.PageBytes
)

// DigestCluster tells what a cluster serves at a revision.
func DigestCluster(ctx context.Context, client *clientv3.Client, revision int64) (task.Content, error) {
	all := clientv3.RetryKVClient(client)
	some := clientv3.NewKVFromKVClient(smallAnswers{all}, client)
	found, err := digestPages(revision, func(from, end string, limit int64) (*clientv3.GetResponse, error) {
		kv := some
		if limit == 1 {
			kv = client
		}
		return kv.Get(ctx, from, clientv3.WithRange(end), clientv3.WithRev(revision), clientv3.WithLimit(limit))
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

// digestPages gets all keys, page by page.
func digestPages(revision int64, get func(from, end string, limit int64) (*clientv3.GetResponse, error)) (task.Content, error) {
	d, limit := newDigest(), sizing.FirstPageKeys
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
			d.add(kv)
			size += len(kv.Key) + len(kv.Value)
		}
		if size > 0 {
			limit = sizing.NextPageKeys(len(page.Kvs), size, pageKeys)
		}
		if !pages.Advance(page) {
			return d.content(revision), nil
		}
	}
}
