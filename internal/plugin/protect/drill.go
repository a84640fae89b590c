package protect

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// acknowledgeWithin is how long the operator may take to record a request. An older one never does.
const acknowledgeWithin = time.Minute

func drillCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	command := &cobra.Command{
		Use:   "drill CLUSTER",
		Short: "Test a restore in a temporary cluster, and measure the recovery time",
		Long: "Request one drill, by setting the annotation " + v1alpha1.AnnotationDrill + ". The operator restores the latest backup or archived change " +
			"into a temporary cluster with one member, and verifies the data. If a drill is already running, the new one starts after it. " +
			"With --wait, the command prints the recovery time (RTO), and fails if the drill fails.",
		Example:           "  kubectl etcd drill demo --wait",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if err := checkDrill(ctx, k, cluster); err != nil {
				return err
			}
			requested := time.Now()
			err := k.ChangeCluster(ctx, cluster.Name, func(cluster *v1alpha1.EtcdCluster) error {
				metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationDrill, requested.UTC().Format(time.RFC3339Nano))
				return nil
			})
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "etcdcluster/%s drill requested; the condition %s will have the result\n", cluster.Name, v1alpha1.ConditionDrilled)
			if !waits.Enabled {
				return nil
			}
			return awaitDrill(ctx, k, cluster.Name, waits.Timeout, out)
		}),
	}
	waits.Flags(command)
	return command
}

// checkDrill returns why a drill could not start without another action by the user.
func checkDrill(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster) error {
	refuse := func(cause string) error {
		return fmt.Errorf("cannot run a drill of EtcdCluster %s/%s: %s", cluster.Namespace, cluster.Name, cause)
	}
	switch lacks := catalog.DrillRequirement(cluster); {
	case lacks != "":
		return refuse("it requires " + lacks)
	case ptr.Deref(cluster.Spec.Size, 1) == 0:
		return cli.ErrorHibernated(cluster, "no drill can run")
	case cluster.Spec.Paused:
		return refuse("spec.paused is true; set it to false")
	}
	var backups v1alpha1.EtcdBackupList
	if err := k.List(ctx, &backups, client.InNamespace(k.Namespace)); err != nil {
		return err
	}
	own := slices.DeleteFunc(backups.Items, func(b v1alpha1.EtcdBackup) bool {
		return b.Spec.ClusterRef.Name != cluster.Name && b.Name != catalog.Origin(cluster).Backup
	})
	if catalog.DrillBackup(cluster, own) == nil {
		return refuse("it has no complete EtcdBackup to restore. Run: " + kubectl.For(cluster).Backup())
	}
	return nil
}

// awaitDrill follows the drill of the cluster's latest request. Another user's later request is fulfilled by the same drill or the next one.
func awaitDrill(ctx context.Context, k *cli.Client, name string, timeout time.Duration, out io.Writer) error {
	cluster, acknowledged := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}}, time.Now()
	return k.Follow(ctx, cluster, "etcdcluster/"+name, timeout, out, func() cli.Step {
		request, status := cluster.Annotations[v1alpha1.AnnotationDrill], ptr.Deref(cluster.Status.Backup, v1alpha1.BackupStatus{})
		switch {
		case request == "":
			return cli.Step{Doing: "the annotation " + v1alpha1.AnnotationDrill + " was removed, which has canceled the request", Failed: true}
		case status.DrillRequest == request:
			acknowledged = time.Now()
			return stepOfDrill(cluster, status)
		case time.Since(acknowledged) < acknowledgeWithin:
			return cli.Step{Doing: "waiting for the operator"}
		}
		return cli.Step{Failed: true, Doing: fmt.Sprintf(
			"the operator has not noticed the request within %s. Check that it is running", acknowledgeWithin)}
	})
}

func stepOfDrill(cluster *v1alpha1.EtcdCluster, status v1alpha1.BackupStatus) cli.Step {
	drill, result := ptr.Deref(status.Drill, v1alpha1.DrillStatus{}), cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionDrilled)
	running := drill.Outcome == "Running"
	switch {
	case drill.Request != status.DrillRequest && status.DrillWaitsFor != "":
		return cli.Step{Doing: "the drill is waiting: " + status.DrillWaitsFor}
	case drill.Request != status.DrillRequest && running:
		return cli.Step{Doing: "waiting for the running drill to finish"}
	case drill.Request != status.DrillRequest:
		return cli.Step{Doing: "starting the drill"}
	case running:
		return cli.Step{Doing: "restoring EtcdBackup " + drill.Backup + " into a temporary cluster"}
	case result.Status != metav1.ConditionTrue:
		return cli.Step{Doing: "the drill has failed. " + result.Message, Failed: true}
	}
	took := ptr.Deref(status.DrillTook, metav1.Duration{}).Round(time.Second)
	return cli.Step{Doing: fmt.Sprintf("%s. Restore time (RTO): %s", result.Message, took), Done: true}
}
