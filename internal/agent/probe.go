package agent

import (
	"context"
	"errors"
	"log"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// An archiver probes its store every probeFlushes flush intervals, and at least every maxProbeInterval.
const (
	probeFlushes     = 12
	maxProbeInterval = time.Minute
)

// probe checks that a backup is still in the store. The Job does not retry, because the next probe follows in a few minutes.
func probe(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	switch err := snapshot.Present(ctx, s, cluster(t), t.Name); {
	case errors.Is(err, objectstore.ErrNotFound):
		return task.Result{Missing: err.Error()}, nil
	case err != nil:
		return task.Result{}, &FinalError{Err: err}
	}
	return task.Result{Present: true}, nil
}

// probeStore checks periodically that the archive is still in the store, until the context ends.
func (r archiver) probeStore(ctx context.Context) {
	reported := ""
	for timeutil.Sleep(ctx, min(probeFlushes*r.task.Archive.FlushInterval, maxProbeInterval)) == nil {
		base := r.follow.Status().Base
		if err := r.follow.Probe(ctx); err != nil && base != reported {
			reported = base
			log.Print("etcd-agent: the store has lost archived data, taking a new base backup: ", err)
			r.metrics.losses.Inc()
			r.gaps.noteLoss(time.Now(), err)
		}
	}
}
