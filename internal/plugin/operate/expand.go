package operate

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// A temporary PVC has the name of a member's PVC with copySuffix, and that PVC's manifest in the annotation.
const copySuffix, annotationCopyOf = naming.CopySuffix, "etcd.etcd.io/copy-of"

func expandCommand(access *cli.Access) *cobra.Command {
	var flags expandFlags
	command := &cobra.Command{
		Use:   "expand CLUSTER",
		Short: "Move the members of an unavailable cluster from full volumes to larger ones",
		Long: "Recreate the PVCs that are smaller than the spec says, with their data. Use it if full volumes have cost the quorum and their " +
			"StorageClass cannot expand them. With a quorum, the operator replaces such members instead.\n\n" +
			"The command pauses the cluster, copies each volume through a temporary PVC, and resumes the cluster. " +
			"It needs two spare volumes for each PVC. If it is interrupted, run it again: it follows the current spec.",
		Example:           "  kubectl etcd expand demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE:              cli.OnCluster(access, flags.expand),
	}
	flags.confirmation.Flag(command)
	command.Flags().BoolVar(&flags.dryRun, "dry-run", false, "Only print which PVCs would be moved")
	return cli.WithResult(command, "the PVCs with their old and new sizes")
}

type expandFlags struct {
	confirmation cli.Confirmation
	dryRun       bool
}

// expansion moves the volumes of one cluster.
type expansion struct {
	*cli.Client
	cluster *v1alpha1.EtcdCluster
	image   string
}

func (f *expandFlags) expand(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
	e := expansion{Client: k, cluster: cluster}
	small, err := e.smallPVCs(ctx)
	if err == nil {
		err = e.check(ctx, len(small))
	}
	if err == nil {
		e.image, err = k.AgentImage(ctx)
	}
	if err != nil {
		return err
	}
	if e.preview(out, small); f.dryRun {
		cli.SetResult(ctx, e.result(small, true))
		return nil
	}
	if err := f.confirmation.Ask(""); err != nil {
		return err
	}
	if err := e.setPaused(ctx, true); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(small)) {
		fmt.Fprintf(out, "Moving PVC %s to a volume of %s\n", name, e.sizeOf(name))
		if err := e.move(ctx, small[name]); err != nil {
			return fmt.Errorf("moving PVC %s: %w. The cluster stays paused, and no data is lost: keep PVC %s, provide a volume or correct spec.storage, and run: %s",
				name, err, name+copySuffix, kubectl.For(cluster).Expand())
		}
	}
	cli.SetResult(ctx, e.result(small, false))
	fmt.Fprintf(out, "Resuming EtcdCluster %s/%s\n", cluster.Namespace, cluster.Name)
	return e.setPaused(ctx, false)
}

func (e expansion) result(small map[string]*corev1.PersistentVolumeClaim, dryRun bool) map[string]any {
	pvcs := []any{}
	for _, name := range slices.Sorted(maps.Keys(small)) {
		pvcs = append(pvcs, map[string]any{"name": name, "from": small[name].Status.Capacity.Storage(), "to": e.sizeOf(name)})
	}
	return map[string]any{"dryRun": dryRun, "pvcs": pvcs}
}

func (e expansion) preview(out io.Writer, small map[string]*corev1.PersistentVolumeClaim) {
	for _, name := range slices.Sorted(maps.Keys(small)) {
		fmt.Fprintf(out, "PVC %s (%s) will be copied to %s, deleted, and recreated with %s.\n", name, small[name].Status.Capacity.Storage(), name+copySuffix, e.sizeOf(name))
	}
	if len(small) > 0 {
		fmt.Fprintf(out, "Each needs two spare volumes of the new size that its node can use, %d in total. The cluster stays down until all are moved.\n", 2*len(small))
	}
}

