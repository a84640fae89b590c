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

const (
	// snapshotAttempts is how often a download is attempted before a watch reads the backlog.
	snapshotAttempts = 3
	// spaceRetry is the shortest time between two attempts while a stream waits for scratch space.
	spaceRetry = 2 * time.Second
)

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
		b, err := s.backlog(ctx, watch, source.Memory)
		if err != nil {
			return err
		}
		if !watch.CheapOnly || !b.NeedsSnapshot(ctx) {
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
			delay := time.Second
			if attempt >= snapshotAttempts || errors.Is(cause, snapshot.ErrNoScratch) {
				previous := b.revisions
				if b, err = s.backlog(ctx, watch, source.Memory); err != nil {
					return err
				}
				// A backlog that is too large stays so until it is compacted.
				if !errors.Is(refusal, ErrUnsafeWatch) || b.revisions < previous {
					if refusal = b.CheckWatch(ctx, AllKeys); refusal == nil {
						return s.follow(ctx, b, watch, cause)
					}
				}
				s.send(ctx, Message{Response: &etcdserverpb.WatchResponse{Header: b.header}, Received: time.Now(), NoSnapshot: fmt.Errorf("%w; %w", cause, refusal)})
				delay = wait.Jitter(spaceRetry*time.Duration(min(attempt, 4)), 2) // Agents that compete for a disk must not retry in step.
			}
			if err := timeutil.Sleep(ctx, delay); err != nil {
				return err
			}
		}
	})
}

func (s *Stream) backlog(ctx context.Context, watch *Watch, memory task.Memory) (*Backlog, error) {
	b, err := BacklogOf(ctx, watch.Client, memory, watch.From, watch.From)
	if err == nil {
		b.progress = func() { s.offer(messageOf(nil)) }
	}
	return b, err
}

// follow sends the responses of a watch, and closes it when the reader holds it up for too long.
func (s *Stream) follow(ctx context.Context, b *Backlog, watch *Watch, noSnapshot error) error {
	watching, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	pressure, from := backpressure{backlogEnd: b.header.Revision}, watch.From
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
