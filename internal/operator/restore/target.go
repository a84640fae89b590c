package restore

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// restoredCluster reads the EtcdCluster, if there is one, and how its members are.
func (r *Reader) restoredCluster(ctx context.Context, built *Target, observed *Observed) error {
	cluster := &v1alpha1.EtcdCluster{}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: built.Namespace, Name: built.Spec.ClusterRef.Name}, cluster); !exists {
		return err
	}
	cluster, err := AsRestored(cluster)
	if err != nil {
		return err
	}
	if built.Cluster, err = inventory.WithMemberAddresses(ctx, r.Reader, r.Cluster(cluster)); err != nil {
		return err
	}
	if built.Cluster.Memory, err = jobs.MemberMemory(ctx, r.Cache, built.Cluster); err != nil {
		return err
	}
	if err := r.readRevisions(ctx, built); err != nil {
		return err
	}
	observed.Bump = built.BumpRevision()
	if observed.Cluster, err = r.clusterToRestore(ctx, built.Cluster); err != nil {
		return err
	}
	if observed.Cluster.StoppedFor == "" && observed.Recorded.Phase != v1alpha1.RestorePhaseRollingBack {
		if observed.Cluster.Restored, err = inventory.RestoredID(ctx, r.Reader, built.Cluster); err != nil {
			return err
		}
	}
	observed.Cluster.NeverRan = observed.Cluster.NeverRan && observed.Recorded.Phase == v1alpha1.RestorePhaseStarting
	observed.Cluster.LacksOrigin = built.LacksOrigin()
	if err := r.beforeStop(ctx, built.Cluster, observed); err != nil {
		return err
	}
	if observed.Recorded.Phase == v1alpha1.RestorePhaseChecking {
		return r.scheduled(ctx, built)
	}
	return nil
}

// beforeStop looks at the members that run, before they stop, and at those of whom that is not certain.
func (r *Reader) beforeStop(ctx context.Context, c resources.Cluster, observed *Observed) error {
	phase, held := observed.Recorded.Phase, observed.Cluster.StoppedFor != ""
	stops := phase == v1alpha1.RestorePhaseStopping && !held
	revives := (observed.Survivor != nil || observed.ByItself) && !held && (stops || phase == "" || phase == v1alpha1.RestorePhasePending)
	if stops || revives {
		observed.Endpoints = r.Endpoints(ctx, r.Reader, c)
		observed.Cluster.Revision = max(observed.Cluster.Revision, etcd.HighestRevision(ctx, observed.Endpoints))
	}
	if phase == v1alpha1.RestorePhaseStopping {
		rolledBack, err := r.revisionOfRollbacks(ctx, c)
		if err != nil {
			return err
		}
		observed.Cluster.Revision = max(observed.Cluster.Revision, rolledBack)
	}
	if revives {
		observed.Cluster.QuorumAnswers = r.Etcd.Observe(ctx, observed.Endpoints).List.Known
	}
	if stops && !revives || observed.needsAuthRevision() {
		observed.Cluster.Auth.Revision = etcd.AuthRevision(ctx, r.Endpoints(ctx, r.Reader, c))
	}
	noVolumes := observed.Cluster.AwaitsFirstData && phase != v1alpha1.RestorePhaseFilling
	if noVolumes || slices.Contains([]v1alpha1.RestorePhase{v1alpha1.RestorePhaseBackingUp, v1alpha1.RestorePhaseStarting,
		v1alpha1.RestorePhaseComparing, v1alpha1.RestorePhaseRestored}, phase) || phase.Finished() {
		return nil
	}
	return r.places(ctx, c, observed)
}

// needsAuthRevision reports whether a rollback may keep the tokens, or a cluster without an auth mode may enforce authentication.
func (o *Observed) needsAuthRevision() bool {
	if phase := o.Recorded.Phase; phase == v1alpha1.RestorePhaseComparing || phase == v1alpha1.RestorePhaseRestored {
		return o.Recorded.EarlierAuthRevision != 0
	}
	return o.Recorded.Phase == v1alpha1.RestorePhaseChecking && o.Cluster.Auth.Mode == "" && o.Cluster.Available
}

