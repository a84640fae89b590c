package keys_test

import (
	"context"
	"fmt"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// countedKV counts requests.
type countedKV struct {
	clientv3.KV
	requests chan struct{}
}

func (c countedKV) Get(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	c.requests <- struct{}{}
	return c.KV.Get(ctx, key, options...)
}

func (c countedKV) Txn(ctx context.Context) clientv3.Txn {
	c.requests <- struct{}{}
	return c.KV.Txn(ctx)
}

func TestRollback_DryRunReadsKeysInBatches(t *testing.T) {
	const count = 300
	for flag, maxRequests := range map[string]int{"--max-txn-ops=128": 10, "--max-txn-ops=20": 25} {
		f := newFixture(t, "3.6", flag)
		for i := range count {
			f.write(fmt.Sprintf("%03d=1", i))
		}
		f.mark()
		f.member.DeletePrefix(t, "/app/")
		f.outcome(f.Restore.Run)
		f.write(fmt.Sprintf("%03d=2", count-1))
		counted := countedKV{f.Etcd.KV, make(chan struct{}, 10*count)}
		f.Etcd.KV = counted
		plan, err := f.PlanUndo(t.Context())
		f.check(err)
		if got := plan.Outcome(); got.Deleted != count-1 || plan.Steps[count-1].Kind != task.Conflict {
			t.Errorf("%s: the outcome is %+v", flag, got)
		}
		if len(counted.requests) > maxRequests {
			t.Errorf("%s: sent %d requests for %d keys, want at most %d", flag, len(counted.requests), count, maxRequests)
		}
	}
}

func TestProgress_CountsTheKeysOfARestoreAndItsRollback(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("a=1 conflict=1 object=" + widget("", "object", "") + " same=1")
	f.mark()
	f.write("a conflict=2 object")
	for _, run := range []func(context.Context) (task.KeyOutcome, error){
		func(ctx context.Context) (task.KeyOutcome, error) { return f.Restore.Run(ctx) },
		func(ctx context.Context) (task.KeyOutcome, error) { return f.Undo(ctx) },
	} {
		f.Progress = &writeback.Progress{}
		f.outcome(run)
		if got := f.Progress.Report(); got != (task.Progress{Read: 2, Total: 2}) {
			t.Errorf("the progress is %+v, want 2 of 2", got)
		}
	}
}
