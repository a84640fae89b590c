package agent

import (
	"context"
	"errors"
	"log"
	"runtime/debug"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// restoreKeys restores keys into the running cluster, or undoes that.
func (a Agent) restoreKeys(ctx context.Context, t task.Task) (task.Result, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent)) // The plan of a large prefix stays in memory.
	sources, err := a.storedSources(t)
	if err != nil {
		return task.Result{}, err
	}
	defer sources.LiveCopy.Close()
	if t.Keys == nil || sources.Store == nil {
		return task.Result{}, &FinalError{Err: errNoRestore}
	}
	if _, sources.Live, err = a.members(t).choose(ctx); err != nil {
		return task.Result{}, err
	}
	defer func() { _ = sources.Live.Close() }()
	restore := keyRestore(t, sources)
	if restore.Leader = a.members(t).connectLeader(ctx, sources.Live); restore.Leader != nil {
		defer func() { _ = restore.Leader.Close() }()
	}
	restore.Progress = &writeback.Progress{}
	defer a.serveProgress(ctx, restore.Progress.Report)()
	run := restore.Run
	if t.Kind == task.UndoKeys {
		run = restore.Undo
	}
	outcome, err := run(ctx)
	switch {
	case errors.Is(err, writeback.ErrRefused), errors.Is(err, past.ErrUnavailable), errors.Is(err, writeback.ErrVanished),
		errors.Is(err, objects.ErrNoControlPlane), errors.Is(err, snapshot.ErrIdentity):
		return task.Result{}, &FinalError{Err: err}
	case err != nil:
		return task.Result{}, classifyError(err)
	}
	if err := keys.RemoveExpiredRecords(ctx, sources.Store, cluster(task.Task{Cluster: t.Keys.Target}), time.Now()); err != nil {
		log.Print("etcd-agent: ", err)
	}
	outcome.Examples = t.Keys.Selector.Redact(outcome.Examples)
	return task.Result{Keys: &outcome}, nil
}

func keyRestore(t task.Task, sources past.Sources) keys.Restore {
	restore := keys.Restore{KeyRestore: *t.Keys, Etcd: sources.Live, Sources: sources, Recipients: t.Recipients, Pace: writeback.ControllerPace}
	if t.Cluster != t.Keys.Target {
		restore.Sources.Live = nil // The revisions of another cluster mean nothing in this one.
	}
	return restore
}
