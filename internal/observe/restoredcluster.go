package observe

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// restoredCluster reads the EtcdCluster, if there is one, and how its members are.
func (o *Observer) restoredCluster(ctx context.Context, built *render.Restore, observed *ObservedRestore) error {
	cluster := &v1alpha1.EtcdCluster{}
	if exists, err := Read(ctx, o.Live, client.ObjectKey{Namespace: built.Namespace, Name: built.Spec.ClusterRef.Name}, cluster); !exists {
		return err
	}
	cluster, err := render.AsRestored(cluster)
	if err != nil {
		return err
	}
	if built.Cluster, err = o.withMemberAddresses(ctx, o.cluster(cluster)); err != nil {
		return err
	}
	observed.Bump = built.BumpRevision()
	if observed.Cluster, err = o.clusterToRestore(ctx, built.Cluster); err != nil {
		return err
	}
	if observed.Cluster.StoppedFor == "" && observed.Recorded.Phase != restoreplan.RollingBack {
		if observed.Cluster.Restored, err = o.restoredID(ctx, built.Cluster); err != nil {
			return err
		}
	}
	observed.Cluster.LacksOrigin = built.LacksOrigin()
	if err := o.beforeStop(ctx, built.Cluster, observed); err != nil {
		return err
	}
	if observed.Recorded.Phase == restoreplan.Checking {
		return o.scheduled(ctx, built)
	}
	return nil
}

// beforeStop looks at the members that run, before they stop, and at those of whom that is not certain.
func (o *Observer) beforeStop(ctx context.Context, c render.Cluster, observed *ObservedRestore) error {
	phase, held := observed.Recorded.Phase, observed.Cluster.StoppedFor != ""
	stops := phase == restoreplan.Stopping && !held
	revives := (observed.Survivor != nil || observed.ByItself) && !held && (stops || phase == "" || phase == restoreplan.Pending)
	if stops || revives {
		observed.Endpoints = o.aboutToStop(ctx, c)
		observed.Cluster.Revision = max(observed.Cluster.Revision, etcd.HighestRevision(ctx, observed.Endpoints))
	}
	if revives {
		observed.Cluster.QuorumAnswers = o.Etcd.Observe(ctx, observed.Endpoints).List.Known
	}
	noVolumes := observed.Cluster.AwaitsFirstData && phase != restoreplan.Filling
	if noVolumes || slices.Contains([]string{restoreplan.BackingUp, restoreplan.Starting, restoreplan.Comparing, restoreplan.Restored}, phase) || restoreplan.Over(phase) {
		return nil
	}
	return o.places(ctx, c, observed)
}

// clusterToRestore is what the EtcdCluster is like.
func (o *Observer) clusterToRestore(ctx context.Context, c render.Cluster) (restoreplan.Cluster, error) {
	status := &c.Status
	seen := restoreplan.Cluster{
		Exists: true, UID: string(c.UID), Deleting: !c.DeletionTimestamp.IsZero(), Paused: c.Spec.Paused, InMemory: c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory,
		StoppedFor: c.StoppedFor(), PinnedFor: c.PinnedFor(), Restored: c.RestoredClusterID(), ClusterID: status.ClusterID,
		Available:   meta.IsStatusConditionTrue(status.Conditions, state.Available),
		DataDiffers: status.DataCheck != nil && status.DataCheck.Differs, Revision: c.RestoredRevision(), RequiresPlacement: c.RequiresPlacement(),
	}
	var err error
	if seen.AwaitsFirstData, err = o.AwaitsFirstData(ctx, c); err != nil {
		return seen, err
	}
	if seen.SimpleTokens, err = o.usesSimpleTokens(ctx, c); err != nil {
		return seen, err
	}
	for i := range status.Members {
		m := &status.Members[i]
		seen.Members = append(seen.Members, m.Name)
		if m.Role == state.RoleLearner {
			seen.Learners++
		}
		seen.Serves = seen.Serves || givesSnapshots(*m)
		seen.Revision = max(seen.Revision, m.Revision)
	}
	if seen.AwaitsFirstData {
		seen.Members = c.FirstMembers()
		earlier, err := o.revisionBefore(ctx, c)
		if err != nil {
			return seen, err
		}
		seen.Revision = max(seen.Revision, earlier)
	}
	if available := meta.FindStatusCondition(status.Conditions, state.Available); available != nil {
		if seen.QuorumLost = available.Reason == string(state.ReasonQuorumLost); available.Reason != string(state.ReasonRestoring) {
			seen.Message = state.Brief(available.Message)
		}
		if available.Status == metav1.ConditionFalse {
			seen.LostSince = available.LastTransitionTime.Time
		}
	}
	seen.Running, err = o.running(ctx, c)
	seen.Stopped = seen.Running == "" && err == nil
	return seen, err
}

