package observe

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// archivedLimit is how many bytes an archiver's answer has at most, with the reason of a gap.
const archivedLimit = 1 << 16

// AskArchived asks an archiver, by the address of its pod, which moments can be restored.
func AskArchived(ctx context.Context, address string) (task.Archived, error) {
	var said task.Archived
	if err := askAgent(ctx, address, task.ArchivedPath, archivedLimit, &said); err != nil {
		return task.Archived{}, err
	}
	return said, nil
}

// How often an archiver is asked. One that does not answer may just have begun, or may never be reached: each pause is twice as long as the one before.
const (
	archiverAsked    = 5 * time.Minute
	firstArchiverTry = 5 * time.Second
)

// ArchiveAnswer is what an archiver has said of its archive, if it has answered.
type ArchiveAnswer struct {
	task.Archived
	Known bool
	// Counts is for how long it is not asked again.
	Counts time.Duration

	at time.Time
	// version is that of its Deployment, which changes when another pod takes its place.
	version string
	// quorumLost reports whether the cluster had lost its quorum at that time.
	quorumLost bool
}

// ArchiveOf is what the archiver of a cluster says of its archive. The status of a cluster changes all the time, and starts rounds: the archiver is asked
// again after a while, when its Deployment has changed, and when the quorum is lost or regained.
func (o *Observer) ArchiveOf(ctx context.Context, c render.Cluster, live *appsv1.Deployment) (ArchiveAnswer, error) {
	name := client.ObjectKeyFromObject(c.EtcdCluster)
	found, _ := o.archives.Load(name)
	last, ok := found.(ArchiveAnswer)
	quorumLost := c.Status.QuorumLostSince != nil
	ok = ok && last.version == live.ResourceVersion && last.quorumLost == quorumLost
	if ok && o.Now().Sub(last.at).Abs() < last.Counts || o.Archived == nil {
		return last, nil
	}
	pods, err := o.followers(ctx, c, render.ArchiverApp)
	if err != nil {
		return ArchiveAnswer{}, err
	}
	now := ArchiveAnswer{at: o.Now(), version: live.ResourceVersion, quorumLost: quorumLost, Counts: firstArchiverTry}
	if ok && !last.Known {
		now.Counts = min(2*last.Counts, archiverAsked)
	}
	for i := range pods {
		if pod := &pods[i]; !now.Known && !hasSuccessor(pod) && pod.Status.PodIP != "" {
			if said, err := o.Archived(ctx, pod.Status.PodIP); err == nil {
				now.Archived, now.Known, now.Counts = said, true, archiverAsked
			}
		}
	}
	if quorumLost && now.Known || now.Missing != "" {
		now.Counts = firstArchiverTry // The recovery options depend on the answer, and an upload in progress may change it.
	}
	o.archives.Store(name, now)
	return now, nil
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
		ClusterID: a.EtcdID, Revision: a.Revision,
		CompleteUntil: new(metav1.NewTime(a.Until).Rfc3339Copy()), ObservedAt: new(metav1.NewTime(a.at).Rfc3339Copy()),
	}
	same := recorded != nil && recorded.ClusterID == next.ClusterID && recorded.Revision == next.Revision && recorded.CompleteUntil.Equal(next.CompleteUntil)
	if same && (!a.quorumLost || observedSinceQuorumLoss(cluster)) {
		return recorded
	}
	return next
}

// observedSinceQuorumLoss reports whether status.archive was confirmed after the quorum was lost. An older value is only a lower bound.
func observedSinceQuorumLoss(cluster *v1alpha1.EtcdCluster) bool {
	return cluster.Status.Archive != nil && cluster.Status.QuorumLostSince.Before(cluster.Status.Archive.ObservedAt)
}
