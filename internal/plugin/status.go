package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	archiverplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/catalog"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/notify"
	notificationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// questions are what conditions answer, in the order in which people ask. Conditions that are not here are shown by their type.
var questions = []struct{ condition, question string }{
	{state.Available, "Serves clients"},
	{state.Degraded, "Something is wrong"},
	{state.CertificatesValid, "Certificates are valid"},
	{state.AuthReady, "Users are as declared"},
	{state.SpaceAvailable, "Databases have space"},
	{state.MembersSpread, "Members are spread"},
	{schedule.BackedUp, "Last backup is stored"},
	{archiverplan.Archived, "All changes are archived"},
	{migrationplan.Mirrored, "All data is mirrored"},
	{drillplan.Drilled, "Last drill succeeded"},
	{notificationplan.Notified, "Notifications arrive"},
}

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
	// NextStep is what the operator does next and why, or why it does nothing.
	NextStep     string             `json:"nextStep,omitempty"`
	NewestBackup *backupSummary     `json:"newestBackup,omitempty"`
	Recovery     recovery           `json:"recovery"`
	Conditions   []metav1.Condition `json:"conditions"`
	// UpToDate is whether the operator has seen the spec as it is.
	UpToDate bool `json:"upToDate"`
}

// backupSummary is what status tells of a backup.
type backupSummary struct {
	Name        string      `json:"name"`
	CompletedAt metav1.Time `json:"completedAt"`
	Verified    bool        `json:"verified"`
}

func statusCommand(access *access) *cobra.Command {
	var format output
	var everywhere bool
	command := &cobra.Command{
		Use:   "status [CLUSTER]",
		Short: "Tells how a cluster is, or all of a namespace, and what the operator does next",
		Long: "Tells how a cluster is: what the operator does next and why, its members, database and certificates, and what a restore would bring back. " +
			"It reads what the operator has written into the objects, and asks no member.",
		Example:           "  kubectl etcd status demo\n  kubectl etcd status demo -o json",
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: completeCluster(access),
		RunE: func(command *cobra.Command, args []string) error {
			k, err := access.connect()
			if err != nil {
				return err
			}
			if everywhere && len(args) > 0 {
				return fmt.Errorf("--all-namespaces is for all clusters: leave out %s", args[0])
			} else if everywhere {
				k.namespace = metav1.NamespaceAll
			}
			all, err := summaries(command.Context(), k, args)
			if err != nil {
				return err
			}
			if format != "" && len(args) > 0 {
				return format.print(command.OutOrStdout(), all[0])
			} else if format != "" {
				return format.print(command.OutOrStdout(), all)
			}
			if len(all) == 0 && everywhere {
				fmt.Fprintln(command.OutOrStdout(), "There is no EtcdCluster.")
			} else if len(all) == 0 {
				fmt.Fprintf(command.OutOrStdout(), "There is no EtcdCluster in namespace %s.\n", k.namespace)
			}
			for i := range all {
				if i > 0 {
					fmt.Fprintln(command.OutOrStdout())
				}
				if err := all[i].print(command.OutOrStdout(), time.Now(), access.version); err != nil {
					return err
				}
			}
			return nil
		},
	}
	command.Flags().BoolVarP(&everywhere, "all-namespaces", "A", false, "all clusters of all namespaces")
	format.flag(command, "an object, or a list if no cluster is named")
	return command
}

