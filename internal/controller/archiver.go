package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plainly"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// archiverFieldManager writes that condition.
const archiverFieldManager = render.FieldManager + "-archiver"

// archiveProgressFieldManager writes status.archive, which outlives the condition while a restore or hibernation stops the archiver.
const archiveProgressFieldManager = render.FieldManager + "-archive-progress"

// archiverGracePeriod is how long an archiver may not keep up before people are told.
const archiverGracePeriod = time.Minute

// Archiver has an archiver run for each cluster whose changes are to be stored, and tells whether it keeps up.
func Archiver(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.readOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found {
		r.Observer.Forget(name)
		metrics.Archiver(name.Namespace, name.Name, nil)
		return &Round{}, nil // The garbage collector deletes the Deployment.
	}
	live, err := ownDeployment(ctx, r.Client, cluster, render.ArchiverName(name.Name))
	if err != nil {
		return nil, err
	}
	built := render.Cluster{EtcdCluster: cluster, Domain: r.Observer.Domain}
	if !built.WantsArchiver() {
		r.Observer.ForgetArchiver(name)
		metrics.Archiver(name.Namespace, name.Name, nil)
		round := &Round{}
		// Since when changes are missing is not to be forgotten over a restore: if the cluster is lost, it says whether the archive or a backup has more.
		if built.StoppedFor() == "" || !built.Archives() || meta.IsStatusConditionTrue(cluster.Status.Conditions, status.Archived) {
			round = withoutCondition(cluster, archiverFieldManager, status.Archived)
		}
		if live != nil {
			round.Steps = []Step{func(ctx context.Context) error { return r.Actor.RemoveFollower(ctx, live) }}
		}
		if !built.Archives() {
			round.Steps = append(round.Steps, r.recordArchiveProgress(cluster, nil))
		}
		return round, nil
	}
	if live != nil && live.DeletionTimestamp != nil {
		// Its deletion may wait for a pod on a node that is lost.
		return &Round{RequeueAfter: time.Second, Steps: []Step{func(ctx context.Context) error { return r.Actor.RemoveFollower(ctx, live) }}}, nil
	}
	if r.Observer.Agents.Image == "" {
		return archived(cluster, status.ReasonArchiverNotReady, "the operator does not know the image of its agents: start it with --agent-image"), nil
	}
	round, err := r.checkArchiver(ctx, cluster, live)
	if err != nil {
		return nil, err
	}
	return r.follower(round, func(ctx context.Context) error { return r.Actor.ApplyArchiver(ctx, built, r.Observer.Agents, live) }, func(why string) *Round {
		return archived(cluster, status.ReasonArchiverNotReady, "changes are not stored as the spec asks: "+why)
	}), nil
}

// follower has the Deployment of an archiver or a mirror be as it is to, and then reports what was seen of it, or why it cannot be so. Only one of the two is
// reported: each change of the status starts another round, and the two would replace each other for ever.
func (r *Reconciler) follower(seen *Round, apply Step, refused func(why string) *Round) *Round {
	first := func(ctx context.Context) error {
		err := apply(ctx)
		if why := refusal(err); why != "" {
			seen = refused(why)
		}
		return errors.Join(err, r.report(ctx, seen))
	}
	return &Round{Steps: append([]Step{first}, seen.Steps...), RequeueAfter: seen.RequeueAfter}
}

// recordArchiveProgress returns a step that writes status.archive if it has changed.
func (r *Reconciler) recordArchiveProgress(cluster *v1alpha1.EtcdCluster, progress *v1alpha1.ArchiveStatus) Step {
	type part struct {
		Archive *v1alpha1.ArchiveStatus `json:"archive,omitempty"`
	}
	return func(ctx context.Context) error {
		return r.report(ctx, &Round{Object: cluster, Writer: archiveProgressFieldManager, Status: &part{progress}, Recorded: &part{cluster.Status.Archive}})
	}
}

// checkArchiver reports whether an archiver keeps up, and what it has stored. It also queries an archiver that is not ready, as none is without a quorum.
func (r *Reconciler) checkArchiver(ctx context.Context, cluster *v1alpha1.EtcdCluster, live *appsv1.Deployment) (*Round, error) {
	follows := live != nil && live.Status.ReadyReplicas > 0
	metrics.Archiver(cluster.Namespace, cluster.Name, &follows)
	behind := r.Observer.ArchiverBehindFor(client.ObjectKeyFromObject(cluster), follows)
	if live == nil {
		return &Round{RequeueAfter: archiverGracePeriod}, nil
	}
	answer, err := r.Observer.ArchiveOf(ctx, render.Cluster{EtcdCluster: cluster}, live)
	if err != nil {
		return nil, err
	}
	var round *Round
	switch before := meta.FindStatusCondition(cluster.Status.Conditions, status.Archived); {
	case answer.Missing != "":
		round = archived(cluster, status.ReasonArchiveDataMissing, state.Brief("The archive cannot be restored until it has a new base backup: "+answer.Missing))
	case follows:
		round = following(cluster, answer)
	case !answer.Known && before != nil && before.Reason == string(status.ReasonArchiveDataMissing):
		round = &Round{} // An unreachable archiver does not bring the data back.
	default:
		if round, err = r.lagging(ctx, cluster, live, behind); err != nil {
			return nil, err
		}
	}
	if round.RequeueAfter == 0 || answer.Counts > 0 && answer.Counts < round.RequeueAfter {
		round.RequeueAfter = answer.Counts
	}
	round.Steps = append(round.Steps, r.recordArchiveProgress(cluster, answer.Status(cluster)))
	return round, nil
}

