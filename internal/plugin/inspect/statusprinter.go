package inspect

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// ANSI colors. They have the same length, so that they keep a column aligned.
const (
	red    = "31"
	green  = "32"
	yellow = "33"
	plain  = "39"
)

// statusPrinter prints summaries for people.
type statusPrinter struct {
	out     io.Writer
	now     time.Time
	version string
	color   bool
}

func (p statusPrinter) paint(color, text string) string {
	if !p.color {
		return text
	}
	return colorMark + "[" + color + "m" + text + colorMark + "[0m"
}

// colorMark stands for the ESC of our own colors until the text is escaped. It is not UTF-8, so no API object has it.
const colorMark = "\xfe"

// Write implements io.Writer.
func (p statusPrinter) Write(text []byte) (int, error) {
	_, err := io.WriteString(cli.Raw(p.out), strings.ReplaceAll(cli.Escape(string(text)), colorMark, "\x1b"))
	return len(text), err
}

func (p statusPrinter) phase(s *summary) string {
	color := yellow
	troubled := len(s.runbooks(p.version)) > 0
	if troubled && cli.Condition(s.Conditions, v1alpha1.ConditionAvailable).Status != metav1.ConditionTrue {
		color = red
	} else if !troubled && s.Phase == v1alpha1.PhaseRunning {
		color = green
	}
	return p.paint(color, cmp.Or(string(s.Phase), "Unknown"))
}

// list prints one line for each cluster.
func (p statusPrinter) list(all []summary, namespace string) error {
	out := tabwriter.NewWriter(p, 0, 0, 3, ' ', 0)
	wide := func(cell string) string {
		if namespace != metav1.NamespaceAll {
			return ""
		}
		return cell + "\t"
	}
	switch {
	case len(all) > 0:
		fmt.Fprintf(out, "NAMESPACE\tNAME\t%s\tREADY\tVERSION\tDATABASE\tLAST BACKUP\t%sPROBLEMS\n", p.paint(plain, "STATUS"), wide("RPO"))
	case namespace == metav1.NamespaceAll:
		fmt.Fprintln(out, "No EtcdClusters found.")
	default:
		fmt.Fprintf(out, "No EtcdClusters found in namespace %s.\n", namespace)
	}
	for i := range all {
		s, backup := &all[i], "none"
		if s.NewestBackup != nil {
			backup = duration.HumanDuration(p.now.Sub(s.NewestBackup.CompletedAt.Time)) + " ago"
		}
		fmt.Fprintf(out, "%s\t%s\t%s\t%s\t%s\t%s%s\t%s\t%s%s\n",
			s.Namespace, s.Name, p.phase(s), cmp.Or(s.Ready, "-"), cmp.Or(s.Version, "-"), quantity(s.DBSize), s.share(), backup,
			wide(s.Recovery.rpoColumn(p.now)), s.problems())
	}
	return out.Flush()
}

// cluster prints the details of one cluster.
func (p statusPrinter) cluster(s *summary) error {
	out := tabwriter.NewWriter(p, 0, 0, 3, ' ', 0)
	fmt.Fprintf(out, "EtcdCluster %s/%s: %s\n\n", s.Namespace, s.Name, p.phase(s))
	row := func(title, value string) {
		if value != "" {
			fmt.Fprintf(out, "%s:\t%s\n", title, indent(value))
		}
	}
	if !s.UpToDate {
		row("Warning", "the operator has not processed the current spec; check that it is running")
	}
	row("Activity", s.NextStep)
	if name := s.UnconfirmedRestore; name != "" {
		commands := kubectl.Namespace(s.Namespace)
		undo := "To undo it, run: " + commands.RollBackRestore(name)
		if s.NoRollback != "" {
			undo = "It cannot be rolled back, because " + s.NoRollback
		}
		row("Restore", fmt.Sprintf("EtcdRestore %s is waiting for confirmation, and blocks changes of the spec and "+
			"other restores\nTo keep its data, run: %s\n%s", name, commands.ConfirmRestore(name), undo))
	}
	row("Problems", s.problems())
	for _, runbook := range s.runbooks(p.version) {
		row("Runbook", runbook)
	}
	row("Memory", describeOOMKills(s.OOMKills))
	row("Healthy members", s.Ready)
	row("Version", s.Version)
	row("Endpoint", s.Endpoint)
	row("Database", fmt.Sprintf("%s of a %s quota%s", quantity(s.DBSize), inMebibytes(s.Quota), s.share()))
	row("Note", s.RestartWarning)
	row("Last backup", s.NewestBackup.describe(p.now))
	if s.NextBackup != nil {
		row("Next backup", human.Time(s.NextBackup.Time))
	}
	row("Restorable", s.restorable())
	row("Data at risk (RPO)", s.Recovery.loss(p.now)+s.Recovery.Caveat)
	row("Restore time (RTO)", s.Recovery.outage(p.now))
	p.members(out, s)
	p.conditions(out, s)
	for i, client := range s.OutdatedClients {
		if i == 0 {
			fmt.Fprintf(out, "\n%s\n", clientpods.RestartAdvice)
		}
		fmt.Fprintf(out, "  %s\n", client)
	}
	fmt.Fprintln(out)
	return out.Flush()
}

