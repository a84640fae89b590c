package past

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// RequestTimeout limits each request. Without a limit, etcd's client waits forever for an unreachable member.
	RequestTimeout = 30 * time.Second
	// A range is read in pages of about pageBytes, and of at most pageKeys. The member loads the values of a whole page, even if
	// only the keys are requested, and small values may be followed by large ones.
	pageBytes, pageKeys = 4 << 20, 64
	// progressInterval is how often a watch is asked whether it has caught up.
	progressInterval = 100 * time.Millisecond
)

// Get reads keys with a timeout.
func Get(ctx context.Context, etcd *clientv3.Client, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, RequestTimeout)
	defer cancel()
	response, err := etcd.Get(ctx, key, options...)
	if err != nil {
		return nil, fmt.Errorf("reading from the cluster: %w", err)
	}
	return response, nil
}

// Position returns the cluster's ID and its current revision.
func Position(ctx context.Context, etcd *clientv3.Client) (id string, revision int64, err error) {
	response, err := Get(ctx, etcd, "\x00", clientv3.WithCountOnly())
	if err != nil {
		return "", 0, err
	}
	return strconv.FormatUint(response.Header.ClusterId, 16), response.Header.Revision, nil
}

func rangesOf(selector task.Selector) (ranges []stream.Range) {
	selector = selector.Disjoint()
	for _, key := range selector.Keys {
		ranges = append(ranges, stream.Range{Start: key})
	}
	for _, prefix := range selector.Prefixes {
		ranges = append(ranges, stream.Range{Start: max(prefix, "\x00"), End: clientv3.GetPrefixRangeEnd(prefix)})
	}
	return ranges
}

// ScanLive visits the keys of a scope at a revision, or with 0 as they are when each is read.
func ScanLive(ctx context.Context, etcd *clientv3.Client, scope Scope, revision int64, visit func(*mvccpb.KeyValue)) error {
	var consistency []clientv3.OpOption
	for _, r := range rangesOf(scope.Selector) {
		pages := snapshot.NewPages(r.Start, r.End)
		for limit, more := snapshot.FirstPageKeys, true; more; {
			options := append([]clientv3.OpOption{clientv3.WithRange(pages.End()), clientv3.WithRev(revision), clientv3.WithLimit(int64(limit))}, consistency...)
			if scope.KeysOnly {
				options = append(options, clientv3.WithKeysOnly())
			}
			page, err := Get(ctx, etcd, pages.From, options...)
			if err != nil {
				return err
			}
			if revision > 0 {
				consistency = []clientv3.OpOption{clientv3.WithSerializable()} // The member has that revision now.
			}
			size, last := 0, ""
			for _, kv := range page.Kvs {
				if scope.keeps(kv) {
					visit(kv)
				}
				size, last = size+len(kv.Key)+len(kv.Value), string(kv.Key)
			}
			if more = pages.Advance(page); size == 0 {
				continue
			}
			if limit = min(max(1, len(page.Kvs)*pageBytes/size), 4*limit, pageKeys); more && scope.Skip != nil {
				if next := scope.Skip(last); next > pages.From {
					pages, limit = snapshot.NewPages(next, r.End), snapshot.FirstPageKeys
				}
			}
		}
	}
	return nil
}

// watchLive visits the changes of a range in the revisions first to last. It returns the first revision that was not compacted.
func watchLive(ctx context.Context, etcd *clientv3.Client, r stream.Range, first, last int64, visit func(snapshot.Row)) (int64, error) {
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	watcher := clientv3.NewWatcher(etcd)
	defer func() { _ = watcher.Close() }()
	responses, ask := watcher.Watch(ctx, r.Start, clientv3.WithRange(r.End), clientv3.WithRev(first)), time.NewTicker(progressInterval)
	defer ask.Stop()
	for heard := time.Now(); time.Since(heard) < 2*RequestTimeout; {
		select {
		case <-ask.C:
			if err := watcher.RequestProgress(ctx); err != nil {
				return 0, fmt.Errorf("watching the cluster: %w", err)
			}
		case response, open := <-responses:
			switch {
			case response.CompactRevision > last:
				return response.CompactRevision, nil
			case response.CompactRevision > first:
				return watchLive(ctx, etcd, r, response.CompactRevision, last, visit)
			case !open || response.Err() != nil:
				return 0, fmt.Errorf("the watch of the cluster ended: %w", errors.Join(response.Err(), ctx.Err()))
			}
			heard = time.Now()
			done := response.IsProgressNotify() && response.Header.Revision >= last
			for _, event := range response.Events {
				if event.Kv.ModRevision <= last {
					visit(snapshot.Row{Revision: event.Kv.ModRevision, Deleted: event.Type == mvccpb.Event_DELETE, KV: event.Kv})
				}
				done = done || event.Kv.ModRevision >= last
			}
			if done {
				return first, nil
			}
		}
	}
	return 0, fmt.Errorf("the watch of the cluster got no response for %s", 2*RequestTimeout)
}

// SameObject compares the UIDs of two parsed values. An encrypted object is the same if its key was not deleted in between, or if a restore
// wrote the same bytes.
func SameObject(a, b Value, parsedA, parsedB *kubeobject.Object) bool {
	if parsedA == nil || parsedB == nil {
		return a.Created > 0 && a.Created == b.Created || len(a.Bytes) > 0 && bytes.Equal(a.Bytes, b.Bytes)
	}
	return parsedA.UID == parsedB.UID
}
