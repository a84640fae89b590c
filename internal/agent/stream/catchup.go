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
	// Connect returns a new client of one member that has all acknowledged writes.
	Connect func(context.Context) (*clientv3.Client, error)
	snapshot.Space
	// Memory is the members' memory, which decides whether a snapshot is needed.
	Memory task.Memory
}

// CatchUp is like [Open], but lets [Read] choose the source. The reader has the revision position, and from is that or
// the next one. If there is neither a snapshot nor a safe watch, it keeps trying to download one, and its messages have
// the cause. It ends with [ErrReopen] after a snapshot, and if its reader is too slow.
func CatchUp(ctx context.Context, starting *sync.WaitGroup, client *clientv3.Client, position, from int64, source Snapshots) *Stream {
	return start(ctx, starting, func(ctx context.Context, s *Stream) error {
		watch, attempts := &Watch{Client: client, Keys: AllKeys, From: from}, 0
		follow := func(b *Backlog, noSnapshot error) error { return s.follow(ctx, b, watch, noSnapshot) }
		download := func(int64) (downloaded bool, err error) {
			// Agents that compete for a disk must not retry in step.
			for attempts == 0 || timeutil.Sleep(ctx, wait.Jitter(time.Second<<min(attempts-1, 3), 2)) == nil {
				// A compaction at the first revision would go unnoticed, so that is one which the reader already has.
				downloaded, err = s.readSnapshot(ctx, source, max(position, watch.From-1))
				if attempts++; downloaded || attempts >= snapshotAttempts || errors.Is(err, snapshot.ErrNoScratch) {
					return downloaded, err
				}
			}
			return false, ctx.Err()
		}
		err := Read(ctx, watch, source.Memory, follow, download)
		for errors.Is(err, ErrUnsafeWatch) && s.send(ctx, Message{Received: time.Now(), NoSnapshot: err}) {
			downloaded, cause := download(0)
			if downloaded {
				return cause
			}
			err = fmt.Errorf("%w; %w", cause, ErrUnsafeWatch)
		}
		return err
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
		if limit := pressure.received(received, response); len(response.Events) == 0 || watch.From > from+1 {
			defer time.AfterFunc(limit, func() { stop(ErrReopen) }).Stop()
		}
		more := s.send(ctx, Message{Response: response, Received: received, NoSnapshot: noSnapshot, Allowed: b.allowed})
		pressure.delivered(time.Now())
		return more
	})
	return cmp.Or(context.Cause(watching), err)
}