// lagging reports an archiver that is not ready. Short interruptions are not reported, but a refused pod is.
func (r *Reconciler) lagging(ctx context.Context, cluster *v1alpha1.EtcdCluster, live *appsv1.Deployment, behind time.Duration) (*Round, error) {
	if refused := refusedPod(live); refused != "" {
		return archived(cluster, status.ReasonArchiverNotReady, fmt.Sprintf("changes are not stored: Deployment %s gets no pod: %s", live.Name, refused)), nil
	}
	left := archiverGracePeriod - behind
	if left <= 0 {
		why, err := r.Observer.ArchiverProblem(ctx, render.Cluster{EtcdCluster: cluster})
		if err != nil {
			return nil, err
		}
		return archived(cluster, status.ReasonArchiverNotReady, fmt.Sprintf(
			"changes may not be stored: no pod of Deployment %s has kept up for %s; %s", live.Name, archiverGracePeriod, cmp.Or(why, "the log of its pod says why"))), nil
	}
	round := &Round{}
	if meta.FindStatusCondition(cluster.Status.Conditions, status.Archived) == nil {
		round = archived(cluster, status.ReasonArchiverStarts, "the archiver is started")
		round.Events = nil
	}
	round.RequeueAfter = left
	return round, nil
}

// following tells of an archiver that keeps up which moments cannot be restored all the same. As long as the archiver cannot be asked, what it has said counts.
func following(cluster *v1alpha1.EtcdCluster, said observe.ArchiveAnswer) *Round {
	before := ptr.Deref(meta.FindStatusCondition(cluster.Status.Conditions, status.Archived), metav1.Condition{})
	hadGap := before.Reason == string(status.ReasonArchiveHasGap)
	gap := fmt.Sprintf("all changes are stored, but no moment between %s and %s can be restored, only those before and after",
		said.GapFrom.UTC().Format(time.RFC3339), said.GapUntil.UTC().Format(time.RFC3339))
	if !said.LostAt.IsZero() && !said.LostAt.Before(said.GapUntil) {
		gap = fmt.Sprintf("All changes are stored, but the store lost data, so points in time before %s may not be restorable", said.LostAt.UTC().Format(time.RFC3339))
		said.GapFrom, said.Why = said.LostAt, said.Lost
	}
	switch {
	case hadGap && (!said.Known || strings.HasPrefix(before.Message, gap)):
		return archived(cluster, status.ReasonArchiveHasGap, before.Message) // An archiver that was started again does not know why.
	case !said.Known || said.GapFrom.IsZero():
		return archived(cluster, status.ReasonArchiverFollows, fmt.Sprintf("all changes are stored, every %s", cluster.Spec.Backup.Continuous.FlushInterval.Duration))
	case said.Why != "":
		gap += ": " + said.Why
	}
	round := archived(cluster, status.ReasonArchiveHasGap, state.Brief(gap))
	if hadGap {
		round.Events = []state.Event{{Warning: true, Reason: status.ReasonArchiveHasGap, Message: gap}} // Another one.
	}
	return round
}

// refusedPod is why a Deployment gets no pod, in the words of the API server; empty if it does.
func refusedPod(live *appsv1.Deployment) string {
	if live == nil {
		return ""
	}
	for _, c := range live.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			return state.Brief(plainly.WithoutPod(c.Message))
		}
	}
	return ""
}

// archived writes the condition.
func archived(cluster *v1alpha1.EtcdCluster, reason state.Reason, message string) *Round {
	is := metav1.ConditionFalse
	if reason == status.ReasonArchiverFollows || reason == status.ReasonArchiveHasGap {
		is = metav1.ConditionTrue
	}
	condition := metav1.Condition{Type: status.Archived, Status: is, Reason: string(reason), Message: message}
	return withCondition(cluster, archiverFieldManager, condition, reason != status.ReasonArchiverFollows && reason != status.ReasonArchiverStarts)
}

// ownDeployment reads the Deployment of a name; nil if there is none, or if it is not the cluster's.
func ownDeployment(ctx context.Context, reader client.Reader, cluster *v1alpha1.EtcdCluster, name string) (*appsv1.Deployment, error) {
	live := &appsv1.Deployment{}
	found, err := observe.Read(ctx, reader, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, live)
	if !found || !metav1.IsControlledBy(live, cluster) {
		return nil, err
	}
	return live, nil
}

// watchArchivers also has changes of the status start rounds: it says which members there are to follow.
func watchArchivers(b *builder.Builder, _ sources) {
	b.For(&v1alpha1.EtcdCluster{}).Owns(&appsv1.Deployment{})
}