// restoredID is etcd's ID of the data that the cluster was last given, if a claim bears out what is noted. If somebody applies a file that was saved after
// an earlier restore, its note comes back, and the next restore would wait for ever until the status says the same.
func (o *Observer) restoredID(ctx context.Context, c render.Cluster) (string, error) {
	id := c.RestoredClusterID()
	if id == "" || id == c.Status.ClusterID {
		return id, nil
	}
	claims, err := NamedClaims(ctx, o.Live, c)
	if err != nil {
		return id, err
	}
	if id == state.Unsettled && !waitsAgain(c, claims) || id != state.Unsettled && !anyHolds(claims, id) {
		return "", nil
	}
	return id, nil
}

// anyHolds is whether one of the claims says that it has the data of a cluster of etcd, and its member was not removed.
func anyHolds(claims []corev1.PersistentVolumeClaim, id string) bool {
	return slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
		return claim.Annotations[render.AnnotationClusterID] == id && claim.Annotations[render.AnnotationRemoved] != render.Removed
	})
}

// waitsAgain is whether a cluster whose first data was wrong still waits for other data. Its claims say that nobody knows whose data they have, or are gone. The
// claim of a member that joined after the wrong data says the same as the status.
func waitsAgain(c render.Cluster, claims []corev1.PersistentVolumeClaim) bool {
	unsettled := slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
		member, _ := c.MemberOfClaim(claim.Name) // Claims that earlier tries to bring the first data have left are no member's.
		isMember := slices.ContainsFunc(c.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == member })
		return isMember && claim.Annotations[render.AnnotationClusterID] == state.Unsettled
	})
	return !c.HasEarlierClaims(claims) && (c.Status.ClusterID == "" || unsettled || !anyHolds(claims, c.Status.ClusterID))
}

// revisionBefore is the highest revision that EtcdRestores have given earlier EtcdClusters of the name, whose clients may connect to this one. Several restores in a
// row raise revisions to ones that are ahead of the clock.
func (o *Observer) revisionBefore(ctx context.Context, c render.Cluster) (highest int64, err error) {
	var all v1alpha1.EtcdRestoreList
	if err := o.Live.List(ctx, &all, client.InNamespace(c.Namespace)); err != nil {
		return 0, fmt.Errorf("listing the EtcdRestores of namespace %s: %w", c.Namespace, err)
	}
	for i := range all.Items {
		if r := &all.Items[i]; r.Spec.ClusterRef.Name == c.Name && r.Status.ClusterUID != string(c.UID) {
			highest = max(highest, r.Status.Revision, r.Status.RaisedTo)
		}
	}
	return highest, nil
}

// aboutToStop are the members that run, before they stop for a restore. If they cannot be found out, the restore goes on without: if it is to
// bring back what the cluster has, revisions are not raised then.
func (o *Observer) aboutToStop(ctx context.Context, c render.Cluster) []etcd.Endpoint {
	// The operator may look at several EtcdRestores of one cluster at the same time. They would overwrite what one observer remembers of the cluster.
	fresh := &Observer{Cache: o.Cache, Live: o.Live, Now: o.Now}
	held, err := fresh.readKubernetes(ctx, c)
	if err != nil {
		return nil
	}
	return fresh.endpoints(c, held)
}

// scheduled finds the members whose pods have a node.
func (o *Observer) scheduled(ctx context.Context, built *render.Restore) error {
	c := built.Cluster
	pods, err := Pods(ctx, o.Live, c)
	if err != nil {
		return err
	}
	built.Scheduled = map[string]bool{}
	for i := range pods {
		if pod := &pods[i]; IsMemberPod(c, pod) && pod.Spec.NodeName != "" && !ended(pod) {
			built.Scheduled[memberOf(pod)] = true
		}
	}
	return nil
}

// maxFreeSpace is the capacity of a member's data PVC less its database; 0 if that is unknown. It is only used to avoid a useless outage, so it
// is also 0 for an unavailable cluster: some volumes hold more than their capacity, and the Fill agent measures the actual free space.
func maxFreeSpace(c render.Cluster, member string, claim *corev1.PersistentVolumeClaim) int64 {
	free := claim.Status.Capacity.Storage().Value()
	if free == 0 || !meta.IsStatusConditionTrue(c.Status.Conditions, state.Available) {
		return 0
	}
	for i := range c.Status.Members {
		if m := &c.Status.Members[i]; m.Name == member && m.DBSize != nil {
			free -= m.DBSize.Value()
		}
	}
	return max(free, 1)
}

