package operate

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func moveLeaderCommand(access *cli.Access) *cobra.Command {
	command := &cobra.Command{
		Use:   "move-leader CLUSTER [MEMBER]",
		Short: "Transfer leadership to another member",
		Long: "Transfer leadership to the given member, or to the healthy voter with the least lag. " +
			"The command runs etcdctl in the leader's pod.",
		Example:           "  kubectl etcd move-leader demo\n  kubectl etcd move-leader demo demo-2",
		Args:              cobra.RangeArgs(1, 2),
		ValidArgsFunction: cli.CompleteMember(access),
		RunE: func(command *cobra.Command, args []string) error {
			return cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
				var named []string
				if len(args) > 1 {
					named = []string{cli.MemberNamed(cluster, args[1])}
				}
				to, err := nextLeader(cluster, named)
				if err != nil {
					return err
				}
				result := map[string]string{"leader": to.Name, "previousLeader": cluster.Status.Leader}
				if to.Name == cluster.Status.Leader {
					cli.SetResult(ctx, result)
					fmt.Fprintf(out, "etcdcluster/%s: %s is already the leader\n", cluster.Name, to.Name)
					return nil
				}
				session, err := openSession(ctx, k, cluster, cluster.Status.Leader)
				if err != nil {
					return err
				}
				defer session.close()
				if _, err := session.ask(ctx, "move-leader", to.ID); err != nil {
					return err
				}
				cli.SetResult(ctx, result)
				fmt.Fprintf(out, "etcdcluster/%s: transferred leadership to %s from %s\n", cluster.Name, to.Name, cluster.Status.Leader)
				return nil
			})(command, args)
		},
	}
	return cli.WithResult(command, "the new and the previous leader")
}

// nextLeader is the member that is to lead: the one that is named, or the one that is least behind. A healthy member has a
// reason only if its disk is slow, and then comes last.
func nextLeader(cluster *v1alpha1.EtcdCluster, named []string) (next *v1alpha1.MemberStatus, err error) {
	if cluster.Status.Leader == "" {
		return nil, cli.ErrorLacks(cluster, "no leader")
	}
	for i := range cluster.Status.Members {
		m := &cluster.Status.Members[i]
		switch {
		case slices.Contains(named, m.Name) && m.Role == "learner":
			return nil, fmt.Errorf("member %s of EtcdCluster %s/%s cannot be the leader: it is still a learner", m.Name, cluster.Namespace, cluster.Name)
		case slices.Contains(named, m.Name) && !m.Healthy:
			return nil, fmt.Errorf("member %s of EtcdCluster %s/%s cannot be the leader: %s", m.Name, cluster.Namespace, cluster.Name, m.Message)
		case slices.Contains(named, m.Name):
			return m, nil
		case len(named) == 0 && m.Healthy && m.Role == "voter" && (next == nil || cmp.Or(cmp.Compare(m.Reason, next.Reason), cmp.Compare(m.RaftLag, next.RaftLag)) < 0):
			next = m
		}
	}
	switch {
	case len(named) > 0:
		return nil, noMember(cluster, named[0])
	case next == nil:
		return nil, cli.ErrorLacks(cluster, "no other healthy voter")
	}
	return next, nil
}
