package restore

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/preflight"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// preflight checks the agents and the members that have to start once the cluster has stopped. A restore must also be able to roll back.
func (r *Reconciler) preflight(ctx context.Context, o Observed) (cause string, err error) {
	kinds := []restoreplan.Kind{restoreplan.Fill, restoreplan.RollBack}
	if o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack {
		kinds = kinds[1:]
	}
	members := o.RemainingMembers()
	var agents []*batchv1.Job
	for _, kind := range kinds {
		for i, member := range members {
			job, err := jobs.Prepare(ctx, r.Writer, o.Target.Agent(restoreplan.AgentKey{Kind: kind, Index: i}, member))
			if err != nil {
				return "", err
			}
			agents = append(agents, job)
		}
	}
	return preflight.Check{Reader: r.Reader.Reader, API: r.Client, Cluster: o.Target.Cluster}.Stop(ctx, members, agents), nil
}
