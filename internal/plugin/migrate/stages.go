package migrate

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// labelCreatedFor marks the objects that the plugin creates for a migration. Its value is the name of the EtcdCluster.
const labelCreatedFor = "etcd.etcd.io/created-for"

// stageChange sets the stage of one migration.
type stageChange struct {
	*cli.Client
	cluster *v1alpha1.EtcdCluster
	waits   cli.Waiting
	out     io.Writer
}

func stageCommand(access *cli.Access, stage v1alpha1.MigrationStage, run func(*stageChange, context.Context) error, short, long string) *cobra.Command {
	var waits cli.Waiting
	verb := strings.ToLower(string(stage))
	command := &cobra.Command{
		Use: verb + " CLUSTER", Short: short, Long: fmt.Sprintf("Set spec.migration.stage to %s. %s", stage, long),
		Example:           fmt.Sprintf("  kubectl etcd migrate %s shop-etcd-cluster --wait", verb),
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			change := &stageChange{k, cluster, waits, out}
			if cluster.Spec.Migration == nil && stage == v1alpha1.MigrationConfirm && isMigrated(cluster) {
				change.confirmCompleted(ctx)
				return nil
			}
			if err := setStage(cluster.DeepCopy(), stage); err != nil {
				return err
			}
			return run(change, ctx)
		}),
	}
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}

func isMigrated(cluster *v1alpha1.EtcdCluster) bool {
	return cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionMigrated).Reason == v1alpha1.ReasonMigrated
}

func setStage(cluster *v1alpha1.EtcdCluster, stage v1alpha1.MigrationStage) error {
	joined := []string{v1alpha1.ReasonJoiningSource, v1alpha1.ReasonAwaitingConfirmation}
	switch spec, reason := cluster.Spec.Migration, cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionMigrated).Reason; {
	case spec == nil:
		return fmt.Errorf("EtcdCluster %s/%s has no spec.migration", cluster.Namespace, cluster.Name)
	case spec.Stage == stage:
	case spec.Stage == v1alpha1.MigrationConfirm:
		return fmt.Errorf("the migration of EtcdCluster %s/%s is confirmed, and can no longer be aborted", cluster.Namespace, cluster.Name)
	case stage == v1alpha1.MigrationConfirm && !slices.Contains(joined, reason):
		return fmt.Errorf("EtcdCluster %s/%s has not joined its source; see %s", cluster.Namespace, cluster.Name, kubectl.For(cluster).Status())
	}
	if stage == v1alpha1.MigrationConfirm && cluster.Annotations[helmReleaseName] == "" {
		setKey(&cluster.Annotations, helmPolicy, "keep") // A release that takes the cluster over must not delete it.
	}
	cluster.Spec.Migration.Stage = stage
	return nil
}

// set sets the stage and, with --wait, follows the migration until the condition Migrated has a reason.
func (c *stageChange) set(ctx context.Context, stage v1alpha1.MigrationStage, end string) error {
	if err := c.ChangeCluster(ctx, c.cluster.Name, func(cluster *v1alpha1.EtcdCluster) error { return setStage(cluster, stage) }); err != nil {
		return err
	}
	fmt.Fprintf(c.out, "etcdcluster/%s: set spec.migration.stage to %s\n", c.cluster.Name, stage)
	if !c.waits.Enabled {
		return nil
	}
	if err := followMigration(ctx, c.Client, c.cluster.Name, end, c.waits.Timeout, c.out); err != nil {
		return fmt.Errorf("%w\n%s", err, outlook(ctx, c.Client, func(cluster *v1alpha1.EtcdCluster) bool {
			return cluster.Name == c.cluster.Name
		}))
	}
	return nil
}

