package agent

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// importFile makes a backup of a snapshot that is a file in the store.
func (a Agent) importFile(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	if t.Snapshot == nil {
		return task.Result{}, &FinalError{Err: errors.New("the task has no file: the agent image and the operator have different versions")}
	}
	folder, err := os.MkdirTemp(a.path(task.Scratch), "import-")
	if err != nil {
		return task.Result{}, fmt.Errorf("creating the import directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(folder) }()
	m, err := snapshot.TakeFile(ctx, s, snapshot.File{Name: t.Snapshot.File, Version: t.Snapshot.Version}, snapshot.Request{
		Name: t.Name, Cluster: cluster(t), Recipients: t.Recipients, Operator: t.OperatorVersion,
	}, snapshot.Scratch{Folder: folder, Etcd: a.program("etcd"), Etcdutl: a.program("etcdutl")})
	var missing *snapshot.DiffersError
	if errors.Is(err, snapshot.ErrFile) || errors.As(err, &missing) {
		err = &FinalError{Err: err}
	}
	return result(m, err)
}
