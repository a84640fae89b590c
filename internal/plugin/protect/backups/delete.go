package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func deleteCommand(access *cli.Access) *cobra.Command {
	var d deletion
	var age string
	command := &cobra.Command{
		Use:   "delete (BACKUP... | DIRECTORY... | --older-than AGE [DIRECTORY...]) (--cluster NAME | --store FILE)",
		Short: "Delete backups, or all data of a deleted cluster, from a store",
		Long: "Permanently delete data from a store, together with the EtcdBackups that refer to it. BACKUP is a path that backups list prints, or the name " +
			"of an EtcdBackup. DIRECTORY is NAMESPACE/NAME/UID for all that one deleted cluster has left, or NAMESPACE/NAME for all clusters with that name.\n\n" +
			"Nothing is deleted if a cluster, a restore or a recovery needs a part of it, or if it is the data of another namespace. If the command is interrupted, run it again.",
		Example: "  kubectl etcd backups delete before-the-upgrade --cluster demo\n  kubectl etcd backups delete --older-than 90d --cluster demo\n" +
			"  kubectl etcd backups delete default/demo --store store.yaml --dry-run",
		Args:              cobra.ArbitraryArgs,
		ValidArgsFunction: cli.CompleteBackup(access),
		RunE: func(command *cobra.Command, args []string) (err error) {
			if err := d.parse(command, args, age); err != nil {
				return err
			}
			if d.k, err = access.Connect(); err != nil {
				return err
			}
			return d.run(command.Context(), command.OutOrStdout(), command.ErrOrStderr())
		},
	}
	d.from.AddFlags(command)
	d.confirmation.Flag(command)
	command.Flags().StringVar(&age, "older-than", "", "Delete only the backups that are older than this, such as 90d. Defaults to the directories of --cluster")
	command.Flags().BoolVar(&d.dryRun, "dry-run", false, "Check and list what would be deleted, and delete nothing")
	return cli.WithResult(command, "the backups with their EtcdBackups, and the clusters with their sizes")
}

// deletion is one run of backups delete.
type deletion struct {
	k            *cli.Client
	from         source.StoreFlags
	confirmation cli.Confirmation
	dryRun       bool
	// backups and directories are the arguments, and before is the time of --older-than.
	backups, directories []string
	before               time.Time
	// settings has the store, and the spec of the agents that access it.
	settings *v1alpha1.EtcdBackup
	// found is the listing, if the deletion needs one.
	found []task.Found
	// external has the directories in it that belong to the series of an external etcd.
	external map[task.Cluster]bool

	// targets and clusters are what is deleted.
	targets  []deletionTarget
	clusters []task.FoundCluster
	// notes describe what else the deletion means. breaksArchive reports that it takes a base backup from an archive that stays.
	notes         []string
	breaksArchive bool
}

func (d *deletion) parse(command *cobra.Command, args []string, age string) (err error) {
	for _, arg := range args {
		// A trailing slash makes no directory, so that an empty variable in a script does not select one.
		if parts := strings.Split(cli.NameOf("etcdbackup", arg), "/"); (len(parts) == 2 || len(parts) == 3) && path.Clean(arg) == arg && !slices.Contains(parts, "") {
			d.directories = append(d.directories, arg)
		} else {
			d.backups = append(d.backups, arg)
		}
	}
	byAge := command.Flags().Changed("older-than")
	switch {
	case len(d.backups) > 0 && (byAge || len(d.directories) > 0):
		return fmt.Errorf("%q is not NAMESPACE/NAME or NAMESPACE/NAME/UID: name backups without directories and --older-than", d.backups[0])
	case len(args) == 0 && (!byAge || d.from.Cluster == ""):
		return errors.New("name backups or directories, or pass --older-than with --cluster")
	case strings.Contains(age, "M"):
		return fmt.Errorf("--older-than %q is ambiguous: write months as days, such as 180d, and minutes with m", age)
	case byAge:
		d.before, err = source.ParseTime("older-than", age, time.Now())
	}
	return err
}

func (d *deletion) run(ctx context.Context, out, progress io.Writer) error {
	if err := d.check(ctx); err != nil {
		return err
	}
	d.noteExemptions()
	switch {
	case len(d.targets)+len(d.clusters) == 0:
		return d.report(ctx, out, "", "Nothing to delete\n")
	case d.dryRun:
		return d.report(ctx, out, "Would delete", "Dry run; nothing was deleted\n")
	}
	ask := d.confirmation.Ask
	if len(d.clusters) > 0 || d.breaksArchive || !d.before.IsZero() {
		ask = d.confirmation.Require
	}
	if err := ask(d.describe("Will permanently delete")); err != nil {
		return err
	}
	ctx, cancel := cli.WithTimeout(ctx, d.from.Timeout)
	defer cancel()
	var paths []string
	for _, target := range d.targets {
		paths = append(paths, target.path)
	}
	// A restore or a cluster may have started while the agent ran, or while the command waited for an answer.
	users, err := listStoreUsers(ctx, d.k, d.settings.Spec.Store)
	if err != nil {
		return err
	}
	if d.targets, err = users.targets(ctx, paths); err != nil {
		return err
	}
	if err := users.checkDirectories(d.found, d.clusters); err != nil {
		return err
	}
	if err := d.remove(ctx, progress); err != nil && len(d.clusters) > 0 {
		return fmt.Errorf("%w\nA part of the data may still be in the store: run the command again", err)
	} else if err != nil {
		return fmt.Errorf("%w\nThe operator does not retry this. These backups may still be in the store: %s",
			err, strings.Join(paths, " "))
	}
	return d.report(ctx, out, "Deleted", "")
}

