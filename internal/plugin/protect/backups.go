package protect

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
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

// defaultRegion is what the API server gives a store without a region. It never sees the one in a file.
const defaultRegion = "us-east-1"

// storeFlags say in which store backups are.
type storeFlags struct {
	cluster, file, account string
	pullSecrets            []string
	timeout                time.Duration
}

func (p *storeFlags) flags(command *cobra.Command) {
	command.Flags().StringVar(&p.cluster, "cluster", "", "Use the store in spec.backup of this EtcdCluster")
	p.fileFlags(command)
	command.MarkFlagsOneRequired("cluster", "store")
	command.MarkFlagsMutuallyExclusive("cluster", "store")
}

func (p *storeFlags) fileFlags(command *cobra.Command) {
	flags := command.Flags()
	flags.StringVar(&p.file, "store", "", "YAML file with the store, in the format of spec.backup.store. Its Secrets must be in the namespace")
	flags.StringVar(&p.account, "service-account", "", "ServiceAccount that the pod uses to authenticate to the store")
	flags.StringSliceVar(&p.pullSecrets, "pull-secret", nil, "Image pull Secret for the pod, in addition to the cluster's")
	flags.DurationVar(&p.timeout, "timeout", 10*time.Minute, "Maximum time to wait")
}

// backup is an EtcdBackup in that place, with the settings of the cluster.
func (p *storeFlags) backup(ctx context.Context, k *cli.Client, name string) (*v1alpha1.EtcdBackup, error) {
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}}
	if p.file != "" {
		var err error
		if backup.Spec.Store, err = readStore(p.file); err != nil {
			return nil, err
		}
		if *backup.Spec.Store == (v1alpha1.BackupStore{}) {
			return nil, fmt.Errorf("%s contains no store: use the format of an EtcdCluster's spec.backup.store, such as s3: {bucket: etcd-backups, region: eu-central-1}", p.file)
		}
		if s3 := backup.Spec.Store.S3; s3 != nil && s3.Region == "" {
			s3.Region = defaultRegion
		}
		backup.Spec.Agent = p.agent(v1alpha1.AgentSpec{})
		return backup, nil
	}
	cluster, err := k.GetCluster(ctx, p.cluster)
	if err != nil {
		return nil, err
	}
	p.cluster = cluster.Name
	if cluster.Spec.Backup == nil {
		return nil, fmt.Errorf("EtcdCluster %s/%s has no spec.backup: specify the store with --store", k.Namespace, p.cluster)
	}
	backup.Spec.Store, backup.Spec.Encryption = &cluster.Spec.Backup.Store, cluster.Spec.Backup.Encryption
	backup.Spec.Agent = p.agent(catalog.Backup{EtcdBackup: backup, Cluster: catalog.Live(cluster)}.AgentSpec())
	return backup, nil
}

// agent is how pods run that reach the store: as the cluster says, and the flags.
func (p *storeFlags) agent(spec v1alpha1.AgentSpec) *v1alpha1.AgentSpec {
	spec.ServiceAccountName = cmp.Or(p.account, spec.ServiceAccountName)
	for _, secret := range p.pullSecrets {
		spec.ImagePullSecrets = append(spec.ImagePullSecrets, v1alpha1.SecretName{Name: secret})
	}
	return &spec
}

func listCommand(access *cli.Access) *cobra.Command {
	var from storeFlags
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
			ctx, cancel := cli.WithTimeout(command.Context(), from.timeout)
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
			if err := printUnmatched(ctx, k, command.OutOrStdout(), listing{found, store, from.cluster, prefix, began}); err != nil {
				return err
			}
			var clusters v1alpha1.EtcdClusterList
			_ = k.List(ctx, &clusters, client.InNamespace(k.Namespace)) // The user may not be allowed to list them.
			return printObsolete(command.OutOrStdout(), found, clusters.Items)
		},
	}
	from.flags(command)
	command.Flags().StringVar(&prefix, "prefix", "", "List only paths with this prefix, such as <namespace>/<cluster>/")
	format.Flag(command, "all details")
	return command
}

// list has an agent list a store, and is what that is.
func list(ctx context.Context, k *cli.Client, from *storeFlags, wanted task.Task) ([]task.Found, *v1alpha1.BackupStore, error) {
	backup, err := from.backup(ctx, k, "list")
	if err != nil {
		return nil, nil, err
	}
	found, err := runAgent(ctx, k, backup, wanted)
	return found, backup.Spec.Store, err
}

// parseFound reads what an agent has listed, which has to be all of it. Libraries of the agent may write into the same log: what is no
// thing that was found is passed over, and the end tells how many there are.
func parseFound(lines []byte) ([]task.Found, error) {
	all, passed := []task.Found{}, ""
	for line := range strings.Lines(string(lines)) {
		var found task.Found
		if err := json.Unmarshal([]byte(line), &found); err != nil || found == (task.Found{}) {
			passed = strings.TrimSpace(line)
			continue
		}
		if end := found.End; end != nil && end.Count == len(all) {
			return all, nil
		} else if end != nil {
			return nil, fmt.Errorf("the agent found %d entries, but only %d were received: retry, or narrow the list with --prefix", end.Count, len(all))
		}
		all = append(all, found)
	}
	if passed != "" {
		return nil, fmt.Errorf("the agent's list is incomplete and ends with %q: retry with a plugin of the same version as the operator", passed)
	}
	return nil, errors.New("the agent's list is incomplete: retry")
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
