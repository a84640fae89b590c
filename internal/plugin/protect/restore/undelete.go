package restore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
)

// undeleteFlags select what is undeleted, apart from the names.
type undeleteFlags struct {
	where                        history.ObjectFlags
	release, burst, since, until string
	intended                     []string
}

func undeleteCommand(access *cli.Access) *cobra.Command {
	var flags restoreFlags
	var selected undeleteFlags
	run := cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
		return restoreKeys(ctx, k, cluster, &flags, out)
	})
	command := &cobra.Command{
		Use:   "undelete CLUSTER [KIND/NAME...] [--helm-release NAME] [--burst FIRST-LAST | --since TIME]",
		Short: "Restore deleted Kubernetes objects, namespaces or Helm releases",
		Long: "Restore objects of a Kubernetes control plane that stores its data in the cluster, with their dependents and their UIDs. A namespace returns with its " +
			"contents and their PersistentVolumes. A deletion that is stuck is canceled. Pods, Events, Leases and EndpointSlices are left to their controllers, " +
			"and other existing objects are never changed.\n\n" +
			"kubectl etcd history --deleted lists recent deletions with the command for each. Write KIND/NAMESPACE/NAME for an object outside of --in.\n\n" +
			"By default, the objects return as they were just before the deletion began. The command creates an EtcdRestore, which kubectl etcd restore rollback reverts.\n\n" +
			history.PlainKeyAdvice + ".",
		Example: "  kubectl etcd undelete demo namespace/shop --dry-run\n  kubectl etcd undelete demo deployment/web service/web --in shop\n" +
			"  kubectl etcd undelete demo --helm-release web --in shop\n  kubectl etcd undelete demo --since '10m ago' --in shop",
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: func(command *cobra.Command, args []string) error {
			if err := errors.Join(selected.parse(command, args[1:], &flags.keys.spec), flags.target.Parse(command)); err != nil {
				return err
			}
			return run(command, args[:1])
		},
	}
	selected.where.AddFlags(command)
	command.Flags().StringVar(&selected.release, "helm-release", "", "Helm release that was uninstalled from the namespace in --in")
	command.Flags().StringVar(&selected.burst, "burst", "", "Undo the deletions that began in these revisions, as kubectl etcd history --deleted prints them")
	command.Flags().StringVar(&selected.since, "since", "", "Undo the deletions from this time on, such as '10m ago'. --in limits them to a namespace")
	command.Flags().StringVar(&selected.until, "until", "", "With --since: undo only the deletions up to this time")
	command.Flags().StringSliceVar(&selected.intended, "intended", nil, "Pending deletions that a restored controller may finish, as a refusal names them")
	command.Flags().BoolVar(&flags.keys.spec.DryRun, "dry-run", false, "List what would return and what cannot, and change nothing")
	command.Flags().StringVar(&flags.target.Moment, "at", "", "Time at which the object still existed, such as '10m ago'")
	command.Flags().Int64Var(&flags.target.Revision, "revision", 0, "Revision at which the object still existed")
	command.Flags().StringVar(&flags.from, "backup", "", "EtcdBackup in which the object still existed")
	command.Flags().StringVar(&flags.name, "name", "", "Name of the EtcdRestore. Defaults to the cluster's name with a random suffix")
	command.Flags().BoolVar(&flags.wait, "wait", true, "Wait until the objects are restored and verified")
	command.Flags().DurationVar(&flags.timeout, "timeout", time.Hour, "Maximum time to wait")
	command.SetFlagErrorFunc(wrongUndeleteFlag)
	command.MarkFlagsMutuallyExclusive("at", "revision", "burst", "since")
	command.MarkFlagsMutuallyExclusive("backup", "burst", "since")
	return cli.WithResult(command, "the EtcdRestore, or the changes in a dry run")
}

// wrongUndeleteFlag refers to restore for the flags that only it has.
func wrongUndeleteFlag(command *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	if errors.As(err, &unknown) && slices.Contains([]string{"key", "prefix", "overwrite", "leases"}, unknown.GetSpecifiedName()) {
		return fmt.Errorf("%w: undelete restores only deleted Kubernetes objects. %s", err, history.PlainKeyAdvice)
	}
	return cli.WrongFlagOr(command, err, "see "+command.CommandPath()+" --help")
}

var burstRevisions = regexp.MustCompile(`^([1-9][0-9]{0,17})-([1-9][0-9]{0,17})$`)

// parse sets spec.keys.object for a single name, and otherwise spec.keys.deleted.
func (f *undeleteFlags) parse(command *cobra.Command, names []string, spec *v1alpha1.KeyRestoreSpec) (err error) {
	if len(names) == 1 && f.release+f.burst+f.since+f.until == "" && len(f.intended) == 0 {
		spec.Object, err = f.where.ParseForSpec(names[0])
		return err
	}
	if len(names) == 0 && f.release+f.burst+f.since == "" {
		return errors.New("specify what to undelete, as in undelete CLUSTER KIND/NAME, or with --helm-release, --burst or --since; see " +
			kubectl.Help("undelete") + ". " + history.PlainKeyAdvice)
	}
	deleted := &v1alpha1.DeletedObjects{HelmRelease: f.release, Namespace: f.where.Namespace, EtcdPrefix: f.where.Prefix, Intended: f.intended}
	if deleted.Objects, err = f.where.ParseList(names); err != nil {
		return err
	}
	if parts := burstRevisions.FindStringSubmatch(f.burst); parts != nil {
		deleted.FirstRevision, _ = strconv.ParseInt(parts[1], 10, 64) // The pattern limits the digits.
		deleted.LastRevision, _ = strconv.ParseInt(parts[2], 10, 64)
	}
	if command.Flags().Changed("burst") && (deleted.FirstRevision == 0 || deleted.LastRevision < deleted.FirstRevision) {
		return fmt.Errorf("--burst %q is not a range of revisions such as 516-530; see %s", f.burst, kubectl.Help("undelete"))
	}
	spec.Deleted = deleted
	return f.parsePeriod(command, deleted)
}

func (f *undeleteFlags) parsePeriod(command *cobra.Command, deleted *v1alpha1.DeletedObjects) error {
	for _, limit := range []struct {
		flag, text string
		field      **v1alpha1.Moment
	}{{"since", f.since, &deleted.Since}, {"until", f.until, &deleted.Until}} {
		if !command.Flags().Changed(limit.flag) {
			continue
		}
		at, err := source.ParseTime(limit.flag, limit.text, time.Now())
		if err != nil {
			return err
		}
		fmt.Fprintf(command.ErrOrStderr(), "--%s is %s\n", limit.flag, source.DescribeTime(at))
		*limit.field = v1alpha1.NewMoment(at)
	}
	if deleted.Until != nil && (deleted.Since == nil || deleted.Since.After(deleted.Until.Time)) {
		return errors.New("--until requires an earlier time in --since")
	}
	return nil
}
