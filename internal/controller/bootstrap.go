package controller

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// bootstrapLooksAgain is when the operator looks again whether an object that was in the way is gone.
const bootstrapLooksAgain = 5 * time.Second

// Bootstrap makes the EtcdRestore by which a cluster gets its first data, and before that an EtcdBackup if the data is in an etcd outside.
// If volumes of an earlier cluster of the name exist, it makes neither: the cluster uses those.
func Bootstrap(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster := &v1alpha1.EtcdCluster{}
	if found, err := r.readOwn(ctx, r.Client, name, cluster); !found || err != nil {
		return &Round{}, err
	}
	built := render.Cluster{EtcdCluster: cluster}
	if !built.AwaitsFirstData() || cluster.DeletionTimestamp != nil || built.IsStopped() {
		return &Round{}, nil
	}
	if waits, err := r.Observer.AwaitsFirstData(ctx, built); !waits || err != nil {
		return &Round{RequeueAfter: bootstrapLooksAgain}, err
	}
	round := &Round{Object: built.EtcdCluster}
	// Clients are kept away from the beginning if the cluster is to mirror an etcd outside.
	switch _, noted := built.Annotations[render.AnnotationMirrors]; {
	case !noted && cluster.Spec.Bootstrap.Mirror != "":
		round.Steps = append(round.Steps, func(ctx context.Context) error { return r.Actor.BeginMirror(ctx, built) })
	case noted && cluster.Spec.Bootstrap.Mirror == "":
		round.Steps = append(round.Steps, func(ctx context.Context) error { return r.Actor.EndMirror(ctx, built) })
	}
	if cluster.Spec.Bootstrap.Source != nil {
		return r.importFirst(ctx, built, round)
	}
	return r.restoreFirst(ctx, built, round, time.Time{})
}

// restoreFirst makes the EtcdRestore. People may correct spec.bootstrap as long as the cluster has no data: an EtcdRestore that was made for another
// one goes first, and so does one that failed before the backup was made that there is by now.
func (r *Reconciler) restoreFirst(ctx context.Context, built render.Cluster, round *Round, backupMade time.Time) (*Round, error) {
	wanted, live := firstRestore(built), &v1alpha1.EtcdRestore{}
	found, err := observe.Read(ctx, r.Observer.Live, client.ObjectKeyFromObject(wanted), live)
	switch {
	case err != nil:
		return nil, err
	case !found:
		round.Steps = append(round.Steps, r.create(built.EtcdCluster, wanted))
	case !render.OwnedBy(live, built.UID):
		round.RequeueAfter = bootstrapLooksAgain
		round.Events = []state.Event{{Warning: true, Reason: state.ReasonNameTaken, Message: fmt.Sprintf("EtcdRestore %s exists but does not belong to this cluster: delete it", live.Name)}}
	case live.DeletionTimestamp != nil:
		round.RequeueAfter = bootstrapLooksAgain
	case !beginsAlike(live, wanted), live.Status.Phase == restoreplan.Failed && live.CreationTimestamp.Time.Before(backupMade):
		round.Steps = append(round.Steps, func(ctx context.Context) error { return r.Actor.Delete(ctx, live) })
		round.RequeueAfter = bootstrapLooksAgain
	}
	return round, nil
}

// beginsAlike is whether two EtcdRestores were made for the same spec.bootstrap. People may change everything else in them. Earlier operators have not
// noted for which one they made it.
func beginsAlike(live, wanted *v1alpha1.EtcdRestore) bool {
	if noted := live.Annotations[render.AnnotationBeginsWith]; noted != "" {
		return noted == wanted.Annotations[render.AnnotationBeginsWith]
	}
	a, b := live.Spec, wanted.Spec
	return a.BackupRef == b.BackupRef && a.Revision == b.Revision && a.PointInTime.Equal(b.PointInTime) && a.Latest == b.Latest &&
		ptr.Deref(a.BumpRevision, 0) == ptr.Deref(b.BumpRevision, 0)
}

