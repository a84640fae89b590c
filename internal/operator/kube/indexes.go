package kube

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Index is an index of the cache. A cluster can have thousands of EtcdBackups and EtcdRestores, so the reconcile of
// one of them must not list the others.
type Index struct {
	Kind   client.Object
	Name   string
	Values client.IndexerFunc
}

func newIndex[T client.Object](kind T, name string, values func(T) []string) Index {
	return Index{kind, name, func(object client.Object) []string {
		typed, _ := object.(T)
		return slices.DeleteFunc(values(typed), func(value string) bool { return value == "" })
	}}
}

// The indexes of EtcdBackups and EtcdRestores.
var (
	BackupsByCluster = newIndex(&v1alpha1.EtcdBackup{}, "cluster", func(b *v1alpha1.EtcdBackup) []string {
		return []string{b.Spec.ClusterRef.Name}
	})
	BackupsBySchedule = newIndex(&v1alpha1.EtcdBackup{}, "schedule", func(b *v1alpha1.EtcdBackup) []string {
		return []string{b.Labels[v1alpha1.LabelScheduledFor]}
	})
	BackupsByRepeated = newIndex(&v1alpha1.EtcdBackup{}, "repeats", func(b *v1alpha1.EtcdBackup) []string {
		return []string{b.Labels[v1alpha1.LabelRepeats]}
	})
	BackupsByPhase = newIndex(&v1alpha1.EtcdBackup{}, "phase", func(b *v1alpha1.EtcdBackup) []string {
		return []string{string(b.Status.Phase)}
	})
	BackupsByPath = newIndex(&v1alpha1.EtcdBackup{}, "path", func(b *v1alpha1.EtcdBackup) []string {
		return []string{b.Status.Path}
	})
	RestoresByCluster = newIndex(&v1alpha1.EtcdRestore{}, "cluster", func(r *v1alpha1.EtcdRestore) []string {
		return []string{r.Spec.ClusterRef.Name}
	})
	RestoresByBackup = newIndex(&v1alpha1.EtcdRestore{}, "backup", func(r *v1alpha1.EtcdRestore) []string {
		return []string{r.Spec.BackupRef.Name, ptr.Deref(r.Spec.Keys, v1alpha1.KeyRestoreSpec{}).BackupRef.Name, r.Status.SafetyBackup}
	})

	Indexes = []Index{
		BackupsByCluster, BackupsBySchedule, BackupsByRepeated, BackupsByPhase, BackupsByPath, RestoresByCluster, RestoresByBackup,
	}
)

// Backups returns the EtcdBackups with a value in an index. They share memory with the cache, and must not be modified.
func Backups(ctx context.Context, from client.Reader, namespace string, by Index, value string) ([]v1alpha1.EtcdBackup, error) {
	var found v1alpha1.EtcdBackupList
	err := by.list(ctx, from, &found, namespace, value)
	return found.Items, err
}

// Restores is like [Backups].
func Restores(ctx context.Context, from client.Reader, namespace string, by Index, value string) ([]v1alpha1.EtcdRestore, error) {
	var found v1alpha1.EtcdRestoreList
	err := by.list(ctx, from, &found, namespace, value)
	return found.Items, err
}

func (i Index) list(ctx context.Context, from client.Reader, into client.ObjectList, namespace, value string) error {
	if from.List(ctx, into, client.InNamespace(namespace), client.MatchingFields{i.Name: value}, client.UnsafeDisableDeepCopy) == nil {
		return nil
	}
	// The webhook and the plugin have no cache, and the API server rejects the selector.
	if err := from.List(ctx, into, client.InNamespace(namespace)); err != nil {
		return fmt.Errorf("listing the %ss of namespace %s: %w", naming.KindOf(i.Kind), namespace, err)
	}
	items, err := meta.ExtractList(into)
	if err != nil {
		return err
	}
	return meta.SetList(into, slices.DeleteFunc(items, func(item runtime.Object) bool {
		object, _ := item.(client.Object)
		return !slices.Contains(i.Values(object), value)
	}))
}
