package initialdata

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// volumesInterval is the time between two searches while a cluster waits for a decision about its retained PVs, which are not watched.
const volumesInterval = 10 * time.Second

// BootstrapReconciler creates the EtcdBackup and the EtcdRestore that give a cluster its first data.
type BootstrapReconciler struct{ *reconcile.Frame }

// Plan implements [reconcile.Controller].
func (r BootstrapReconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
	if found, err := r.ReadOwn(ctx, r.Client, name, c.EtcdCluster); !found || err != nil {
		return &reconcile.Result{}, err
	}
	if !c.Lifecycle().AwaitsFirstData() || c.Lifecycle().AwaitsStore() || c.DeletionTimestamp != nil || c.Lifecycle().IsStopped() {
		return &reconcile.Result{}, nil
	}
	o, err := r.observe(ctx, c)
	if err != nil {
		return nil, err
	}
	if !o.HasVolumes && !o.Restore.Exists {
		// The cluster controller reports these volumes. The user may also have bound one again since the PVCs were read.
		volumes, errFind := new(inventory.VolumeSearch).Find(ctx, r.Reader, c)
		waits, errWaits := inventory.AwaitsFirstData(ctx, r.Reader, c)
		if err := errors.Join(errFind, errWaits); err != nil || len(volumes) > 0 || !waits {
			return &reconcile.Result{RequeueAfter: volumesInterval}, err
		}
	}
	d := plan.DecideBootstrap(o.Bootstrap)
	result := &reconcile.Result{Object: c.EtcdCluster, Events: d.Events, RequeueAfter: d.RequeueAfter}
	for _, action := range d.Actions {
		result.Steps = append(result.Steps, func(ctx context.Context) error { return r.execute(ctx, o, action) })
	}
	return result, nil
}

type observedBootstrap struct {
	plan.Bootstrap
	cluster resources.Cluster
	backup  v1alpha1.EtcdBackup
	restore v1alpha1.EtcdRestore
}

func (r BootstrapReconciler) observe(ctx context.Context, c resources.Cluster) (*observedBootstrap, error) {
	o, spec := &observedBootstrap{cluster: c}, c.Lifecycle().Bootstrap()
	waits, err := inventory.AwaitsFirstData(ctx, r.Reader, c)
	if o.HasVolumes = !waits; o.HasVolumes || err != nil {
		return o, err
	}
	_, o.MirrorAnnotated = c.Annotations[v1alpha1.AnnotationMirrors]
	o.WantsMirror, o.Imports = spec.Mirror != "", spec.Source != nil || c.Lifecycle().Recovery().Source != nil
	if o.Imports {
		if o.Backup, err = r.read(ctx, c, c.Lifecycle().BootstrapBackup(), &o.backup); err != nil {
			return o, err
		}
		o.Backup.Outdated = !equality.Semantic.DeepEqual(o.backup.Spec.Source, spec.Source) ||
			spec.Source == nil && !equality.Semantic.DeepEqual(o.backup.Spec.Store, firstBackup(c).Spec.Store)
	}
	o.Restore, err = r.read(ctx, c, naming.BootstrapRestore(c.Name), &o.restore)
	o.Restore.Outdated, o.Restore.Failed = !beginsAlike(&o.restore, firstRestore(c)), o.restore.Status.Phase == v1alpha1.RestorePhaseFailed
	return o, err
}

func (r BootstrapReconciler) read(ctx context.Context, c resources.Cluster, name string, into client.Object) (plan.Object, error) {
	exists, err := kube.Read(ctx, r.Reader.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, into)
	return plan.Object{
		Name: name, Exists: exists, Foreign: !resources.OwnedBy(into, c.UID), Terminating: into.GetDeletionTimestamp() != nil,
		Created: into.GetCreationTimestamp().Time,
	}, err
}

func (r BootstrapReconciler) execute(ctx context.Context, o *observedBootstrap, action plan.Action) error {
	switch action {
	case plan.BlockClients, plan.AdmitClients:
		return r.Writer.BlockClients(ctx, o.cluster, action == plan.BlockClients)
	case plan.CreateBackup:
		return r.Create(o.cluster.EtcdCluster, firstBackup(o.cluster))(ctx)
	case plan.CreateRestore:
		return r.Create(o.cluster.EtcdCluster, firstRestore(o.cluster))(ctx)
	case plan.DeleteBackup:
		return r.Writer.Delete(ctx, &o.backup)
	case plan.DeleteRestore:
		return r.Writer.Delete(ctx, &o.restore)
	default:
		return fmt.Errorf("unknown bootstrap action %s", action)
	}
}

// Watch implements [reconcile.Controller]. A deleted EtcdBackup or EtcdRestore is created again if the cluster still waits for it, which its
// annotations also decide.
func (BootstrapReconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	deletions := builder.WithPredicates(predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false }, UpdateFunc: func(event.UpdateEvent) bool { return false },
		GenericFunc: func(event.GenericEvent) bool { return false },
	})
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(reconcile.EditedOr(reconcile.RecoveryChanged()))).
		Owns(&v1alpha1.EtcdBackup{}, builder.MatchEveryOwner, deletions).
		Owns(&v1alpha1.EtcdRestore{}, builder.MatchEveryOwner, deletions)
}
