package controller

import (
	"context"
	"errors"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plainly"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// Watcher follows members, so that the operator hears of their failures at once.
type Watcher interface {
	// Watch watches exactly these members of a cluster from now on. The connections with others end once nobody waits for an answer.
	Watch(cluster string, endpoints []etcd.Endpoint, others ...etcd.Endpoint)
}

// Clusters has a loop that brings every EtcdCluster to what its spec asks.
type Clusters struct {
	Watcher Watcher

	// failures are the last failed step of each cluster, by its name. They only explain; nothing is decided from them.
	failures sync.Map
	// refused are the deletions that have failed, and that all other steps come before, by the cluster's name: see [core.Decision].
	refused sync.Map
	// superseded are the resource versions, by the cluster's name, that our own last write of the status replaced. The cache shows
	// them for a moment longer; deciding from them would only run into conflicts.
	superseded sync.Map
	resting    resting
}

// Loop is that loop.
func (c *Clusters) Loop(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster, news := &v1alpha1.EtcdCluster{}, c.resting.heard(name)
	found, err := r.readOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found {
		c.forget(name)
		r.Observer.Forget(name)
		return r.sayOtherOperator(ctx, name)
	}
	version := cluster.ResourceVersion
	if old, ok := c.superseded.Load(name); ok && old == version {
		return &Round{RequeueAfter: soon}, nil
	}
	if next, lasts := c.resting.lasts(ctx, cluster, r.Observer); lasts {
		return &Round{RequeueAfter: next}, nil
	}
	if right, err := r.Observer.FalseNotes(ctx, cluster); err != nil || len(right) > 0 {
		return &Round{RequeueAfter: soon, Steps: []Step{func(ctx context.Context) error { return r.Actor.CorrectNotes(ctx, cluster, right) }}}, err
	}
	observed, err := r.Observer.Observe(ctx, cluster)
	if err != nil {
		return nil, err
	}
	refused, _ := c.refused.Load(name)
	observed.Failure = c.failure(name)
	observed.Refused, _ = refused.(state.Failure)
	decision, recorded := decision.Decide(observed.Observation), status.ClusterReport(cluster)
	if !render.IsDrill(cluster) { // An alert must not call people out for a cluster that serves nobody.
		metrics.Certificates(name.Namespace, name.Name, observed.Planes)
		metrics.Report(name.Namespace, name.Name, recorded, decision.Report)
		metrics.Size(name.Namespace, name.Name, ptr.Deref(cluster.Spec.Size, 1), decision.Report) // The definition has a default.
		metrics.Restoring(name.Namespace, name.Name, decision.Report.IsPlanned(observed.Now))
		metrics.Paused(name.Namespace, name.Name, cluster.Spec.Paused)
		metrics.Cuts(name.Namespace, name.Name, observed.Etcd.Readings, decision.Cuts)
	}
	round := &Round{Object: cluster, RequeueAfter: decision.RequeueAfter}
	if recorded.Phase == "" {
		round.Priority = new(0) // It has begun, and is not new any more.
	}
	if !decision.Report.Equal(recorded) {
		written := status.Cluster(decision.Report)
		round.Status, round.Events = &written, decision.Events
	}
	round.Steps = []Step{func(ctx context.Context) error {
		tellIncidents(ctx, cluster, recorded, decision.Report)
		if cluster.ResourceVersion != version {
			c.superseded.Store(name, version)
		}
		watched, others := c.resting.remember(cluster, observed, decision, news)
		c.Watcher.Watch(name.String(), watched, others...)
		c.refused.Store(name, decision.Refused)
		aside, err := c.carryOut(ctx, r, cluster, observed, decision)
		before := observed.Failure
		switch {
		case act.IsRetryable(err):
			round.RequeueAfter = c.pause(name, observed.Now, err)
			return nil
		case aside && decision.Meanwhile > 0 && (before.Step != "" && before.PostponedSince.IsZero() || observed.Refused.Step != ""):
			// The step has failed before, and may do so for ever. With an error the members would wait for longer and longer.
			round.RequeueAfter = decision.Meanwhile
			return nil
		case err == nil:
			c.failures.Delete(name)
		}
		return err
	}}
	return round, nil
}

func (c *Clusters) watch(b *builder.Builder, from sources) {
	// The operator's own reports start no round; a change of the spec or of an annotation does, and a deletion.
	changed := predicate.Or(predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{}, deletionChanged())
	known := predicate.Funcs{CreateFunc: func(event.CreateEvent) bool { return false }}
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(changed, known))
	b.Watches(&v1alpha1.EtcdCluster{}, handler.Funcs{CreateFunc: new(newcomers).beginLast}).WatchesRawSource(from.members)
	for _, kind := range ownedKinds {
		if kind.label == render.LabelCluster {
			b.Watches(kind.object, handler.EnqueueRequestsFromMapFunc(c.resting.noting(byLabel(kind.label))))
		}
	}
}

