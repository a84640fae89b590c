package stream

import (
	"cmp"
	"context"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
)

const (
	// batchRevisions is how many revisions etcd sends in one response.
	batchRevisions = 1000
	// eventBytes is the member's memory for each change that it sends, without the key and the value.
	eventBytes = 200
	// A step takes as long as stepBytes of a snapshot. Without a snapshot, as many steps are allowed as fit the timeout.
	stepBytes, minSteps, stepsWithoutSnapshot = 16 << 20, 8, 80
	// measureTimeout is well below the time after which the archiver replaces an idle stream.
	measureTimeout = 10 * time.Second
)

// measure returns the size of the backlog, or [ErrCostly] if that is too large or too costly to measure. A watch reveals
// the size, but only after the member has loaded all revisions up to the present. Each watch therefore starts one step
// before the previous one. Steps start small, and always fit the budget.
func (b *Backlog) measure(ctx context.Context, keys Range, budget, steps int64) (int64, error) {
	step, limit := min(budget/revisionBytes, batchRevisions), min(budget, cheapBytes)
	if b.revisions > step*max(b.database/stepBytes, steps) {
		return 0, ErrCostly
	}
	ctx, cancel := context.WithTimeoutCause(ctx, measureTimeout, ErrCostly)
	defer cancel()
	first, last, rows := b.head-b.revisions+1, b.head, b.revisions*rowBytes
	w := Watch{Client: b.client, Keys: keys, From: max(last-minRevisions+1, first), Progress: true}
	var id, size int64
	var canceling, costly bool
	err := w.receive(ctx, func(response *etcdserverpb.WatchResponse) bool {
		switch {
		case response.CompactRevision > 0:
			return false
		case response.CancelReason != "":
			costly = true
		case response.Created:
			id, canceling = response.WatchId, false
		case response.Canceled:
			last = w.From - 1
			w.From = max(w.From-min(4*(b.head-last), step), first)
			// An unnecessary snapshot does less harm than further steps through large values.
			if costly = size > limit/8 && size/(b.head-last)*b.revisions > limit; !costly && last >= first {
				w.create()
			}
		case !canceling: // The first response has the whole step, and etcd completes it before it confirms this.
			canceling = true
			w.send(&etcdserverpb.WatchRequest{RequestUnion: &etcdserverpb.WatchRequest_CancelRequest{CancelRequest: &etcdserverpb.WatchCancelRequest{WatchId: id}}})
		}
		for _, event := range response.Events {
			if event.Kv.ModRevision <= last {
				size += int64(sizeOf(event))
			}
		}
		return !costly && last >= first && rows+size <= limit
	})
	if costly || rows+size > limit || isTooLarge(err) {
		return 0, ErrCostly
	}
	return rows + size, cmp.Or(context.Cause(ctx), err)
}
