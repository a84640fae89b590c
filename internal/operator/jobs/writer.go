package jobs

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Prepare returns the Job of an agent, with the IDs and limits that its namespace requires.
func Prepare(ctx context.Context, w *kube.Writer, agent Agent) (job *batchv1.Job, err error) {
	hash := agent.Hash() // It is compared with the hash of an agent whose IDs are not known yet.
	if agent.IDs, err = w.PodIDs(ctx, agent.Namespace); err != nil {
		return nil, err
	}
	if job, err = agent.Job(); err != nil {
		return nil, err
	}
	metav1.SetMetaDataAnnotation(&job.ObjectMeta, naming.AnnotationAgentHash, hash)
	kube.AddRequiredLimits(ctx, w.Client, job, &job.Spec.Template, agent.MemberLimits)
	return job, nil
}

// Start creates the Job of an agent.
func Start(ctx context.Context, w *kube.Writer, agent Agent) error {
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

// Abandon deletes a Job at once, also if its deletion waits for its pods already.
func Abandon(ctx context.Context, w *kube.Writer, namespace, name string, uid types.UID) error {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	return w.DeleteExactly(ctx, "Job", job, uid, client.PropagationPolicy(metav1.DeletePropagationBackground))
}

// Remove deletes a Job, and its pods with it.
func Remove(ctx context.Context, w *kube.Writer, namespace, name string, uid types.UID) error {
	if uid == "" {
		return nil
	}
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	// In the foreground the Job goes after its pods, so that no pod is left when its Job is gone.
	return w.DeleteExactly(ctx, "Job", job, uid, client.PropagationPolicy(metav1.DeletePropagationForeground))
}
