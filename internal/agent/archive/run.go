package archive

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
)

const (
	// askLimit is how long a member may take to tell its revision.
	askLimit = 5 * time.Second
	// stallLimit is how long a member may send nothing although there is something.
	stallLimit = 30 * time.Second
	// endLimit is how long what is left may take to be stored at the end.
	endLimit = 10 * time.Second
	// maxAnswers and maxLeases bound what is remembered.
	maxAnswers = 64
	maxLeases  = 1 << 16
)

// run archives one history. Its loop alone has its fields; what takes time is done elsewhere and sends it the outcome.
type run struct {
	a       *Archiver
	history string
	cluster snapshot.Cluster

	receiver
	uploader
	baseScheduler
	confirmations
	backlogTracker

	work     context.Context //nolint:containedctx // That of all that the loop starts.
	storing  context.Context //nolint:containedctx // As above; it goes on a little longer.
	starting sync.WaitGroup
}

// run follows the cluster until the context ends, or the history cannot be continued. It stores all that it has received in any case.
func (r *run) run(ctx context.Context) error {
	var stop, stopStoring context.CancelFunc
	r.work, stop = context.WithCancel(ctx)
	r.storing, stopStoring = context.WithCancel(context.WithoutCancel(ctx))
	defer r.starting.Wait()
	defer stopStoring()
	defer stop()
	r.asked, r.uploads, r.bases = make(chan answer, 1), make(chan uploaded, 1), make(chan baseResult, 1)
	r.streamWait, r.baseWait, r.seen = newBackoff(), newBackoff(), map[int64]bool{}
	for _, kind := range []problemKind{problemWatching, problemAsking, problemStoring, problemBase} {
		r.a.setProblem(kind, nil)
	}
	ticker := time.NewTicker(r.a.options.FlushEvery)
	defer ticker.Stop()
	r.open()
	r.tick(time.Now())
	for {
		var messages <-chan stream.Message
		var reopen <-chan time.Time
		switch {
		case r.full():
		case r.stream != nil:
			messages = r.stream.Messages
		default:
			reopen = r.reopen
		}
		var err error
		select {
		case <-ctx.Done():
			err = ctx.Err()
		case <-reopen:
			r.open()
		case m := <-messages:
			err = r.take(m)
		case at := <-ticker.C:
			r.tick(at)
		case answer := <-r.asked:
			err = r.takeAnswer(answer)
		case u := <-r.uploads:
			err = r.uploaded(u)
		case m := <-r.bases:
			err = r.baseMade(m)
		}
		if err != nil {
			stop()
			r.end()
			return err
		}
		r.flush()
	}
}

// setProblem notes an error of the run. A step that fails because the run is being ended is no error.
func (r *run) setProblem(kind problemKind, err error) {
	if r.work.Err() == nil {
		r.a.setProblem(kind, err)
	}
}

func (r *run) tick(now time.Time) {
	r.flushDue = r.batch != nil
	r.ask()
	// Without any segment, an archiver could not go on from here.
	idle := r.confirmed.Sub(r.stored) >= r.a.options.IdleEvery || r.fresh && r.position.shape != ""
	if idle && r.batch == nil && !r.uploading && r.pending.revision == 0 && r.verified {
		r.batch, r.flushDue = r.newBatch(), true
	}
	if r.wantsBase(now) {
		r.basing = true
		r.starting.Go(func() {
			m, err := r.a.makeBase(r.work)
			r.bases <- baseResult{m, err}
		})
	}
	if r.nextBase != nil {
		r.adoptNext()
	}
	if r.stream != nil && r.stalled(now) {
		r.reopenLater(fmt.Errorf("it has revision %d, but the watch sends nothing after %d", r.answers[0].revision, r.position.revision))
	}
}

func (r *run) publish() {
	if r.base.backup == "" {
		return
	}
	r.a.note(func(s *Status) {
		if s.Base != r.base.backup {
			s.Missing, r.a.probed = nil, [2]string{r.base.object}
		}
		s.History, s.Base, s.EtcdID, s.Revision, s.Current = r.history, r.base.backup, r.cluster.EtcdID, r.flushed, r.current
	})
}

// end stores what was received, for as long as that may take.
func (r *run) end() {
	limit := time.NewTimer(endLimit)
	defer limit.Stop()
	r.pending, r.nextBase, r.flushDue = pending{}, nil, true
	for r.uploading || r.batch != nil {
		r.flush()
		select {
		case u := <-r.uploads:
			if r.uploaded(u) != nil {
				return
			}
		case <-limit.C:
			return
		}
		r.flushDue = true
	}
}
