package operate

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func wakeCommand(access *cli.Access) *cobra.Command {
	var size int32
	var waits cli.Waiting
	command := &cobra.Command{
		Use:               "wake CLUSTER",
		Short:             "Start a hibernated cluster",
		Long:              "Start the members of a hibernated cluster. With --size, the operator scales the cluster once it is available.",
		Example:           "  kubectl etcd wake demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if now := ptr.Deref(cluster.Spec.Size, 1); now != 0 && size != 0 && size != now {
				return fmt.Errorf("EtcdCluster %s/%s is not hibernated: its spec.size is %d; to change it, run: %s", cluster.Namespace, cluster.Name, now, kubectl.For(cluster).Scale(size))
			} else if now != 0 {
				fmt.Fprintf(out, "etcdcluster/%s is not hibernated: its spec.size is %d\n", cluster.Name, now) // Its members may not serve yet.
				return waits.ForCluster(ctx, k, cluster, out, nil)
			}
			wanted := size
			// The operator keeps the number of members that etcd had. It is even if the cluster was stopped while one was added or removed.
			if had := cluster.Status.MemberCount; wanted == 0 && had%2 == 0 {
				return fmt.Errorf("cannot determine the previous size of EtcdCluster %s/%s from status.memberCount %d: pass --size", cluster.Namespace, cluster.Name, had)
			} else if wanted == 0 {
				wanted = had
			}
			if err := resize(ctx, k, cluster.Name, wanted); err != nil {
				return err
			}
			fmt.Fprintf(out, "etcdcluster/%s is waking up with size %d\n", cluster.Name, wanted)
			return waits.ForCluster(ctx, k, cluster, out, nil)
		}),
	}
	command.Flags().Int32Var(&size, "size", 0, "Number of members: 1, 3, 5, 7 or 9. Defaults to the size before hibernation")
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}