// carryOut takes the steps of a decision. A failed one is aside if all others were tried, and no member waits for it.
func (c *Clusters) carryOut(ctx context.Context, r *Reconciler, cluster *v1alpha1.EtcdCluster, observed observe.Observed, decision decision.Decision) (aside bool, err error) {
	tried, failed, holdsUp := 0, false, false
	err = r.Actor.Do(ctx, observed, decision.Actions, func(action state.Action, err error) {
		c.acted(ctx, r.Events, cluster, action, err)
		fails := err != nil && !act.IsRetryable(err)
		tried, failed, holdsUp = tried+1, failed || fails, holdsUp || fails && isAwaited(action, err)
		// The status explains one step: one that failed rather than one that etcd or Kubernetes refused for now. But people wait for a restart, so
		// the status always says why that does not begin.
		if _, restarts := action.(plan.RestartMember); !failed || restarts {
			c.recordPostponed(cluster, observed, action, err)
		}
	})
	return failed && !holdsUp && tried == len(decision.Actions), err
}

// isAwaited is whether a member waits for a step that failed. A StatefulSet that others change after each apply is there.
func isAwaited(action state.Action, err error) bool {
	var contested *act.ContestedError
	_, makes := action.(plan.ApplyMember)
	about := action.Describe()
	return about.Disruptive && !about.Optional || makes && !errors.As(err, &contested)
}

// longestPause is the longest time between two tries of a step that etcd goes on refusing, or that goes on not fitting what is there.
const longestPause = 10 * time.Second

// pause is when the operator tries a step again that was put off: the longer that lasts, the more seldom.
func (c *Clusters) pause(cluster client.ObjectKey, now time.Time, err error) time.Duration {
	shortest := soon
	if act.IsPostponed(err) {
		shortest = askAgain
	}
	since := c.failure(cluster).PostponedSince
	if since.IsZero() {
		return shortest
	}
	return min(max(now.Sub(since)/5, shortest), longestPause)
}

// failure is the last failed step of a cluster, empty if none has failed.
func (c *Clusters) failure(cluster client.ObjectKey) state.Failure {
	last, _ := c.failures.Load(cluster)
	failure, _ := last.(state.Failure)
	return failure
}

// acted records one action that was carried out, or was not.
func (c *Clusters) acted(ctx context.Context, recorder events.EventRecorder, cluster *v1alpha1.EtcdCluster, action state.Action, err error) {
	about := action.Describe()
	logger := log.FromContext(ctx).WithValues("step", about.Step, "on", about.Text)
	switch {
	case err != nil && act.IsRetryable(err):
		logger.V(1).Info("step put off", "why", err.Error())
		return
	case err != nil:
		problem := state.Problem{Reason: state.ReasonStepFailed, Message: plainly.Say(err)}
		var taken *act.NameTakenError
		if errors.As(err, &taken) {
			problem = state.Problem{Reason: state.ReasonNameTaken, Message: taken.Error()}
		} else if plainly.IsByQuota(err.Error()) {
			problem.Reason = state.ReasonQuotaExceeded
		}
		c.failures.Store(client.ObjectKeyFromObject(cluster), state.Failure{Step: about.Step, Problem: problem})
	default:
		logger.Info("step done")
		if about.Disruptive {
			recorder.Eventf(cluster, nil, corev1.EventTypeNormal, about.Step, about.Step, "%s", about.Text)
		}
	}
	if !render.IsDrill(cluster) {
		metrics.Step(cluster.Namespace, cluster.Name, about.Step, err)
	}
}

// recordPostponed remembers since when a step has been put off, and why. A step may be put off for long, as when an object is in its way that no cache shows.
func (c *Clusters) recordPostponed(cluster *v1alpha1.EtcdCluster, observed observe.Observed, action state.Action, err error) {
	var putOff *act.PostponedError
	var stale *act.StaleError
	why := ""
	switch {
	case errors.As(err, &putOff):
		why = plainly.Say(putOff)
	case errors.As(err, &stale):
		why = stale.What
	default:
		return
	}
	failure := state.Failure{Step: action.Describe().Step, Problem: state.Problem{Reason: state.ReasonStepFailed, Message: why}, PostponedSince: observed.Now}
	if before := observed.Failure; before.Step == failure.Step && !before.PostponedSince.IsZero() {
		failure.PostponedSince = before.PostponedSince
	}
	c.failures.Store(client.ObjectKeyFromObject(cluster), failure)
}

// forget drops everything that is held in memory about a cluster that is gone.
func (c *Clusters) forget(name client.ObjectKey) {
	c.Watcher.Watch(name.String(), nil)
	c.failures.Delete(name)
	c.refused.Delete(name)
	c.superseded.Delete(name)
	c.resting.forget(name)
	metrics.Forget(name.Namespace, name.Name)
}
