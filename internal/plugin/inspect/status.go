package inspect

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// summary is what status tells of a cluster.
type summary struct {
	Namespace string                  `json:"namespace"`
	Name      string                  `json:"name"`
	Phase     v1alpha1.Phase          `json:"phase"`
	Ready     string                  `json:"ready"`
	Version   string                  `json:"version,omitempty"`
	Leader    string                  `json:"leader,omitempty"`
	Members   []v1alpha1.MemberStatus `json:"members"`
	DBSize    *resource.Quantity      `json:"dbSize,omitempty"`
	// Quota is the size of the database at which etcd refuses writes.
	Quota resource.Quantity `json:"quota"`
	// DBSizeBytes and QuotaBytes are the same as numbers.
	DBSizeBytes int64 `json:"dbSizeBytes"`
	QuotaBytes  int64 `json:"quotaBytes"`
	// NextStep is what the operator does next and why, or why it does nothing.
	NextStep     string             `json:"nextStep,omitempty"`
	NewestBackup *backupSummary     `json:"newestBackup,omitempty"`
	Recovery     recovery           `json:"recovery"`
	Conditions   []metav1.Condition `json:"conditions"`
	// Endpoint is the URL of the client Service.
	Endpoint string `json:"endpoint,omitempty"`
	// Placement is where each member runs, as far as the user may read pods and nodes. It is set only if one cluster is named.
	Placement map[string]placement `json:"placement,omitempty"`
	// OOMKills are the members that have run out of memory within a day, as far as the user may read pods. It is set only if one cluster is named.
	OOMKills []oomKill `json:"oomKills,omitempty"`
	// OutdatedClients are the pods that may need a restart, as far as the user may read pods and the client Secrets. It is set only if one cluster is named.
	OutdatedClients []clientpods.OutdatedClient `json:"outdatedClients,omitempty"`
	// UnconfirmedRestore is the EtcdRestore that waits for the user's confirmation. It is set only if one cluster is named.
	UnconfirmedRestore string `json:"unconfirmedRestore,omitempty"`
	// NoRollback is why that restore cannot be rolled back.
	NoRollback string `json:"noRollback,omitempty"`
	// OldestBackup and Archive bound what can be restored. NextBackup is the next scheduled one.
	OldestBackup *metav1.Time            `json:"oldestBackup,omitempty"`
	Archive      *v1alpha1.ArchiveStatus `json:"archive,omitempty"`
	NextBackup   *metav1.Time            `json:"nextBackup,omitempty"`
	// RestartWarning is set if restarting a member pauses clients.
	RestartWarning string `json:"restartWarning,omitempty"`
	// UpToDate is whether the operator has seen the spec as it is.
	UpToDate bool `json:"upToDate"`
	// OutageStalled reports whether the incident with that reason is open. No condition has it.
	OutageStalled bool `json:"outageStalled,omitempty"`
}

// backupSummary is what status tells of a backup.
type backupSummary struct {
	Name        string      `json:"name"`
	CompletedAt metav1.Time `json:"completedAt"`
	Verified    bool        `json:"verified"`
}

// placement is the node and the zone of a member.
type placement struct {
	Node string `json:"node,omitempty"`
	Zone string `json:"zone,omitempty"`
}

// statusFlags select the clusters and the format.
type statusFlags struct {
	format            cli.Output
	selector          string
	everywhere, watch bool
}

func statusCommand(access *cli.Access) *cobra.Command {
	var flags statusFlags
	command := &cobra.Command{
		Use:   "status [CLUSTER]",
		Short: "Show the status of a cluster, or one line for each cluster",
		Long: "Show a cluster's members, conditions, backups and current activity. Without a name, list the clusters with one line each. " +
			"The command reads the status that the operator has written and does not connect to etcd.",
		Example:           "  kubectl etcd status demo --watch\n  kubectl etcd status --all-namespaces --selector team=shop\n  kubectl etcd status demo -o json",
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: func(command *cobra.Command, args []string) error {
			k, err := access.Connect()
			if err != nil {
				return err
			}
			if len(args) > 0 && (flags.everywhere || flags.selector != "") {
				return fmt.Errorf("--all-namespaces and --selector cannot be combined with the name %s", args[0])
			}
			if flags.everywhere {
				k.Namespace = metav1.NamespaceAll
			}
			return showStatus(command.Context(), k, args, &flags, access.Version, command.OutOrStdout())
		},
	}
	command.Flags().BoolVarP(&flags.everywhere, "all-namespaces", "A", false, "List the clusters in all namespaces")
	command.Flags().StringVarP(&flags.selector, "selector", "l", "", "List only clusters that match this label selector")
	command.Flags().BoolVarP(&flags.watch, "watch", "w", false, "Print the status again whenever it changes")
	flags.format.Flag(command, "an object, or a list if no cluster is named")
	return command
}

