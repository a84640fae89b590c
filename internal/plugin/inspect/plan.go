package inspect

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/preview"
)

// planned is what plan tells of a cluster.
type planned struct {
	Namespace string        `json:"namespace"`
	Name      string        `json:"name"`
	Changes   []fieldChange `json:"changes,omitempty"`
	Steps     []plannedStep `json:"steps"`
	// Took is about how long the steps take, and Unserved for how long of that no quorum serves.
	Took     metav1.Duration `json:"took"`
	Unserved metav1.Duration `json:"unserved"`
	// Restarts counts the members that restart, and LeaderMoves how often another one leads.
	Restarts    int `json:"restarts"`
	LeaderMoves int `json:"leaderMoves"`
	// Settled is whether nothing is left to do then; Outcome says how the cluster is.
	Settled bool     `json:"settled"`
	Outcome string   `json:"outcome"`
	Mind    []string `json:"mind,omitempty"`
	// DeletedBackups counts the scheduled backups that the retention deletes because of the change.
	DeletedBackups int `json:"deletedBackups"`
	// Pending describes what the change waits for before its steps start.
	Pending string `json:"pending,omitempty"`
	// Served is whether a quorum serves before the change, and Serves whether one does afterwards.
	Served bool `json:"served"`
	Serves bool `json:"serves"`
}

// plannedStep is a step of the operator, by the name that its events have.
type plannedStep struct {
	After metav1.Duration `json:"after"`
	Step  string          `json:"step"`
	Text  string          `json:"text"`
	// Detail is whether it changes nothing that anybody would notice.
	Detail bool `json:"detail,omitempty"`
}

func planCommand(access *cli.Access) *cobra.Command {
	var files []string
	var all bool
	var format cli.Output
	command := &cobra.Command{
		Use:   "plan (CLUSTER | -f FILE)",
		Short: "Preview what the operator will do if you apply a file",
		Long: "Preview what the operator will do if you apply a file: what changes, the steps in order, which members restart, and the estimated duration. " +
			"Nothing is changed. The API server validates the file in a dry run, and the operator's logic then runs on a simulated copy of the cluster. " +
			"With a cluster name instead of a file, it shows the remaining steps for the current spec.",
		Example:           "  kubectl etcd plan -f cluster.yaml\n  kubectl etcd plan demo",
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: func(command *cobra.Command, args []string) error {
			if (len(args) == 0) == (len(files) == 0) {
				return errors.New("specify either an EtcdCluster name or --filename")
			}
			k, err := access.Connect()
			if err != nil {
				return err
			}
			changes, err := changes(command.Context(), k, files, command.InOrStdin(), args)
			if err != nil {
				return err
			}
			var plans []planned
			for _, change := range changes {
				plan, err := plan(command.Context(), k, change, access.Version)
				if err != nil {
					return err
				}
				plans = append(plans, plan)
			}
			if format != "" && len(plans) == 1 {
				return format.Print(command.OutOrStdout(), plans[0])
			} else if format != "" {
				return format.Print(command.OutOrStdout(), plans)
			}
			for i := range plans {
				if err := plans[i].print(command.OutOrStdout(), all); err != nil {
					return err
				}
			}
			return nil
		},
	}
	command.Flags().StringSliceVarP(&files, "filename", "f", nil, "Files or directories with EtcdClusters; - reads standard input")
	command.Flags().BoolVar(&all, "all", false, "Also print minor steps, such as PVC annotations")
	format.Flag(command, "an object, or a list if there are several EtcdClusters")
	return command
}

// change is an EtcdCluster before and after a change.
type change struct {
	before, after *v1alpha1.EtcdCluster
}

// changes are those that files make, or none for the cluster that is named.
func changes(ctx context.Context, k *cli.Client, files []string, in io.Reader, names []string) ([]change, error) {
	if len(names) > 0 {
		cluster, err := k.GetCluster(ctx, names[0])
		return []change{{cluster, cluster}}, err
	}
	objects, err := readClusters(files, in)
	if err != nil {
		return nil, err
	}
	var changes []change
	for _, object := range objects {
		change, err := tryOut(ctx, k, object)
		if err != nil {
			return nil, err
		}
		changes = append(changes, change)
	}
	return changes, nil
}

