package controller

import (
	"context"
	"errors"

	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plainly"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// drillFieldManager writes the part of the status of an EtcdCluster that is about drills.
const drillFieldManager = render.FieldManager + "-drill"

// Drill restores backups of clusters into clusters of their own when the schedule says so, and tells what has become of it.
func Drill(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster := &v1alpha1.EtcdCluster{}
	if concerned, err := hasDrills(ctx, r, name, cluster); err != nil {
		return nil, err
	} else if !concerned {
		metrics.Drills(name.Namespace, name.Name, drillplan.Decision{})
		return &Round{}, nil
	}
	observed, err := r.Observer.ObserveDrill(ctx, cluster)
	if err != nil {
		return nil, err
	}
	decision, err := drillplan.Decide(observed.Observation)
	if err != nil {
		return drillRound(cluster, decision.Report, decision.Events), nil //nolint:nilerr // People are told. The next change of the spec starts another round.
	}
	metrics.Drills(name.Namespace, name.Name, decision)
	round := drillRound(cluster, decision.Report, decision.Events)
	round.RequeueAfter = decision.RequeueAfter
	switch begin := decision.Begin; {
	case begin != nil:
		drill := observed.Render.Drill(begin.Scheduled, begin.Backup, observed.Volume)
		round.Steps = []Step{func(ctx context.Context) error {
			err := r.Actor.Create(ctx, drill)
			if err == nil || act.IsRetryable(err) {
				return err
			}
			report := decision.Report
			report.WaitsFor = plainly.Say(err)
			refused := state.Event{Warning: true, Reason: drillplan.ReasonWaiting, Message: "a drill is due and waits: " + report.WaitsFor}
			return errors.Join(err, r.report(ctx, drillRound(cluster, report, []state.Event{refused})))
		}}
	case decision.End:
		// Its volume goes with it.
		round.Steps = []Step{func(ctx context.Context) error { return r.Actor.Delete(ctx, observed.Live) }}
	}
	return round, nil
}

// drillRound writes a report and its events.
func drillRound(cluster *v1alpha1.EtcdCluster, report drillplan.Report, events []state.Event) *Round {
	written, recorded := status.Drills(report, cluster.Generation), status.CurrentDrills(cluster)
	return &Round{Object: cluster, Writer: drillFieldManager, Status: &written, Recorded: &recorded, Events: events}
}

// hasDrills is whether somebody wants drills of a cluster, or something is left to do about earlier ones. It reads the EtcdCluster from the
// API server then: an old status would have a drill begun twice.
func hasDrills(ctx context.Context, r *Reconciler, name client.ObjectKey, cluster *v1alpha1.EtcdCluster) (bool, error) {
	cached := &v1alpha1.EtcdCluster{}
	if found, err := r.readOwn(ctx, r.Client, name, cached); !found || err != nil {
		return false, err
	}
	if !cached.DeletionTimestamp.IsZero() || render.IsDrill(cached) {
		return false, nil // The garbage collector deletes the drill with its owner.
	}
	recorded := status.CurrentDrills(cached)
	if wanted := cached.Spec.Backup != nil && cached.Spec.Backup.Drill != nil; !wanted && recorded.Backup == nil && len(recorded.Conditions) == 0 {
		drill := &v1alpha1.EtcdCluster{}
		_, err := observe.Read(ctx, r.Client, client.ObjectKey{Namespace: name.Namespace, Name: render.DrillName(name.Name)}, drill)
		if err != nil || drill.Labels[render.LabelDrillOf] != name.Name {
			return false, err
		}
	}
	found, err := observe.Read(ctx, r.Observer.Live, name, cluster)
	return found && cluster.DeletionTimestamp.IsZero(), err
}

func watchDrills(b *builder.Builder, _ sources) {
	ofDrill := handler.EnqueueRequestsFromMapFunc(byLabel(render.LabelDrillOf))
	changed := predicate.Or(predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{}, deletionChanged())
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(changed)).
		Watches(&v1alpha1.EtcdCluster{}, ofDrill).
		Watches(&v1alpha1.EtcdRestore{}, ofDrill)
}
