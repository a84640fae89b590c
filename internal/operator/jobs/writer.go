package jobs

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Prepare returns the Job of an agent, with the IDs and limits that its namespace requires.
func Prepare(ctx context.Context, w *kube.Writer, agent Agent) (job *batchv1.Job, err error) {
	hash := agent.Hash() // It is compared with the hash of an agent whose IDs are not known yet.
	if agent.IDs, err = w.PodIDs(ctx, agent.Namespace); err != nil {
		return nil, err
	}
	if job, err = prepare(ctx, w, agent, hash); err != nil || !agent.KeysEstimated {
		return job, err
	}
	if _, err := kube.DryRunPod(ctx, w.Client, kube.PodFor(job, &job.Spec.Template)); apierrors.IsForbidden(err) {
		agent.Keys = 0
		return prepare(ctx, w, agent, hash)
	}
	return job, nil
}

func prepare(ctx context.Context, w *kube.Writer, agent Agent, hash string) (job *batchv1.Job, err error) {
	if job, err = agent.Job(); err != nil {
		return nil, err
	}
	metav1.SetMetaDataAnnotation(&job.ObjectMeta, naming.AnnotationAgentHash, hash)
	if agent.Task.Source == nil { // An external etcd may be in the mesh, and accept no client outside it.
		kube.KeepOutOfMesh(ctx, w.Client, job.Namespace, &job.Spec.Template)
	}
	kube.AddRequiredLimits(ctx, w.Client, job, &job.Spec.Template, agent.MemberLimits)
	return job, nil
}

// Execute runs a step for a Job. It calls agent only to start one.
func Execute(ctx context.Context, w *kube.Writer, step reporting.JobStep, job reporting.Job, agent func() Agent) error {
	switch step {
	case reporting.StartJob:
		return start(ctx, w, agent())
	case reporting.RemoveJob:
		return deleteJob(ctx, w, job, metav1.DeletePropagationForeground)
	case reporting.AbandonJob:
		return deleteJob(ctx, w, job, metav1.DeletePropagationBackground)
	case reporting.KeepJob:
	}
	return nil
}

// Steps returns [Execute] as the steps of a reconcile, for a plan without a list of actions.
func Steps(w *kube.Writer, step reporting.JobStep, job reporting.Job, agent func() Agent) []reconcile.Step {
	if step == reporting.KeepJob {
		return nil
	}
	return []reconcile.Step{reconcile.Named(step.StepName(), func(ctx context.Context) error {
		return Execute(ctx, w, step, job, agent)
	})}
}

func start(ctx context.Context, w *kube.Writer, agent Agent) error {
	job, err := Prepare(ctx, w, agent)
	if err != nil {
		return err
	}
	err = w.Client.Create(ctx, job, client.FieldOwner(naming.FieldManager))
	if apierrors.IsAlreadyExists(err) {
		return &kube.StaleError{What: fmt.Sprintf("Job %s already exists", agent.Name)}
	}
	if err != nil {
		return fmt.Errorf("creating Job %s/%s: %w", agent.Namespace, agent.Name, err)
	}
	return nil
}

func deleteJob(ctx context.Context, w *kube.Writer, job reporting.Job, policy metav1.DeletionPropagation) error {
	if job.UID == "" {
		return nil
	}
	object := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: job.Namespace, Name: job.Name}}
	return w.DeleteExactly(ctx, "Job", object, job.UID, client.PropagationPolicy(policy))
}
