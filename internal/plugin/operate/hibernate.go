package operate

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func hibernateCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	command := &cobra.Command{
		Use:   "hibernate CLUSTER",
		Short: "Stop all members and keep their data",
		Long: "Stop all members by setting spec.size to 0. The cluster is unavailable until you wake it. The PVCs are kept. " +
			"A cluster with a backup schedule takes a backup first.",
		Example:           "  kubectl etcd hibernate demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if ptr.Deref(cluster.Spec.Size, 1) == 0 {
				fmt.Fprintf(out, "etcdcluster/%s is already hibernated\n", cluster.Name) // Its members may not have stopped yet.
			} else if err := resize(ctx, k, cluster.Name, 0); err != nil {
				return err
			} else if cluster.Spec.Paused {
				fmt.Fprintf(out, "etcdcluster/%s has size 0, but its members keep running while it is paused\n", cluster.Name)
			} else {
				fmt.Fprintf(out, "etcdcluster/%s is hibernating: stopping its members\n", cluster.Name)
			}
			return waits.ForCluster(ctx, k, cluster, out, func(cluster *v1alpha1.EtcdCluster) string {
				// The operator is done once it has told them to stop. Until they have, they write to their volumes.
				pods, err := k.MemberPods(ctx, cluster)
				if err != nil {
					return "checking whether the pods have stopped: " + err.Error()
				} else if len(pods) > 0 {
					return "pod " + pods[0].Name + " is still running"
				}
				return ""
			})
		}),
	}
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}

// resize sets the size of a cluster.
func resize(ctx context.Context, k *cli.Client, name string, size int32) error {
	return k.ChangeCluster(ctx, name, func(cluster *v1alpha1.EtcdCluster) error {
		cluster.Spec.Size = &size
		return nil
	})
}