func (d *deletion) report(ctx context.Context, out io.Writer, verb, end string) error {
	backups := []any{}
	for _, target := range d.targets {
		names := []string{}
		for _, object := range target.objects {
			names = append(names, object.Name)
		}
		backups = append(backups, map[string]any{"path": target.path, "etcdBackups": names})
	}
	cli.SetResult(ctx, map[string]any{
		"dryRun": d.dryRun, "backups": backups, "clusters": append([]task.FoundCluster{}, d.clusters...), "notes": append([]string{}, d.notes...),
	})
	_, err := fmt.Fprint(out, d.describe(verb), end)
	return err
}

// check selects what is deleted. An agent confirms that each named backup is one.
func (d *deletion) check(ctx context.Context) (err error) {
	ctx, cancel := cli.WithTimeout(ctx, d.from.Timeout)
	defer cancel()
	if d.settings, err = d.from.Backup(ctx, d.k, "delete"); err != nil {
		return err
	}
	users, err := listStoreUsers(ctx, d.k, d.settings.Spec.Store)
	if err != nil {
		return err
	}
	if len(d.backups) == 0 {
		return d.selectInDirectories(ctx, users)
	}
	if d.targets, err = users.targets(ctx, d.backups); err != nil {
		return err
	}
	for _, target := range d.targets {
		if owner, name := task.AtPath(target.path); task.IsBase(name) {
			d.breaksArchive = true
			d.notes = append(d.notes, fmt.Sprintf("Warning: %s is a base of the archive of %s. The changes from it to the next base can then no longer be restored, "+
				"and none at all without a base. To delete the archive too, pass that directory", name, owner.Path()))
		}
	}
	return d.runAgent(ctx, true, io.Discard)
}

// noteExemptions names the EtcdBackups that are deleted although the user has exempted them from retention.
func (d *deletion) noteExemptions() {
	for _, target := range d.targets {
		for _, object := range target.objects {
			if catalog.ExemptFromRetention(object) {
				const warning = "Warning: this includes etcdbackup/%s, which has the annotation %s"
				d.notes = append(d.notes, fmt.Sprintf(warning, object.Name, v1alpha1.AnnotationKeep))
			}
		}
	}
}

// remove deletes the EtcdBackups before the data, so that an interruption leaves none whose data is gone.
func (d *deletion) remove(ctx context.Context, progress io.Writer) error {
	var objects []*v1alpha1.EtcdBackup
	for _, target := range d.targets {
		objects = append(objects, target.objects...)
	}
	if err := deleteObjects(ctx, d.k, objects, progress); err != nil {
		return err
	}
	return d.runAgent(ctx, false, progress)
}

// pathsPerAgent keeps the Job of an agent below the size limit of Kubernetes objects.
const pathsPerAgent = 5000

func (d *deletion) runAgent(ctx context.Context, dryRun bool, progress io.Writer) error {
	if len(d.clusters) > 0 {
		return agentpod.Delete(ctx, d.k, d.settings, task.BackupDeletion{Clusters: d.clusters}, progress)
	}
	for targets := range slices.Chunk(d.targets, pathsPerAgent) {
		order := task.BackupDeletion{Paths: map[string]bool{}, DryRun: dryRun}
		for _, target := range targets {
			order.Paths[target.path] = dryRun && len(target.objects) == 0 // An EtcdBackup may have lost its data.
		}
		if err := agentpod.Delete(ctx, d.k, d.settings, order, progress); err != nil {
			return err
		}
	}
	return nil
}

func (d *deletion) describe(verb string) string {
	var text strings.Builder
	for _, target := range d.targets {
		text.WriteString(verb + " " + target.path)
		for _, object := range target.objects {
			text.WriteString(" and etcdbackup/" + object.Name)
		}
		text.WriteString("\n")
	}
	for _, c := range d.clusters {
		fmt.Fprintf(&text, "%s all of %s: %s, of which the archive has %s, in %s\n", verb, c.Path(), human.Size(c.Size), human.Size(c.ArchiveSize), cli.Count(int(c.Objects), "object"))
	}
	for _, note := range d.notes {
		text.WriteString(note + "\n")
	}
	return text.String()
}
