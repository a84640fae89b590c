package operate

import (
	"cmp"
	"context"
	"errors"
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
			"The members restart one at a time and defragment at startup. The cluster stays available unless it has a single member. " +
			"With --wait, the command fails if a database has not shrunk.",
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
			return awaitDefragmentation(ctx, k, cluster, request, &waits, out)
		}),
	}
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}

// awaitDefragmentation waits for a request if --wait is set, and returns the cause for each member whose database has not shrunk.
func awaitDefragmentation(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, request string, waits *cli.Waiting, out io.Writer) error {
	var failures []error
	err := waits.ForCluster(ctx, k, cluster, out, func(cluster *v1alpha1.EtcdCluster) (left string) {
		failures = nil
		for i := range cluster.Status.Members {
			switch m := &cluster.Status.Members[i]; {
			case m.DefragmentedFor != request:
				left = cmp.Or(left, "member "+m.Name+" is not defragmented yet")
			case m.DefragmentationError != "":
				failures = append(failures, fmt.Errorf("the database of member %s has not shrunk: %s", m.Name, m.DefragmentationError))
			}
		}
		return left
	})
	return errors.Join(append(failures, err)...)
}
