package agent

import (
	"context"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/survivor"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// examine tells what a member has on its volumes. What is damaged there is told as well, and no error.
func (a Agent) examine(t task.Task) (task.Result, error) {
	if t.Restore == nil {
		return task.Result{}, &FinalError{Err: errNoRestore}
	}
	state, err := survivor.Inspect(a.target(t).Earlier())
	if err != nil {
		return task.Result{}, err
	}
	found := &task.Survivor{
		ClusterID: state.ClusterID, LastTerm: state.LastTerm, LastIndex: state.LastIndex, Revision: state.Revision, Beyond: state.Beyond,
		LogDamage: state.LogDamage, DatabaseDamage: state.DatabaseDamage,
	}
	for _, m := range state.Members {
		if !m.Learner {
			found.Voters++
		} else if m.ID == state.MemberID {
			found.Learner = true
		}
	}
	return task.Result{Survivor: found}, nil
}

// revive makes a member the only one of a new cluster, with all that it has.
func (a Agent) revive(ctx context.Context, t task.Task) (task.Result, error) {
	if t.Restore == nil {
		return task.Result{}, &FinalError{Err: errNoRestore}
	}
	target := a.target(t)
	var copied atomic.Int64
	target.Progress = func(stage string, done, _ int64) {
		if stage == snapshot.StageDownload {
			copied.Store(done)
		}
	}
	data, _ := target.Earlier()
	if database, err := os.Stat(filepath.Join(data, "member", "snap", "db")); err == nil {
		defer a.reportProgress(ctx, copied.Load, database.Size())()
	}
	revived, err := survivor.Revive(ctx, survivor.Settings{Target: target, Etcd: a.program("etcd"), AcceptLoss: t.Restore.AcceptDamage})
	if err != nil {
		return task.Result{}, classifyError(err)
	}
	if err := survivor.RaiseIndex(target.Data, target.WAL, target.Auth.RaftIndex); err != nil {
		return task.Result{}, err
	}
	content, err := snapshot.DigestFile(filepath.Clean(target.Data))
	if err != nil {
		return task.Result{}, err
	}
	return task.Result{Filled: &task.Filled{ClusterID: revived.ClusterID, Content: content, Last: revived.Last}}, nil
}
