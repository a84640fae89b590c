package archiver

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// archivedLimit is how many bytes an archiver's answer has at most, with the reason of a gap.
const archivedLimit = 1 << 16

// AskArchived asks an archiver, by the address of its pod, which moments can be restored.
func AskArchived(ctx context.Context, address string) (task.Archived, error) {
	var said task.Archived
	if err := jobs.AskAgent(ctx, address, task.ArchivedPath, archivedLimit, &said); err != nil {
		return task.Archived{Problem: said.Problem}, err
	}
	return said, nil
}

// How often an archiver is asked. One that does not answer may just have begun, or may never be reached: each pause is twice as long as the one before.
const (
	archiverAsked    = 5 * time.Minute
	firstArchiverTry = 5 * time.Second
)

// largeBacklog is the number of revisions from which an archiver that is not ready is queried often.
const largeBacklog = 1000

// ArchiveAnswer is what an archiver has said of its archive, if it has answered.
type ArchiveAnswer struct {
	task.Archived
	Known bool
	// Counts is for how long it is not asked again.
	Counts time.Duration

	at time.Time
	// store is that of the pod that has responded, which may be older than the spec.
	store string
	// version is that of its Deployment, which changes when another pod takes its place.
	version string
	// quorumLost reports whether the cluster had lost its quorum at that time.
	quorumLost bool
}

// ArchiveOf is what the archiver of a cluster says of its archive. The status of a cluster changes all the time, and starts rounds: the archiver is asked
// again after a while, when its Deployment has changed, and when the quorum is lost or regained.
func (r *Reader) ArchiveOf(ctx context.Context, c resources.Cluster, live *appsv1.Deployment) (ArchiveAnswer, error) {
	mem := r.memories.Of(client.ObjectKeyFromObject(c.EtcdCluster))
	last := mem.answer
	quorumLost := c.Status.QuorumLostSince != nil
	ok := !last.at.IsZero() && last.version == live.ResourceVersion && last.quorumLost == quorumLost
	if last.delaysCompaction(c, live) {
		last.Counts = firstArchiverTry
	}
	if ok && r.Now().Sub(last.at).Abs() < last.Counts || r.Archived == nil {
		return last, nil
	}
	pods, err := jobs.DeploymentPods(ctx, r.Reader, c, naming.ArchiverApp)
	if err != nil {
		return ArchiveAnswer{}, err
	}
	now := ArchiveAnswer{at: r.Now(), version: live.ResourceVersion, quorumLost: quorumLost, Counts: firstArchiverTry}
	if ok && !last.Known {
		now.Counts = min(2*last.Counts, archiverAsked)
	}
	for i := range pods {
		if pod := &pods[i]; !now.Known && !jobs.HasSuccessor(pod) && pod.Status.PodIP != "" {
			said, err := r.Archived(ctx, pod.Status.PodIP)
			if now.Problem = said.Problem; err == nil {
				now.Archived, now.Known, now.Counts, now.store = said, true, archiverAsked, pod.Annotations[naming.AnnotationStore]
			}
		}
	}
	now.Counts = now.validFor(c, live, mem.laggingFor(now.at, live.Status.ReadyReplicas > 0))
	mem.answer = now
	return now, nil
}

// validFor shortens the time until the next query if the answer may change soon.
func (a ArchiveAnswer) validFor(c resources.Cluster, live *appsv1.Deployment, laggingFor time.Duration) time.Duration {
	switch {
	case a.quorumLost && a.Known || a.Missing != "":
		return firstArchiverTry // The recovery options depend on the answer, and an upload in progress may change it.
	case a.delaysCompaction(c, live):
		return firstArchiverTry
	case live.Status.ReadyReplicas > 0:
		return a.Counts
	case a.Backlog >= largeBacklog:
		return firstArchiverTry // It may catch up within seconds after an outage.
	case !a.Known && a.Problem == "":
		// The Deployment does not change when a pod starts and begins to catch up. That takes longer after a longer outage.
		return min(a.Counts, max(2*firstArchiverTry, laggingFor/100))
	}
	return min(a.Counts, plan.GracePeriod) // Its error may come after retries.
}

// delaysCompaction reports whether an archiver that keeps up has yet to confirm the revision of the next compaction.
func (a ArchiveAnswer) delaysCompaction(c resources.Cluster, live *appsv1.Deployment) bool {
	history := c.Status.Maintenance
	return a.Known && live.Status.ReadyReplicas > 0 && history != nil && history.Compaction == v1alpha1.CompactionPeriodic && history.NextRevision > a.Revision
}

// Status returns status.archive of a cluster after this answer. An archiver that does not answer leaves the recorded progress in place.
func (a ArchiveAnswer) Status(cluster *v1alpha1.EtcdCluster) *v1alpha1.ArchiveStatus {
	recorded := cluster.Status.Archive
	switch {
	case a.Missing != "":
		return nil
	case !a.Known || a.Revision == 0:
		return recorded
	}
	next := &v1alpha1.ArchiveStatus{
		ClusterID: a.EtcdID, Revision: a.Revision, Store: a.store, Base: a.Base,
		CompleteUntil: new(metav1.NewTime(a.Until).Rfc3339Copy()), ObservedAt: new(metav1.NewTime(a.at).Rfc3339Copy()),
	}
	if end := a.gap().Until; !end.IsZero() {
		next.LastGapEnd = new(metav1.NewTime(end).Rfc3339Copy())
	}
	same := recorded != nil && recorded.ClusterID == next.ClusterID && recorded.Revision == next.Revision && recorded.CompleteUntil.Equal(next.CompleteUntil) &&
		recorded.LastGapEnd.Equal(next.LastGapEnd) && recorded.Store == next.Store && recorded.Base == next.Base
	if same && (!a.quorumLost || catalog.ObservedSinceQuorumLoss(cluster)) {
		return recorded
	}
	return next
}

// gap returns the most recent period that cannot be restored.
func (a ArchiveAnswer) gap() plan.Gap {
	switch {
	case !a.LostAt.IsZero() && !a.LostAt.Before(a.GapUntil):
		return plan.Gap{Until: a.LostAt, Cause: a.Lost}
	case a.GapFrom.IsZero():
		return plan.Gap{}
	}
	return plan.Gap{From: a.GapFrom, Until: a.GapUntil, Cause: a.Why}
}