func (c *stageChange) abort(ctx context.Context) error {
	if err := c.set(ctx, v1alpha1.MigrationAbort, v1alpha1.ReasonAborted); err != nil {
		return err
	}
	if !c.waits.Enabled {
		fmt.Fprintln(c.out, "Repeat this command with --wait to clean up")
		return nil
	}
	c.finishRelease(ctx, false)
	namespace := kubectl.Namespace(c.Namespace)
	fmt.Fprintf(c.out, "To clean up, run: %s && %s\n",
		namespace.Delete(kubectl.Clusters, c.cluster.Name), namespace.DeleteSelected("secret,networkpolicy", labelCreatedFor+"="+c.cluster.Name))
	if former := readOwners(ctx, c.Client.Client, c.cluster); len(former) > 0 {
		fmt.Fprintln(c.out, former.returnStep(namespace))
	}
	return nil
}

// confirm protects what the source's clients use, and confirms the migration. With --wait, it also cleans up and prints the remaining steps.
func (c *stageChange) confirm(ctx context.Context) error {
	c.warnOfNetworkChanges(ctx)
	old, err := c.protectClients(ctx)
	if err != nil {
		// The permission to change the EtcdCluster is enough to confirm.
		fmt.Fprintf(c.out, "Warning: removing the source may delete Secrets that its clients use. Fix this first, and repeat the command: %v\n", err)
	}
	if err := c.set(ctx, v1alpha1.MigrationConfirm, v1alpha1.ReasonMigrated); err != nil {
		return err
	}
	if !c.waits.Enabled {
		fmt.Fprintln(c.out, "Repeat this command with --wait to clean up, and to see how to remove the source")
		return nil
	}
	if err == nil && c.finishRelease(ctx, true) {
		c.cleanUp(ctx, old != nil)
	}
	if old != nil {
		fmt.Fprintln(c.out, "\nNext steps:")
		first := readOwners(ctx, c.Client.Client, c.cluster).deleteSteps(kubectl.Namespace(c.Namespace))
		for i, step := range append(first, old.steps(c.sourcePods())...) {
			fmt.Fprintf(c.out, "  %d. %s\n", i+1, strings.ReplaceAll(step, "\n", "\n     "))
		}
	}
	return nil
}

// confirmCompleted handles a cluster whose spec.migration is already removed. Its interim policy may still exist, and would
// keep admitting clients that are later removed from the cluster's own policy.
func (c *stageChange) confirmCompleted(ctx context.Context) {
	fmt.Fprintf(c.out, "etcdcluster/%s: the migration has completed\n", c.cluster.Name)
	if c.waits.Enabled && c.cluster.Spec.Security.NetworkPolicy.Mode == v1alpha1.NetworkPolicyEnabled {
		c.cleanUp(ctx, false)
	}
}

// warnOfNetworkChanges checks the NetworkPolicies again. They may have changed, or the manifest was written by hand.
func (c *stageChange) warnOfNetworkChanges(ctx context.Context) {
	n, err := readNetwork(ctx, c.Client.Client, c.cluster, nil)
	if err != nil {
		fmt.Fprintf(c.out, "Warning: cannot check which clients may reach the new members: %v\n", err)
		return
	}
	for _, finding := range append(n.lostLimit(c.cluster), n.blockedClients()...) {
		fmt.Fprintln(c.out, "Warning:", finding)
	}
}

// awaitOwnPolicy waits for the NetworkPolicy that replaces the interim one.
func (c *stageChange) awaitOwnPolicy(ctx context.Context) error {
	if c.cluster.Spec.Security.NetworkPolicy.Mode != v1alpha1.NetworkPolicyEnabled {
		return nil
	}
	return wait.PollUntilContextTimeout(ctx, time.Second, time.Minute, true, func(ctx context.Context) (bool, error) {
		exists, err := kube.Read(ctx, c.Client.Client, client.ObjectKeyFromObject(c.cluster), &networkingv1.NetworkPolicy{})
		if apierrors.IsForbidden(err) {
			return true, nil // The cleanup cannot read the interim policy either, so it keeps it.
		}
		return exists, err
	})
}

// inspectSource returns nil if the source has no StatefulSet, or no longer.
func (c *stageChange) inspectSource(ctx context.Context) (*removal, error) {
	name, set := c.cluster.Spec.Migration.StatefulSet, &appsv1.StatefulSet{}
	if name == "" {
		return nil, nil
	}
	if exists, err := kube.Read(ctx, c.Client.Client, client.ObjectKey{Namespace: c.Namespace, Name: name}, set); !exists {
		return nil, err
	}
	return inspectRemoval(ctx, c.Client.Client, c.cluster, set), nil
}

