package restore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
)

// restoreFlags say what is restored, and how.
type restoreFlags struct {
	from, name   string
	target       source.Target
	keys         keyFlags
	survivor     bool
	member       string
	manual, wait bool
	skipSafety   bool
	confirmation cli.Confirmation
	timeout      time.Duration
}

func restoreCommand(access *cli.Access) *cobra.Command {
	var flags restoreFlags
	run := cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
		if flags.keys.given() {
			return restoreKeys(ctx, k, cluster, &flags, out)
		}
		return restore(ctx, k, cluster, &flags, out)
	})
	command := &cobra.Command{
		Use:   "restore CLUSTER [KIND/NAME...] --backup BACKUP | --at TIME | --revision REVISION | --latest | --survivor",
		Short: "Restore a backup or a point in time, or recover from quorum loss",
		Long: "Create an EtcdRestore. The operator takes a safety backup, stops the members and restores an EtcdBackup onto their volumes. The cluster is unavailable meanwhile. " +
			"Writes after the backup are discarded. With --manual, the previous data is kept until you run restore confirm or restore rollback.\n\n" +
			"With a continuous archive, you can restore a point in time, a revision or the last change instead. --backup then only selects the archive, and defaults to the cluster's own.\n\n" +
			"With --prefix or --key, only those keys are restored, and the cluster stays available. By default, only missing keys are written.\n\n" +
			"With KIND/NAME, each named Kubernetes object gets its earlier content back, by default from before its last change, unless that was a restore. " +
			"A namespace does not include the objects in it. Write KIND/NAMESPACE/NAME for an object outside of --in. The cluster stays available.\n\n" +
			"With --survivor, a cluster that has lost its quorum recovers from the member with the most recent WAL. Writes that only the other members had are lost.",
		Example: "  kubectl etcd restore demo --backup before-the-upgrade --manual --wait\n" +
			"  kubectl etcd restore demo --at 2026-03-01T10:15:30Z --manual --wait\n" +
			"  kubectl etcd restore demo --prefix /app/ --at '10m ago' --wait\n" +
			"  kubectl etcd restore demo configmap/settings deployment/web --in shop --wait\n" +
			"  kubectl etcd restore demo --survivor --manual --wait",
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		PreRunE: func(command *cobra.Command, args []string) error {
			if err := flags.keys.parseObject(command, args[1:]); err != nil {
				return err
			}
			if flags.keys.spec.Object == nil && flags.keys.spec.Deleted == nil {
				command.MarkFlagsOneRequired("backup", "at", "revision", "latest", "survivor")
			}
			return errors.Join(flags.keys.check(), flags.target.Parse(command))
		},
		RunE: func(command *cobra.Command, args []string) error { return run(command, args[:1]) },
	}
	command.Flags().StringVar(&flags.from, "backup", "", "EtcdBackup to restore")
	flags.target.AddFlags(command)
	command.Flags().BoolVar(&flags.survivor, "survivor", false, "Recover from quorum loss with the data of a surviving member")
	command.Flags().StringVar(&flags.member, "member", "", "Surviving member to recover from. Defaults to the one with the most recent WAL")
	command.Flags().StringVar(&flags.name, "name", "", "Name of the EtcdRestore. Defaults to the cluster's name with a random suffix")
	command.Flags().BoolVar(&flags.manual, "manual", false, "Keep the previous data until you confirm or roll back the restore")
	command.Flags().BoolVar(&flags.skipSafety, "skip-safety-backup", false, "Do not back up the current data first. Required to restore a backup without a quorum")
	command.Flags().BoolVar(&flags.wait, "wait", false, "Wait until the data is restored")
	command.Flags().DurationVar(&flags.timeout, "timeout", time.Hour, "Maximum time to wait")
	flags.keys.flags(command)
	flags.confirmation.Flag(command)
	command.MarkFlagsMutuallyExclusive("at", "revision", "latest", "survivor")
	command.MarkFlagsMutuallyExclusive("backup", "survivor")
	command.MarkFlagsMutuallyExclusive("backup", "member")
	command.MarkFlagsMutuallyExclusive("skip-safety-backup", "survivor")
	command.MarkFlagsMutuallyExclusive("at", "revision", "latest", "member")
	if err := command.RegisterFlagCompletionFunc("backup", cli.CompleteBackup(access)); err != nil {
		panic(err) // It was defined above.
	}
	command.AddCommand(confirmCommand(access), rollbackCommand(access))
	return cli.WithResult(command, "the EtcdRestore, or the changes in a dry run of keys or objects")
}

