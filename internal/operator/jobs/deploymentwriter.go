package jobs

import (
	"context"
	"errors"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// ApplyDeployment creates or updates an agent's Deployment.
func ApplyDeployment(ctx context.Context, w *kube.Writer, c resources.Cluster, wanted, live *appsv1.Deployment) error {
	ids, err := w.PodIDs(ctx, c.Namespace)
	if err != nil {
		return err
	}
	wanted = wanted.DeepCopy()
	wanted.Spec.Template.Spec.SecurityContext = ids.Security(nil)
	if live != nil && DeploymentRefusal(live) == "" {
		resources.KeepMeshLabel(&wanted.Spec.Template, &live.Spec.Template)
		limited := wanted.DeepCopy()
		kube.KeepRequiredLimits(&limited.Spec.Template, &live.Spec.Template)
		if isApplied(live, wanted) || isApplied(live, limited) {
			return nil
		}
	}
	kube.AddRequiredLimits(ctx, w.Client, wanted, &wanted.Spec.Template, nil)
	if live != nil && isApplied(live, wanted) {
		return nil
	}
	kube.KeepOutOfMesh(ctx, w.Client, c.Namespace, &wanted.Spec.Template) // Only now, so that the label alone restarts no pod.
	return w.Apply(ctx, c, wanted)
}

// isApplied reports false after an error, which the next apply returns.
func isApplied(live, wanted *appsv1.Deployment) bool {
	applied, err := resources.Applied(wanted)
	if err != nil {
		return false
	}
	holds, err := resources.IsApplied(live, applied)
	return holds && err == nil
}

// RemoveDeployment ends the archiver of a cluster, which stores what it still has, or a mirror that another one is to follow. Nobody waits for its pod, which may
// be on a node that is lost: the next one would never come.
func RemoveDeployment(ctx context.Context, w *kube.Writer, live *appsv1.Deployment) error {
	return w.DeleteExactly(ctx, "Deployment", live, live.UID, client.PropagationPolicy(metav1.DeletePropagationBackground))
}

// DeploymentBuilder returns the desired Deployment of an archiver, a copier or a mirror.
type DeploymentBuilder func(resources.Cluster, Agents) (*appsv1.Deployment, error)

// ApplyAndReport applies an agent's Deployment, and then reports seen, which describes that Deployment. While the API
// server refuses it, the status from refused is reported instead.
func (a Agents) ApplyAndReport(r *reconcile.Frame, c resources.Cluster, build DeploymentBuilder, live *appsv1.Deployment,
	seen *reconcile.Result, refused func(why string) *reconcile.Result,
) *reconcile.Result {
	const step = "ApplyDeployment"
	apply := reconcile.Named(step, func(ctx context.Context) error {
		wanted, err := build(c, a)
		if err == nil {
			err = ApplyDeployment(ctx, r.Writer, c, wanted, live)
		}
		if reconcile.IsRefusal(err) {
			return err
		}
		return errors.Join(err, r.Report(ctx, seen))
	})
	result := &reconcile.Result{}
	if cause := r.Refused(c.EtcdCluster).CauseFor(step); cause != "" {
		result = refused(cause)
	}
	result.Steps = append([]reconcile.Step{apply}, seen.Steps...)
	result.RequeueAfter = seen.RequeueAfter
	return result
}
