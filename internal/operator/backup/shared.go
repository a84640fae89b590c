package backup

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// sharedBackup reads the EtcdBackup of another namespace that spec.from names, if its owner shares it with this namespace. Whoever may not know
// that there is one is told the same as if there were none.
func (r *Reader) sharedBackup(ctx context.Context, built *catalog.Backup) (reporting.Problem, error) {
	from := built.Spec.From
	if from == nil || built.Status.Path != "" {
		return reporting.Problem{}, nil
	}
	problem := func(format string, values ...any) (reporting.Problem, error) {
		return reporting.Problem{Reason: v1alpha1.ReasonNotShared, Message: fmt.Sprintf("EtcdBackup %s/%s in spec.from ", from.Namespace, from.Name) + fmt.Sprintf(format, values...)}, nil
	}
	shared := &v1alpha1.EtcdBackup{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: from.Namespace, Name: from.Name}, shared)
	switch {
	case apierrors.IsForbidden(err):
		return problem("is in a namespace that the operator does not watch: set spec.store and spec.path instead")
	case err != nil && !apierrors.IsNotFound(err):
		return reporting.Problem{}, fmt.Errorf("reading EtcdBackup %s/%s: %w", from.Namespace, from.Name, err)
	case err != nil, !slices.Contains(shared.Spec.SharedWith, built.Namespace):
		return problem("is not shared with this namespace: its owner must add %s to its spec.sharedWith", built.Namespace)
	case shared.Status.CompletedAt == nil || shared.Status.Store == nil || !shared.DeletionTimestamp.IsZero():
		return problem("is incomplete or terminating")
	case shared.Status.Store.Volume != nil:
		return problem("is on a volume, which pods in other namespaces cannot mount: copy it to a bucket, or restore it in its own namespace")
	}
	if needs, err := r.foreignCredentials(ctx, shared, built.Namespace); err != nil {
		return reporting.Problem{}, err
	} else if needs != "" {
		return problem("%s. To use your own credentials, recreate this object with spec.store and spec.path %s", needs, shared.Status.Path)
	}
	built.Shared = shared
	return reporting.Problem{}, nil
}

// foreignCredentials explains why a namespace cannot use the store of a shared backup, or returns "". The owner has
// chosen both the endpoint and the name of the Secret, so it must not receive credentials that it does not already have.
func (r *Reader) foreignCredentials(ctx context.Context, shared *v1alpha1.EtcdBackup, namespace string) (string, error) {
	store := jobs.StoreOf(*shared.Status.Store)
	if store.Credentials == "" {
		if jobs.HasEndpoint(shared.Status.Store) {
			return "would send the identity of your ServiceAccount to an endpoint that its owner has chosen", nil
		}
		return "", nil
	}
	var original, copied corev1.Secret
	if _, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: shared.Namespace, Name: store.Credentials}, &original); err != nil {
		return "", err
	}
	exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: namespace, Name: store.Credentials}, &copied)
	if !exists || !maps.EqualFunc(original.Data, copied.Data, bytes.Equal) {
		return fmt.Sprintf("needs an exact copy of its Secret %s in this namespace", store.Credentials), err
	}
	return "", nil
}

// readBy is an EtcdRestore that has stopped its cluster to fill its volumes with a backup; empty if there is none. Without the data that could not be done, and
// there may be nothing to go back to.
func (r *Reader) readBy(ctx context.Context, backup *v1alpha1.EtcdBackup) (string, error) {
	var all v1alpha1.EtcdRestoreList
	if err := r.Live.List(ctx, &all, client.InNamespace(backup.Namespace)); err != nil {
		return "", fmt.Errorf("listing the EtcdRestores that may read EtcdBackup %s/%s: %w", backup.Namespace, backup.Name, err)
	}
	for i := range all.Items {
		restore := &all.Items[i]
		if reads := slices.Contains([]v1alpha1.RestorePhase{v1alpha1.RestorePhaseStopping, v1alpha1.RestorePhaseFilling}, restore.Status.Phase); reads &&
			restore.Spec.BackupRef.Name == backup.Name {
			return restore.Name, nil
		}
	}
	return "", nil
}

// sharedBy is another EtcdBackup that stands for the data of one that is being deleted; empty if there is none. What it says would no longer be
// true without the data. If all others are being deleted as well, readBy is an EtcdRestore that still reads one of them.
func (r *Reader) sharedBy(ctx context.Context, b catalog.Backup) (by, readBy string, err error) {
	all, err := kube.Backups(ctx, r.Cache, metav1.NamespaceAll, kube.BackupsByPath, b.Status.Path)
	if err != nil {
		return "", "", err
	}
	for i := range all {
		other := &all[i]
		same := jobs.SamePlace(other.Status.Store, b.Status.Store)
		near := other.Namespace == b.Namespace
		if !same || !near && other.Status.Store.Volume != nil {
			continue // A volume of another namespace only has the same name.
		}
		if !near && other.Spec.From == nil && other.Status.CompletedAt == nil {
			continue // Any team can name a path. It counts once the data was shared with that team, or the team has read it.
		}
		if other.UID == b.UID || other.Status.Phase == v1alpha1.BackupPhaseFailed {
			continue
		}
		prefix := ""
		if !near {
			prefix = other.Namespace + "/"
		}
		if other.DeletionTimestamp.IsZero() {
			return prefix + other.Name, "", nil
		}
		reader, err := r.readBy(ctx, other)
		if err != nil {
			return "", "", err
		}
		if reader != "" {
			readBy = prefix + reader
		}
	}
	return "", readBy, nil
}
