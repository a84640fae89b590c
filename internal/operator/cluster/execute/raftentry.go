package execute

import (
	"context"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
)

// entryTimeout keeps a leader that has just failed from delaying the other steps.
const entryTimeout = 5 * time.Second

func (w *Executor) appendRaftEntry(ctx context.Context, o observe.Observed, step plan.AppendRaftEntry) error {
	ctx, cancel := context.WithTimeout(ctx, entryTimeout)
	defer cancel()
	return w.callMember(o, step.Via, func(address string) error { return w.Etcd.FlushLog(ctx, address, 1) })
}
