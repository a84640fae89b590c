package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// mirrorEnds is how often the operator looks whether the mirror has ended.
	mirrorEnds       = 200 * time.Millisecond
	mirrorLooksAgain = 5 * time.Second
	betweenCutOvers  = 30 * time.Second
	// mirrorFieldManager writes the condition.
	mirrorFieldManager = render.FieldManager + "-mirror"
)

// Mirror has a mirror run for each cluster that repeats the changes of an etcd outside, and ends it at the cut-over.
func Mirror(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.readOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found {
		metrics.Mirror(name.Namespace, name.Name, nil)
		return &Round{}, nil // The garbage collector deletes the Deployment.
	}
	built := render.Cluster{EtcdCluster: cluster, Domain: r.Observer.Domain, Operator: r.Observer.Operator}
	live, err := ownDeployment(ctx, r.Client, cluster, render.MirrorName(name.Name))
	if err != nil {
		return nil, err
	}
	agent, err := r.Observer.CutOver(ctx, built)
	if err != nil {
		return nil, err
	}
	wantsCutOver := built.WantsMirror() && cluster.Spec.Bootstrap.Mirror == v1alpha1.MirrorCutOver
	// A restore may be rolled back by itself, and with it what clients have written since.
	cutsOver := wantsCutOver && built.PinnedFor() == ""
	switch {
	case !built.WantsMirror():
		return r.withoutMirror(ctx, built, live, agent)
	case cutsOver && agent.Content != nil:
		return r.admitClients(ctx, built, live, *agent.Content)
	case live != nil && live.DeletionTimestamp != nil:
		// Its deletion may wait for a pod on a node that is lost. The lock keeps that from writing beside another one.
		return &Round{RequeueAfter: time.Second, Steps: []Step{func(ctx context.Context) error { return r.Actor.RemoveFollower(ctx, live) }}}, nil
	case r.Observer.Agents.Image == "":
		return mirrored(built, migrationplan.ReasonMirrorLags, "the operator does not know the image of its agents: start it with --agent-image", 0), nil
	}
	follows := live != nil && live.Status.ReadyReplicas > 0
	metrics.Mirror(name.Namespace, name.Name, &follows)
	var round *Round
	switch {
	case cutsOver && (follows || agent.Exists):
		round = r.cutOver(built, agent)
	case wantsCutOver && follows:
		round = mirrored(built, migrationplan.ReasonCuttingOver, fmt.Sprintf(
			"clients are let in when EtcdRestore %s is over, which can still be rolled back: if it is Restored, set its spec.completion to Confirm or RollBack", built.PinnedFor()), 0)
	default:
		if round, err = r.checkMirror(ctx, built, live, follows); err != nil {
			return nil, err
		}
	}
	if wantsCutOver && !cutsOver {
		round.Steps = r.removeCutOver(built, agent) // It may have compared what was there before the restore.
	}
	return r.follower(round, func(ctx context.Context) error { return r.Actor.ApplyMirror(ctx, built, r.Observer.Agents, live) }, func(why string) *Round {
		return mirrored(built, migrationplan.ReasonMirrorLags, "spec.bootstrap.source is not repeated as the spec asks: "+why, 0)
	}), nil
}

// withoutMirror ends the agents of a cluster that does not mirror, or cannot yet.
func (r *Reconciler) withoutMirror(ctx context.Context, built render.Cluster, live *appsv1.Deployment, agent observe.CutOver) (*Round, error) {
	metrics.Mirror(built.Namespace, built.Name, nil)
	round := &Round{}
	switch {
	case built.HasCutOver() && meta.IsStatusConditionFalse(built.Status.Conditions, migrationplan.Mirrored):
		blocked, err := r.Observer.ClientsBlocked(ctx, built)
		if err != nil {
			return nil, err
		}
		compared, _, _ := strings.Cut(meta.FindStatusCondition(built.Status.Conditions, migrationplan.Mirrored).Message, "; ")
		if round = mirrored(built, migrationplan.ReasonCutOver, compared+"; clients can connect", 0); blocked != "" {
			round = mirrored(built, migrationplan.ReasonOpeningService, compared+"; "+blocked, mirrorLooksAgain)
		}
	case !built.Mirrors() && meta.IsStatusConditionFalse(built.Status.Conditions, migrationplan.Mirrored):
		round = withoutCondition(built.EtcdCluster, mirrorFieldManager, migrationplan.Mirrored) // A person has ended it, without a comparison.
	case built.Mirrors() && built.DeletionTimestamp.IsZero():
		round = mirrored(built, migrationplan.ReasonMirrorWaits, "the cluster has not got its first data yet, or is stopped", 0)
	}
	round.Steps = append(r.removeMirror(live), r.removeCutOver(built, agent)...)
	if _, noted := built.Annotations[render.AnnotationMirrors]; noted && built.HasCutOver() {
		round.Steps = append(round.Steps, func(ctx context.Context) error { return r.Actor.EndMirror(ctx, built) })
	}
	return round, nil
}

