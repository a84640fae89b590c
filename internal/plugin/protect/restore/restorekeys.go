package restore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// keyFlags select the keys of an online restore.
type keyFlags struct {
	spec                   v1alpha1.KeyRestoreSpec
	overwrite, deleteNewer bool
	where                  history.ObjectFlags
}

func (f *keyFlags) flags(command *cobra.Command) {
	flags := command.Flags()
	flags.StringArrayVar(&f.spec.Prefixes, "prefix", nil, "Restore only the keys with this prefix, while the cluster stays available. Can be repeated")
	flags.StringArrayVar(&f.spec.Names, "key", nil, "Restore only this key, while the cluster stays available. Can be repeated")
	flags.BoolVar(&f.overwrite, "overwrite", false, "With --prefix or --key: also overwrite keys that have another value")
	flags.BoolVar(&f.deleteNewer, "delete-newer", false, "With --prefix or --key: like --overwrite, and also delete keys that were created later")
	flags.StringVar((*string)(&f.spec.Leases), "leases", "", "With --prefix or --key: Skip (default), Reattach or Detach keys with leases")
	flags.BoolVar(&f.spec.DryRun, "dry-run", false, "Show what would change, and change nothing")
	f.where.AddFlags(command)
	for _, selects := range []string{"prefix", "key"} {
		for _, other := range []string{"latest", "survivor", "member", "manual", "skip-safety-backup"} {
			command.MarkFlagsMutuallyExclusive(selects, other)
		}
	}
}

func (f *keyFlags) given() bool {
	return len(f.spec.Prefixes)+len(f.spec.Names) > 0 || f.spec.Object != nil || f.spec.Deleted != nil
}

// parseObject selects the Kubernetes objects in the arguments after the cluster, or in --key if a flag says where it is.
func (f *keyFlags) parseObject(command *cobra.Command, names []string) error {
	if len(names) == 0 && len(f.spec.Names) == 1 && f.where.Given() {
		names, f.spec.Names = f.spec.Names, nil
	}
	if i := slices.IndexFunc(f.spec.Names, history.LooksLikeObject); i >= 0 {
		fmt.Fprintf(command.ErrOrStderr(), "Warning: --key selects the etcd key %[1]s. For the Kubernetes object, replace --key %[1]s with %[1]s --in NAMESPACE\n",
			printable.Line([]byte(f.spec.Names[i])))
	}
	if len(names) == 0 && f.where.Given() {
		return errors.New("--in and --etcd-prefix require a Kubernetes object: write KIND/NAME after the cluster, or omit them to use --key or --prefix")
	} else if len(names) == 0 {
		return nil
	}
	objects, err := f.where.ParseList(names)
	if err != nil {
		return err
	}
	for _, flag := range []string{"latest", "survivor", "member", "manual", "skip-safety-backup", "delete-newer", "leases"} {
		if command.Flags().Changed(flag) {
			return fmt.Errorf("--%s does not apply to a Kubernetes object", flag)
		}
	}
	if f.given() {
		return errors.New("restore either a Kubernetes object, or --key and --prefix")
	}
	if f.overwrite = true; len(objects) == 1 {
		f.spec.Object, objects[0].EtcdPrefix = &objects[0], f.where.Prefix
	} else {
		f.spec.Deleted = &v1alpha1.DeletedObjects{Objects: objects, Namespace: f.where.Namespace, EtcdPrefix: f.where.Prefix}
	}
	return nil
}

// check refuses options without keys: the whole cluster would be restored instead.
func (f *keyFlags) check() error {
	switch leases := f.spec.Leases; {
	case !f.given() && (f.overwrite || f.deleteNewer || leases != ""):
		return errors.New("--overwrite, --delete-newer and --leases require --prefix or --key, or KIND/NAME")
	case leases != "" && leases != v1alpha1.LeasesSkip && leases != v1alpha1.LeasesReattach && leases != v1alpha1.LeasesDetach:
		return fmt.Errorf("--leases is %q: use Skip, Reattach or Detach", leases)
	}
	return nil
}

func restoreKeys(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, flags *restoreFlags, out io.Writer) error {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: backups.NewObjectMeta(cluster, flags.name)}
	restore.Spec.ClusterRef.Name, restore.Spec.Keys = cluster.Name, &flags.keys.spec
	flags.target.Set(&restore.Spec)
	// The API server would replace bytes that are not UTF-8.
	selector := task.Selector{Keys: flags.keys.spec.Names, Prefixes: flags.keys.spec.Prefixes}.Unescaped().Escaped()
	restore.Spec.Keys.Names, restore.Spec.Keys.Prefixes = selector.Keys, selector.Prefixes
	if flags.keys.deleteNewer {
		restore.Spec.Keys.Mode = v1alpha1.RestoreExact
	} else if flags.keys.overwrite {
		restore.Spec.Keys.Mode = v1alpha1.RestoreOverwrite
	}
	restore.Spec.Keys.BackupRef.Name = cli.NameOf("etcdbackup", flags.from)
	source, err := keySource(ctx, k, cluster, restore)
	if err != nil {
		return err
	}
	if restore.Spec.Keys.DryRun {
		changes, err := previewKeys(ctx, k, source.KeyRestoreAgent(restore, catalog.Live(cluster)), task.Preview, flags.timeout, out)
		has := func(kind task.ChangeKind) bool {
			return slices.ContainsFunc(changes, func(c task.Change) bool { return c.Kind == kind })
		}
		printSkipAdvice(out, restore, has(task.Conflict), has(task.Leased))
		return err
	}
	if err := CreateApproved(ctx, k, restore); err != nil {
		return err
	}
	fmt.Fprintf(out, "etcdrestore/%s created\n", restore.Name)
	if flags.wait {
		if err := k.Follow(ctx, restore, "etcdrestore/"+restore.Name, flags.timeout, out, func() cli.Step { return StepOfRestore(restore) }); err != nil {
			return err
		}
		printKeyExamples(out, restore.Status.KeyRestore)
		if done := restore.Status.KeyRestore; done != nil {
			if !task.KeyOutcome(*done).Matched() {
				fmt.Fprintln(out, "Warning: "+task.NoMatch)
				return nil
			}
			printSkipAdvice(out, restore, done.Conflicts > 0, done.Leased > 0)
			if done.Created+done.Overwritten+done.Deleted == 0 {
				return nil
			}
		}
	}
	fmt.Fprintf(out, "To undo: %s\n", kubectl.Namespace(restore.Namespace).RollBackRestore(restore.Name))
	return nil
}

