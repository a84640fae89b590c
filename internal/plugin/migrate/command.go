package migrate

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

type migrateFlags struct {
	Options
	apply, applySecrets bool
	timeout             time.Duration
}

func migrateCommand(access *cli.Access) *cobra.Command {
	var flags migrateFlags
	command := &cobra.Command{
		Use:   "migrate statefulset/NAME",
		Short: "Migrate a running etcd to the operator without downtime",
		Long: "Inspect a running etcd StatefulSet, and print the EtcdCluster that replaces it, the risks that were found, and the steps. Nothing is changed without --apply.\n\n" +
			"The new members join the source, which keeps its majority until you run migrate confirm. Until then, migrate abort removes them again. " +
			"Clients keep their addresses, leases and watches.",
		Example: "  kubectl etcd migrate statefulset/shop-etcd > cluster.yaml\n  kubectl etcd migrate statefulset/shop-etcd --apply\n" +
			"  kubectl etcd migrate confirm shop-etcd-cluster --wait",
		Args: cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			kind, name, _ := strings.Cut(args[0], "/")
			if !slices.Contains([]string{"statefulset", "statefulsets", "statefulset.apps", "sts"}, strings.ToLower(kind)) || name == "" {
				return fmt.Errorf("%q is not a StatefulSet: pass statefulset/NAME. For other sources, write spec.migration by hand; see docs/migration.md", args[0])
			}
			k, err := access.Connect()
			if err != nil {
				return err
			}
			flags.StatefulSet = name
			err = migrate(command.Context(), k, &flags, command.OutOrStdout())
			if err != nil && flags.apply {
				return fmt.Errorf("%w\n%s", err, outlookOfSource(command.Context(), k, name))
			}
			return err
		},
	}
	command.Flags().StringVar(&flags.Name, "name", "", "Name of the EtcdCluster. Defaults to the StatefulSet's name with the suffix -cluster")
	command.Flags().StringVar(&flags.RootSecret, "root-secret", "", "Secret with the source's root password in the key password, if its pods do not have it")
	command.Flags().StringVar(&flags.CASecret, "ca-secret", "", "Secret with the private key of the source's CA, if its pods do not mount that Secret")
	command.Flags().BoolVar(&flags.apply, "apply", false, "Create the Secrets and the EtcdCluster, and wait until the new members have joined")
	command.Flags().BoolVar(&flags.applySecrets, "apply-secrets", false, "Create only the Secrets, to apply the manifest with another tool")
	command.Flags().DurationVar(&flags.timeout, "timeout", time.Hour, "Maximum time to wait")
	command.MarkFlagsMutuallyExclusive("apply", "apply-secrets")
	command.AddCommand(
		stageCommand(access, v1alpha1.MigrationConfirm, (*stageChange).confirm, "Remove the members of a migration's source",
			"The operator moves the leadership and the source's Services to the new members, then stops and removes the old members one at a time. "+
				"Their PVCs are kept. This cannot be undone.\n\n"+
				"The command first marks the source's Services and Secrets so that Helm, Argo CD and Flux do not delete them. With --wait, it also removes "+
				"what only the migration needed, and prints the command that removes the source."),
		stageCommand(access, v1alpha1.MigrationAbort, (*stageChange).abort, "Remove the new members from a migration's source",
			"The operator removes the members that it has added, and leaves the source as it was. Afterwards, delete the EtcdCluster."),
	)
	return cli.WithResult(command, "a List of the objects in the manifest, without Secrets")
}