// checkMirror tells whether the mirror keeps up.
func (r *Reconciler) checkMirror(ctx context.Context, built render.Cluster, live *appsv1.Deployment, follows bool) (*Round, error) {
	switch restore := built.PinnedFor(); {
	case follows && restore != "":
		return mirrored(built, migrationplan.ReasonMirrorAwaitsRestore, fmt.Sprintf(
			"not ready for cut-over until EtcdRestore %s has completed: keep the clients of the source running; the mirror lags by at most %s", restore, task.MirrorLag), 0), nil
	case follows:
		return mirrored(built, migrationplan.ReasonMirrorFollows, fmt.Sprintf(
			"ready for cut-over, the mirror lags by at most %s: stop the clients of the source, then set spec.bootstrap.mirror to CutOver", task.MirrorLag), 0), nil
	}
	problem, err := r.Observer.MirrorProblem(ctx, built)
	if err != nil {
		return nil, err
	}
	lost, err := r.Observer.LostMirror(ctx, built)
	if err != nil {
		return nil, err
	}
	message := fmt.Sprintf("the pod of Deployment %s does not keep up with spec.bootstrap.source", render.MirrorName(built.Name))
	if problem = cmp.Or(refusedPod(live), problem, lost); problem != "" {
		message += ": " + problem
	}
	return mirrored(built, migrationplan.ReasonMirrorLags, message, mirrorLooksAgain), nil
}

// cutOver has an agent wait until the cluster has all data of the source.
func (r *Reconciler) cutOver(built render.Cluster, agent observe.CutOver) *Round {
	switch {
	case agent.Foreign:
		return mirrored(built, state.ReasonNameTaken, fmt.Sprintf("Job %s exists and is not this cluster's: delete it", render.CutOverName(built.Name)), mirrorLooksAgain)
	case agent.Lost && (agent.Terminating || !agent.Ended):
		round := mirrored(built, migrationplan.ReasonCuttingOver, "another agent is started, since the node of the one that was to wait for all data of spec.bootstrap.source does not answer", mirrorLooksAgain)
		round.Steps = []Step{func(ctx context.Context) error { return r.Actor.RemoveCutOver(ctx, built, agent, 0) }}
		return round
	case agent.Terminating:
		return &Round{RequeueAfter: mirrorLooksAgain}
	case agent.Ended:
		round := mirrored(built, migrationplan.ReasonCutOverFailed, agent.Message+"; it is tried again", mirrorLooksAgain)
		round.Steps = []Step{func(ctx context.Context) error { return r.Actor.RemoveCutOver(ctx, built, agent, betweenCutOvers) }}
		return round
	case agent.Exists:
		message := "an agent is waiting until all is there that spec.bootstrap.source has"
		if agent.Message != "" {
			message += "; " + agent.Message
		}
		return mirrored(built, migrationplan.ReasonCuttingOver, message, mirrorLooksAgain)
	}
	round := mirrored(built, migrationplan.ReasonCuttingOver, "an agent is started to wait until all is there that spec.bootstrap.source has", mirrorLooksAgain)
	round.Steps = []Step{func(ctx context.Context) error { return r.Actor.StartCutOver(ctx, built, r.Observer.Agents) }}
	return round
}

// removeMirror deletes the Deployment of a mirror, if there is one.
func (r *Reconciler) removeMirror(live *appsv1.Deployment) []Step {
	if live == nil || live.DeletionTimestamp != nil {
		return nil
	}
	return []Step{func(ctx context.Context) error { return r.Actor.RemoveMirror(ctx, live) }}
}

// removeCutOver deletes the Job of a cut-over, if there is one.
func (r *Reconciler) removeCutOver(built render.Cluster, agent observe.CutOver) []Step {
	if !agent.Exists || agent.Foreign || agent.Terminating {
		return nil
	}
	return []Step{func(ctx context.Context) error { return r.Actor.RemoveCutOver(ctx, built, agent, 0) }}
}

// admitClients lets clients in once no mirror can write any more.
func (r *Reconciler) admitClients(ctx context.Context, built render.Cluster, live *appsv1.Deployment, has task.Content) (*Round, error) {
	if steps := r.removeMirror(live); steps != nil {
		return &Round{Steps: steps, RequeueAfter: mirrorEnds}, nil
	}
	if runs, err := r.Observer.MirrorRuns(ctx, built); runs || err != nil {
		lost, failed := r.Observer.LostMirror(ctx, built)
		if lost == "" {
			return &Round{RequeueAfter: mirrorEnds}, errors.Join(err, failed)
		}
		return mirrored(built, migrationplan.ReasonCutOverFailed, fmt.Sprintf(
			"the cluster has all that spec.bootstrap.source had, but its mirror may still write: %s. Bring the node back or, if the machine is off, delete the pod with --force. Keep the clients of the source stopped: what they write from now on is lost", lost), mirrorLooksAgain), nil
	}
	// The condition is written first: without its note the cluster does not mirror, and nobody would write it later.
	round := mirrored(built, migrationplan.ReasonOpeningService, fmt.Sprintf(
		"verified all %d keys that spec.bootstrap.source had at revision %d; opening Service %s", has.Keys, has.Revision, built.ClientService()), mirrorEnds)
	round.Steps = []Step{func(ctx context.Context) error { return r.Actor.EndMirror(ctx, built) }}
	return round, nil
}

// mirrored writes the condition.
func mirrored(built render.Cluster, reason state.Reason, message string, again time.Duration) *Round {
	is := metav1.ConditionFalse
	if reason == migrationplan.ReasonCutOver {
		is = metav1.ConditionTrue
	}
	condition := metav1.Condition{Type: migrationplan.Mirrored, Status: is, Reason: string(reason), Message: message}
	warning := slices.Contains([]state.Reason{migrationplan.ReasonMirrorLags, migrationplan.ReasonCutOverFailed, state.ReasonNameTaken}, reason)
	round := withCondition(built.EtcdCluster, mirrorFieldManager, condition, warning)
	round.RequeueAfter = again
	return round
}

// watchMirrors also has changes of the status start rounds: it says which members there are to write to.
func watchMirrors(b *builder.Builder, _ sources) {
	b.For(&v1alpha1.EtcdCluster{}).Owns(&appsv1.Deployment{}).Owns(&batchv1.Job{}).Owns(&corev1.Service{})
}
