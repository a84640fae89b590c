package backups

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

// acknowledgeWithin is how long the operator may take to record a request.
const acknowledgeWithin = time.Minute

func drillCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	var backup string
	command := &cobra.Command{
		Use:   "drill CLUSTER",
		Short: "Test a restore in a temporary cluster, and measure the recovery time",
		Long: "Request one drill, by setting the annotation " + v1alpha1.AnnotationDrill + ". The operator restores the latest backup or archived change " +
			"into a temporary cluster with one member, and verifies the data. If a drill is already running, the new one starts after it. " +
			"With --wait, the command prints the recovery time (RTO), and fails if the drill fails.\n\n" +
			"With --backup, the operator restores that backup of the cluster instead. The result does not change the cluster's RTO or conditions. " +
			"Each EtcdBackup has the result of the last drill that read it in status.lastDrill.",
		Example:           "  kubectl etcd drill demo --wait\n  kubectl etcd drill demo --backup before-the-upgrade --wait -o json",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			drill := &v1alpha1.DrillStatus{Backup: cli.NameOf("etcdbackup", backup)}
			if err := checkDrill(ctx, k, cluster, drill.Backup); err != nil {
				return err
			}
			request, where := time.Now().UTC().Format(time.RFC3339Nano), "the condition "+v1alpha1.ConditionDrilled
			if drill.Backup != "" {
				request, where = request+" "+catalog.DrillChoice+drill.Backup, "status.lastDrill of etcdbackup/"+drill.Backup
			}
			err := k.ChangeCluster(ctx, cluster.Name, func(cluster *v1alpha1.EtcdCluster) error {
				metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationDrill, request)
				drill.Request = catalog.DrillRequest(cluster)
				return nil
			})
			if err != nil {
				return err
			}
			cli.SetResult(ctx, struct {
				Namespace string `json:"namespace"`
				Cluster   string `json:"cluster"`
				*v1alpha1.DrillStatus
			}{cluster.Namespace, cluster.Name, drill})
			fmt.Fprintf(out, "etcdcluster/%s drill requested; %s will have the result\n", cluster.Name, where)
			if !waits.Enabled {
				return nil
			}
			return awaitDrill(ctx, k, cluster.Name, drill, waits.Timeout, out)
		}),
	}
	waits.Flags(command)
	command.Flags().StringVar(&backup, "backup", "", "EtcdBackup to restore. Defaults to the latest data")
	if err := command.RegisterFlagCompletionFunc("backup", cli.CompleteBackup(access)); err != nil {
		panic(err) // It was defined above.
	}
	return cli.WithResult(command, "the request, or with --wait the result of the drill")
}

// checkDrill returns why a drill could not start without another action by the user.
func checkDrill(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, chosen string) error {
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
	if chosen != "" {
		if cause := catalog.ChoiceRefused(cluster, chosen, backups.Items); cause != "" {
			return refuse(cause + ". Run: " + kubectl.Namespace(cluster.Namespace).List(kubectl.Backups))
		}
		return nil
	}
	own := slices.DeleteFunc(backups.Items, func(b v1alpha1.EtcdBackup) bool {
		return b.Spec.ClusterRef.Name != cluster.Name && b.Name != catalog.Origin(cluster).Backup
	})
	if catalog.DrillBackup(cluster, own) == nil {
		return refuse("it has no complete EtcdBackup to restore. Run: " + kubectl.For(cluster).Backup())
	}
	return nil
}

// awaitDrill follows a requested drill, and updates it from the status. If another user requests the same kind of drill later, that one counts.
func awaitDrill(ctx context.Context, k *cli.Client, name string, drill *v1alpha1.DrillStatus, timeout time.Duration, out io.Writer) error {
	cluster, acknowledged := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}}, time.Now()
	chosen, own := drill.Backup, drill.Request
	return k.Follow(ctx, cluster, "etcdcluster/"+name, timeout, out, func() cli.Step {
		request, status := catalog.DrillRequest(cluster), ptr.Deref(cluster.Status.Backup, v1alpha1.BackupStatus{})
		recorded := status.Drill
		if chosen != "" {
			recorded = status.ChosenDrill
		}
		if catalog.ChosenBackup(cluster) == chosen {
			own = request
		}
		switch {
		case request == "":
			return cli.Step{Doing: "the annotation " + v1alpha1.AnnotationDrill + " was removed, which has canceled the request", Failed: true}
		case recorded != nil && recorded.Request == own:
			*drill = *recorded
			return stepOfDrill(cluster, drill, chosen != "")
		case status.DrillRequest == request && own != request:
			return cli.Step{Doing: "a request for another drill has replaced this one. Run the command again when that drill has ended", Failed: true}
		case status.DrillRequest == request:
			acknowledged = time.Now()
			return stepBeforeDrill(status)
		case time.Since(acknowledged) < acknowledgeWithin:
			return cli.Step{Doing: "waiting for the operator"}
		}
		return cli.Step{Failed: true, Doing: fmt.Sprintf(
			"the operator has not noticed the request within %s. Check that it is running", acknowledgeWithin)}
	})
}

func stepBeforeDrill(status v1alpha1.BackupStatus) cli.Step {
	running := func(drill *v1alpha1.DrillStatus) bool { return drill != nil && drill.Outcome == "Running" }
	switch {
	case status.DrillWaitsFor != "":
		return cli.Step{Doing: "the drill is waiting: " + status.DrillWaitsFor}
	case running(status.Drill) || running(status.ChosenDrill):
		return cli.Step{Doing: "waiting for the running drill to finish"}
	}
	return cli.Step{Doing: "starting the drill"}
}

func stepOfDrill(cluster *v1alpha1.EtcdCluster, drill *v1alpha1.DrillStatus, chosen bool) cli.Step {
	message := drill.Message
	if !chosen {
		message = cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionDrilled).Message
	}
	switch {
	case drill.Outcome == "Running" && drill.Backup == "":
		return cli.Step{Doing: "restoring the continuous archive into a temporary cluster"}
	case drill.Outcome == "Running":
		return cli.Step{Doing: "restoring EtcdBackup " + drill.Backup + " into a temporary cluster"}
	case drill.Outcome != "Succeeded":
		return cli.Step{Doing: "the drill has failed. " + message, Failed: true}
	case chosen:
		return cli.Step{Doing: message, Done: true}
	}
	took := ptr.Deref(cluster.Status.Backup.DrillTook, metav1.Duration{}).Round(time.Second)
	return cli.Step{Doing: fmt.Sprintf("%s. Restore time (RTO): %s", message, took), Done: true}
}
