package restore

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
)

func confirmCommand(access *cli.Access) *cobra.Command {
	return completionCommand(access, "confirm", "Keep the restored data and delete the previous data", v1alpha1.CompleteNow, v1alpha1.RestorePhaseCompleted)
}

func rollbackCommand(access *cli.Access) *cobra.Command {
	return completionCommand(access, "rollback", "Return to the previous data and discard the restored data", v1alpha1.CompleteByRollBack, v1alpha1.RestorePhaseRolledBack)
}

// completionCommand sets spec.completion of an EtcdRestore, which should then end in a phase.
func completionCommand(access *cli.Access, verb, short string, completion v1alpha1.RestoreCompletion, phase v1alpha1.RestorePhase) *cobra.Command {
	var wait, dryRun, skipSafety bool
	var timeout time.Duration
	command := &cobra.Command{
		Use: verb + " RESTORE", Short: short, Example: "  kubectl etcd restore " + verb + " undo --wait", Args: cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			k, err := access.Connect()
			if err != nil {
				return err
			}
			ctx, out, restore := command.Context(), command.OutOrStdout(), &v1alpha1.EtcdRestore{}
			if err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: cli.NameOf("etcdrestore", args[0])}, restore); err != nil {
				return fmt.Errorf("%w; list the restores with %s", err, kubectl.Namespace(k.Namespace).List(kubectl.Restores))
			}
			name, before := "etcdrestore/"+restore.Name, restore.DeepCopy()
			if err := checkRollback(restore, completion); err != nil {
				return err
			}
			// A restore of keys can still be undone after it has ended.
			if now := stepOfCompletion(restore, phase); now.Failed && (restore.Spec.Keys == nil || completion != v1alpha1.CompleteByRollBack) {
				return fmt.Errorf("%s has already ended: %s", name, now.Doing)
			}
			if dryRun && restore.Spec.Keys != nil {
				return previewRollback(ctx, k, restore, timeout, out)
			}
			if restore.Spec.Completion = completion; skipSafety {
				restore.Spec.SafetyBackup = v1alpha1.SafetySkip
			}
			if dryRun {
				err := k.Patch(ctx, restore, client.MergeFrom(before), client.DryRunAll)
				if err == nil {
					cli.SetResult(ctx, restore)
					fmt.Fprintf(out, "Dry run; a rollback would return the whole cluster to its data from before %s, and discard any writes since the restore\n", name)
				}
				return err
			}
			if err := k.Patch(ctx, restore, client.MergeFrom(before)); err != nil {
				return err
			}
			cli.SetResult(ctx, restore)
			fmt.Fprintf(out, "%s: set spec.completion to %s\n", name, completion)
			if !wait {
				return nil
			}
			err = k.Follow(ctx, restore, name, timeout, out, func() cli.Step {
				if restore.Spec.Keys != nil && restore.Status.ObservedGeneration < restore.Generation {
					return cli.Step{Doing: "waiting for the operator"}
				}
				return stepOfCompletion(restore, phase)
			})
			if err == nil {
				printKeyExamples(out, restore.Status.KeyRestore)
			}
			return err
		},
	}
	if completion == v1alpha1.CompleteByRollBack {
		command.Flags().BoolVar(&skipSafety, "skip-safety-backup", false, "Roll back even if the current data cannot be backed up")
		command.Flags().BoolVar(&dryRun, "dry-run", false, "List what the rollback would delete and what it would keep, and change nothing")
	}
	command.Flags().BoolVar(&wait, "wait", false, "Wait until the restore has ended")
	command.Flags().DurationVar(&timeout, "timeout", time.Hour, "Maximum time to wait")
	return cli.WithResult(command, "the EtcdRestore, or the changes in a dry run of keys or objects")
}

// checkRollback refuses a rollback that the operator would not start.
func checkRollback(restore *v1alpha1.EtcdRestore, completion v1alpha1.RestoreCompletion) error {
	if completion != v1alpha1.CompleteByRollBack || restore.Status.NoRollback == "" {
		return nil
	}
	return fmt.Errorf("etcdrestore/%s cannot be rolled back, because %s. To keep the restored data, %s",
		restore.Name, restore.Status.NoRollback, lifecycle.RestoreChoices(restore))
}

// stepOfCompletion describes a restore that should end in a phase.
func stepOfCompletion(restore *v1alpha1.EtcdRestore, wanted v1alpha1.RestorePhase) cli.Step {
	phase := restore.Status.Phase
	ended := phase.Finished()
	complete := cli.Condition(restore.Status.Conditions, v1alpha1.ConditionComplete)
	undoFailed := restore.Spec.Keys != nil && complete.Reason == v1alpha1.ReasonRestoreFailed
	refused := wanted == v1alpha1.RestorePhaseRolledBack && restore.Status.NoRollback != ""
	failed := (ended && phase != wanted) || undoFailed || refused
	return cli.Step{Doing: backups.DescribePhase(phase, complete.Message), Done: ended, Failed: failed}
}
