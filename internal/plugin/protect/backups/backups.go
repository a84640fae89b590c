package backups

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func backupsCommand(access *cli.Access) *cobra.Command {
	group := &cobra.Command{
		Use: "backups", Short: "List, download, adopt and delete the backups in a store",
		Args: cli.OnlyCommands, RunE: func(command *cobra.Command, _ []string) error { return command.Help() },
	}
	group.AddCommand(cli.RunsAgents(listCommand)(access), cli.RunsAgents(downloadCommand)(access),
		adoptCommand(access), cli.RunsAgents(deleteCommand)(access))
	return group
}

func listCommand(access *cli.Access) *cobra.Command {
	var from source.StoreFlags
	var prefix string
	var format cli.Output
	command := &cobra.Command{
		Use:   "list (--cluster NAME | --store FILE)",
		Short: "List the backups and archives in a store",
		Long: "List the backups of all clusters in a store, newest first, the ranges that continuous archives cover, and the space that each cluster uses. A temporary pod in the namespace reads the store " +
			"with the store's Secrets. If its policy forbids listing everything, only this namespace is listed. Nothing in the store is changed.",
		Example: "  kubectl etcd backups list --cluster demo\n  kubectl etcd backups list --store store.yaml --prefix default/demo/",
		Args:    cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			ctx, cancel := cli.WithTimeout(command.Context(), from.Timeout)
			defer cancel()
			k, err := access.Connect()
			if err != nil {
				return err
			}
			began := time.Now()
			settings, err := from.Backup(ctx, k, "list")
			if err != nil {
				return err
			}
			found, err := agentpod.List(ctx, k, settings, task.Task{Name: prefix, ListSpecs: true})
			if err != nil {
				return err
			}
			markClusters(ctx, k, found)
			if err := markBackups(ctx, k, settings.Spec.Store, found); err != nil {
				return err
			}
			out := command.OutOrStdout()
			if format != "" {
				found = slices.DeleteFunc(found, func(f task.Found) bool { return f.Backup == nil && f.Archive == nil && f.Cluster == nil })
				return format.Print(out, withTotal(found))
			}
			listed := listing{found, settings.Spec.Store, from.Cluster, prefix, began}
			return cmp.Or(printFound(out, withTotal(found)), printUnmatched(ctx, k, out, listed), printObsolete(out, found))
		},
	}
	from.AddFlags(command)
	command.Flags().StringVar(&prefix, "prefix", "", "List only paths with this prefix, such as <namespace>/<cluster>/")
	format.Flag(command, "all details")
	return command
}

// The states of a cluster in a listing.
const (
	stateRunning   = "running"
	stateExternal  = "external"
	stateContinued = "continued"
	stateDismissed = "dismissed"
	stateDeleted   = "deleted"
	stateUnknown   = "unknown"
)

// markClusters sets the state of each cluster. One in a namespace that the user cannot read may still exist.
func markClusters(ctx context.Context, k *cli.Client, found []task.Found) {
	all, external := lineage.Clusters(found), externalDirectories(found)
	live, errs := map[string]*v1alpha1.EtcdCluster{}, map[string]error{}
	for _, f := range found {
		if f.Cluster == nil {
			continue
		}
		name := seriesOf(f.Cluster.Cluster)
		if live[name] == nil {
			live[name] = &v1alpha1.EtcdCluster{}
			errs[name] = k.Get(ctx, client.ObjectKey{Namespace: f.Cluster.Namespace, Name: f.Cluster.Name}, live[name])
		}
		switch {
		case errs[name] == nil && string(live[name].UID) == f.Cluster.UID:
			f.Cluster.State = stateRunning
		case external[f.Cluster.Cluster]:
			f.Cluster.State = stateExternal
		default:
			f.Cluster.State = stateOfEarlier(all, lineage.Find(all, f.Cluster.Cluster), errs[name])
		}
	}
}

// stateOfEarlier returns the state of a cluster that was not found in Kubernetes. err is the result of that request.
func stateOfEarlier(all []*lineage.Cluster, c *lineage.Cluster, err error) string {
	continues := func(other *lineage.Cluster) bool { return other.Name == c.Name && other.Continues(c) }
	switch {
	case slices.ContainsFunc(all, continues):
		return stateContinued
	case slices.ContainsFunc(all, func(other *lineage.Cluster) bool { return other.Dismisses(c) }):
		return stateDismissed
	case client.IgnoreNotFound(err) == nil:
		return stateDeleted
	}
	return stateUnknown
}

// markBackups adds the EtcdBackups of the namespace to the backups that they refer to, and drops the stored specs.
func markBackups(ctx context.Context, k *cli.Client, store *v1alpha1.BackupStore, found []task.Found) error {
	var all v1alpha1.EtcdBackupList
	if err := k.List(ctx, &all, client.InNamespace(k.Namespace)); err != nil {
		return err
	}
	listed := map[string]*task.FoundBackup{}
	for _, f := range found {
		if f.Backup != nil {
			listed[f.Backup.Path], f.Backup.Spec = f.Backup, nil
		}
	}
	for i := range all.Items {
		if object, b := &all.Items[i], listed[all.Items[i].Status.Path]; b != nil && jobs.SameStore(object.Status.Store, store) {
			b.EtcdBackups = append(b.EtcdBackups, object.Name)
			b.Verified = b.Verified || meta.IsStatusConditionTrue(object.Status.Conditions, v1alpha1.ConditionVerified)
		}
	}
	return nil
}

// withTotal appends the totals of all clusters, if there are any.
func withTotal(found []task.Found) []task.Found {
	var total task.Totals
	for _, f := range found {
		if c := f.Cluster; c != nil {
			total = task.Totals{Objects: total.Objects + c.Objects, Size: total.Size + c.Size, ArchiveSize: total.ArchiveSize + c.ArchiveSize}
		}
	}
	if total.Objects == 0 {
		return found
	}
	return append(found, task.Found{Total: &total})
}
