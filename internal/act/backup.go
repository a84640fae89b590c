package act

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// DoBackup carries out the actions of a decision about an EtcdBackup.
func (a *Actor) DoBackup(ctx context.Context, o observe.ObservedBackup, actions []backupplan.Action) error {
	return inOrder(ctx, actions, func(action backupplan.Action) error {
		switch step := action.(type) {
		case backupplan.AddFinalizer:
			return a.setFinalizer(ctx, o.Render.EtcdBackup, true)
		case backupplan.RemoveFinalizer:
			return a.setFinalizer(ctx, o.Render.EtcdBackup, false)
		case backupplan.StartAgent:
			return a.startBackupAgent(ctx, o, step.Kind)
		case backupplan.RemoveAgent:
			return a.removeAgent(ctx, o.Render.Namespace, backupplan.JobName(o.Render.Name, step.Kind), o.Jobs[step.Kind])
		case backupplan.AbandonAgent:
			return a.abandonAgent(ctx, o.Render.Namespace, backupplan.JobName(o.Render.Name, step.Kind), o.Jobs[step.Kind])
		}
		return fmt.Errorf("no way is known to carry out %T", action)
	})
}

// setFinalizer adds or removes ours, unless the object has changed.
func (a *Actor) setFinalizer(ctx context.Context, object client.Object, wanted bool) error {
	before, ok := object.DeepCopyObject().(client.Object)
	if !ok {
		return fmt.Errorf("%T is no object", object)
	}
	changed := controllerutil.AddFinalizer
	if !wanted {
		changed = controllerutil.RemoveFinalizer
	}
	if !changed(object, render.Finalizer) {
		return nil
	}
	if restore, is := object.(*v1alpha1.EtcdRestore); is && wanted && restore.Annotations[render.AnnotationBegan] == "" {
		metav1.SetMetaDataAnnotation(&restore.ObjectMeta, render.AnnotationBegan, string(restore.UID))
	}
	if backup, is := object.(*v1alpha1.EtcdBackup); is && wanted && backup.Spec.From != nil {
		// An earlier operator, to which somebody may go back, does not know spec.from: it would remove the data of the other namespace.
		backup.Spec.DeletionPolicy = v1alpha1.BackupRetain
	}
	return a.patch(ctx, before, object)
}

// startBackupAgent makes a Job, unless the EtcdBackup is gone, or going: then only its data may be removed.
func (a *Actor) startBackupAgent(ctx context.Context, o observe.ObservedBackup, kind backupplan.Kind) error {
	live := &v1alpha1.EtcdBackup{}
	if _, err := observe.Read(ctx, a.Live, client.ObjectKeyFromObject(o.Render.EtcdBackup), live); err != nil {
		return err
	}
	if live.UID != o.Render.UID || (live.DeletionTimestamp != nil) != (kind == backupplan.Delete) {
		return &StaleError{What: fmt.Sprintf("EtcdBackup %s is gone, or is being deleted", o.Render.Name)}
	}
	return a.startAgent(ctx, o.Render.Agent(kind))
}

// startAgent makes the Job of an agent.
func (a *Actor) startAgent(ctx context.Context, agent render.Agent) error {
	job, err := agent.Job()
	if err != nil {
		return err
	}
	metav1.SetMetaDataAnnotation(&job.ObjectMeta, render.AnnotationAgentHash, agent.Hash())
	err = a.Client.Create(ctx, job, client.FieldOwner(render.FieldManager))
	if apierrors.IsAlreadyExists(err) {
		return &StaleError{What: fmt.Sprintf("Job %s is there already", agent.Name)}
	}
	if err != nil {
		return fmt.Errorf("making Job %s/%s: %w", agent.Namespace, agent.Name, err)
	}
	return nil
}

// abandonAgent deletes a Job at once, also if its deletion waits for its pods already.
func (a *Actor) abandonAgent(ctx context.Context, namespace, name string, uid types.UID) error {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	return a.deleteExactly(ctx, "Job", job, uid, client.PropagationPolicy(metav1.DeletePropagationBackground))
}

// removeAgent deletes a Job, and its pods with it.
func (a *Actor) removeAgent(ctx context.Context, namespace, name string, uid types.UID) error {
	if uid == "" {
		return nil
	}
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	// In the foreground the Job goes after its pods, so that no pod is left when its Job is gone.
	return a.deleteExactly(ctx, "Job", job, uid, client.PropagationPolicy(metav1.DeletePropagationForeground))
}
