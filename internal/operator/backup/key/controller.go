// Package key checks that the private key in a cluster's identitySecret can decrypt its backups, and reports that in the condition Decryptable.
package key

import (
	"context"
	"fmt"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	fieldManager = naming.FieldManager + "-backup-key"
	field        = "spec.backup.encryption"
	// The operator may not watch Secrets, so it reads this one periodically.
	checkWhenUsable, checkWhenUnusable = 2 * time.Minute, 20 * time.Second
)

// Reconciler checks the private key of each cluster that names one.
type Reconciler struct{ *reconcile.Frame }

// Plan implements [reconcile.Controller].
func (r Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.ReadOwn(ctx, r.Client, name, cluster)
	if !found || err != nil {
		return &reconcile.Result{}, err
	}
	spec := cluster.Spec.Backup
	encrypts := spec != nil && spec.Encryption != nil && len(spec.Encryption.Recipients) > 0
	if !encrypts || spec.Encryption.IdentitySecret == nil || !cluster.DeletionTimestamp.IsZero() {
		return reconcile.WithoutCondition(cluster, fieldManager, v1alpha1.ConditionDecryptable), nil
	}
	problem, err := r.problem(ctx, cluster, spec.Encryption)
	if err != nil {
		return nil, err
	}
	c, wait := reporting.Condition{
		Type: v1alpha1.ConditionDecryptable, Status: reporting.True, Reason: v1alpha1.ReasonKeyMatches,
		Message: fmt.Sprintf("Secret %s has the private key for the backups", spec.Encryption.IdentitySecret.Name),
	}, checkWhenUsable
	var events []reporting.Event
	if problem != "" {
		c.Status, c.Reason, c.Message, wait = reporting.False, v1alpha1.ReasonKeyUnusable, "Backups cannot be restored: "+problem, checkWhenUnusable
		events = reporting.EventIfNew(c, reporting.ClusterCondition(cluster, c.Type), true)
	}
	result := reconcile.WithCondition(cluster, fieldManager, c, events)
	result.RequeueAfter = wait
	return result, nil
}

// problem returns why the private key is unusable, or "". It never quotes the Secret's content.
func (r Reconciler) problem(ctx context.Context, cluster *v1alpha1.EtcdCluster, encryption *v1alpha1.BackupEncryption) (string, error) {
	where := fmt.Sprintf("Secret %s in %s.identitySecret", encryption.IdentitySecret.Name, field)
	secret, err := r.Reader.Secret(ctx, resources.Cluster{EtcdCluster: cluster}, encryption.IdentitySecret.Name)
	if secret == nil {
		return where + " does not exist. Create it, or remove that field if you keep the key outside Kubernetes", err
	}
	content, exists := secret.Data[task.KeyIdentity]
	if !exists {
		return fmt.Sprintf("%s has no key %s. Add the private key under that name", where, task.KeyIdentity), nil
	}
	switch matches, invalidLine := matchIdentities(task.NormalizeIdentities(content), encryption.Recipients); {
	case invalidLine > 0:
		return fmt.Sprintf("line %d of %s in %s is not an age private key. Use the output of age-keygen", invalidLine, task.KeyIdentity, where), nil
	case !matches:
		return fmt.Sprintf("%s has no private key for %s.recipients. Add that key, or set the recipients to the output of age-keygen -y %s",
			where, field, task.KeyIdentity), nil
	}
	return "", nil
}

// Watch implements [reconcile.Controller]. A failed verification triggers a check, so that it is repeated once the key is corrected.
func (Reconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	failed := predicate.NewPredicateFuncs(func(object client.Object) bool {
		backup, is := object.(*v1alpha1.EtcdBackup)
		return is && catalog.Conditions(backup).Verified.Reason == v1alpha1.ReasonTrialFailed
	})
	clusterOf := handler.EnqueueRequestsFromMapFunc(func(_ context.Context, object client.Object) []ctrl.Request {
		backup, _ := object.(*v1alpha1.EtcdBackup)
		return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}}}
	})
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1alpha1.EtcdBackup{}, clusterOf, builder.WithPredicates(failed))
}
