// Package drill runs restore tests: it restores the latest or a chosen backup into a temporary EtcdCluster and records the result.
package drill

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// drillFieldManager writes the part of the status of an EtcdCluster or an EtcdBackup that is about drills.
const drillFieldManager = naming.FieldManager + "-drill"

// Reconciler runs the drills of each cluster.
type Reconciler struct{ *reconcile.Frame }

// Plan implements [reconcile.Controller].
func (r Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	if concerned, err := hasDrills(ctx, r.Frame, name, cluster); err != nil {
		return nil, err
	} else if !concerned {
		metrics.Drills(name.Namespace, name.Name, metrics.DrillResults{})
		return &reconcile.Result{}, nil
	}
	observed, err := (&Reader{r.Reader}).Observe(ctx, cluster)
	if err != nil {
		return nil, err
	}
	decision, err := drillplan.Decide(observed.Observation)
	if err != nil {
		return drillResult(cluster, decision), nil //nolint:nilerr // People are told. The next change of the spec starts another round.
	}
	results := metrics.DrillResults{Schedule: metrics.Schedule{Next: decision.Next, Overdue: decision.Overdue}, Reason: decision.Condition.Reason}
	results.SucceededAt, results.Took = reporting.TimeOf(decision.Status.DrillSucceededAt), ptr.Deref(decision.Status.DrillTook, metav1.Duration{}).Duration
	metrics.Drills(name.Namespace, name.Name, results)
	result := drillResult(cluster, decision)
	result.RequeueAfter = decision.RequeueAfter
	if decision.Ended != nil {
		result.Steps = []reconcile.Step{r.recordInBackup(cluster.Namespace, decision.Ended)}
	}
	switch begin := decision.Begin; {
	case begin != nil:
		drill := Cluster(observed.Source, begin.Scheduled, begin.Backup, observed.Volume)
		if begin.Chosen {
			restoreOnlyBackup(drill)
		}
		result.Steps = []reconcile.Step{func(ctx context.Context) error {
			err := r.Writer.Create(ctx, drill)
			if err == nil || kube.IsRetryable(err) {
				return err
			}
			decision.Status.DrillWaitsFor = errtext.Line(err)
			decision.Events = []reporting.Event{{Warning: true, Reason: v1alpha1.ReasonDrillWaiting, Message: "A drill is due but waiting: " + errtext.Line(err)}}
			return errors.Join(err, r.Report(ctx, drillResult(cluster, decision)))
		}}
	case decision.End:
		// Its volume goes with it.
		result.Steps = append(result.Steps, func(ctx context.Context) error { return r.Writer.Delete(ctx, observed.Live) })
	}
	return result, nil
}

// recordInBackup writes the result of a drill to the status of its EtcdBackup, if that still exists.
func (r Reconciler) recordInBackup(namespace string, ended *v1alpha1.DrillStatus) reconcile.Step {
	return func(ctx context.Context) error {
		if ended.Backup == "" {
			return nil
		}
		backup := &v1alpha1.EtcdBackup{}
		if exists, err := kube.Read(ctx, r.Reader.Live, client.ObjectKey{Namespace: namespace, Name: ended.Backup}, backup); !exists {
			return err
		}
		return r.Report(ctx, &reconcile.Result{
			Object: backup, Writer: drillFieldManager,
			Status: &v1alpha1.EtcdBackupStatus{LastDrill: ended}, Recorded: &v1alpha1.EtcdBackupStatus{LastDrill: backup.Status.LastDrill},
		})
	}
}

// drillResult writes the status and the events of a decision.
func drillResult(cluster *v1alpha1.EtcdCluster, d drillplan.Decision) *reconcile.Result {
	written := &v1alpha1.EtcdClusterStatus{Backup: reporting.Optional(d.Status), Conditions: reconcile.OwnCondition(cluster, d.Condition)}
	return &reconcile.Result{Object: cluster, Writer: drillFieldManager, Status: written, Recorded: recordedStatus(cluster), Events: d.Events}
}

// recordedStatus returns the part of the status that is about drills.
func recordedStatus(cluster *v1alpha1.EtcdCluster) *v1alpha1.EtcdClusterStatus {
	return &v1alpha1.EtcdClusterStatus{Backup: cluster.Status.Backup, Conditions: reporting.OnlyConditions(cluster.Status.Conditions, v1alpha1.ConditionDrilled)}
}

// hasDrills is whether somebody wants drills of a cluster, or something is left to do about earlier ones. It reads the EtcdCluster from the
// API server then: an old status would have a drill begun twice.
func hasDrills(ctx context.Context, r *reconcile.Frame, name client.ObjectKey, cluster *v1alpha1.EtcdCluster) (bool, error) {
	cached := &v1alpha1.EtcdCluster{}
	if found, err := r.ReadOwn(ctx, r.Client, name, cached); !found || err != nil {
		return false, err
	}
	if !cached.DeletionTimestamp.IsZero() || naming.IsDrill(cached) {
		return false, nil // The garbage collector deletes the drill with its owner.
	}
	recorded := recordedStatus(cached)
	if wanted := cached.Spec.Backup != nil && cached.Spec.Backup.Drill != nil || catalog.DrillRequest(cached) != ""; !wanted && recorded.Backup == nil && len(recorded.Conditions) == 0 {
		drill := &v1alpha1.EtcdCluster{}
		_, err := kube.Read(ctx, r.Client, client.ObjectKey{Namespace: name.Namespace, Name: naming.DrillName(name.Name)}, drill)
		if err != nil || drill.Labels[v1alpha1.LabelDrillOf] != name.Name {
			return false, err
		}
	}
	found, err := kube.Read(ctx, r.Reader.Live, name, cluster)
	return found && cluster.DeletionTimestamp.IsZero(), err
}

// Watch implements [reconcile.Controller].
func (Reconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	ofDrill := handler.EnqueueRequestsFromMapFunc(reconcile.ByLabel(v1alpha1.LabelDrillOf))
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(reconcile.EditedOr(reconcile.DeletionChanged()))).
		Watches(&v1alpha1.EtcdCluster{}, ofDrill).
		Watches(&v1alpha1.EtcdRestore{}, ofDrill)
}
