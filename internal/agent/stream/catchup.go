package stream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// ErrReopen ends a stream whose reader should open another one to continue.
var ErrReopen = errors.New("the stream has to be opened again")

// snapshotAttempts is how often a download is attempted before a watch reads the backlog.
const snapshotAttempts = 3

// Snapshots is where a stream gets a snapshot, and where it keeps it.
type Snapshots struct {
	// Connect returns a new client of one member that has all acknowledged writes. If it is nil, every backlog is watched.
	Connect func(context.Context) (*clientv3.Client, error)
	snapshot.Space
	// Memory is the members' memory, which decides whether a snapshot is needed.
	Memory task.Memory
}

// CatchUp is like [Open], but reads a large backlog from a snapshot. If it gets no snapshot, it watches if that is safe, and
// otherwise keeps trying. Its messages then have the cause. It ends with [ErrReopen] after a snapshot, and if its reader is too slow.
func CatchUp(ctx context.Context, starting *sync.WaitGroup, client *clientv3.Client, from int64, source Snapshots) *Stream {
	return start(ctx, starting, func(ctx context.Context, s *Stream) error {
		watch := &Watch{Client: client, Keys: AllKeys, From: from, CheapOnly: source.Connect != nil}
		b, err := BacklogOf(ctx, client, source.Memory, from, from)
		if err != nil {
			return err
		}
		progress := func() { s.offer(messageOf(nil)) }
		if b.progress = progress; !watch.CheapOnly || !b.NeedsSnapshot(ctx) {
			if err := s.follow(ctx, b, watch, nil); !errors.Is(err, ErrCostly) {
				return err
			}
		}
		watch.CheapOnly = false
		var refusal error
		for attempt := 1; ; attempt++ {
			// A compaction at the first revision would go unnoticed, so that is one which the reader already has.
			downloaded, cause := s.readSnapshot(ctx, source, max(from, watch.From-1))
			if downloaded {
				return cause
			}
			if attempt >= snapshotAttempts || errors.Is(cause, snapshot.ErrNoScratch) {
				previous := b.revisions
				if b, err = BacklogOf(ctx, client, source.Memory, watch.From, watch.From); err != nil {
					return err
				}
				// A backlog that is too large stays so until it is compacted.
				if b.progress = progress; !errors.Is(refusal, ErrUnsafeWatch) || b.revisions < previous {
					if refusal = b.CheckWatch(ctx, AllKeys); refusal == nil {
						return s.follow(ctx, b, watch, cause)
					}
				}
				s.send(ctx, Message{Received: time.Now(), NoSnapshot: fmt.Errorf("%w; %w", cause, refusal)})
			}
			// Agents that compete for a disk must not retry in step.
			if err := timeutil.Sleep(ctx, wait.Jitter(time.Second<<min(attempt-1, 3), 2)); err != nil {
				return err
			}
		}
	})
}

// follow sends the responses of a watch, and closes it when the reader holds it up for too long.
func (s *Stream) follow(ctx context.Context, b *Backlog, watch *Watch, noSnapshot error) error {
	watching, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	pressure, from := backpressure{backlogEnd: b.head}, watch.From
	err := watch.Run(watching, func(response *etcdserverpb.WatchResponse) bool {
		received := time.Now()
		// Each stream completes at least one new revision, however large that is.
		if limit, last := pressure.received(received, response), lastRevision(response); last == 0 || last > from+1 {
			defer time.AfterFunc(limit, func() { stop(ErrReopen) }).Stop()
		}
		more := s.send(ctx, Message{Response: response, Received: received, NoSnapshot: noSnapshot, Allowed: b.allowed})
		pressure.delivered(time.Now())
		return more
	})
	return cmp.Or(context.Cause(watching), err)
}