// keySource returns the backup or the archive that a restore of keys reads. Its store also has the undo record.
func keySource(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, restore *v1alpha1.EtcdRestore) (source catalog.Backup, err error) {
	source = catalog.OwnArchive(catalog.Live(cluster), jobs.Agents{})
	if name := restore.Spec.Keys.BackupRef.Name; name != "" {
		if source.EtcdBackup, err = backupToRestore(ctx, k, cluster, name); err == nil && source.Spec.ClusterRef.Name != cluster.Name {
			source.Cluster = catalog.Live(nil)
		}
	} else if cluster.Spec.Backup == nil {
		err = fmt.Errorf("EtcdCluster %s/%s has no store for the undo record: set spec.backup.store", cluster.Namespace, cluster.Name)
	}
	return source, err
}

// previewRollback lists what the rollback of a restore of keys would do.
func previewRollback(ctx context.Context, k *cli.Client, restore *v1alpha1.EtcdRestore, timeout time.Duration, out io.Writer) error {
	cluster, err := k.GetCluster(ctx, restore.Spec.ClusterRef.Name)
	if err != nil {
		return err
	}
	source, err := keySource(ctx, k, cluster, restore)
	if err != nil {
		return err
	}
	_, err = previewKeys(ctx, k, source.KeyRollbackAgent(restore, catalog.Live(cluster)), task.PreviewRollback, timeout, out)
	return err
}

// previewKeys lists every key, which the status of a dry run has no space for.
func previewKeys(ctx context.Context, k *cli.Client, agent jobs.Agent, kind task.QueryKind, timeout time.Duration, out io.Writer) ([]task.Change, error) {
	agent.Keys = 0 // The estimate could keep the pod from starting. The user can set --requests.
	ctx, cancel := cli.WithTimeout(ctx, timeout)
	defer cancel()
	query, operation := task.Query{Kind: kind}, "restore"
	if kind == task.PreviewRollback {
		operation = "rollback"
	}
	result, err := history.RunQuery(ctx, k, agent, query)
	if err != nil {
		return nil, err
	}
	result.Notes = append(result.Notes, "Dry run; a "+operation+" would do the following. It skips the keys marked conflict or leased")
	cli.SetResult(ctx, result.Document(query))
	result.PrintNotes(out)
	return result.Changes, result.Print(out, query)
}

// printSkipAdvice names the flags that restore the skipped keys. They do not apply to Kubernetes objects, which have warnings instead.
func printSkipAdvice(out io.Writer, restore *v1alpha1.EtcdRestore, conflicts, leased bool) {
	keys := restore.Spec.Keys
	if len(keys.Names)+len(keys.Prefixes) == 0 {
		return
	}
	repeat := "repeat the command with"
	if restore.GenerateName == "" && !keys.DryRun {
		repeat += " another --name and"
	}
	if conflicts && (keys.Mode == v1alpha1.RestoreOverwrite || keys.Mode == v1alpha1.RestoreExact) {
		fmt.Fprintf(out, "A client wrote the conflicting keys during the restore. To overwrite them, stop it and %s the same flags\n", repeat)
	} else if conflicts {
		fmt.Fprintf(out, "To overwrite the keys that have another value, %s --overwrite\n", repeat)
	}
	if leased && keys.Leases == v1alpha1.LeasesReattach {
		fmt.Fprintf(out, "To restore the keys whose lease has expired, %s --leases Detach\n", repeat)
	} else if leased {
		fmt.Fprintf(out, "To restore the keys that have a lease, %s --leases Reattach or --leases Detach\n", repeat)
	}
}

func printKeyExamples(out io.Writer, done *v1alpha1.KeyRestoreStatus) {
	if done == nil {
		return
	}
	for _, example := range done.Examples {
		fmt.Fprintln(out, "  "+printable.Line([]byte(example)))
	}
	// An example that was cut after its prefix stands for any number of keys.
	cut := slices.ContainsFunc(done.Examples, func(example string) bool { return strings.HasSuffix(example, "…") })
	if more := done.Created + done.Overwritten + done.Deleted + done.Conflicts + done.Leased - int64(len(done.Examples)); more > 0 && !cut {
		fmt.Fprintf(out, "  and %d more\n", more)
	}
	if done.Conflicts+done.Leased > 0 {
		fmt.Fprintln(out, "To list the skipped keys, repeat the command with --dry-run")
	}
	for _, warning := range done.Warnings {
		fmt.Fprintln(out, "Warning: "+printable.Line([]byte(warning)))
	}
}