// clusterToRestore is what the EtcdCluster is like.
func (r *Reader) clusterToRestore(ctx context.Context, c resources.Cluster) (restoreplan.Cluster, error) {
	status := &c.Status
	seen := restoreplan.Cluster{
		Exists: true, UID: string(c.UID), Deleting: !c.DeletionTimestamp.IsZero(), Paused: c.Spec.Paused, InMemory: c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory,
		StoppedFor: c.Lifecycle().StoppedFor(), PinnedFor: c.Lifecycle().PinnedFor(), Restored: c.Lifecycle().RestoredClusterID(), ClusterID: status.ClusterID,
		Available:   meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionAvailable),
		DataDiffers: status.DataCheck != nil && status.DataCheck.Differs, Revision: c.Lifecycle().RestoredRevision(), RequiresPlacement: RequiresPlacement(c),
	}
	seen.Name = c.Name
	seen.DBSize = reporting.ValueOf(status.DBSize)
	seen.Version = Target{Cluster: c}.Version()
	seen.Migrating = c.Lifecycle().Migrating()
	seen.MigrationConfirmed = seen.Migrating && c.Spec.Migration.Stage == v1alpha1.MigrationConfirm
	seen.EncryptionUnset = isEncryptionUnset(c)
	seen.Auth = restoreplan.ClusterAuth{Mode: c.Spec.Security.Auth.Mode, Declared: c.DeclaredNames(), ClientTLS: c.TLS().TalksTLS(state.PlaneClient)}
	var err error
	if seen.AwaitsFirstData, err = inventory.AwaitsFirstData(ctx, r.Reader, c); err != nil {
		return seen, err
	}
	if seen.Auth.SimpleTokens, err = inventory.UsesSimpleTokens(ctx, r.Reader, c); err != nil {
		return seen, err
	}
	for i := range status.Members {
		m := &status.Members[i]
		seen.Members = append(seen.Members, m.Name)
		if m.Role == state.RoleLearner {
			seen.Learners++
			seen.LearnerNames = append(seen.LearnerNames, m.Name)
		}
		seen.Serves = seen.Serves || catalog.GivesSnapshots(*m)
		seen.Revision = max(seen.Revision, m.Revision)
	}
	if seen.AwaitsFirstData {
		seen.Members = c.Names().FirstMembers()
		earlier, err := r.revisionBefore(ctx, c)
		if err != nil {
			return seen, err
		}
		seen.Revision = max(seen.Revision, earlier)
	}
	if available := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionAvailable); available != nil {
		if seen.QuorumLost = available.Reason == v1alpha1.ReasonQuorumLost; available.Reason != v1alpha1.ReasonRestoring {
			seen.Message = reporting.Brief(available.Message)
		}
		if available.Status == metav1.ConditionFalse {
			seen.LostSince = available.LastTransitionTime.Time
		}
	}
	err = r.readPods(ctx, c, &seen)
	return seen, err
}

// revisionBefore is the highest revision that EtcdRestores have given earlier EtcdClusters of the name, whose clients may connect to this one. Several restores in a
// row raise revisions to ones that are ahead of the clock.
func (r *Reader) revisionBefore(ctx context.Context, c resources.Cluster) (highest int64, err error) {
	all, err := kube.Restores(ctx, r.Cache, c.Namespace, kube.RestoresByCluster, c.Name)
	for i := range all {
		if restore := &all[i]; restore.Status.ClusterUID != string(c.UID) {
			highest = max(highest, restore.Status.Revision, restore.Status.RaisedTo)
		}
	}
	return highest, err
}

// revisionOfRollbacks returns the highest revision that a finished restore has written to the volumes. If the cluster
// has had no quorum since a rollback, no member has reported that revision, and it may be ahead of the clock.
func (r *Reader) revisionOfRollbacks(ctx context.Context, c resources.Cluster) (highest int64, err error) {
	all, err := kube.Restores(ctx, r.Cache, c.Namespace, kube.RestoresByCluster, c.Name)
	for i := range all {
		if status := &all[i].Status; status.Phase.Finished() {
			highest = max(highest, status.RaisedTo)
		}
	}
	return highest, err
}

// scheduled finds the members whose pods have a node.
func (r *Reader) scheduled(ctx context.Context, built *Target) error {
	c := built.Cluster
	pods, err := inventory.Pods(ctx, r.Live, c)
	if err != nil {
		return err
	}
	built.Scheduled = map[string]bool{}
	for i := range pods {
		if pod := &pods[i]; inventory.IsMemberPod(c, pod) && pod.Spec.NodeName != "" && !kube.Ended(pod) {
			built.Scheduled[inventory.MemberOf(pod)] = true
		}
	}
	return nil
}

