package backups

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func backupCommand(access *cli.Access) *cobra.Command {
	var name string
	var wait bool
	var timeout time.Duration
	command := &cobra.Command{
		Use:               "backup CLUSTER",
		Short:             "Back up a cluster",
		Long:              "Create an EtcdBackup. The operator backs up the cluster to the store in its spec.backup and verifies the backup with a test restore.",
		Example:           "  kubectl etcd backup demo --wait\n  kubectl etcd backup demo --name before-the-upgrade",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			switch {
			case cluster.Spec.Backup == nil:
				return fmt.Errorf("EtcdCluster %s/%s has no spec.backup: set spec.backup.store", cluster.Namespace, cluster.Name)
			case ptr.Deref(cluster.Spec.Size, 1) == 0 && cluster.Status.ReadyMembers == 0: // Some serve on, since their data would be lost.
				return cli.ErrorHibernated(cluster, "no member can be backed up")
			}
			backup := &v1alpha1.EtcdBackup{ObjectMeta: NewObjectMeta(cluster, name)}
			backup.Spec.ClusterRef.Name = cluster.Name
			if err := k.Create(ctx, backup); err != nil {
				return err
			}
			cli.SetResult(ctx, backup)
			fmt.Fprintf(out, "etcdbackup/%s created\n", backup.Name)
			if !wait {
				return nil
			}
			return k.Follow(ctx, backup, "etcdbackup/"+backup.Name, timeout, out, func() cli.Step { return stepOfBackup(backup) })
		}),
	}
	command.Flags().StringVar(&name, "name", "", "Name of the EtcdBackup. Defaults to the cluster's name with a random suffix")
	command.Flags().BoolVar(&wait, "wait", false, "Wait until the backup is stored and verified")
	command.Flags().DurationVar(&timeout, "timeout", time.Hour, "Maximum time to wait")
	return cli.WithResult(command, "the EtcdBackup")
}

// NewObjectMeta is how an object is called that is made for a cluster: by a name that was given, or by the cluster's and some letters.
func NewObjectMeta(cluster *v1alpha1.EtcdCluster, name string) metav1.ObjectMeta {
	if name != "" {
		return metav1.ObjectMeta{Namespace: cluster.Namespace, Name: name}
	}
	return metav1.ObjectMeta{Namespace: cluster.Namespace, GenerateName: cluster.Name + "-"}
}

// stepOfBackup says how far a backup is. It may end well without a trial: if none is wanted, or there is no key to decrypt it.
func stepOfBackup(backup *v1alpha1.EtcdBackup) cli.Step {
	phase := backup.Status.Phase
	kind := v1alpha1.ConditionComplete
	if phase == v1alpha1.BackupPhaseVerifying || phase == v1alpha1.BackupPhaseCompleted {
		kind = v1alpha1.ConditionVerified
	}
	said := cli.Condition(backup.Status.Conditions, kind)
	return cli.Step{
		Doing:  DescribePhase(phase, said.Message),
		Done:   phase == v1alpha1.BackupPhaseCompleted,
		Failed: phase == v1alpha1.BackupPhaseFailed || phase == v1alpha1.BackupPhaseCompleted && said.Status == metav1.ConditionFalse,
	}
}

// DescribePhase is the phase of an object, and what the operator says of it.
func DescribePhase[Phase ~string](phase Phase, message string) string {
	if message == "" {
		return cmp.Or(string(phase), "waiting for the operator")
	}
	return string(phase) + ", " + message
}
