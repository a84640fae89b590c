package backups

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func deleteCommand(access *cli.Access) *cobra.Command {
	var d deletion
	command := &cobra.Command{
		Use:   "delete BACKUP... (--cluster NAME | --store FILE)",
		Short: "Delete backups from a store",
		Long: "Permanently delete backups from a store, together with the EtcdBackups that refer to them. BACKUP is a path " +
			"that backups list prints, or the name of an EtcdBackup. Nothing is deleted if one of them is a directory, " +
			"the base of a live archive, in use by a restore, or the data of another namespace.",
		Example: "  kubectl etcd backups delete before-the-upgrade --cluster demo\n" +
			"  kubectl etcd backups delete default/demo/1b4e28ba-2fa1-11d2-883f-0016d3cca427/old-0d8f7a6b5c4d --store store.yaml --dry-run",
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: cli.CompleteBackup(access),
		RunE: func(command *cobra.Command, args []string) (err error) {
			if d.k, err = access.Connect(); err != nil {
				return err
			}
			return d.run(command.Context(), args, command.OutOrStdout())
		},
	}
	d.from.AddFlags(command)
	d.confirmation.Flag(command)
	command.Flags().BoolVar(&d.dryRun, "dry-run", false, "Check and list the backups, and delete nothing")
	return cli.WithResult(command, "the paths of the backups, and their EtcdBackups")
}

// deletion is one run of backups delete.
type deletion struct {
	k            *cli.Client
	from         source.StoreFlags
	confirmation cli.Confirmation
	dryRun       bool
	// settings has the store, and the spec of the agents that access it.
	settings *v1alpha1.EtcdBackup
}

func (d *deletion) run(ctx context.Context, args []string, out io.Writer) error {
	targets, err := d.check(ctx, args)
	if err != nil {
		return err
	}
	if d.dryRun {
		cli.SetResult(ctx, d.result(targets))
		_, err := fmt.Fprint(out, describeTargets("Would delete", targets), "Dry run; nothing was deleted\n")
		return err
	}
	if err := d.confirmation.Ask(describeTargets("Will permanently delete", targets)); err != nil {
		return err
	}
	ctx, cancel := cli.WithTimeout(ctx, d.from.Timeout)
	defer cancel()
	var paths []string
	for _, target := range targets {
		paths = append(paths, target.path)
	}
	// A restore may have started while the agent ran, or while the command waited for an answer.
	if targets, err = findTargets(ctx, d.k, d.settings.Spec.Store, paths); err != nil {
		return err
	}
	if err := d.remove(ctx, targets); err != nil {
		return fmt.Errorf("%w\nThese backups may still be in the store: %s", err, strings.Join(paths, " "))
	}
	cli.SetResult(ctx, d.result(targets))
	_, err = fmt.Fprint(out, describeTargets("Deleted", targets))
	return err
}

func (d *deletion) result(targets []deletionTarget) map[string]any {
	backups := []any{}
	for _, target := range targets {
		names := []string{}
		for _, object := range target.objects {
			names = append(names, object.Name)
		}
		backups = append(backups, map[string]any{"path": target.path, "etcdBackups": names})
	}
	return map[string]any{"dryRun": d.dryRun, "backups": backups}
}

// check resolves the arguments, and has an agent confirm that each is a backup.
func (d *deletion) check(ctx context.Context, args []string) (targets []deletionTarget, err error) {
	ctx, cancel := cli.WithTimeout(ctx, d.from.Timeout)
	defer cancel()
	if d.settings, err = d.from.Backup(ctx, d.k, "delete"); err != nil {
		return nil, err
	}
	if targets, err = findTargets(ctx, d.k, d.settings.Spec.Store, args); err != nil {
		return nil, err
	}
	return targets, d.runAgent(ctx, targets, true)
}

// remove deletes the EtcdBackups before the data, so that an interruption leaves none whose data is gone.
func (d *deletion) remove(ctx context.Context, targets []deletionTarget) error {
	var objects []*v1alpha1.EtcdBackup
	for _, target := range targets {
		objects = append(objects, target.objects...)
	}
	for _, object := range objects {
		if err := client.IgnoreNotFound(d.k.Delete(ctx, object, client.Preconditions{UID: &object.UID})); err != nil {
			return fmt.Errorf("deleting EtcdBackup %s: %w", object.Name, err)
		}
	}
	for _, object := range objects {
		if err := d.awaitGone(ctx, object); err != nil {
			return fmt.Errorf("waiting for the operator to release EtcdBackup %s: %w", object.Name, cli.OrCause(ctx, err))
		}
	}
	return d.runAgent(ctx, targets, false)
}

// awaitGone waits for the finalizer, which stops the backup's agents and waits for any restore that reads it.
func (d *deletion) awaitGone(ctx context.Context, object *v1alpha1.EtcdBackup) error {
	return wait.PollUntilContextCancel(ctx, cli.PollInterval, true, func(ctx context.Context) (bool, error) {
		live := &v1alpha1.EtcdBackup{}
		if err := d.k.Get(ctx, client.ObjectKeyFromObject(object), live); err != nil || live.UID != object.UID {
			return true, client.IgnoreNotFound(err)
		}
		if c := cli.Condition(live.Status.Conditions, v1alpha1.ConditionComplete); c.Reason == v1alpha1.ReasonDeletionFailed {
			return false, fmt.Errorf("%s: %s", c.Reason, c.Message)
		}
		return false, nil
	})
}

func (d *deletion) runAgent(ctx context.Context, targets []deletionTarget, dryRun bool) error {
	order := &task.BackupDeletion{Paths: map[string]bool{}, DryRun: dryRun}
	for _, target := range targets {
		// An EtcdBackup may have lost its data, and the operator deletes the data of some together with the object.
		order.Paths[target.path] = dryRun && len(target.objects) == 0
	}
	job, err := agentpod.Start(ctx, d.k, "etcd-delete-", d.settings, task.Task{Kind: task.DeleteNamed, Deletion: order})
	if err != nil {
		return err
	}
	defer d.k.DeleteJob(ctx, job)
	_, err = agentpod.Await(ctx, d.k, job)
	return err
}

func describeTargets(verb string, targets []deletionTarget) string {
	var text strings.Builder
	for _, target := range targets {
		text.WriteString(verb + " " + target.path)
		for _, object := range target.objects {
			text.WriteString(" and etcdbackup/" + object.Name)
		}
		text.WriteString("\n")
	}
	return text.String()
}
