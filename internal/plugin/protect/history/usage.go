package history

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

type usageFlags struct {
	prefix, backup, since string
	depth                 int
	timeout               time.Duration
	format                cli.Output
}

func usageCommand(access *cli.Access) *cobra.Command {
	var flags usageFlags
	command := &cobra.Command{
		Use:   "usage CLUSTER",
		Short: "Show what fills the database",
		Long: "Show the keys, live bytes, history and writes per second of each prefix, like du. Kubernetes data is grouped by resource and namespace. " +
			"A temporary pod counts a snapshot of one member, so the figures are exact, and the command also works while the database is full.",
		Example:           "  kubectl etcd usage demo\n  kubectl etcd usage demo --prefix /registry/events/\n  kubectl etcd usage demo --since nightly",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: func(command *cobra.Command, args []string) error {
			if flags.depth < 1 {
				return fmt.Errorf("--depth is %d: it must be at least 1", flags.depth)
			}
			return cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
				return flags.run(ctx, k, cluster, out, command.ErrOrStderr())
			})(command, args)
		},
	}
	command.Flags().StringVar(&flags.prefix, "prefix", "", "Count only the keys with this prefix")
	command.Flags().IntVar(&flags.depth, "depth", 2, "Levels of prefixes to show")
	command.Flags().StringVar(&flags.backup, "backup", "", "EtcdBackup to count instead of the live database")
	command.Flags().StringVar(&flags.since, "since", "", "EtcdBackup since which to show the growth")
	command.Flags().DurationVar(&flags.timeout, "timeout", 15*time.Minute, "Maximum time to wait")
	flags.format.Flag(command, "all prefixes, with sizes in bytes")
	return command
}

func (f *usageFlags) run(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out, notes io.Writer) error {
	ctx, cancel := cli.WithTimeout(ctx, f.timeout)
	defer cancel()
	query := task.Query{Kind: task.MeasureUsage, Selector: task.Selector{Prefixes: []string{f.prefix}}.Unescaped(), Depth: f.depth}
	c := catalog.Live(cluster)
	source := catalog.OwnArchive(c, jobs.Agents{})
	for name, point := range map[*string]*task.Point{&f.backup: &query.From, &f.since: &query.To} {
		if *name == "" {
			continue
		}
		backup, err := completedBackup(ctx, k, *name)
		if err != nil {
			return err
		}
		if other := source.EtcdBackup; other.Name != catalog.OwnArchiveName && path.Dir(other.Status.Path) != path.Dir(backup.Status.Path) {
			return errors.New("--backup and --since must be backups of the same cluster")
		}
		source.EtcdBackup, point.Backup = backup, path.Base(backup.Status.Path)
	}
	if source.Spec.ClusterRef.Name != cluster.Name {
		source.Cluster = catalog.Live(nil)
	}
	agent := source.KeysAgent(c)
	switch {
	case f.backup != "":
		agent.Task.Members = nil
	case c.Lifecycle().Rests():
		return fmt.Errorf("%w. To count a backup, pass --backup", cli.ErrorLacks(cluster, "no running members"))
	case f.since != "":
		agent.Database.Set(max(agent.Database.Value(), catalog.DatabaseSize(c)))
	}
	result, err := RunQuery(ctx, k, agent, query)
	if result.PrintNotes(notes); err != nil {
		return err
	}
	if f.format != "" {
		return f.format.Print(out, result.usage)
	}
	return printUsage(out, result.usage, cli.IsTerminal(out))
}

func completedBackup(ctx context.Context, k *cli.Client, name string) (*v1alpha1.EtcdBackup, error) {
	backup := &v1alpha1.EtcdBackup{}
	if err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: cli.NameOf("etcdbackup", name)}, backup); err != nil {
		return nil, fmt.Errorf("%w; list backups with %s", err, kubectl.Namespace(k.Namespace).List(kubectl.Backups))
	}
	if backup.Status.CompletedAt == nil || backup.Status.Path == "" {
		return nil, fmt.Errorf("EtcdBackup %s/%s is not complete; choose another one", backup.Namespace, backup.Name)
	}
	return backup, nil
}