// finishRelease adapts the source's Helm release to the end of the migration, and reports whether that succeeded.
func (c *stageChange) finishRelease(ctx context.Context, replaced bool) bool {
	old, err := c.inspectSource(ctx)
	if old != nil {
		err = old.finish(ctx, c.Client.Client, replaced)
	}
	if err != nil {
		fmt.Fprintf(c.out, "Warning: cannot update the source's Helm release. Fix this, and repeat the command: %v\n", err)
	}
	return err == nil
}

// protectClients keeps what the clients use from being deleted with the source. It returns nil if there is no source.
func (c *stageChange) protectClients(ctx context.Context) (*removal, error) {
	old, err := c.inspectSource(ctx)
	if old == nil {
		return nil, err
	}
	for _, note := range old.notes {
		fmt.Fprintln(c.out, "Note:", note)
	}
	failed := old.protect(ctx, c.Client.Client)
	return old, failed
}

// sourcePods returns the pods in spec.migration.source.endpoints. Their StatefulSet may have been scaled down already.
func (c *stageChange) sourcePods() (pods []string) {
	spec := c.cluster.Spec.Migration
	for _, endpoint := range spec.Source.Endpoints {
		if location, err := url.Parse(string(endpoint)); err == nil && strings.HasPrefix(location.Host, spec.StatefulSet+"-") {
			pod, _, _ := strings.Cut(location.Hostname(), ".")
			pods = append(pods, pod)
		}
	}
	return pods
}

// cleanUp removes what only the migration needed. The migration has succeeded by then, so failures are warnings.
func (c *stageChange) cleanUp(ctx context.Context, sourceExists bool) {
	name := c.cluster.Name
	if isTracked(c.cluster) {
		what := "spec.migration from Git, and the NetworkPolicy %s"
		if c.cluster.Spec.Migration == nil {
			what = "the NetworkPolicy %s from Git"
		}
		fmt.Fprintf(c.out, "Note: when the source is gone, remove "+what+" if you have it. "+
			"Until then, it also admits clients that you remove from spec.security.networkPolicy.\n", name+sourcePolicySuffix)
		return
	}
	if err := c.awaitOwnPolicy(ctx); err != nil {
		fmt.Fprintf(c.out, "Warning: not cleaning up until NetworkPolicy %s exists. Repeat the command then: %v\n", name, err)
		return
	}
	for objectName, object := range map[string]client.Object{
		name + sourcePolicySuffix: &networkingv1.NetworkPolicy{}, name + "-source-tls": &corev1.Secret{},
	} {
		exists, err := kube.Read(ctx, c.Client.Client, client.ObjectKey{Namespace: c.Namespace, Name: objectName}, object)
		if exists && object.GetLabels()[labelCreatedFor] == name {
			if err = c.Delete(ctx, object); err == nil {
				fmt.Fprintf(c.out, "%s/%s deleted\n", strings.ToLower(naming.KindOf(object)), objectName)
			}
		}
		if err != nil {
			fmt.Fprintf(c.out, "Warning: cannot clean up: %v\n", err)
		}
	}
	if c.cluster.Spec.Migration == nil {
		return
	}
	if installed, _ := hasPolicies(ctx, c.Client.Client); sourceExists && !installed {
		fmt.Fprintln(c.out, "Note: spec.migration stays, and keeps the source at 0 replicas. Repeat this command after you have removed the source.")
		return
	}
	if err := c.ChangeCluster(ctx, name, func(cluster *v1alpha1.EtcdCluster) error { cluster.Spec.Migration = nil; return nil }); err != nil {
		fmt.Fprintf(c.out, "Warning: cannot remove spec.migration: %v\n", err)
		return
	}
	fmt.Fprintf(c.out, "etcdcluster/%s: removed spec.migration\n", name)
}
