package cluster

import (
	"context"
	"fmt"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/preflight"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/slots"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// recordedRollouts reads from the status of all clusters which of them hold a rollout slot or wait for one.
func (r *Reconciler) recordedRollouts(ctx context.Context) (recorded []slots.Recorded, err error) {
	var all v1alpha1.EtcdClusterList
	if err := r.Client.List(ctx, &all); err != nil {
		return nil, fmt.Errorf("listing the EtcdClusters that hold a rollout slot: %w", err)
	}
	for i := range all.Items {
		cluster := &all.Items[i]
		if rollout := cluster.Status.Rollout; rollout != nil && rollout.Phase != v1alpha1.RolloutWaitingForWindow {
			recorded = append(recorded, slots.Recorded{
				Name: client.ObjectKeyFromObject(cluster), Holds: rollout.Phase == v1alpha1.RolloutActive,
				Ticket: slots.Ticket{Priority: slots.PriorityOf(cluster.Labels), Since: rollout.Since.Time},
			})
		}
	}
	return recorded, nil
}

// decide decides about a cluster. If only a rollout slot is missing, it queues the cluster, and decides again if a slot is free.
func (r *Reconciler) decide(ctx context.Context, cluster *v1alpha1.EtcdCluster, observed *observe.Observed) decision.Decision {
	check := func(next state.Successor) string {
		return preflight.Check{Reader: r.Reader.Reader, API: r.Client, Cluster: observed.Desired}.Restart(ctx, next)
	}
	decided := decision.Checked(observed.Observation, check)
	ticket := slots.Ticket{Priority: slots.PriorityOf(cluster.Labels), Since: ptr.Deref(decided.Report.Rollout, v1alpha1.RolloutStatus{}).Since.Time}
	if decided.WantsSlot && r.Reader.Rollouts.Request(client.ObjectKeyFromObject(cluster), ticket) {
		observed.Rollout.NoSlot = false
		return decision.Checked(observed.Observation, check)
	}
	return decided
}

// updateSlot takes or releases the slot according to a status that has been written.
func (r *Reconciler) updateSlot(name client.ObjectKey, decided decision.Decision) {
	switch {
	case decided.Report.RolloutPhase() == v1alpha1.RolloutActive:
		r.Reader.Rollouts.Take(name)
	case !decided.WantsSlot:
		r.Reader.Rollouts.Release(name)
	}
}
