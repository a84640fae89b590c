package recovery

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// recoveredSuffix follows the cluster's name in the name of the EtcdBackup that recover creates.
const recoveredSuffix = "-recovered"

// checkTarget verifies that a cluster can be created. It returns the cluster of an earlier run if that still waits for its data.
func checkTarget(ctx context.Context, k *cli.Client, recovered recoveredCluster) (*v1alpha1.EtcdCluster, error) {
	cluster := recovered.cluster
	switch err := k.Create(ctx, cluster.DeepCopy(), client.DryRunAll); {
	case err == nil:
		return nil, checkNoPVCs(ctx, k, cluster)
	case !apierrors.IsAlreadyExists(err):
		return nil, err
	}
	if existing, err := k.GetCluster(ctx, cluster.Name); err != nil || isUnfinishedRecovery(existing) {
		return existing, err
	}
	from, _ := task.AtPath(recovered.backup.Spec.Path)
	return nil, fmt.Errorf("EtcdCluster %s/%s already exists: choose another name with --name, or replace its data with: %s",
		cluster.Namespace, cluster.Name, kubectl.For(cluster).Continue(from.UID))
}

func isUnfinishedRecovery(cluster *v1alpha1.EtcdCluster) bool {
	bootstrap := cluster.Spec.Bootstrap
	return lifecycle.Of(cluster).AwaitsFirstData() && bootstrap != nil && bootstrap.BackupRef != nil &&
		strings.HasPrefix(bootstrap.BackupRef.Name, cluster.Name+recoveredSuffix)
}

// adoptRecovered creates the EtcdBackup. If an earlier run has used its name for another backup, it gets a suffix.
func adoptRecovered(ctx context.Context, k *cli.Client, recovered recoveredCluster) error {
	backup, existing := recovered.backup, &v1alpha1.EtcdBackup{}
	if err := backups.CreateAdopted(ctx, k, backup); !apierrors.IsAlreadyExists(err) {
		return err
	}
	if err := k.Get(ctx, client.ObjectKeyFromObject(backup), existing); err != nil || equality.Semantic.DeepDerivative(backup.Spec, existing.Spec) {
		return err
	}
	backup.Name += "-" + naming.Hash(backup.Spec)[:5]
	recovered.cluster.Spec.Bootstrap.BackupRef.Name = backup.Name
	return client.IgnoreAlreadyExists(backups.CreateAdopted(ctx, k, backup))
}

// correctRecovery gives an unfinished cluster the new spec, and removes what the earlier run no longer needs.
func correctRecovery(ctx context.Context, k *cli.Client, unfinished, wanted *v1alpha1.EtcdCluster) error {
	wanted.UID = unfinished.UID
	err := k.ChangeCluster(ctx, wanted.Name, func(live *v1alpha1.EtcdCluster) error {
		if !isUnfinishedRecovery(live) {
			return fmt.Errorf("EtcdCluster %s/%s has just received the data of the earlier run; see %s", live.Namespace, live.Name, kubectl.For(live).Status())
		}
		delete(live.Annotations, v1alpha1.AnnotationDismiss)
		live.Spec, live.Annotations = wanted.Spec, naming.Overlay(live.Annotations, wanted.Annotations)
		return nil
	})
	if err != nil {
		return err
	}
	exists := func(name string, into client.Object) bool {
		return k.Get(ctx, client.ObjectKey{Namespace: wanted.Namespace, Name: name}, into) == nil
	}
	restore, backup := &v1alpha1.EtcdRestore{}, &v1alpha1.EtcdBackup{}
	if exists(naming.BootstrapRestore(wanted.Name), restore) && restore.Status.Phase == v1alpha1.RestorePhaseFailed {
		err = client.IgnoreNotFound(k.Delete(ctx, restore))
	}
	earlier := unfinished.Spec.Bootstrap.BackupRef.Name
	if earlier != wanted.Spec.Bootstrap.BackupRef.Name && exists(earlier, backup) && backup.Spec.Path != "" && backup.Spec.DeletionPolicy != v1alpha1.BackupDelete {
		err = errors.Join(err, k.Delete(ctx, backup))
	}
	return err
}
