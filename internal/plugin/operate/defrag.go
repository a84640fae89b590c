package operate

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func defragCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	command := &cobra.Command{
		Use:   "defrag CLUSTER",
		Short: "Defragment the databases of all members",
		Long: "Return free pages in the databases to the file system, by setting the annotation " + v1alpha1.AnnotationDefragment + ". " +
			"The members restart one at a time and defragment at startup. The cluster stays available unless it has a single member.",
		Example:           "  kubectl etcd defrag demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			switch {
			case ptr.Deref(cluster.Spec.Size, 1) == 0:
				return cli.ErrorHibernated(cluster, "no member is running")
			case cluster.Spec.Storage.Medium == v1alpha1.StorageMediumMemory:
				return fmt.Errorf("cannot defragment EtcdCluster %s/%s: with spec.storage.medium Memory, a restart would lose a member's data", cluster.Namespace, cluster.Name)
			}
			request := human.Time(time.Now())
			err := k.ChangeCluster(ctx, cluster.Name, func(cluster *v1alpha1.EtcdCluster) error {
				metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationDefragment, request)
				return nil
			})
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "etcdcluster/%s defragmentation requested; follow it with %s\n",
				cluster.Name, kubectl.For(cluster).Status())
			return waits.ForCluster(ctx, k, cluster, out, func(cluster *v1alpha1.EtcdCluster) string {
				for i := range cluster.Status.Members {
					if m := &cluster.Status.Members[i]; m.DefragmentedFor != request {
						return "member " + m.Name + " is not defragmented yet"
					}
				}
				return ""
			})
		}),
	}
	waits.Flags(command)
	return command
}
