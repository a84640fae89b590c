package backup

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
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
		case backupplan.AgentStep:
			return w.agentStep(ctx, o, step)
		}
		return fmt.Errorf("unknown action %T", action)
	})
}

// agentStep starts no agent for an EtcdBackup that is gone. For a terminating one, it starts only the deletion.
func (w *Executor) agentStep(ctx context.Context, o Observed, step backupplan.AgentStep) error {
	if step.JobStep == reporting.StartJob {
		live := &v1alpha1.EtcdBackup{}
		if _, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(o.Object.EtcdBackup), live); err != nil {
			return err
		}
		if live.UID != o.Object.UID || (live.DeletionTimestamp != nil) != (step.Kind == task.Delete) {
			return &kube.StaleError{What: fmt.Sprintf("EtcdBackup %s is deleted or terminating", o.Object.Name)}
		}
	}
	agent := func() jobs.Agent { return o.Object.Agent(step.Kind) }
	return jobs.Execute(ctx, w.Writer, step.JobStep, o.Agents[step.Kind], agent)
}
