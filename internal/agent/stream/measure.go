package stream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
)

const (
	// batchRevisions is how many revisions etcd sends in one response.
	batchRevisions = 1000
	// eventBytes is the member's memory for each change that it sends, without the key and the value.
	eventBytes     = 200
	measureTimeout = 2 * time.Minute
)

// measure returns the size of the backlog, or of a part of it that exceeds limit. A watch reveals that size, but only after the member has
// loaded all revisions up to the present. Each watch therefore starts one step before the previous one, and a step fits the budget.
func (b *Backlog) measure(ctx context.Context, w Watch, budget, limit, steps int64) (size int64, err error) {
	step := budget / revisionBytes
	if !w.CheapOnly { // There is no alternative, so a long backlog gets larger steps.
		step = max(step, b.revisions/steps+1)
	}
	if step = min(step, batchRevisions); b.revisions > step*steps {
		return 0, fmt.Errorf("at most %d can be measured", step*steps)
	}
	ctx, cancel := context.WithTimeout(ctx, measureTimeout)
	defer cancel()
	first, last := b.head-b.revisions+1, b.head
	w.Client, w.From, w.Progress, size = b.client, max(last-minRevisions+1, first), true, b.revisions*rowBytes
	var id, revision, current, largest int64
	var canceling bool
	visit := func(response *etcdserverpb.WatchResponse) bool {
		switch {
		case response.CompactRevision > 0:
			return false
		case response.CancelReason != "":
			err = errors.New("etcd canceled the watch: " + response.CancelReason)
		case response.Created:
			id, canceling = response.WatchId, false
		case response.Canceled:
			if last, w.From = w.From-1, max(w.From-step, first); w.CheapOnly && size > limit/8 && size/(b.head-last)*b.revisions > limit {
				err = ErrCostly // An unnecessary snapshot does less harm than further steps through large values.
			} else if last >= first {
				b.progress()
				w.create()
			}
		case !canceling: // The first response has the whole step, and etcd completes it before it confirms this.
			canceling = true
			w.send(&etcdserverpb.WatchRequest{RequestUnion: &etcdserverpb.WatchRequest_CancelRequest{CancelRequest: &etcdserverpb.WatchCancelRequest{WatchId: id}}})
		}
		for _, event := range response.Events {
			if kv := event.Kv; kv.ModRevision <= last {
				if kv.ModRevision != revision {
					revision, current = kv.ModRevision, 0
				}
				bytes := int64(len(kv.Key)+len(kv.Value)) + eventBytes
				// Without a snapshot, a mass deletion must remain readable. The member has already held each single revision in memory.
				if size, current = size+bytes, current+bytes; !w.CheapOnly && current > largest {
					size, largest = size-(current-largest), current
				}
			}
		}
		return err == nil && last >= first && size <= limit
	}
	failed := w.receive(ctx, visit)
	for w.changeMode(failed) {
		failed = w.receive(ctx, visit)
	}
	return size, cmp.Or(err, failed)
}
