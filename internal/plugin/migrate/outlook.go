package migrate

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// outlookTimeout limits the delay of an error if the API server is unreachable.
const outlookTimeout = 3 * time.Second

// outlookOfSource returns the [outlook] for the migration of a StatefulSet, which an earlier command may have started.
func outlookOfSource(ctx context.Context, k *cli.Client, statefulSet string) string {
	return outlook(ctx, k, func(cluster *v1alpha1.EtcdCluster) bool {
		return cluster.Spec.Migration.StatefulSet == statefulSet
	})
}

// outlook describes whether a migration continues after the plugin has failed. The operator runs it from the
// EtcdCluster, so only that object has the answer. matches is called for the clusters that have spec.migration.
func outlook(ctx context.Context, k *cli.Client, matches func(*v1alpha1.EtcdCluster) bool) string {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), outlookTimeout)
	defer cancel()
	var clusters v1alpha1.EtcdClusterList
	if err := k.List(ctx, &clusters, client.InNamespace(k.Namespace)); err != nil {
		return "The migration continues if its EtcdCluster exists, which could not be checked."
	}
	for i := range clusters.Items {
		cluster := &clusters.Items[i]
		if cluster.Spec.Migration == nil || !matches(cluster) {
			continue
		}
		if sentence := continuation(cluster); sentence != "" {
			return sentence
		}
	}
	return "No migration is in progress."
}

// continuation describes the next step for a cluster with spec.migration. It is "" if the migration has ended.
func continuation(cluster *v1alpha1.EtcdCluster) string {
	commands := kubectl.For(cluster)
	stage := cluster.Spec.Migration.Stage
	reason := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionMigrated).Reason
	switch {
	case isMigrated(cluster), stage == v1alpha1.MigrationAbort && reason == v1alpha1.ReasonAborted:
		return ""
	case cluster.Spec.Paused:
		return fmt.Sprintf("The migration continues when spec.paused of EtcdCluster %s is false.", cluster.Name)
	case stage == v1alpha1.MigrationAbort:
		return "The operator continues to abort the migration. To follow it, run: " + commands.Status()
	}
	continues := "The migration continues, and the operator retries a blocked step. To follow it, run: " +
		commands.Status()
	if stage == v1alpha1.MigrationConfirm {
		return continues
	}
	return continues + "\nTo end it, run: " + commands.AbortMigration()
}
