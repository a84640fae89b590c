package backup

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Executor runs the actions of the backup plan.
type Executor struct{ *kube.Writer }

// Do carries out the actions of a decision about an EtcdBackup.
func (w *Executor) Do(ctx context.Context, o Observed, actions []backupplan.Action) error {
	return kube.InOrder(ctx, actions, func(action backupplan.Action) error {
		switch step := action.(type) {
		case backupplan.AddFinalizer:
			return w.SetFinalizer(ctx, o.Object.EtcdBackup, true)
		case backupplan.RemoveFinalizer:
			return w.SetFinalizer(ctx, o.Object.EtcdBackup, false)
		case backupplan.StartAgent:
			return w.startBackupAgent(ctx, o, step.Kind)
		case backupplan.RemoveAgent:
			return jobs.Remove(ctx, w.Writer, o.Agents[step.Kind])
		case backupplan.AbandonAgent:
			return jobs.Abandon(ctx, w.Writer, o.Agents[step.Kind])
		}
		return fmt.Errorf("unknown action %T", action)
	})
}

// startBackupAgent makes a Job, unless the EtcdBackup is gone, or going: then only its data may be removed.
func (w *Executor) startBackupAgent(ctx context.Context, o Observed, kind task.Kind) error {
	live := &v1alpha1.EtcdBackup{}
	if _, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(o.Object.EtcdBackup), live); err != nil {
		return err
	}
	if live.UID != o.Object.UID || (live.DeletionTimestamp != nil) != (kind == task.Delete) {
		return &kube.StaleError{What: fmt.Sprintf("EtcdBackup %s is deleted or terminating", o.Object.Name)}
	}
	return jobs.Start(ctx, w.Writer, o.Object.Agent(kind))
}