func plan(ctx context.Context, k *cli.Client, change change, version string) (planned, error) {
	found, err := preview.Play(ctx, k.Client, change.before, change.after)
	if err != nil {
		return planned{}, err
	}
	plan := planned{
		Namespace: change.after.Namespace, Name: change.after.Name, Steps: []plannedStep{}, Settled: found.Settled, Outcome: found.Outcome, Mind: found.Assumed,
		Took: metav1.Duration{Duration: found.Took}, Unserved: metav1.Duration{Duration: found.Unserved}, Served: found.Served, Serves: found.Serves,
		Pending: found.Pending,
	}
	if plan.Changes, err = specChanges(change.before, change.after); err != nil {
		return planned{}, err
	}
	for _, step := range found.Steps {
		plan.Steps = append(plan.Steps, plannedStep{After: metav1.Duration{Duration: step.After.Round(time.Second)}, Step: step.Name, Text: step.Text, Detail: step.Detail})
		switch step.Name {
		case "RestartMember":
			plan.Restarts++
		case "MoveLeader":
			plan.LeaderMoves++
		}
	}
	if err := plan.addBackupEffects(ctx, k, change); err != nil {
		return planned{}, err
	}
	if warning := advisory.Warning(change.after.Spec.Version); warning != "" {
		plan.Mind = append(plan.Mind, warning)
	}
	if warning := catalog.Live(change.after).Settings().RestartWarning(); warning != "" {
		plan.Mind = append(plan.Mind, warning)
	}
	if other := otherVersion(ctx, k, version); other != "" {
		plan.Mind = append(plan.Mind, fmt.Sprintf("the plugin is version %s and the operator is %s, so the actual steps may differ", version, other))
	}
	return plan, nil
}

// otherVersion is the version of the operator, if it is known and not that of the plugin.
func otherVersion(ctx context.Context, k *cli.Client, own string) string {
	image, err := k.AgentImage(ctx)
	if err != nil {
		return "" // Not everybody may read it.
	}
	tag := image[strings.LastIndex(image, ":")+1:]
	if !isRelease(own) || !isRelease(tag) || strings.TrimPrefix(tag, "v") == strings.TrimPrefix(own, "v") {
		return ""
	}
	return tag
}

// isRelease is whether a version is that of a release, such as v1.2.3.
func isRelease(version string) bool {
	numbers := strings.Split(strings.TrimPrefix(version, "v"), ".")
	return len(numbers) == 3 && strings.Trim(numbers[0], "0123456789") == ""
}

func (p *planned) print(to io.Writer, all bool) error {
	out := tabwriter.NewWriter(to, 0, 0, 3, ' ', 0)
	fmt.Fprintf(out, "EtcdCluster %s/%s: %s\n", p.Namespace, p.Name, p.summary()+p.deletions())
	for _, change := range p.Changes {
		fmt.Fprintf(out, "  %s\n", change)
	}
	if p.Pending != "" {
		fmt.Fprintf(out, "\n%s\n", p.Pending)
	}
	shown := 0
	for _, step := range p.Steps {
		if step.Detail && !all {
			continue
		}
		if shown++; shown == 1 {
			fmt.Fprintln(out, "\nAFTER\tSTEP\tEXPECTED EVENT")
		}
		fmt.Fprintf(out, "%s\t%s\t%s\n", step.After.Duration, step.Step, step.Text)
	}
	if shown > 0 {
		fmt.Fprintln(out)
	}
	if p.Settled {
		fmt.Fprintf(out, "Then: %s\n", p.Outcome)
	} else {
		fmt.Fprintf(out, "Then it is blocked: %s\n", p.Outcome)
	}
	for _, what := range p.Mind {
		fmt.Fprintf(out, "Note: %s\n", what)
	}
	return out.Flush()
}

// summary says in a sentence what clients will notice.
func (p *planned) summary() string {
	noticed := false
	for _, step := range p.Steps {
		noticed = noticed || !step.Detail
	}
	if !noticed {
		return "no member will be restarted, added or removed"
	}
	parts := []string{fmt.Sprintf("about %s", p.Took.Round(time.Second))}
	if p.Restarts > 0 {
		parts = append(parts, cli.Count(p.Restarts, "restart"))
	}
	if p.LeaderMoves > 0 {
		parts = append(parts, cli.Count(p.LeaderMoves, "leader change"))
	}
	served := "no downtime"
	switch {
	case !p.Serves && p.Served:
		served = "unavailable afterwards"
	case !p.Serves:
		served = "blocked afterwards"
	case !p.Served:
		served = "available afterwards"
	case p.Unserved.Duration > 0:
		served = fmt.Sprintf("unavailable for about %s", p.Unserved.Round(time.Second))
	}
	return strings.Join(append(parts, served), ", ")
}
