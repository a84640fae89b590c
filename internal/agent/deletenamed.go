package agent

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// deleteNamed deletes backups by their paths, after it has checked all of them.
func deleteNamed(ctx context.Context, s objectstore.Store, deletion task.BackupDeletion) error {
	var steps []func() error
	for _, location := range slices.Sorted(maps.Keys(deletion.Paths)) {
		owner, name, err := snapshot.ParsePath(location)
		if err != nil {
			return err
		}
		exists, err := snapshot.CheckDeletable(ctx, s, owner, name)
		if err != nil {
			return err
		}
		if !exists && deletion.Paths[location] {
			return fmt.Errorf("%s has no backup %q: pass a whole path as backups list prints it, not a prefix", s, location)
		}
		if exists && !deletion.DryRun {
			steps = append(steps, func() error { return snapshot.Delete(ctx, s, owner, name) })
		}
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
