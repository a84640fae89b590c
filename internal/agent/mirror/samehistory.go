package mirror

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// eventLimit is how long a member may take to send what a revision did. It needs about 100 ms.
const eventLimit = 2 * time.Second

// revisionCollector puts revisions together: one may come in several responses.
type revisionCollector struct{ events []*mvccpb.Event }

// take calls back for each revision that is whole.
func (g *revisionCollector) take(w *etcdserverpb.WatchResponse, whole func([]*mvccpb.Event) error) error {
	flush := func() error {
		events := g.events
		g.events = nil
		return whole(events)
	}
	for _, e := range w.Events {
		if len(g.events) > 0 && g.events[0].Kv.ModRevision != e.Kv.ModRevision {
			if err := flush(); err != nil {
				return err
			}
		}
		g.events = append(g.events, e)
	}
	if len(w.Events) > 0 && !w.Fragment {
		return flush()
	}
	return nil
}

// compactedError is where a watch would have had to begin at least.
type compactedError struct{ revision int64 }

func (e compactedError) Error() string {
	return fmt.Sprintf("it is compacted at revision %d", e.revision)
}

// revisionAt is what a revision did. There may be nothing of it: not all revisions have events, and a compaction may remove them.
func revisionAt(ctx context.Context, client *clientv3.Client, revision int64, mode stream.Mode) ([]*mvccpb.Event, error) {
	ctx, cancel := context.WithTimeout(ctx, eventLimit)
	defer cancel()
	var events []*mvccpb.Event
	var last *etcdserverpb.WatchResponse
	err := (&stream.Watch{Client: client, Keys: stream.AllKeys, From: revision, Mode: mode}).Run(ctx, func(response *etcdserverpb.WatchResponse) bool {
		last = response
		for _, event := range response.Events {
			if event.Kv.ModRevision > revision {
				return false
			}
			events = append(events, event)
		}
		return !response.Canceled && (response.Fragment || len(events) == 0)
	})
	switch {
	case err != nil && (ctx.Err() != nil || status.Code(err) == codes.DeadlineExceeded): // The server may notice first.
		return nil, nil // Nothing was sent in time, so the revision has no events.
	case err != nil:
		return nil, err
	case last.CompactRevision > 0:
		return nil, compactedError{last.CompactRevision}
	case last.Canceled:
		return nil, errors.New("etcd canceled the watch: " + last.CancelReason)
	}
	return events, nil
}

func sameEvents(a, b []*mvccpb.Event) bool {
	return slices.EqualFunc(a, b, func(x, y *mvccpb.Event) bool { return x.Type == y.Type && proto.Equal(x.Kv, y.Kv) })
}

// sameHistory is whether the target continues the source: their last common revision did the same. If that cannot be said, all keys are
// compared.
func (m *Mirror) sameHistory(ctx context.Context, revision int64) error {
	var source, target []*mvccpb.Event
	var sourceErr, targetErr error
	var asking sync.WaitGroup
	asking.Go(func() { source, sourceErr = revisionAt(ctx, m.source, revision, m.mode) })
	asking.Go(func() { target, targetErr = revisionAt(ctx, m.target, revision, stream.Limited) })
	asking.Wait()
	var compacted compactedError
	if errors.As(sourceErr, &compacted) {
		return fmt.Errorf("%w: it is compacted up to %d, and the target is at %d", ErrCompacted, compacted.revision, revision)
	}
	if err := errors.Join(sourceErr, targetErr); err != nil {
		return fmt.Errorf("reading the changes of revision %d: %w", revision, err)
	}
	if len(target) > 0 && sameEvents(source, target) {
		return nil
	}
	return m.compare(ctx, revision)
}

func (m *Mirror) compare(ctx context.Context, revision int64) error {
	source, target, err := digests(ctx, m.source, m.target, revision)
	if errors.Is(err, rpctypes.ErrCompacted) {
		return fmt.Errorf("%w: %w", ErrCompacted, err)
	}
	if err == nil && source != target {
		err = fmt.Errorf("%w: %s", ErrDiverged, differ(source, target))
	}
	return err
}

// digests are what both have at a revision.
func digests(ctx context.Context, source, target *clientv3.Client, revision int64) (sourceContent, targetContent task.Content, err error) {
	var sourceErr, targetErr error
	var reading sync.WaitGroup
	reading.Go(func() { sourceContent, sourceErr = keyscan.DigestCluster(ctx, source, revision) })
	reading.Go(func() { targetContent, targetErr = keyscan.DigestCluster(ctx, target, revision) })
	reading.Wait()
	if sourceErr != nil {
		sourceErr = fmt.Errorf("the source: %w", sourceErr)
	}
	if targetErr != nil {
		targetErr = fmt.Errorf("the target: %w", targetErr)
	}
	return sourceContent, targetContent, errors.Join(sourceErr, targetErr)
}

func differ(source, target task.Content) string {
	return fmt.Sprintf("at revision %d the source has %d keys with the digest %s, and the target %d with %s",
		source.Revision, source.Keys, source.Digest, target.Keys, target.Digest)
}