// isSmall compares the capacity, because a volume can be larger than its request, and an expansion can have failed.
func (e expansion) isSmall(pvc *corev1.PersistentVolumeClaim) bool {
	return pvc.Spec.VolumeName != "" && pvc.Status.Capacity.Storage().Cmp(*e.sizeOf(pvc.Name)) < 0
}

func (e expansion) classOf(pvc string) *string {
	if wal := e.cluster.Spec.Storage.WAL; wal != nil && strings.HasPrefix(pvc, naming.WALVolume+"-") {
		return wal.StorageClassName
	}
	return e.cluster.Spec.Storage.StorageClassName
}

func (e expansion) sizeOf(pvc string) *resource.Quantity {
	if wal := e.cluster.Spec.Storage.WAL; strings.HasPrefix(pvc, naming.WALVolume+"-") {
		return ptr.Deref(wal, v1alpha1.WALStorage{Size: &resource.Quantity{}}).Size
	}
	return e.cluster.Spec.Storage.Size
}

// smallPVCs returns the members' PVCs that have to move, by name. That includes those which an interrupted run has deleted.
func (e expansion) smallPVCs(ctx context.Context) (map[string]*corev1.PersistentVolumeClaim, error) {
	var all corev1.PersistentVolumeClaimList
	if err := e.List(ctx, &all, client.InNamespace(e.Namespace)); err != nil {
		return nil, err
	}
	small := map[string]*corev1.PersistentVolumeClaim{}
	for i := range all.Items {
		pvc, original := &all.Items[i], &corev1.PersistentVolumeClaim{}
		if json.Unmarshal([]byte(pvc.Annotations[annotationCopyOf]), original) == nil && original.Name+copySuffix == pvc.Name {
			pvc, original.Namespace = original, e.Namespace
		} else if small[pvc.Name] != nil || pvc.DeletionTimestamp != nil || !e.isSmall(pvc) {
			continue
		}
		if pvc.Labels[v1alpha1.LabelCluster] == e.cluster.Name && pvc.Annotations[naming.AnnotationClusterID] == e.cluster.Status.ClusterID &&
			slices.Contains(cli.MembersOf(e.cluster), pvc.Labels[v1alpha1.LabelMember]) {
			small[pvc.Name] = pvc
		}
	}
	return small, nil
}

func (e expansion) check(ctx context.Context, small int) error {
	pods, err := e.MemberPods(ctx, e.cluster)
	isReady := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
	switch name, restore := e.Namespace+"/"+e.cluster.Name, lifecycle.Of(e.cluster).PinnedFor(); {
	case restore != "":
		return fmt.Errorf("EtcdCluster %s is being restored: confirm or roll back EtcdRestore %s first", name, restore)
	case slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return slices.ContainsFunc(pod.Status.Conditions, isReady) }):
		return fmt.Errorf("EtcdCluster %s has a quorum: increase spec.storage.size, and the operator moves the members without downtime", name)
	case small == 0 && !e.cluster.Spec.Paused:
		return fmt.Errorf("EtcdCluster %s has no PVC that is smaller than its spec: increase spec.storage.size first", name)
	}
	return err
}

// setPaused returns when the operator has seen the change.
func (e expansion) setPaused(ctx context.Context, paused bool) error {
	if err := e.ChangeCluster(ctx, e.cluster.Name, func(c *v1alpha1.EtcdCluster) error { c.Spec.Paused = paused; return nil }); err != nil {
		return err
	}
	return await(ctx, "the operator", func(ctx context.Context) (bool, error) {
		c, err := e.GetCluster(ctx, e.cluster.Name)
		return err == nil && c.Status.ObservedGeneration == c.Generation, err
	})
}

func await(ctx context.Context, what string, done wait.ConditionWithContextFunc) error {
	if err := wait.PollUntilContextTimeout(ctx, cli.PodPollInterval, 5*time.Minute, true, done); err != nil {
		return fmt.Errorf("waiting for %s: %w", what, err)
	}
	return nil
}
