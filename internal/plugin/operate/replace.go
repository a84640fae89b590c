package operate

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func replaceCommand(access *cli.Access) *cobra.Command {
	var waits cli.Waiting
	command := &cobra.Command{
		Use:   "replace CLUSTER MEMBER",
		Short: "Replace a member with a new one",
		Long: "Replace a member, whatever its state, by setting the annotation " + v1alpha1.AnnotationReplaceMembers + ". " +
			"The operator waits until the other members have a quorum.",
		Example:           "  kubectl etcd replace demo demo-1",
		Args:              cobra.ExactArgs(2),
		ValidArgsFunction: cli.CompleteMember(access),
		RunE: func(command *cobra.Command, args []string) error {
			return cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
				if ptr.Deref(cluster.Spec.Size, 1) == 0 {
					return cli.ErrorHibernated(cluster, "no member can be replaced")
				}
				member := cli.MemberNamed(cluster, args[1])
				if err := replace(ctx, k, cluster.Name, member); err != nil {
					return err
				}
				fmt.Fprintf(out, "etcdcluster/%s: %s will be replaced. To cancel, run: %s\n",
					cluster.Name, member, kubectl.For(cluster).RemoveAnnotation(v1alpha1.AnnotationReplaceMembers))
				return waits.ForCluster(ctx, k, cluster, out, func(cluster *v1alpha1.EtcdCluster) string {
					if slices.Contains(cli.MembersOf(cluster), member) {
						return "member " + member + " has not been removed yet"
					}
					return ""
				})
			})(command, args)
		},
	}
	waits.Flags(command)
	return cli.WithResult(command, "the EtcdCluster")
}

// replace adds a member to those that are to be replaced. Those that were replaced already are taken off the list.
func replace(ctx context.Context, k *cli.Client, name, member string) error {
	return k.ChangeCluster(ctx, name, func(cluster *v1alpha1.EtcdCluster) error {
		members := cli.MembersOf(cluster)
		if !slices.Contains(members, member) {
			return noMember(cluster, member)
		}
		asked := []string{member}
		for _, other := range strings.Split(cluster.Annotations[v1alpha1.AnnotationReplaceMembers], ",") {
			if other = cli.MemberNamed(cluster, strings.TrimSpace(other)); slices.Contains(members, other) && other != member {
				asked = append(asked, other)
			}
		}
		slices.Sort(asked)
		metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationReplaceMembers, strings.Join(asked, ","))
		return nil
	})
}

// noMember says that a cluster has no member of a name, and which it has.
func noMember(cluster *v1alpha1.EtcdCluster, member string) error {
	members := cli.MembersOf(cluster)
	if len(members) == 0 {
		return cli.ErrorLacks(cluster, "no members yet")
	}
	return fmt.Errorf("EtcdCluster %s/%s has no member %s: its members are %s", cluster.Namespace, cluster.Name, member, strings.Join(members, ", "))
}