// ended is whether nothing of a pod will run any more.
func ended(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// AwaitsFirstData is whether a cluster waits for its first data. The status of an EtcdCluster that was made again is as empty, but if an
// earlier one of its name has left volumes, their data is used. Volumes that the restore of the first data has left do not count. Nor does the note that the first
// data was wrong if somebody has put it back: a cluster that serves would be given the data of the backup.
func (o *Observer) AwaitsFirstData(ctx context.Context, c render.Cluster) (bool, error) {
	if !c.AwaitsFirstData() {
		return false, nil
	}
	if c.FirstDataDiffers() {
		id, err := o.restoredID(ctx, c)
		return id == state.Unsettled, err
	}
	claims, err := NamedClaims(ctx, o.Live, c)
	if err != nil || c.HasEarlierClaims(claims) {
		return false, err
	}
	workloads, err := Workloads(ctx, o.Live, c)
	return len(workloads) == 0 && err == nil, err
}

// running says what there is of members that run, or may. It is empty if it is certain that none does: the controller of the StatefulSets has seen that they are
// to have no pods, and after that there are none.
func (o *Observer) running(ctx context.Context, c render.Cluster) (string, error) {
	workloads, err := Workloads(ctx, o.Live, c)
	if err != nil {
		return "", err
	}
	pods, err := Pods(ctx, o.Live, c)
	if err != nil {
		return "", err
	}
	var names []string
	for i := range pods {
		if IsMemberPod(c, &pods[i]) {
			names = append(names, pods[i].Name)
		}
	}
	if len(names) > 0 {
		slices.Sort(names)
		return "there still is " + strings.Join(names, ", "), nil
	}
	for i := range workloads {
		w := &workloads[i]
		if w.Spec.Replicas == nil || *w.Spec.Replicas != 0 || w.Status.ObservedGeneration < w.Generation || w.Status.Replicas != 0 {
			return fmt.Sprintf("StatefulSet %s may still make a pod", w.Name), nil
		}
	}
	return "", nil
}

// claimsToRestore reads the claims of a member.
func (o *Observer) claimsToRestore(ctx context.Context, built render.Restore, observed *ObservedRestore, member string) error {
	known, left := restoreplan.Claim{LeftBehind: true}, false
	var marks []string
	for _, volume := range []string{render.DataVolume, render.WALVolume} {
		claim, err := Claim(ctx, o.Live, built.Namespace, render.ClaimName(volume, member))
		if err != nil {
			return err
		}
		if claim == nil {
			// Whether the log has a volume of its own was decided when the member was made.
			known.Missing = known.Missing || volume == render.DataVolume
			if volume == render.WALVolume {
				built.SeparateWAL[member] = known.Missing && built.Cluster.Spec.Storage.WAL != nil
			}
			continue
		}
		if volume == render.WALVolume {
			built.SeparateWAL[member] = true
		} else {
			built.PeerURLs[member] = built.Cluster.PeerURLAfterRestore(member, claim)
			built.FreeSpace[member] = maxFreeSpace(built.Cluster, member, claim)
		}
		known.Unbound = known.Unbound || claim.Status.Phase == corev1.ClaimPending
		known.Terminating = known.Terminating || claim.DeletionTimestamp != nil
		says := claim.Annotations[render.AnnotationRemoved] == render.Removed
		known.LeftBehind, left = known.LeftBehind && says, left || says
		marks = append(marks, claim.Annotations[render.AnnotationClusterID])
	}
	marked := strings.Join(marks, "") != ""
	if same := slices.Compact(marks); len(same) == 1 {
		known.ClusterID = same[0]
	}
	// All claims were marked before the cluster was let run with the restored data. A member that lost its volumes since has got others.
	if observed.Recorded.Phase == restoreplan.RollingBack && observed.RanRestored() && !marked {
		known.Missing = true
	}
	known.LeftBehind = known.LeftBehind && !known.Missing
	known.LeftInPart = left && !known.LeftBehind && !known.Missing
	if built.PeerURLs[member] == "" {
		built.PeerURLs[member] = built.Cluster.PeerURLAfterRestore(member, nil)
	}
	observed.Claims[member] = known
	return nil
}
