package inspect

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// logFlags say which lines are wanted.
type logFlags struct {
	member string
	follow bool
	tail   int64
	since  time.Duration
}

func logsCommand(access *cli.Access) *cobra.Command {
	var flags logFlags
	command := &cobra.Command{
		Use:   "logs CLUSTER",
		Short: "Print the logs of all members",
		Long: "Print the logs of all members in time order, with the member's name before each line. " +
			"With --follow, the stream includes members that restart or join.",
		Example:           "  kubectl etcd logs demo --since 10m\n  kubectl etcd logs demo -f",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		PreRun: func(command *cobra.Command, _ []string) {
			if flags.since > 0 && !command.Flags().Changed("tail") {
				flags.tail = -1 // Who asks for the last ten minutes would take what they get for all there is.
			}
		},
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if flags.member != "" {
				flags.member = cli.MemberNamed(cluster, flags.member)
				if members := cli.MembersOf(cluster); !slices.Contains(members, flags.member) {
					return fmt.Errorf("EtcdCluster %s/%s has no member %s: its members are %s", cluster.Namespace, cluster.Name, flags.member, strings.Join(members, ", "))
				}
			}
			if flags.follow {
				defer cli.HideElapsed()()
				return (&follower{Client: k, out: out, logs: map[string]*followedLog{}}).follow(ctx, cluster, &flags)
			}
			return printLogs(ctx, k, cluster, &flags, out)
		}),
	}
	command.Flags().BoolVarP(&flags.follow, "follow", "f", false, "Stream new log lines")
	command.Flags().StringVar(&flags.member, "member", "", "Print only the log of this member")
	command.Flags().Int64Var(&flags.tail, "tail", 100, "Number of recent lines to print for each member; -1 for all, which is the default with --since")
	command.Flags().DurationVar(&flags.since, "since", 0, "Print only lines newer than this duration, such as 10m")
	return command
}

// options are those for the log of a member. Each line comes with its time.
func (f *logFlags) options() *corev1.PodLogOptions {
	options := &corev1.PodLogOptions{Container: naming.ContainerName, Timestamps: true}
	if f.tail >= 0 {
		options.TailLines = &f.tail
	}
	if f.since > 0 {
		options.SinceSeconds = ptr.To(int64(max(1, f.since.Seconds())))
	}
	return options
}

// selected returns the pods whose logs are wanted.
func (f *logFlags) selected(pods []corev1.Pod) []corev1.Pod {
	return slices.DeleteFunc(pods, func(pod corev1.Pod) bool { return f.member != "" && pod.Labels[v1alpha1.LabelMember] != f.member })
}

// logLine is a line of a member's log.
type logLine struct {
	at           time.Time
	member, text string
}

// printLogs prints what members have written. If a log cannot be read, the others are printed all the same.
func printLogs(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, flags *logFlags, out io.Writer) error {
	pods, err := k.MemberPods(ctx, cluster)
	if err != nil {
		return err
	}
	if pods = flags.selected(pods); len(pods) == 0 {
		return cli.ErrorLacks(cluster, "no pods")
	}
	var lines []logLine
	var problems []error
	for i := range pods {
		content, err := k.Clientset.CoreV1().Pods(pods[i].Namespace).GetLogs(pods[i].Name, flags.options()).DoRaw(ctx)
		if err != nil {
			problems = append(problems, fmt.Errorf("reading the log of pod %s/%s: %w", pods[i].Namespace, pods[i].Name, err))
			continue
		}
		lines = append(lines, parseLog(pods[i].Labels[v1alpha1.LabelMember], content)...)
	}
	slices.SortStableFunc(lines, func(a, b logLine) int { return a.at.Compare(b.at) })
	for _, line := range lines {
		if _, err := fmt.Fprintln(out, line.member, line.text); err != nil {
			return err
		}
	}
	return errors.Join(problems...)
}

// parseLog reads lines that begin with their time. One that does not belongs to the line before it.
func parseLog(member string, content []byte) []logLine {
	var lines []logLine
	var last time.Time
	for line := range strings.Lines(string(content)) {
		last, line = parseLine(line, last)
		lines = append(lines, logLine{last, member, line})
	}
	return lines
}

// parseLine is the time that a line begins with, or that of the line before it, and the rest of the line.
func parseLine(line string, last time.Time) (time.Time, string) {
	line = strings.TrimRight(line, "\r\n")
	moment, rest, _ := strings.Cut(line, " ")
	if at, err := time.Parse(time.RFC3339Nano, moment); err == nil {
		return at, rest
	}
	return last, line
}
