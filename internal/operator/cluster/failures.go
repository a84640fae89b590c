package cluster

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// deadlinePriority is the queue priority of the reconciles before and at a healing deadline. Events have 0.
const deadlinePriority = 1

// execute runs the actions of a decision, records how they ended, and returns when to reconcile again.
func (r *Reconciler) execute(ctx context.Context, cluster *v1alpha1.EtcdCluster, observed observe.Observed, decided decision.Decision) (ctrl.Result, error) {
	mem, before := r.history(cluster), observed.Failure
	mem.refused = decided.Refused
	aside, err := r.carryOut(ctx, cluster, observed, decided)
	s := requeue.Situation{Need: decided.Need, Now: r.Reader.Now(), FleetSize: observed.FleetSize, PostponedSince: mem.failure.PostponedSince}
	switch s.Retry = reconcile.RetryAfter(err); {
	case s.Retry > 0:
		err = nil
	case aside && decided.Meanwhile > 0 && (before.Step != "" && before.PostponedSince.IsZero() || observed.Refused.Step != ""):
		// The step has failed before and may always fail. Returning the error would delay the members by a growing backoff.
		s.KeepsFailing, err = true, nil
	case err == nil:
		mem.failure = state.Failure{}
	}
	if mem.idle != nil && mem.idle.watchesDisks {
		s.DiskInterval = mem.idle.interval
	}
	after, urgent := requeue.Next(s)
	next := ctrl.Result{RequeueAfter: after}
	if urgent {
		next.Priority = new(deadlinePriority)
	} else if mem.prioritized {
		next.Priority = new(0) // A priority lasts until it is changed.
	}
	mem.prioritized = urgent
	return next, err
}

// carryOut takes the steps of a decision. A failed one is aside if all others were tried, and no member waits for it.
func (r *Reconciler) carryOut(ctx context.Context, cluster *v1alpha1.EtcdCluster, observed observe.Observed, decided decision.Decision) (aside bool, err error) {
	tried, failed, holdsUp := 0, false, false
	err = r.Executor.Do(ctx, observed, decided.Actions, func(action state.Action, err error) {
		r.acted(ctx, cluster, action, err)
		fails := err != nil && !kube.IsRetryable(err)
		tried, failed, holdsUp = tried+1, failed || fails, holdsUp || fails && isAwaited(action, err)
		// The status explains one step: one that failed rather than one that etcd or Kubernetes refused for now. But people wait for a restart, so
		// the status always says why that does not begin.
		if _, restarts := action.(plan.RestartMember); !failed || restarts {
			r.history(cluster).recordPostponed(observed, action, err)
		}
	})
	return failed && !holdsUp && tried == len(decided.Actions), err
}

// isAwaited is whether a member waits for a step that failed. A StatefulSet that others change after each apply is there.
func isAwaited(action state.Action, err error) bool {
	var contested *kube.ContestedError
	_, makes := action.(plan.ApplyMember)
	about := action.Describe()
	return about.Disruptive && !about.Optional || makes && !errors.As(err, &contested)
}

// acted records one action that was carried out, or was not.
func (r *Reconciler) acted(ctx context.Context, cluster *v1alpha1.EtcdCluster, action state.Action, err error) {
	about := action.Describe()
	logger := log.FromContext(ctx).WithValues("step", about.Step, "on", about.Text)
	switch {
	case err != nil && kube.IsRetryable(err):
		logger.V(1).Info("step deferred", "why", err.Error())
		return
	case err != nil:
		problem := reporting.Problem{Reason: v1alpha1.ReasonStepFailed, Message: errtext.Line(err)}
		var taken *kube.NameTakenError
		if errors.As(err, &taken) {
			problem = reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: taken.Error()}
		} else if errtext.IsQuota(err.Error()) {
			problem.Reason = v1alpha1.ReasonQuotaExceeded
		}
		r.history(cluster).failure = state.Failure{Step: about.Step, Problem: problem}
	default:
		logger.Info("step done")
		if about.Disruptive || about.Announced {
			r.Events.Eventf(cluster, nil, corev1.EventTypeNormal, about.Step, about.Step, "%s", about.Text)
		}
	}
	if !naming.IsDrill(cluster) {
		metrics.Step(cluster.Namespace, cluster.Name, about.Step, err)
	}
}

// recordPostponed remembers since when a step has been put off, and why. A step may be put off for long, as when an object is in its way that no cache shows.
func (mem *history) recordPostponed(observed observe.Observed, action state.Action, err error) {
	var putOff *kube.PostponedError
	var stale *kube.StaleError
	why := ""
	switch {
	case errors.As(err, &putOff):
		why = errtext.Line(putOff)
	case errors.As(err, &stale):
		why = stale.What
	default:
		return
	}
	failure := state.Failure{Step: action.Describe().Step, Problem: reporting.Problem{Reason: v1alpha1.ReasonStepFailed, Message: why}, PostponedSince: observed.Now}
	if before := observed.Failure; before.Step == failure.Step && !before.PostponedSince.IsZero() {
		failure.PostponedSince = before.PostponedSince
	}
	mem.failure = failure
}