func migrate(ctx context.Context, k *cli.Client, flags *migrateFlags, out io.Writer) error {
	plan, err := inspectSource(ctx, k, flags.Options)
	switch {
	case err != nil:
		return err
	case !flags.apply && !flags.applySecrets:
		cli.SetResult(ctx, plan.Manifest())
		return plan.Print(out, flags.commandLine(k.Namespace))
	case plan.owners.controller() != "":
		return fmt.Errorf("the source is controlled by %s: keep that object, and stop its operator first. For the findings and the steps, run: %s",
			plan.owners.controller(), flags.commandLine(k.Namespace))
	case len(plan.Required) > 0:
		return fmt.Errorf("the key of the source's CA was not found: pass it with --ca-secret, or create %s", strings.Join(plan.Required, "; "))
	}
	objects := make([]client.Object, 0, len(plan.Secrets))
	for _, secret := range plan.Secrets {
		objects = append(objects, secret)
	}
	if flags.applySecrets {
		if err = applyAll(ctx, k, plan.Cluster.Name, objects, out); err == nil {
			cli.SetResult(ctx, plan.Manifest())
		}
		return err
	}
	for _, finding := range plan.Findings {
		fmt.Fprintln(out, "Note:", finding)
	}
	if err := applyAll(ctx, k, plan.Cluster.Name, append(objects, plan.Manifest()...), out); err != nil {
		return err
	}
	cli.SetResult(ctx, plan.Manifest())
	if err := plan.removal.editRevisions(ctx, k, plan.removal.hold); err != nil {
		fmt.Fprintf(out, "Warning: uninstalling the source's release would delete Secrets that it needs: %v\n", err)
	}
	return followMigration(ctx, k, plan.Cluster.Name, v1alpha1.ReasonAwaitingConfirmation, flags.timeout, out)
}

func inspectSource(ctx context.Context, k *cli.Client, options Options) (*Plan, error) {
	ctx, stopForwarding := context.WithCancel(ctx)
	defer stopForwarding()
	pool := etcd.NewPool()
	defer pool.Close()
	options.Namespace, options.Etcd = k.Namespace, pool
	options.Forward = func(ctx context.Context, pod string, port int) (string, error) { return forward(ctx, k, pod, port) }
	if operator, err := k.Operator(ctx); err == nil {
		options.OperatorNamespace = operator.Namespace
	}
	plan, err := Inspect(ctx, k.Client, options)
	if err != nil {
		return nil, err
	}
	switch existing, err := k.GetCluster(ctx, plan.Cluster.Name); {
	case err == nil && (existing.Spec.Migration == nil || existing.Spec.Migration.StatefulSet != options.StatefulSet):
		return nil, fmt.Errorf("EtcdCluster %s already exists: choose another name with --name", existing.Name)
	case err == nil:
		return plan, nil
	}
	// A user who only prints the manifest may lack the permission to create it.
	if err := k.Create(ctx, plan.Cluster.DeepCopy(), client.DryRunAll); err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("validating EtcdCluster %s: %w", plan.Cluster.Name, err)
	}
	return plan, nil
}

func (f *migrateFlags) commandLine(namespace string) string {
	return kubectl.Namespace(namespace).Migrate(f.StatefulSet, f.Name, f.RootSecret, f.CASecret)
}

// blockedFor is how long a migration may be blocked before waiting for it fails. A source member may be restarting.
const blockedFor = 15 * time.Second

// followMigration prints the operator's progress until the condition Migrated has a reason.
func followMigration(ctx context.Context, k *cli.Client, name string, end string, timeout time.Duration, out io.Writer) error {
	cluster, progressed := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}}, time.Now()
	return k.Follow(ctx, cluster, "etcdcluster/"+name, timeout, out, func() cli.Step {
		migrated, doing := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionMigrated), cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionProgressing)
		switch {
		case cluster.Status.ObservedGeneration < cluster.Generation:
			doing.Message = "waiting for the operator"
		case migrated.Reason == end && end == v1alpha1.ReasonAwaitingConfirmation:
			return cli.Step{Doing: doing.Message, Done: true}
		case migrated.Reason == end:
			return cli.Step{Doing: migrated.Message, Done: true}
		case doing.Status == metav1.ConditionFalse:
			return cli.Step{Doing: doing.Message, Failed: time.Since(progressed) >= blockedFor}
		}
		progressed = time.Now()
		return cli.Step{Doing: doing.Message}
	})
}
