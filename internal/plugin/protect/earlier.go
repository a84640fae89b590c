package protect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// earlierFlags decide about the data of earlier clusters that an EtcdCluster reports in status.recovery.
type earlierFlags struct {
	continued, dismissed string
	ignoreStore          bool
	confirmation         confirmation
}

func (f *earlierFlags) flags(command *cobra.Command) {
	command.Flags().StringVar(&f.continued, "continue", "", "UID of the earlier cluster to continue. It replaces the data of a running cluster")
	command.Flags().StringVar(&f.dismissed, "dismiss", "", "UID of an earlier cluster whose data is not wanted. The data stays in the store")
	command.Flags().BoolVar(&f.ignoreStore, "ignore-store", false, "Start a waiting cluster without data from the store")
	f.confirmation.flag(command)
	command.MarkFlagsOneRequired("store", "continue", "dismiss", "ignore-store")
	for _, other := range []string{"store", "name", "identity-secret", "identity-file"} {
		command.MarkFlagsMutuallyExclusive(other, "continue", "dismiss", "ignore-store")
	}
}

func (f *earlierFlags) run(command *cobra.Command, access *cli.Access, args []string, timeout time.Duration) error {
	if len(args) == 0 {
		return errors.New("name the EtcdCluster, or pass a store with --store")
	}
	return cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
		life, uid := lifecycle.Of(cluster), cmp.Or(f.continued, f.dismissed)
		earlier := life.Recovery().Earlier
		i := slices.IndexFunc(earlier, func(data v1alpha1.StoredData) bool { return data.UID == uid })
		switch {
		case f.ignoreStore && !life.AwaitsStore():
			return fmt.Errorf("EtcdCluster %s/%s is not waiting for its store", cluster.Namespace, cluster.Name)
		case f.ignoreStore:
			fmt.Fprintf(out, "Starting etcdcluster/%s without data from the store\n", cluster.Name)
			return choose(ctx, k, cluster, lifecycle.IgnoreStore)
		case i < 0:
			return fmt.Errorf("EtcdCluster %s/%s reports no earlier cluster %q: see kubectl etcd status. To restore another backup, "+
				"use kubectl etcd backups adopt and kubectl etcd restore --backup", cluster.Namespace, cluster.Name, uid)
		case f.dismissed != "":
			return dismiss(ctx, k, cluster, uid, timeout, out)
		case earlier[i].Backup == "":
			return fmt.Errorf("cluster %s has no usable backup: see kubectl etcd backups list --cluster %s", uid, cluster.Name)
		case !life.AwaitsStore():
			return f.restoreInPlace(ctx, k, cluster, earlier[i], timeout, out)
		}
		if err := choose(ctx, k, cluster, uid); err != nil {
			return err
		}
		return followRecovery(ctx, k, cluster, timeout, out)
	})(command, args)
}

// choose tells a waiting cluster what to start with. Choosing one earlier cluster dismisses the others.
func choose(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, choice string) error {
	before := cluster.DeepCopy()
	metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationContinue, string(cluster.UID)+"/"+choice)
	for _, data := range lifecycle.Of(cluster).Recovery().Earlier {
		if choice != lifecycle.IgnoreStore && data.UID != choice {
			addDismissed(cluster, data.UID)
		}
	}
	return k.Patch(ctx, cluster, client.MergeFrom(before))
}

func addDismissed(cluster *v1alpha1.EtcdCluster, uid string) {
	metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, v1alpha1.AnnotationDismiss, strings.Join(append(lifecycle.Of(cluster).Dismissed(), uid), ","))
}

// dismiss waits until the store has recorded the answer.
func dismiss(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, uid string, timeout time.Duration, out io.Writer) error {
	before := cluster.DeepCopy()
	addDismissed(cluster, uid)
	if err := k.Patch(ctx, cluster, client.MergeFrom(before)); err != nil {
		return err
	}
	return k.Follow(ctx, cluster, "etcdcluster/"+cluster.Name, timeout, out, func() cli.Step {
		if slices.ContainsFunc(lifecycle.Of(cluster).Recovery().Earlier, func(data v1alpha1.StoredData) bool { return data.UID == uid }) {
			return cli.Step{Doing: "recording the answer in the store"}
		}
		return cli.Step{Doing: "dismissed " + uid + "; its data stays in the store", Done: true}
	})
}

func (f *earlierFlags) restoreInPlace(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, data v1alpha1.StoredData,
	timeout time.Duration, out io.Writer) error {
	backup, restore := lifecycle.Of(cluster).EarlierBackup(data), &v1alpha1.EtcdRestore{ObjectMeta: named(cluster, "")}
	restore.Spec.ClusterRef.Name, restore.Spec.BackupRef.Name = cluster.Name, backup.Name
	if data.Archived {
		restore.Spec.Revision = data.Revision
	}
	if err := f.confirmation.ask(previewRestore(restore, "the data of cluster "+data.UID+" from "+human.Time(data.Time.Time))); err != nil {
		return err
	}
	if err := client.IgnoreAlreadyExists(createAdopted(ctx, k, backup)); err != nil {
		return err
	}
	if err := k.Create(ctx, restore); err != nil {
		return err
	}
	return k.Follow(ctx, restore, "etcdrestore/"+restore.Name, timeout, out, func() cli.Step { return stepOfRestore(restore) })
}