// showStatus prints the status once, or whenever it changes until the context ends.
func showStatus(ctx context.Context, k *cli.Client, names []string, flags *statusFlags, version string, out io.Writer) error {
	var last []summary
	for {
		all, err := summaries(ctx, k, names, flags.selector)
		if last != nil && ctx.Err() != nil {
			return nil //nolint:nilerr // The user has ended the watch.
		}
		if err == nil && (last == nil || !equality.Semantic.DeepEqual(all, last)) {
			printer := statusPrinter{out: out, now: time.Now(), version: version, color: cli.HasColor(out)}
			if last != nil && flags.format == "yaml" {
				fmt.Fprintln(out, "---")
			}
			switch {
			case flags.format != "" && len(names) > 0:
				err = flags.format.Print(out, withRPO(all, printer.now)[0])
			case flags.format != "":
				err = flags.format.Print(out, withRPO(all, printer.now))
			case len(names) > 0:
				err = printer.cluster(&all[0])
			default:
				err = printer.list(all, k.Namespace)
			}
		}
		if last = all; err != nil || !flags.watch {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(2 * cli.PollInterval):
		}
	}
}

// summaries describe the named cluster, or all clusters that match a selector.
func summaries(ctx context.Context, k *cli.Client, names []string, selector string) ([]summary, error) {
	matching, err := labels.Parse(selector)
	if err != nil {
		return nil, fmt.Errorf("--selector %q is invalid: %w", selector, err)
	}
	var clusters v1alpha1.EtcdClusterList
	if len(names) > 0 {
		cluster, err := k.GetCluster(ctx, names[0])
		if err != nil {
			return nil, err
		}
		clusters.Items = append(clusters.Items, *cluster)
	} else if err := k.List(ctx, &clusters, client.InNamespace(k.Namespace), client.MatchingLabelsSelector{Selector: matching}); err != nil {
		return nil, err
	}
	var made v1alpha1.EtcdBackupList
	if err := k.List(ctx, &made, client.InNamespace(k.Namespace)); err != nil {
		return nil, err
	}
	// One that is shared with other namespaces has an EtcdBackup in each.
	of := map[string][]v1alpha1.EtcdBackup{}
	for i := range made.Items {
		of[made.Items[i].Namespace] = append(of[made.Items[i].Namespace], made.Items[i])
	}
	all := []summary{}
	for i := range clusters.Items {
		all = append(all, summarize(&clusters.Items[i], of[clusters.Items[i].Namespace]))
	}
	if len(names) > 0 {
		pods, _ := k.MemberPods(ctx, &clusters.Items[0]) // The user may not be allowed to read them.
		all[0].Placement, all[0].OOMKills = placements(ctx, k, pods), recentOOMKills(pods, time.Now())
		all[0].OutdatedClients = outdatedClients(ctx, k, naming.Of(&clusters.Items[0]))
		if restore := unconfirmedRestore(ctx, k, &clusters.Items[0]); restore != nil {
			all[0].UnconfirmedRestore = restore.Name
			all[0].NoRollback = restore.Status.NoRollback
		}
	}
	return all, nil
}

// outdatedClients finds the pods that have started with an outdated client certificate. It omits what the user may not read.
func outdatedClients(ctx context.Context, k *cli.Client, c naming.Cluster) []clientpods.OutdatedClient {
	var secrets []*corev1.Secret
	names := []string{c.ClientSecret(), c.LoginSecret()}
	for _, user := range c.Spec.Security.Auth.Users {
		if name := c.UserSecret(string(user.Name)); user.PasswordSecret == nil && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	for _, name := range names {
		secret := &corev1.Secret{}
		if c.Spec.Security.TLS.Client.Mode != v1alpha1.ClientTLSDisabled && k.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, secret) == nil {
			secrets = append(secrets, secret)
		}
	}
	outdated, _ := clientpods.ListOutdated(ctx, k, c.EtcdCluster, secrets, time.Now())
	return outdated
}

