package operate

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// annotationRestarted is the annotation of pods by which kubectl rollout restart does the same.
const annotationRestarted = "kubectl.kubernetes.io/restartedAt"

func restartCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	command := &cobra.Command{
		Use:   "restart CLUSTER",
		Short: "Restart all members, one at a time",
		Long: "Start a rolling restart of all members by setting the annotation " + annotationRestarted + " in spec.podTemplate.metadata. " +
			"The cluster stays available unless it has a single member. The restart waits for the maintenance window, if there is one.",
		Example:           "  kubectl etcd restart demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if ptr.Deref(cluster.Spec.Size, 1) == 0 {
				return cli.ErrorHibernated(cluster, "no member is running")
			}
			err := k.ChangeCluster(ctx, cluster.Name, func(cluster *v1alpha1.EtcdCluster) error {
				pods := &cluster.Spec.PodTemplate.Metadata
				if pods.Annotations == nil {
					pods.Annotations = map[string]v1alpha1.AnnotationValue{}
				}
				pods.Annotations[annotationRestarted] = v1alpha1.AnnotationValue(human.Time(time.Now()))
				return nil
			})
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "etcdcluster/%s rolling restart requested; follow it with %s\n",
				cluster.Name, kubectl.For(cluster).Status())
			return waits.ForCluster(ctx, k, cluster, out, nil)
		}),
	}
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}
