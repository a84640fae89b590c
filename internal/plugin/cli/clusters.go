package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// OnCluster runs a command on the cluster that its first argument names.
func OnCluster(access *Access, do func(ctx context.Context, k *Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error) func(*cobra.Command, []string) error {
	return func(command *cobra.Command, args []string) error {
		k, err := access.Connect()
		if err != nil {
			return err
		}
		cluster, err := k.GetCluster(command.Context(), args[0])
		if err != nil {
			return err
		}
		if err := do(command.Context(), k, cluster, command.OutOrStdout()); err != nil {
			return err
		}
		return k.defaultResult(command.Context(), cluster.Name)
	}
}

// GetCluster reads an EtcdCluster of the namespace. If there is none of the name, the error has those that there are.
func (k *Client) GetCluster(ctx context.Context, typed string) (*v1alpha1.EtcdCluster, error) {
	name := NameOf("etcdcluster", typed)
	if strings.Contains(name, "/") {
		return nil, fmt.Errorf("%q is not an EtcdCluster name: pass the name alone, and the namespace with --namespace", typed)
	}
	cluster := &v1alpha1.EtcdCluster{}
	err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: name}, cluster)
	if !apierrors.IsNotFound(err) {
		return cluster, err
	}
	names, listing := k.ClusterNames(ctx)
	if listing != nil {
		return nil, errors.Join(err, listing)
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("EtcdCluster %s/%s does not exist, and the namespace has no other cluster: check --namespace", k.Namespace, name)
	}
	return nil, fmt.Errorf("EtcdCluster %s/%s does not exist: %s", k.Namespace, name,
		strings.TrimSpace(Closest(name, names)+" Clusters in this namespace: "+strings.Join(names, ", ")+"; use --namespace for others"))
}

// NameOf is the name of an object of a kind, which may be typed as kubectl prints it: etcdcluster/demo, or etcdcluster.etcd.etcd.io/demo.
func NameOf(kind, typed string) string {
	before, name, _ := strings.Cut(typed, "/")
	before, group, _ := strings.Cut(strings.ToLower(before), ".")
	// As in kubectl, the group may follow a version, and may be abbreviated. Another group means another operator's object.
	ours := strings.HasPrefix(v1alpha1.GroupVersion.Group, strings.TrimPrefix(group, v1alpha1.GroupVersion.Version+"."))
	if name != "" && ours && strings.TrimSuffix(before, "s") == kind {
		return name
	}
	return typed
}

// MemberNamed is the member of a cluster that is meant by its name, or by that of its pod.
func MemberNamed(cluster *v1alpha1.EtcdCluster, typed string) string {
	return naming.Of(cluster).MemberNamed(typed)
}

// ChangeCluster writes what a function changes of a cluster, and no other field. If somebody else changes the cluster meanwhile, the function
// is given the cluster as it is then.
func (k *Client) ChangeCluster(ctx context.Context, name string, change func(*v1alpha1.EtcdCluster) error) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		cluster, err := k.GetCluster(ctx, name)
		if err != nil {
			return err
		}
		before := cluster.DeepCopy()
		if err := change(cluster); err != nil {
			return err
		}
		return k.Patch(ctx, cluster, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	})
}

// ClusterNames returns the sorted names of the EtcdClusters in the namespace.
func (k *Client) ClusterNames(ctx context.Context) ([]string, error) {
	var all v1alpha1.EtcdClusterList
	if err := k.List(ctx, &all, client.InNamespace(k.Namespace)); err != nil {
		return nil, err
	}
	var names []string
	for i := range all.Items {
		names = append(names, all.Items[i].Name)
	}
	slices.Sort(names)
	return names, nil
}

// ErrorLacks says that a cluster has nothing of what a command needs, and how to find out why.
func ErrorLacks(cluster *v1alpha1.EtcdCluster, what string) error {
	return fmt.Errorf("EtcdCluster %s/%s has %s; see %s", cluster.Namespace, cluster.Name, what, kubectl.For(cluster).Status())
}

// ErrorHibernated says that a command needs members that run, and how to start them.
func ErrorHibernated(cluster *v1alpha1.EtcdCluster, why string) error {
	return fmt.Errorf("EtcdCluster %s/%s is hibernated (spec.size is 0), so %s. Run: %s",
		cluster.Namespace, cluster.Name, why, kubectl.For(cluster).Wake())
}

// MembersOf returns the names of the members in a cluster's status.
func MembersOf(cluster *v1alpha1.EtcdCluster) (names []string) {
	for i := range cluster.Status.Members {
		names = append(names, cluster.Status.Members[i].Name)
	}
	return names
}

// MemberPods are the pods of a cluster that run a member.
func (k *Client) MemberPods(ctx context.Context, cluster *v1alpha1.EtcdCluster) ([]corev1.Pod, error) {
	var pods corev1.PodList
	err := k.List(ctx, &pods, client.InNamespace(cluster.Namespace), client.MatchingLabels{v1alpha1.LabelCluster: cluster.Name}, client.HasLabels{v1alpha1.LabelMember})
	if err != nil {
		return nil, err
	}
	return pods.Items, nil
}