// maxFreeSpace is the capacity of a member's data PVC less its database and WAL; 0 if that is unknown. It is only used to avoid a useless outage, so it
// is also 0 for an unavailable cluster: some volumes hold more than their capacity, and the Fill agent measures the actual free space.
func maxFreeSpace(c resources.Cluster, member string, claim *corev1.PersistentVolumeClaim) int64 {
	free := claim.Status.Capacity.Storage().Value()
	if free == 0 || !meta.IsStatusConditionTrue(c.Status.Conditions, v1alpha1.ConditionAvailable) {
		return 0
	}
	for i := range c.Status.Members {
		if m := &c.Status.Members[i]; m.Name == member && m.DBSize != nil {
			free = c.Settings().BudgetFor(free).MaxFree(m.DBSize.Value())
		}
	}
	return max(free, 1)
}

// readPods adds whether members run, or may.
func (r *Reader) readPods(ctx context.Context, c resources.Cluster, seen *restoreplan.Cluster) error {
	workloads, err := inventory.Workloads(ctx, r.Live, c)
	if err != nil {
		return err
	}
	pods, err := memberPods(ctx, r.Live, c)
	if err != nil {
		return err
	}
	seen.Running = running(workloads, pods)
	seen.Stopped = seen.Running == ""
	responded := c.Status.ClusterID == seen.Restored && slices.ContainsFunc(c.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.ID != "" })
	seen.NeverRan = !responded && !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return inventory.ObservePod(&pod).Running })
	return nil
}

func memberPods(ctx context.Context, from client.Reader, c resources.Cluster) ([]corev1.Pod, error) {
	pods, err := inventory.Pods(ctx, from, c)
	return slices.DeleteFunc(pods, func(pod corev1.Pod) bool { return !inventory.IsMemberPod(c, &pod) }), err
}

// running says what there is of members that run, or may. It is empty if it is certain that none does: the controller of the StatefulSets has seen that they are
// to have no pods, and after that there are none.
func running(workloads []appsv1.StatefulSet, pods []corev1.Pod) string {
	var names []string
	for i := range pods {
		names = append(names, pods[i].Name)
	}
	if len(names) > 0 {
		slices.Sort(names)
		return "remaining: " + strings.Join(names, ", ")
	}
	for i := range workloads {
		w := &workloads[i]
		if w.Spec.Replicas == nil || *w.Spec.Replicas != 0 || w.Status.ObservedGeneration < w.Generation || w.Status.Replicas != 0 {
			return fmt.Sprintf("StatefulSet %s may still create a pod", w.Name)
		}
	}
	return ""
}

// claimsToRestore reads the claims of a member.
func (r *Reader) claimsToRestore(ctx context.Context, built Target, observed *Observed, member string) error {
	known, left := restoreplan.Claim{LeftBehind: true}, false
	var marks []string
	built.PeerURLs[member] = built.PeerURL(member, nil) // The data PVC, if it exists, may record another URL.
	for _, volume := range []string{naming.DataVolume, naming.WALVolume} {
		claim, err := kube.ReadPVC(ctx, r.Live, built.Namespace, naming.ClaimName(volume, member))
		if err != nil {
			return err
		}
		if claim == nil {
			// Whether the log has a volume of its own was decided when the member was made.
			known.Missing = known.Missing || volume == naming.DataVolume
			if volume == naming.WALVolume {
				known.Missing = known.Missing || built.needsWALPVC(member)
				built.SeparateWAL[member] = known.Missing && built.Cluster.Spec.Storage.WAL != nil
			}
			continue
		}
		if volume == naming.WALVolume {
			built.SeparateWAL[member] = true
		} else {
			built.PeerURLs[member] = built.PeerURL(member, claim)
			built.FreeSpace[member] = maxFreeSpace(built.Cluster, member, claim)
		}
		known.Unbound = known.Unbound || claim.Status.Phase == corev1.ClaimPending
		known.Terminating = known.Terminating || claim.DeletionTimestamp != nil
		says := claim.Annotations[naming.AnnotationRemoved] == naming.Removed
		known.LeftBehind, left = known.LeftBehind && says, left || says
		marks = append(marks, claim.Annotations[naming.AnnotationClusterID])
	}
	marked := strings.Join(marks, "") != ""
	if same := slices.Compact(marks); len(same) == 1 {
		known.ClusterID = same[0]
	}
	// All claims were marked before the cluster was let run with the restored data. A member that lost its volumes since has got others.
	if observed.RanRestored() && !marked {
		known.Missing = true
	}
	known.LeftBehind = known.LeftBehind && !known.Missing
	known.LeftInPart = left && !known.LeftBehind && !known.Missing
	built.NewVolumes[member], observed.Claims[member] = known.Missing || known.Unbound, known
	return r.markOutdatedPVCs(ctx, built.Cluster, observed, member)
}