// importFirst backs the etcd outside up, then makes the EtcdRestore.
func (r *Reconciler) importFirst(ctx context.Context, built render.Cluster, round *Round) (*Round, error) {
	backup := &v1alpha1.EtcdBackup{}
	found, err := observe.Read(ctx, r.Observer.Live, client.ObjectKey{Namespace: built.Namespace, Name: built.BootstrapBackup()}, backup)
	switch {
	case err != nil:
		return nil, err
	case !found:
		// The next round sees whose it is. Somebody may make another one of the name at this moment, which must not be restored.
		round.Steps, round.RequeueAfter = append(round.Steps, r.create(built.EtcdCluster, firstBackup(built))), soon
	case !render.OwnedBy(backup, built.UID):
		round.RequeueAfter = bootstrapLooksAgain
		round.Events = []state.Event{{Warning: true, Reason: state.ReasonNameTaken, Message: fmt.Sprintf(
			"EtcdBackup %s exists but does not belong to this cluster: delete it, or let the cluster begin with it by spec.bootstrap.backupRef", backup.Name)}}
	case backup.DeletionTimestamp != nil:
		round.RequeueAfter = bootstrapLooksAgain
	case !equality.Semantic.DeepEqual(backup.Spec.Source, built.Spec.Bootstrap.Source):
		return r.discardImport(ctx, built, round, backup)
	default:
		return r.restoreFirst(ctx, built, round, backup.CreationTimestamp.Time)
	}
	return round, nil
}

// discardImport deletes the EtcdBackup of another source. The EtcdRestore goes first, which may be reading it: the cluster would begin with the data
// of that source after all.
func (r *Reconciler) discardImport(ctx context.Context, built render.Cluster, round *Round, backup *v1alpha1.EtcdBackup) (*Round, error) {
	restore := &v1alpha1.EtcdRestore{}
	found, err := observe.Read(ctx, r.Observer.Live, client.ObjectKey{Namespace: built.Namespace, Name: render.BootstrapRestore(built.Name)}, restore)
	if err != nil {
		return nil, err
	}
	var wrong client.Object = backup
	if found && render.OwnedBy(restore, built.UID) {
		wrong = restore
	}
	round.Steps = append(round.Steps, func(ctx context.Context) error { return r.Actor.Delete(ctx, wrong) })
	round.RequeueAfter = bootstrapLooksAgain
	return round, nil
}

// firstBackup is the EtcdBackup of the etcd outside.
func firstBackup(c render.Cluster) *v1alpha1.EtcdBackup {
	return &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.BootstrapBackup(), OwnerReferences: []metav1.OwnerReference{c.ClaimOwner()}},
		Spec: v1alpha1.EtcdBackupSpec{
			ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, Source: c.Spec.Bootstrap.Source, Verification: v1alpha1.VerifyAlways,
		},
	}
}

// firstRestore is the EtcdRestore by which a cluster gets its first data.
func firstRestore(c render.Cluster) *v1alpha1.EtcdRestore {
	bootstrap := c.Spec.Bootstrap
	restore := &v1alpha1.EtcdRestore{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: render.BootstrapRestore(c.Name), OwnerReferences: []metav1.OwnerReference{c.ClaimOwner()},
			Annotations: map[string]string{render.AnnotationBeginsWith: c.BeginsWith()},
		},
		Spec: v1alpha1.EtcdRestoreSpec{
			ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, BackupRef: v1alpha1.BackupReference{Name: c.BootstrapBackup()},
			BumpRevision: ptr.To(bumpOf(c)), SafetyBackup: v1alpha1.SafetySkip, // There is nothing to be saved.
			Revision: bootstrap.Revision, PointInTime: bootstrap.PointInTime, Latest: bootstrap.Latest,
		},
	}
	if of := c.EtcdCluster.Labels[render.LabelDrillOf]; of != "" {
		restore.Labels = map[string]string{render.LabelDrillOf: of}
	}
	return restore
}

// bumpOf is by how much the revisions of a cluster's first data are raised. Clients of the etcd that was backed up may still run, and may
// have seen later revisions than the backup has. The clients of an etcd outside are stopped before the import, and go on with its revisions,
// unless this cluster has served them since, and is given its first data anew. A mirror, too, goes on with these revisions, and nobody else is let in.
func bumpOf(c render.Cluster) int64 {
	bootstrap := c.Spec.Bootstrap
	switch {
	case bootstrap.Mirror != "":
		return 0
	case bootstrap.BumpRevision == nil && (bootstrap.BackupRef != nil || c.FirstDataDiffers()):
		return v1alpha1.DefaultBumpRevision
	}
	return ptr.Deref(bootstrap.BumpRevision, 0)
}

// watchBootstraps has a deletion of the EtcdBackup or the EtcdRestore start a round: if the cluster still waits for it, it is made again. Annotations say, too, whether a
// cluster waits for its first data.
func watchBootstraps(b *builder.Builder, _ sources) {
	deletions := builder.WithPredicates(predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false }, UpdateFunc: func(event.UpdateEvent) bool { return false },
		GenericFunc: func(event.GenericEvent) bool { return false },
	})
	changed := predicate.Or(predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{})
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(changed)).
		Owns(&v1alpha1.EtcdBackup{}, builder.MatchEveryOwner, deletions).
		Owns(&v1alpha1.EtcdRestore{}, builder.MatchEveryOwner, deletions)
}
