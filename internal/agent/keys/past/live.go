package past

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// RequestTimeout limits each request. Without a limit, etcd's client waits forever for an unreachable member.
const RequestTimeout = 30 * time.Second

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
	slices.SortFunc(ranges, func(a, b stream.Range) int { return cmp.Compare(a.Start, b.Start) })
	return ranges
}

// ScanLive visits the keys of a scope in their order, at a revision, or with 0 as they are when each is read.
func ScanLive(ctx context.Context, etcd *clientv3.Client, scope Scope, revision int64, visit func(*mvccpb.KeyValue)) error {
	var consistency []clientv3.OpOption
	for _, r := range rangesOf(scope.Selector) {
		pages := keyscan.NewPages(r.Start, r.End)
		for limit, more := sizing.FirstPageKeys, true; more; {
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
			if limit = sizing.NextPageKeys(len(page.Kvs), size, min(4*limit, keyscan.FewPageKeys)); more && scope.Skip != nil {
				if next := scope.Skip(last); next > pages.From {
					pages, limit = keyscan.NewPages(next, r.End), sizing.FirstPageKeys
				}
			}
		}
	}
	return nil
}

// watchLive visits the changes of a watch up to the revision last. It returns the first revision that was not compacted,
// and ends early if that is not where it began.
func watchLive(ctx context.Context, watch stream.Watch, last int64, visit func(snapshot.Row)) (int64, error) {
	watching, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stalled := time.AfterFunc(2*RequestTimeout, func() { cancel(fmt.Errorf("no response for %s", 2*RequestTimeout)) })
	defer stalled.Stop()
	first, final := watch.From, &etcdserverpb.WatchResponse{}
	watch.Progress = true
	err := watch.Run(watching, func(response *etcdserverpb.WatchResponse) bool {
		stalled.Reset(2 * RequestTimeout)
		reached := response.Header.GetRevision() // A progress notification has no events.
		for _, event := range response.Events {
			if reached = event.Kv.ModRevision; reached <= last {
				visit(snapshot.Row{Revision: reached, Deleted: event.Type == mvccpb.Event_DELETE, KV: event.Kv})
			}
		}
		final = response
		return !response.Canceled && (response.Created || response.Fragment || reached < last)
	})
	switch {
	case err != nil:
		return 0, fmt.Errorf("watching the cluster: %w", cmp.Or(context.Cause(watching), err))
	case final.CompactRevision > first:
		return final.CompactRevision, nil
	case final.Canceled:
		return 0, errors.New("etcd canceled the watch of the cluster: " + final.CancelReason)
	}
	return first, nil
}

// SameObject compares the UIDs of two parsed values. An encrypted object is the same if its key was not deleted in between, or if a restore
// wrote the same bytes.
func SameObject(a, b Value, parsedA, parsedB *kubeobject.Object) bool {
	if parsedA == nil || parsedB == nil {
		return a.Created > 0 && a.Created == b.Created || len(a.Bytes) > 0 && bytes.Equal(a.Bytes, b.Bytes)
	}
	return parsedA.UID == parsedB.UID
}
