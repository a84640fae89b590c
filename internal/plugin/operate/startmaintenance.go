package operate

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func startMaintenanceCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	var duration time.Duration
	command := &cobra.Command{
		Use:   "start-maintenance CLUSTER",
		Short: "Start a pending change now",
		Long: "Start a change that waits for the maintenance window or for a rollout slot, by setting the annotation " + v1alpha1.AnnotationMaintenanceUntil + ". " +
			"Other changes also start immediately until that time. The spec is not modified.",
		Example:           "  kubectl etcd start-maintenance demo --wait\n  kubectl etcd start-maintenance demo --for 3h",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if duration < time.Minute {
				return fmt.Errorf("--for is %s: use at least 1m", duration)
			}
			until := time.Now().Add(duration).UTC().Format(time.RFC3339)
			err := k.ChangeCluster(ctx, cluster.Name, func(cluster *v1alpha1.EtcdCluster) error {
				metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationMaintenanceUntil, until)
				return nil
			})
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "etcdcluster/%s: changes start without waiting until %s\n", cluster.Name, until)
			return waits.ForCluster(ctx, k, cluster, out, nil)
		}),
	}
	command.Flags().DurationVar(&duration, "for", time.Hour, "How long changes start without waiting")
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}
