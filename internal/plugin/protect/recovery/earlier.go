package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/restore"
)

// earlierFlags decide about the data of earlier clusters that an EtcdCluster reports in status.recovery.
type earlierFlags struct {
	continued, dismissed string
	ignoreStore          bool
	confirmation         cli.Confirmation
}

func (f *earlierFlags) flags(command *cobra.Command) {
	command.Flags().StringVar(&f.continued, "continue", "", "UID of the earlier cluster to continue. It replaces the data of a running cluster")
	command.Flags().StringVar(&f.dismissed, "dismiss", "", "UID of an earlier cluster, or IDs of volumes separated by commas, whose data is not wanted. The data is kept")
	command.Flags().BoolVar(&f.ignoreStore, "ignore-store", false, "Start a waiting cluster without data from the store")
	f.confirmation.Flag(command)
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
		case f.ignoreStore && cluster.Spec.Bootstrap != nil:
			fmt.Fprintf(out, "Starting etcdcluster/%s from spec.bootstrap\n", cluster.Name)
			return choose(ctx, k, cluster, nil)
		case f.ignoreStore:
			fmt.Fprintf(out, "Starting etcdcluster/%s without data from the store\n", cluster.Name)
			return choose(ctx, k, cluster, nil)
		case lifecycle.IsVolumeID(f.dismissed):
			return dismissVolumes(ctx, k, cluster, strings.Split(f.dismissed, ","), out)
		case i < 0:
			return fmt.Errorf("EtcdCluster %s/%s reports no earlier cluster %q: see %s. To restore another backup, see %s",
				cluster.Namespace, cluster.Name, uid, kubectl.For(cluster).Status(), kubectl.Help("backups adopt"))
		case f.dismissed != "":
			return dismiss(ctx, k, cluster, earlier[i], timeout, out)
		case earlier[i].Backup == "":
			return fmt.Errorf("cluster %s has no usable backup: see %s", uid, kubectl.For(cluster).ListBackups())
		case !life.AwaitsStore():
			return f.restoreInPlace(ctx, k, cluster, earlier[i], timeout, out)
		}
		if err := choose(ctx, k, cluster, &earlier[i]); err != nil {
			return err
		}
		return followRecovery(ctx, k, cluster, timeout, out)
	})(command, args)
}

// choose tells a waiting cluster what to start with; nil ignores the store.
func choose(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, data *v1alpha1.StoredData) error {
	before := cluster.DeepCopy()
	lifecycle.Of(cluster).Choose(data)
	return k.Patch(ctx, cluster, client.MergeFrom(before))
}

// dismissVolumes lets a new cluster start without the data of some volumes.
func dismissVolumes(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, ids []string, out io.Writer) error {
	before := cluster.DeepCopy()
	for _, id := range ids {
		if !volumeID.MatchString(id) {
			return fmt.Errorf("%q is not the ID of a volume: see %s", id, kubectl.For(cluster).Status())
		}
		lifecycle.Of(cluster).DismissVolume(id)
	}
	if err := k.Patch(ctx, cluster, client.MergeFrom(before)); err != nil {
		return err
	}
	fmt.Fprintf(out, "Dismissed %s for etcdcluster/%s; no volume was deleted\n", strings.Join(ids, ", "), cluster.Name)
	return nil
}

var volumeID = regexp.MustCompile(`^pvc-[0-9a-f-]{36}$`)

// dismiss waits until the store has recorded the answer.
func dismiss(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, data v1alpha1.StoredData, timeout time.Duration, out io.Writer) error {
	before, life := cluster.DeepCopy(), lifecycle.Of(cluster)
	if life.AwaitsStore() && len(life.Recovery().Earlier) == 1 && cluster.Spec.Bootstrap == nil {
		life.Choose(nil) // The user has dismissed the last candidate of this very cluster.
	}
	life.Dismiss(data.UID, data.Time.Time)
	if err := k.Patch(ctx, cluster, client.MergeFrom(before)); err != nil {
		return err
	}
	checked := life.Recovery().Hash
	return k.Follow(ctx, cluster, "etcdcluster/"+cluster.Name, timeout, out, func() cli.Step {
		status := life.Recovery()
		switch i := slices.IndexFunc(status.Earlier, func(listed v1alpha1.StoredData) bool { return listed.UID == data.UID }); {
		case i < 0:
			return cli.Step{Doing: "dismissed " + data.UID + "; its data stays in the store", Done: true}
		case status.Hash != checked && status.Earlier[i].Concurrent &&
			cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionDataContinued).Reason == v1alpha1.ReasonEarlierDataFound:
			return cli.Step{Doing: "cluster " + data.UID + " has been running since the last check: delete it or give it another prefix, and run this command again", Failed: true}
		}
		return cli.Step{Doing: "recording the answer in the store"}
	})
}

func (f *earlierFlags) restoreInPlace(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, data v1alpha1.StoredData,
	timeout time.Duration, out io.Writer) error {
	backup, request := lifecycle.Of(cluster).EarlierBackup(data), &v1alpha1.EtcdRestore{ObjectMeta: backups.NewObjectMeta(cluster, "")}
	request.Spec.ClusterRef.Name, request.Spec.BackupRef.Name = cluster.Name, backup.Name
	request.Spec.Revision, request.Spec.PointInTime = lifecycle.Target(data)
	if err := f.confirmation.Ask(restore.PreviewRestore(cluster, request, "the data of cluster "+data.UID+" from "+human.Time(data.Time.Time))); err != nil {
		return err
	}
	if err := client.IgnoreAlreadyExists(backups.CreateAdopted(ctx, k, backup)); err != nil {
		return err
	}
	if err := restore.CreateApproved(ctx, k, request); err != nil {
		return err
	}
	return k.Follow(ctx, request, "etcdrestore/"+request.Name, timeout, out, func() cli.Step { return restore.StepOfRestore(request) })
}
