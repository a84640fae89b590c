package agent

import (
	"errors"
	"fmt"
	"log"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// usualLagIntervals is how many flush intervals an archiver lags at most while nothing is in the way: one is collected while another is stored.
const usualLagIntervals = 2

// archiverMetrics serves the readiness and the metrics of an archiver.
type archiverMetrics struct {
	*statusServer[archive.Status]
	maxLag time.Duration
	breaks prometheus.Counter
	losses prometheus.Counter
	last   archive.Status
	// begun is told when the archiver has begun another history, or goes on with one.
	begun chan struct{}
	// lastPrune has the error of the last pruning, and is nil if that succeeded.
	lastPrune atomic.Pointer[string]
}

// pruneError returns why the last pruning failed, or "".
func (s *archiverMetrics) pruneError() string {
	return ptr.Deref(s.lastPrune.Load(), "")
}

func newArchiverMetrics(t task.Task, status func() archive.Status) *archiverMetrics {
	s := &archiverMetrics{statusServer: newStatusServer(t, "etcd_archiver_", "the archiver", status), maxLag: task.MostLagIntervals * t.Archive.FlushInterval, begun: make(chan struct{}, 1)}
	s.gauge("last_flushed_revision", "The last revision in the store.", func(s archive.Status) float64 { return float64(s.Revision) })
	s.lagMetrics(func(s archive.Status) time.Time { return s.Current },
		"The time up to which all acknowledged writes are in the store; 0 until it is known.",
		"The period of writes that would be lost if the cluster were lost now. Until that is known, the time since the archiver started.")
	s.gauge("lag_target_seconds", "The maximum lag in normal operation: two flush intervals.", func(archive.Status) float64 { return usualLagIntervals * t.Archive.FlushInterval.Seconds() })
	s.counter("segments_total", "Segments stored since the archiver started.", func(s archive.Status) float64 { return float64(s.Segments) })
	s.counter("bytes_total", "Bytes of segments stored since the archiver started, excluding base backups.", func(s archive.Status) float64 { return float64(s.Bytes) })
	s.breaks = s.counted("breaks_total", "How often the archive could not be continued, so that the archiver started a new history with a new base backup.")
	s.losses = s.counted("data_losses_total", "How often the archiver found its base backup or its last segment missing from the store.")
	return s
}

// update tells and counts what has changed since the last look.
func (s *archiverMetrics) update() {
	before, now := s.last, s.status()
	s.last = now
	if now.History != before.History {
		log.Printf("etcd-agent: archiving history %s with base backup %s from revision %d", now.History, now.Base, now.Revision)
		select {
		case s.begun <- struct{}{}:
		default: // It has not been heard yet that another one was begun.
		}
	}
	// Each break is an error of its own.
	if now.Broken != before.Broken { //nolint:errorlint // As above.
		s.breaks.Inc()
		log.Print("etcd-agent: started a new history: ", now.Broken)
	}
	s.setProblem(now.Err)
}

// ready is why the archiver does not keep up, if it does not.
func (s *archiverMetrics) ready(now time.Time) error {
	status := s.status()
	switch {
	case status.Current.IsZero():
		return errors.Join(errors.New("it is not watching the cluster yet"), status.Err)
	case status.Missing != nil:
		return errors.Join(fmt.Errorf("the archive cannot be restored: %w", status.Missing), status.Err)
	case status.Lag(now) > s.maxLag:
		return errors.Join(fmt.Errorf("it is lagging by %s; the limit is %s", status.Lag(now).Round(time.Millisecond), s.maxLag), status.Err)
	}
	return nil
}