// summaries are those of the cluster that is named, or of all in the namespace.
func summaries(ctx context.Context, k *kube, names []string) ([]summary, error) {
	var clusters v1alpha1.EtcdClusterList
	if len(names) > 0 {
		cluster, err := k.cluster(ctx, names[0])
		if err != nil {
			return nil, err
		}
		clusters.Items = append(clusters.Items, *cluster)
	} else if err := k.List(ctx, &clusters, client.InNamespace(k.namespace)); err != nil {
		return nil, err
	}
	var made v1alpha1.EtcdBackupList
	if err := k.List(ctx, &made, client.InNamespace(k.namespace)); err != nil {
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
	return all, nil
}

func summarize(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup) summary {
	said := &cluster.Status
	return summary{
		Namespace: cluster.Namespace, Name: cluster.Name, Phase: said.Phase, Ready: said.Ready, Version: said.Version, Leader: said.Leader,
		Members: append([]v1alpha1.MemberStatus{}, said.Members...), DBSize: said.DBSize,
		Quota:    *resource.NewQuantity(resources.Cluster{EtcdCluster: cluster}.LargestDatabase(), resource.BinarySI),
		NextStep: nextStep(cluster), NewestBackup: newestBackup(cluster, made), Recovery: recoveryOf(cluster, made, time.Now()),
		Conditions: append([]metav1.Condition{}, said.Conditions...), UpToDate: said.ObservedGeneration == cluster.Generation,
	}
}

// nextStep is what the operator says that it does, or waits for.
func nextStep(cluster *v1alpha1.EtcdCluster) string {
	doing := condition(cluster.Status.Conditions, state.Progressing)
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
	return &backupSummary{newest.Name, *newest.Status.CompletedAt, meta.IsStatusConditionTrue(newest.Status.Conditions, backupplan.Verified)}
}

func (s *summary) print(to io.Writer, now time.Time, version string) error {
	out := tabwriter.NewWriter(to, 0, 0, 3, ' ', 0)
	fmt.Fprintf(out, "EtcdCluster %s/%s is %s\n\n", s.Namespace, s.Name, cmp.Or(string(s.Phase), "not looked after yet: is the operator running?"))
	if s.NextStep != "" {
		fmt.Fprintf(out, "Next step: %s\n\n", s.NextStep)
	}
	if len(s.Members) > 0 {
		fmt.Fprintln(out, "MEMBER\tROLE\tVERSION\tHEALTHY\tDATABASE\tIN USE\tENTRIES BEHIND\tPROBLEM")
		for i := range s.Members {
			m := &s.Members[i]
			fmt.Fprintf(out, "%s\t%s\t%s\t%s\t%s\t%s\t%d\t%s\n", m.Name, cmp.Or(string(m.Role), "-"), cmp.Or(m.Version, "-"), yesOrNo(m.Healthy),
				quantity(m.DBSize), quantity(m.DBSizeInUse), m.RaftLag, cmp.Or(m.Message, "-"))
		}
		fmt.Fprintln(out)
	}
	fmt.Fprintf(out, "Members that serve\t%s\n", cmp.Or(s.Ready, "-"))
	fmt.Fprintf(out, "Version\t%s\n", cmp.Or(s.Version, "-"))
	fmt.Fprintf(out, "Leader\t%s\n", cmp.Or(s.Leader, "-"))
	fmt.Fprintf(out, "Database\t%s; etcd refuses writes at %s%s\n", quantity(s.DBSize), inMebibytes(s.Quota), s.share())
	fmt.Fprintf(out, "Newest backup\t%s\n", s.NewestBackup.describe(now))
	fmt.Fprintf(out, "Lost with all volumes (RPO)\t%s\n", s.Recovery.loss(now))
	fmt.Fprintf(out, "Restored within (RTO)\t%s\n", s.Recovery.outage(now))
	for _, line := range s.answers() {
		fmt.Fprintln(out, line)
	}
	if trouble, is := s.trouble(); is {
		fmt.Fprintf(out, "What to do\t%s\n", notify.Page(version, trouble.Class))
	}
	if !s.UpToDate {
		fmt.Fprintln(out, "Last change of the spec\tthe operator has not seen it yet: is it running?")
	}
	return out.Flush()
}

// trouble is the worst that the conditions tell of; the first of those that are equally bad. Members that do not answer may only do so since their certificates
// are lost.
func (s *summary) trouble() (worst state.Trouble, found bool) {
	for _, q := range questions {
		if c := meta.FindStatusCondition(s.Conditions, q.condition); c != nil {
			if trouble, is := state.TroubleOf(state.Reason(c.Reason)); is && (!found || !worst.Severity.AtLeast(trouble.Severity)) {
				worst, found = trouble, true
			}
		}
	}
	return worst, found
}

// answers are the conditions as answers to questions.
func (s *summary) answers() []string {
	var lines []string
	known := map[string]bool{
		state.Progressing: true,                                               // It is the next step.
		state.Ready:       true, state.Reconciling: true, state.Stalled: true, // They repeat the others.
	}
	answer := func(question string, c *metav1.Condition) {
		said := map[metav1.ConditionStatus]string{metav1.ConditionTrue: "yes", metav1.ConditionFalse: "no"}[c.Status]
		lines = append(lines, fmt.Sprintf("%s\t%s: %s", question, cmp.Or(said, "not known"), indent(c.Message)))
	}
	for _, q := range questions {
		known[q.condition] = true
		switch c := meta.FindStatusCondition(s.Conditions, q.condition); {
		case c == nil:
		case c.Type == state.Degraded && c.Status == metav1.ConditionFalse && s.caveat() != "":
			lines = append(lines, q.question+"\t"+s.caveat())
		default:
			answer(q.question, c)
		}
	}
	for i := range s.Conditions {
		if c := &s.Conditions[i]; !known[c.Type] {
			answer(c.Type, c)
		}
	}
	return lines
}

// caveat returns what the user has to know although Degraded is false, as it is while the operator restarts or replaces a member.
func (s *summary) caveat() string {
	var healthy, size int
	if _, err := fmt.Sscanf(s.Ready, "%d/%d", &healthy, &size); err == nil && healthy < size {
		return fmt.Sprintf("only %d of %d members are healthy; see the next step", healthy, size)
	}
	if _, found := s.trouble(); found {
		return "yes: see the other conditions"
	}
	return ""
}

// indent puts the lines of a message below each other: it may have a command to copy in each.
func indent(message string) string {
	return strings.ReplaceAll(strings.ReplaceAll(message, "\t", " "), "\n", "\n\t")
}

// inMebibytes is a size that people can read: a quota is a part of a volume, to the byte.
func inMebibytes(q resource.Quantity) string {
	if mebibytes := q.Value() >> 20; mebibytes > 0 {
		return resource.NewQuantity(mebibytes<<20, resource.BinarySI).String()
	}
	return q.String()
}

// share is how much of the quota the database has.
func (s *summary) share() string {
	if s.DBSize == nil || s.Quota.IsZero() {
		return ""
	}
	return fmt.Sprintf(" (%d %%)", s.DBSize.Value()*100/s.Quota.Value())
}

func (b *backupSummary) describe(now time.Time) string {
	if b == nil {
		return "none"
	}
	proven := "not verified"
	if b.Verified {
		proven = "verified"
	}
	return fmt.Sprintf("%s, %s ago, %s", b.Name, duration.HumanDuration(now.Sub(b.CompletedAt.Time)), proven)
}

func quantity(q *resource.Quantity) string {
	if q == nil {
		return "-"
	}
	return q.String()
}