func (p statusPrinter) members(out io.Writer, s *summary) {
	if len(s.Members) > 0 {
		fmt.Fprintf(out, "\nMEMBER\tROLE\t%s\tVERSION\tDATABASE\tIN USE\tLAG\tNODE\tZONE\tPROBLEM\n", p.paint(plain, "HEALTHY"))
	}
	for i := range s.Members {
		m, color := &s.Members[i], red
		if m.Healthy {
			color = green
		}
		problem := m.Message
		if m.Reason != "" && problem != "" && cli.Condition(s.Conditions, v1alpha1.ConditionDegraded).Status == metav1.ConditionTrue {
			problem = m.Reason // The Degraded condition has the message.
		}
		fmt.Fprintf(out, "%s\t%s\t%s\t%s\t%s\t%s\t%d\t%s\t%s\t%s\n", m.Name, cmp.Or(string(m.Role), "-"), p.paint(color, cli.YesOrNo(m.Healthy)), cmp.Or(m.Version, "-"),
			quantity(m.DBSize), quantity(m.DBSizeInUse), m.RaftLag, cmp.Or(s.Placement[m.Name].Node, "-"), cmp.Or(s.Placement[m.Name].Zone, "-"), cmp.Or(problem, "-"))
	}
}

func (p statusPrinter) conditions(out io.Writer, s *summary) {
	for i, c := range s.shownConditions() {
		if i == 0 {
			fmt.Fprintf(out, "\nCONDITION\t%s\tMESSAGE\n", p.paint(plain, "STATUS"))
		}
		color := red
		if c.Status == metav1.ConditionUnknown {
			color = yellow
		} else if c.Status == condition.Of(c.Type).Good {
			color = green
		}
		fmt.Fprintf(out, "%s\t%s\t%s\n", c.Type, p.paint(color, string(c.Status)), strings.ReplaceAll(indent(c.Message), "\n\t", "\n\t"+p.paint(plain, "")+"\t"))
	}
}

// shownConditions omits Progressing, which is the activity, and the conditions that summarize the others for deployment tools.
func (s *summary) shownConditions() []metav1.Condition {
	shown := slices.DeleteFunc(slices.Clone(s.Conditions), func(c metav1.Condition) bool {
		return condition.Of(c.Type).Good == ""
	})
	slices.SortStableFunc(shown, func(a, b metav1.Condition) int { return condition.Order(a.Type) - condition.Order(b.Type) })
	return shown
}

// problems lists the reasons of the conditions that report one. Degraded is False while the operator restarts or replaces a member, so that
// unhealthy members are mentioned separately.
func (s *summary) problems() string {
	var reasons []string
	if s.OutageStalled {
		reasons = append(reasons, v1alpha1.ReasonOutageStalled)
	}
	for _, c := range s.shownConditions() {
		_, trouble := incident.TroubleOf(c.Reason)
		bad := condition.IsProblem(c) && c.Reason != v1alpha1.ReasonCreating
		if (trouble || bad) && !slices.Contains(reasons, c.Reason) {
			reasons = append(reasons, c.Reason)
		}
	}
	var healthy, size int
	if _, err := fmt.Sscanf(s.Ready, "%d/%d", &healthy, &size); err == nil && healthy < size && len(reasons) == 0 {
		reasons = append(reasons, fmt.Sprintf("only %d of %d members are healthy", healthy, size))
	}
	if len(s.OOMKills) > 0 {
		reasons = append(reasons, "OOMKilled")
	}
	return cmp.Or(strings.Join(reasons, ", "), "none")
}

// restorable describes the period that backups and the archive cover, as far as Kubernetes knows it.
func (s *summary) restorable() string {
	var parts []string
	if s.OldestBackup != nil {
		parts = append(parts, "verified backups since "+human.Time(s.OldestBackup.Time))
	}
	if s.Archive != nil && s.Archive.CompleteUntil != nil {
		parts = append(parts, fmt.Sprintf("archive until %s (ranges: %s)", human.Time(s.Archive.CompleteUntil.Time), kubectl.Cluster(s.Namespace, s.Name).ListBackups()))
	}
	if meta.IsStatusConditionFalse(s.Conditions, v1alpha1.ConditionRestoreFits) && len(parts) > 0 {
		parts = slices.Insert(parts, 0, "NOT in place, because a restore does not fit on the volumes")
	}
	if meta.IsStatusConditionFalse(s.Conditions, v1alpha1.ConditionDecryptable) && len(parts) > 0 {
		parts = slices.Insert(parts, 0, "NOT with the configured private key")
	}
	return strings.Join(parts, "; ")
}

// runbooks returns the runbook of the worst failure of the members, and those of all failures of backups.
func (s *summary) runbooks(version string) (all []string) {
	if worst, found := s.trouble(); found {
		all = append(all, worst.Runbook(version))
	}
	for _, c := range s.shownConditions() {
		trouble, _ := incident.TroubleOf(c.Reason)
		if trouble.Class == incident.ClassBackup && !slices.Contains(all, trouble.Runbook(version)) {
			all = append(all, trouble.Runbook(version))
		}
	}
	return all
}

// trouble is the first of the worst failures in the conditions, apart from backups. Members may be unreachable only
// because their certificates are lost.
func (s *summary) trouble() (worst incident.Trouble, found bool) {
	for _, c := range s.shownConditions() {
		trouble, is := incident.TroubleOf(c.Reason)
		if is && trouble.Class != incident.ClassBackup && (!found || !worst.Severity.AtLeast(trouble.Severity)) {
			worst, found = trouble, true
		}
	}
	if s.OutageStalled && !found {
		return incident.TroubleOf(v1alpha1.ReasonOutageStalled)
	}
	return worst, found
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
	return fmt.Sprintf(" (%d%%)", s.DBSize.Value()*100/s.Quota.Value())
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
