package backups

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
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
		Long: "List the backups of all clusters in a store, newest first, and the ranges that continuous archives cover. A temporary pod in the namespace reads the store " +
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
			found, store, err := list(ctx, k, &from, task.Task{Name: prefix, ListSpecs: format == ""})
			if err != nil {
				return err
			}
			if format != "" {
				return format.Print(command.OutOrStdout(), found)
			}
			known, err := knownAs(ctx, k, store)
			if err != nil {
				return err
			}
			if err := printFound(command.OutOrStdout(), found, known); err != nil {
				return err
			}
			if err := printUnmatched(ctx, k, command.OutOrStdout(), listing{found, store, from.Cluster, prefix, began}); err != nil {
				return err
			}
			var clusters v1alpha1.EtcdClusterList
			_ = k.List(ctx, &clusters, client.InNamespace(k.Namespace)) // The user may not be allowed to list them.
			return printObsolete(command.OutOrStdout(), found, clusters.Items)
		},
	}
	from.AddFlags(command)
	command.Flags().StringVar(&prefix, "prefix", "", "List only paths with this prefix, such as <namespace>/<cluster>/")
	format.Flag(command, "all details")
	return command
}

// list has an agent list a store, and is what that is.
func list(ctx context.Context, k *cli.Client, from *source.StoreFlags, wanted task.Task) ([]task.Found, *v1alpha1.BackupStore, error) {
	backup, err := from.Backup(ctx, k, "list")
	if err != nil {
		return nil, nil, err
	}
	found, err := agentpod.List(ctx, k, backup, wanted)
	return found, backup.Spec.Store, err
}

// knownAs are the EtcdBackups of the namespace that stand for what is in a store, in words, by their paths.
func knownAs(ctx context.Context, k *cli.Client, store *v1alpha1.BackupStore) (map[string]string, error) {
	var all v1alpha1.EtcdBackupList
	if err := k.List(ctx, &all, client.InNamespace(k.Namespace)); err != nil {
		return nil, err
	}
	known := map[string]string{}
	for i := range all.Items {
		if backup := &all.Items[i]; jobs.SameStore(backup.Status.Store, store) {
			known[backup.Status.Path] = strings.TrimPrefix(known[backup.Status.Path]+", "+describeKnown(backup), ", ")
		}
	}
	return known, nil
}

// printFound prints two tables, of which an empty one is left out.
func printFound(to io.Writer, all []task.Found, known map[string]string) error {
	out := tabwriter.NewWriter(to, 0, 0, 3, ' ', 0)
	var rows, archives, problems []string
	ended := func(found task.Found) time.Time {
		if found.Backup == nil {
			return time.Time{}
		}
		return found.Backup.Stored.Ended
	}
	for _, found := range slices.SortedStableFunc(slices.Values(all), func(a, b task.Found) int { return ended(b).Compare(ended(a)) }) {
		switch b, a := found.Backup, found.Archive; {
		case b != nil && b.Problem != "":
			problems = append(problems, fmt.Sprintf("%s cannot be used: %s", b.Path, b.Problem))
		case b != nil:
			rows = append(rows, fmt.Sprintf("%s\t%s\t%d\t%d\t%s\t%s\t%s", b.Path, human.Time(b.Stored.Ended), b.Stored.Revision, b.Stored.Keys,
				human.Size(b.Stored.StoredSize), cli.YesOrNo(len(b.Stored.Recipients) > 0), cmp.Or(known[b.Path], "-")))
		case a != nil:
			archives = append(archives, fmt.Sprintf("%s/%s/%s\t%d\t%d\t%s\t%s\t%d", a.Cluster.Namespace, a.Cluster.Name, a.Cluster.UID, a.First, a.Last,
				human.Time(a.From), human.Time(a.Until), a.Missing))
		}
	}
	table := func(title string, lines []string) {
		if len(lines) > 0 {
			fmt.Fprintln(out, title+"\n"+strings.Join(lines, "\n"))
		}
	}
	table("BACKUP\tCOMPLETED\tREVISION\tKEYS\tSTORED\tENCRYPTED\tKNOWN AS", rows)
	if len(rows) > 0 && len(archives) > 0 {
		fmt.Fprintln(out)
	}
	table("ARCHIVE\tFROM REVISION\tTO\tFROM\tUNTIL\tTHEN MISSING", archives)
	if len(rows)+len(archives)+len(problems) == 0 {
		fmt.Fprintln(out, "No backups found.")
	}
	if err := out.Flush(); err != nil {
		return err
	}
	for _, problem := range problems {
		if _, err := fmt.Fprintln(to, problem); err != nil {
			return err
		}
	}
	return nil
}

// describeKnown is what stands for a backup, and whether it was proven good.
func describeKnown(known *v1alpha1.EtcdBackup) string {
	if meta.IsStatusConditionTrue(known.Status.Conditions, v1alpha1.ConditionVerified) {
		return known.Name + " (verified)"
	}
	return known.Name
}