func restore(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, flags *restoreFlags, out io.Writer) error {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: backups.NewObjectMeta(cluster, flags.name)}
	restore.Spec.ClusterRef.Name = cluster.Name
	if !flags.survivor && flags.from == "" && !flags.target.Given() { // As with --latest=false.
		return errors.New("specify what to restore with --backup, --at, --revision, --latest or --survivor")
	}
	available := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionAvailable).Status == metav1.ConditionTrue
	if flags.target.Latest && flags.from == "" && available && len(lifecycle.Of(cluster).Recovery().Earlier) > 0 {
		return errors.New("--latest would only restore the data that the cluster already has. " +
			cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionDataContinued).Message)
	}
	if flags.skipSafety {
		restore.Spec.SafetyBackup = v1alpha1.SafetySkip
	} else if !flags.survivor && cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionAvailable).Reason == v1alpha1.ReasonQuorumLost {
		// The EtcdRestore would wait for its safety backup, and replace the data once people have brought the members back.
		return fmt.Errorf("EtcdCluster %s/%s has no quorum, so no safety backup can be taken; see %s for recovery options",
			cluster.Namespace, cluster.Name, kubectl.For(cluster).Status())
	}
	source := "the data of a surviving member"
	if flags.survivor {
		restore.Spec.Survivor = &v1alpha1.SurvivorSource{Member: cli.MemberNamed(cluster, flags.member)}
	} else if backup, err := backupToRestore(ctx, k, cluster, cli.NameOf("etcdbackup", flags.from)); err != nil {
		return err
	} else {
		if backup.Name != catalog.OwnArchiveName {
			restore.Spec.BackupRef.Name = backup.Name
		}
		flags.target.Set(&restore.Spec)
		if source = flags.target.Describe(backup); flags.target.Given() {
			if err := checkArchive(ctx, k, cluster, backup, &flags.target, out); err != nil {
				return err
			}
		}
	}
	if flags.manual {
		restore.Spec.Completion = v1alpha1.CompleteManually
	}
	return createRestore(ctx, k, restore, PreviewRestore(cluster, restore, source), flags, out)
}

func createRestore(ctx context.Context, k *cli.Client, restore *v1alpha1.EtcdRestore, preview string, flags *restoreFlags, out io.Writer) error {
	if flags.keys.spec.DryRun {
		fmt.Fprint(out, "Dry run; nothing is changed. ", preview)
		err := k.Create(ctx, restore, client.DryRunAll)
		if err == nil {
			cli.SetResult(ctx, restore)
		}
		return err
	}
	if err := flags.confirmation.Ask(preview); err != nil {
		return err
	}
	if err := CreateApproved(ctx, k, restore); err != nil {
		return err
	}
	fmt.Fprintf(out, "etcdrestore/%s created\n", restore.Name)
	var err error
	if flags.wait {
		err = k.Follow(ctx, restore, "etcdrestore/"+restore.Name, flags.timeout, out, func() cli.Step { return StepOfRestore(restore) })
	}
	if err == nil && flags.manual && restore.Status.NoRollback != "" {
		fmt.Fprintf(out, "Check the data, then %s\n", lifecycle.RestoreChoices(restore))
	} else if err == nil && flags.manual {
		namespace := kubectl.Namespace(restore.Namespace)
		fmt.Fprintf(out, "Check the data, then keep it or return to the previous data:\n  %s\n  %s\n",
			namespace.ConfirmRestore(restore.Name), namespace.RollBackRestore(restore.Name))
	}
	return err
}

// CreateApproved creates an EtcdRestore and approves it, because a command is never an accidental repetition.
func CreateApproved(ctx context.Context, k *cli.Client, restore *v1alpha1.EtcdRestore) error {
	// An API server with an older CRD must not drop a field, such as spec.keys.
	if err := k.Create(ctx, restore, client.FieldValidation("Strict")); err != nil {
		return err
	}
	cli.SetResult(ctx, restore)
	created := restore.DeepCopy()
	restore.Spec.ApprovedUID = string(restore.UID)
	if err := k.Patch(ctx, restore, client.MergeFrom(created)); err != nil {
		fmt.Fprintf(k.Notes, "Warning: could not approve etcdrestore/%s, so it waits if it looks like a repetition: %v\n", restore.Name, err)
	}
	return nil
}

// backupToRestore reads a backup; if none is named, the newest by which the archive is found. It refuses one that does not exist.
func backupToRestore(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, name string) (*v1alpha1.EtcdBackup, error) {
	if name == "" {
		var made v1alpha1.EtcdBackupList
		if err := k.List(ctx, &made, client.InNamespace(cluster.Namespace)); err != nil {
			return nil, err
		}
		if newest := catalog.BesideArchive(cluster, made.Items); newest != nil {
			return newest, nil
		}
		if cluster.Spec.Backup == nil {
			return nil, fmt.Errorf("EtcdCluster %s/%s has no spec.backup to locate its archive: pass an EtcdBackup from the same store with --backup", cluster.Namespace, cluster.Name)
		}
		return catalog.OwnArchive(catalog.Live(cluster), jobs.Agents{}).EtcdBackup, nil
	}
	backup := &v1alpha1.EtcdBackup{}
	err := k.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, backup)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("EtcdBackup %s/%s in --backup does not exist: list backups with %s, or see %s",
			cluster.Namespace, name, kubectl.Namespace(cluster.Namespace).List(kubectl.Backups), kubectl.Help("backups adopt"))
	}
	return backup, err
}

// StepOfRestore says how far a restore is. One that waits for a person is over, too: well if the data was compared, else badly.
func StepOfRestore(restore *v1alpha1.EtcdRestore) cli.Step {
	phase := restore.Status.Phase
	said := cli.Condition(restore.Status.Conditions, v1alpha1.ConditionComplete)
	return cli.Step{
		Doing:  backups.DescribePhase(phase, said.Message),
		Done:   phase == v1alpha1.RestorePhaseCompleted || phase == v1alpha1.RestorePhaseRestored && restore.Spec.Completion == v1alpha1.CompleteManually,
		Failed: phase == v1alpha1.RestorePhaseFailed || phase == v1alpha1.RestorePhaseRolledBack || said.Reason == v1alpha1.ReasonRestoreFailed,
	}
}