// placements reads where the members run. It omits what the user may not read.
func placements(ctx context.Context, k *cli.Client, pods []corev1.Pod) map[string]placement {
	found := map[string]placement{}
	for i := range pods {
		node, name := &corev1.Node{}, pods[i].Spec.NodeName
		if name != "" {
			_ = k.Get(ctx, client.ObjectKey{Name: name}, node)
			found[pods[i].Labels[v1alpha1.LabelMember]] = placement{name, node.Labels[corev1.LabelTopologyZone]}
		}
	}
	return found
}

// nextBackup returns when the next scheduled backup is due; nil if none is.
func nextBackup(spec *v1alpha1.BackupSpec, now time.Time) *metav1.Time {
	if spec == nil || spec.Schedule == "" || spec.Suspend {
		return nil
	}
	parsed, err := crontab.Parse("spec.backup", spec.Schedule, spec.TimeZone)
	if err != nil {
		return nil // The BackedUp condition reports it.
	}
	return &metav1.Time{Time: parsed.Next(now)}
}

// oldestBackup returns the completion time of the oldest verified backup in the cluster's store.
func oldestBackup(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup) (oldest *metav1.Time) {
	verified := catalog.TriedBackups(cluster, made)
	for i := range verified {
		if own := catalog.LatestBackup(cluster, verified[i:i+1]); own != nil && catalog.InOwnStore(cluster, own) && (oldest == nil || own.Status.CompletedAt.Before(oldest)) {
			oldest = own.Status.CompletedAt
		}
	}
	return oldest
}

func summarize(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup) summary {
	said := &cluster.Status
	endpoint := ""
	if len(said.Endpoints) > 0 {
		endpoint = said.Endpoints[0]
	}
	next := nextBackup(cluster.Spec.Backup, time.Now())
	if said.Phase == v1alpha1.PhaseHibernated {
		next = nil
	}
	return summary{
		Endpoint: endpoint, OldestBackup: oldestBackup(cluster, made), Archive: catalog.ArchiveProgress(cluster), NextBackup: next,
		Namespace: cluster.Namespace, Name: cluster.Name, Phase: said.Phase, Ready: said.Ready, Version: said.Version, Leader: said.Leader,
		Members: append([]v1alpha1.MemberStatus{}, said.Members...), DBSize: said.DBSize,
		Quota:       *resource.NewQuantity(catalog.Live(cluster).Settings().CurrentQuota(), resource.BinarySI),
		DBSizeBytes: cmp.Or(said.DBSize, &resource.Quantity{}).Value(), QuotaBytes: catalog.Live(cluster).Settings().CurrentQuota(),
		NextStep: nextStep(cluster), NewestBackup: newestBackup(cluster, made), Recovery: recoveryOf(cluster, made, time.Now()),
		Conditions: append([]metav1.Condition{}, said.Conditions...), UpToDate: said.ObservedGeneration == cluster.Generation,
		RestartWarning: catalog.Live(cluster).Settings().RestartWarning(),
		OutageStalled: slices.ContainsFunc(said.Incidents, func(i v1alpha1.Incident) bool {
			return i.Reason == v1alpha1.ReasonOutageStalled && i.EndedAt.IsZero()
		}),
	}
}

// nextStep is what the operator says that it does, or waits for.
func nextStep(cluster *v1alpha1.EtcdCluster) string {
	doing := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionProgressing)
	if doing.Status == metav1.ConditionFalse {
		return "none: " + doing.Message
	}
	return doing.Message
}

// newestBackup tells of the newest backup that can be restored.
func newestBackup(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup) *backupSummary {
	newest := catalog.NewestBackup(cluster, made)
	if newest == nil {
		return nil
	}
	return &backupSummary{newest.Name, *newest.Status.CompletedAt, meta.IsStatusConditionTrue(newest.Status.Conditions, v1alpha1.ConditionVerified)}
}
