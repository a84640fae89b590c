package archive

import (
	"errors"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
)

// gainSamples is how often the backlog is measured within Options.GainWithin, so that the end of a burst of writes counts as a gain.
const gainSamples = 10

// backlogTracker is the part of a run that keeps its watch from lagging so far that it slows the member.
type backlogTracker struct {
	// allowed is how many revisions the stream may lag, or 0 if it is not a watch.
	allowed int64
	// leaseTTLs are the TTLs that came with the last message.
	leaseTTLs map[int64]int64
	// noSnapshot is why a large backlog is not read from a snapshot. That backlog was lastBacklog at measuredAt, and last shrank at gainedAt.
	noSnapshot           error
	lastBacklog          int64
	measuredAt, gainedAt time.Time
	// losing is set when the watch has not gained for Options.GainWithin.
	losing bool
}

// noteSource records how a message was read. It ends the history if a watch has not gained and there is still no space for a snapshot.
func (r *run) noteSource(m stream.Message) error {
	if r.losing && errors.Is(m.NoSnapshot, snapshot.ErrNoScratch) {
		return fmt.Errorf("%w: %w", ErrBacklog, m.NoSnapshot)
	}
	if r.noSnapshot == nil {
		r.measuredAt = time.Time{}
	}
	r.allowed, r.noSnapshot, r.leaseTTLs, r.losing = m.Allowed, m.NoSnapshot, m.LeaseTTLs, false
	return nil
}

// wait records a message without a response, and reports why its backlog cannot be read yet.
func (r *run) wait(m stream.Message) error {
	if errors.Is(m.NoSnapshot, snapshot.ErrNoScratch) {
		r.setProblem(problemWatching, fmt.Errorf("waiting to catch up: %w; free up space on the node, or change spec.backup.agent", m.NoSnapshot))
	} else {
		r.setProblem(problemWatching, fmt.Errorf("waiting to catch up from a snapshot: %w", m.NoSnapshot))
	}
	return r.noteSource(m)
}

// checkBacklog replaces a watch that lags too far behind the cluster's revision.
func (r *run) checkBacklog(a answer) {
	backlog := a.revision - r.position.revision
	if r.noSnapshot != nil && backlog <= stream.MaxBacklog && r.confirmed.After(r.opened) {
		r.noSnapshot = nil
		r.reopenSoon() // A later backlog gets another attempt at a snapshot.
	}
	r.a.note(func(s *Status) { s.ClusterRevision, s.NoSnapshot = a.revision, r.noSnapshot })
	switch {
	case r.stream == nil:
	case r.allowed > 0 && backlog > r.allowed:
		r.reopenSoon()
	case r.noSnapshot == nil:
	case r.measuredAt.IsZero() || r.full():
		// While the store is the bottleneck, a growing backlog is not the fault of the watch.
		r.measuredAt, r.gainedAt, r.lastBacklog = a.at, a.at, backlog
	case a.at.Sub(r.measuredAt) >= r.a.options.GainWithin/gainSamples:
		if backlog < r.lastBacklog {
			r.gainedAt = a.at
		}
		if r.losing = a.at.Sub(r.gainedAt) >= r.a.options.GainWithin; r.losing {
			r.reopenSoon() // There may be space for a snapshot by now.
		}
		r.measuredAt, r.lastBacklog = a.at, backlog
	}
}

// reopenSoon replaces the stream as soon as the run can take more revisions.
func (r *run) reopenSoon() {
	if r.stream != nil {
		r.stream.Close()
		r.stream, r.pending, r.reopen = nil, pending{}, time.After(0)
		r.intact = r.verified && r.position.shape != ""
	}
}
