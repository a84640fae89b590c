package controller

import (
	"context"
	"sync"

	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// Restores has a loop that gives clusters the data of backups.
type Restores struct {
	// refusals are what the API server said, by the name of the EtcdRestore, when it refused the last step. They only explain; nothing is decided from them.
	refusals sync.Map
}

// Loop is that loop.
func (rs *Restores) Loop(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	restore := &v1alpha1.EtcdRestore{}
	// Read from the API server: an old status would have things done twice.
	found, err := r.readOwn(ctx, r.Observer.Live, name, restore)
	if err != nil {
		return nil, err
	}
	if !found {
		rs.refusals.Delete(name)
		metrics.ForgetRestore(name.Namespace, name.Name)
		return &Round{}, nil
	}
	observed, err := r.Observer.ObserveRestore(ctx, restore)
	if err != nil {
		return nil, err
	}
	if refusal, is := rs.refusals.Load(name); is {
		observed.Refusal, _ = refusal.(string)
	}
	decision := restoreplan.Decide(observed.Observation)
	if !render.IsDrill(restore) { // The metrics of drills tell when one has failed.
		metrics.Restore(restore, decision.Report)
	}
	written := status.Restore(decision.Report)
	return &Round{
		Object: restore, Status: &written, Recorded: &restore.Status, Events: decision.Events,
		Steps: []Step{func(ctx context.Context) error {
			err := r.Actor.DoRestore(ctx, observed, decision.Actions)
			if refused := refusal(err); refused != "" {
				rs.refusals.Store(name, refused) // The next round tells it, which is soon.
			} else if err == nil {
				rs.refusals.Delete(name)
			}
			return err
		}},
		RequeueAfter: decision.RequeueAfter,
	}, nil
}

// hasLostNote is whether an object is the cluster that a restore has given other data, and no longer says so.
func hasLostNote(restore *v1alpha1.EtcdRestore, object client.Object) bool {
	cluster, is := object.(*v1alpha1.EtcdCluster)
	return is && render.Restore{EtcdRestore: restore, Cluster: render.Cluster{EtcdCluster: cluster}}.LacksOrigin()
}

func watchRestores(b *builder.Builder, from sources) {
	// waiting finds the restores that are not over and wait for an object.
	waiting := func(waitsFor func(*v1alpha1.EtcdRestore, client.Object) bool) handler.EventHandler {
		return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, object client.Object) (requests []reconcile.Request) {
			var all v1alpha1.EtcdRestoreList
			if err := from.reader.List(ctx, &all, client.InNamespace(object.GetNamespace())); err != nil {
				return nil // Each restore looks again by itself after a while.
			}
			for i := range all.Items {
				restore := &all.Items[i]
				if !restoreplan.Over(string(restore.Status.Phase)) && waitsFor(restore, object) || hasLostNote(restore, object) {
					requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(restore)})
				}
			}
			return requests
		})
	}
	b.For(&v1alpha1.EtcdRestore{}, builder.WithPredicates(changesOfHeld())).
		Owns(&batchv1.Job{}).
		WatchesRawSource(from.agentsEnd()).
		Watches(&v1alpha1.EtcdCluster{}, waiting(func(r *v1alpha1.EtcdRestore, cluster client.Object) bool {
			return r.Spec.ClusterRef.Name == cluster.GetName()
		})).
		Watches(&v1alpha1.EtcdBackup{}, waiting(func(r *v1alpha1.EtcdRestore, backup client.Object) bool {
			return r.Spec.BackupRef.Name == backup.GetName() || r.Status.SafetyBackup == backup.GetName()
		}))
}
