package execute

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// flushAndApplyMember applies a member's StatefulSet, after flushing the raft log if the step asks for that.
func (w *Executor) flushAndApplyMember(ctx context.Context, o observe.Observed, step plan.ApplyMember) error {
	if step.FlushLog > 0 {
		if err := w.flushLog(ctx, o, step.Member, step.FlushLog); err != nil {
			return err
		}
	}
	return w.applyMember(ctx, o, step)
}

// applyMember applies the StatefulSet of a member. One that the decision saw is not made again if it is gone by now. Members are
// stopped only if none is to run still, and none is let run whose data a restore is about to replace: its etcd would write into
// what is moved away beneath it.
func (w *Executor) applyMember(ctx context.Context, o observe.Observed, step plan.ApplyMember) error {
	c := o.Desired
	cluster, err := w.liveCluster(ctx, c, step)
	if err != nil {
		return err
	}
	if err := w.checkMayRun(ctx, c, step); err != nil {
		return err
	}
	if step.Stopped && cluster.Lifecycle().StoppedFor() == "" {
		if err := w.checkKeepsVolumes(ctx, c, step.Member); err != nil {
			return err
		}
	}
	live := &appsv1.StatefulSet{}
	exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: step.Member}, live)
	switch {
	case err != nil:
		return err
	case !exists && step.MustExist:
		return &kube.StaleError{What: fmt.Sprintf("StatefulSet %s was deleted", step.Member)}
	case exists:
		c = c.FitTo(live)
	case step.Start == state.StartSealed:
		if c, err = w.fitToVolumes(ctx, c, step.Member); err != nil {
			return err
		}
	case step.Start == state.StartBootstrap:
		if err := w.checkMayFound(ctx, o, cluster.Status, step); err != nil {
			return err
		}
	}
	set, settings := c.StatefulSet(memberOf(step)), (*corev1.ConfigMap)(nil)
	if step.Revision != "" {
		revision, err := w.readRevision(ctx, c, step)
		if err != nil {
			return err
		}
		set, settings = c.StatefulSetAt(revision, memberOf(step))
	}
	// The default settings of a member whose WAL is elsewhere than the spec says are not among the cluster's objects.
	if own := c.Settings().ConfigMap(); own != o.Desired.Settings().ConfigMap() && own == (resources.Revision{StatefulSet: set}).SettingsName() {
		settings = c.Settings().Object()
	}
	if settings != nil {
		if err := w.Apply(ctx, c, settings); err != nil {
			return err
		}
	}
	return w.Apply(ctx, c, set)
}

// liveCluster reads the EtcdCluster without the cache, and checks that the step still fits it.
func (w *Executor) liveCluster(ctx context.Context, c resources.Cluster, step plan.ApplyMember) (resources.Cluster, error) {
	cluster := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
	err := w.Live.Get(ctx, client.ObjectKeyFromObject(c.EtcdCluster), cluster.EtcdCluster)
	switch {
	case err != nil:
		return cluster, fmt.Errorf("reading EtcdCluster %s/%s: %w", c.Namespace, c.Name, err)
	case cluster.UID != c.UID || cluster.DeletionTimestamp != nil:
		return cluster, &kube.StaleError{What: fmt.Sprintf("EtcdCluster %s has been deleted", c.Name)}
	case step.Stopped && !cluster.Lifecycle().IsStopped():
		return cluster, &kube.StaleError{What: "the cluster is no longer stopped"}
	case !step.Stopped && cluster.Lifecycle().StoppedFor() != "":
		return cluster, &kube.StaleError{What: fmt.Sprintf("EtcdRestore %s has stopped the cluster", cluster.Lifecycle().StoppedFor())}
	case cluster.Annotations[naming.AnnotationRestoredClusterID] != c.Annotations[naming.AnnotationRestoredClusterID]:
		return cluster, &kube.StaleError{What: "the cluster has been restored"}
	}
	return cluster, nil
}

// checkMayRun refuses to let a member run that a restore has left behind: with others like it, it would serve the data of before. Nor does one run while a restore
// works on its volume, or after somebody has ended that halfway: some members may have the earlier data, and others the new.
func (w *Executor) checkMayRun(ctx context.Context, c resources.Cluster, step plan.ApplyMember) error {
	if step.Stopped {
		return nil
	}
	claim, err := kube.ReadPVC(ctx, w.Live, c.Namespace, naming.ClaimName(naming.DataVolume, step.Member))
	switch {
	case claim == nil:
	case claim.Annotations[naming.AnnotationClusterID] == state.Unsettled:
		return &kube.StaleError{What: fmt.Sprintf("PVC %s may contain data of an unfinished EtcdRestore. If that EtcdRestore was deleted, create a new cluster from the backup", claim.Name)}
	case claim.Annotations[naming.AnnotationRemoved] == naming.Removed && c.Annotations[naming.AnnotationRestoredClusterID] != "":
		return &kube.StaleError{What: fmt.Sprintf("a restore excluded member %s, according to PVC %s", step.Member, claim.Name)}
	}
	return err
}

// checkKeepsVolumes refuses to stop a member one of whose claims was deleted: Kubernetes keeps the volume as long as the pod is there, and then deletes it.
func (w *Executor) checkKeepsVolumes(ctx context.Context, c resources.Cluster, member string) error {
	pod := &corev1.Pod{}
	name := client.ObjectKey{Namespace: c.Namespace, Name: naming.PodName(member)}
	if err := w.Live.Get(ctx, name, pod); apierrors.IsNotFound(err) || err == nil && pod.DeletionTimestamp != nil {
		return nil
	} else if err != nil {
		return fmt.Errorf("reading pod %s: %w", name, err)
	}
	for _, volume := range []string{naming.DataVolume, naming.WALVolume} {
		claim, err := kube.ReadPVC(ctx, w.Live, c.Namespace, naming.ClaimName(volume, member))
		if err != nil {
			return err
		}
		if claim != nil && claim.DeletionTimestamp != nil && claim.Spec.VolumeName != "" {
			return &kube.StaleError{What: fmt.Sprintf("PVC %s is terminating, so stopping pod %s would delete its data", claim.Name, pod.Name)}
		}
	}
	return nil
}

// fitToVolumes is the cluster as it fits the volumes of a member that has run: whether its log is on one of its own was decided
// when they were made, and its etcd has to go on looking there whatever the spec says by now.
func (w *Executor) fitToVolumes(ctx context.Context, c resources.Cluster, member string) (resources.Cluster, error) {
	data, err := kube.ReadPVC(ctx, w.Live, c.Namespace, naming.ClaimName(naming.DataVolume, member))
	if err != nil || data == nil {
		return c, err
	}
	log, err := kube.ReadPVC(ctx, w.Live, c.Namespace, naming.ClaimName(naming.WALVolume, member))
	if err != nil {
		return c, err
	}
	return c.WithLogOn(log), nil
}

// restartMember deletes a member's pod, if it is still the one that was decided about and if what allowed that is
// still true of the live pods, and of etcd. One that the others can spare is evicted: so the API server sees to it that a
// drain does not take another one at the same moment.
func (w *Executor) restartMember(ctx context.Context, o observe.Observed, step plan.RestartMember) error {
	target, needs, err := w.mayRestart(ctx, o, step)
	if err == nil && step.FlushLog > 0 {
		err = w.flushLog(ctx, o, step.Member, step.FlushLog)
		if err == nil {
			target, needs, err = w.mayRestart(ctx, o, step)
		}
	}
	if err != nil {
		return err
	}
	// The budget counts pods that are ready. It would keep one that is not from being mended if the others are not either, although they serve.
	// It does not count the members of a migration's source either.
	if needs > 0 && inventory.ObservePod(target).Ready && !o.Migrating() {
		if err := w.checkOthersReady(ctx, o.Desired, target, needs); err != nil {
			return err
		}
		if o.Desired.BlocksEvictions() {
			return w.DeleteUnchanged(ctx, "pod", target)
		}
		if done, err := w.evict(ctx, target); done || err != nil {
			return err
		}
	}
	return w.DeleteUnchanged(ctx, "pod", target)
}

// flushLog brings the log of a member behind a snapshot.
func (w *Executor) flushLog(ctx context.Context, o observe.Observed, member string, entries int) error {
	return w.callMember(o, member, func(address string) error { return w.Etcd.FlushLog(ctx, address, entries) })
}

// mayRestart finds the pod to restart, and checks what allowed that. It says how many others have to serve meanwhile.
func (w *Executor) mayRestart(ctx context.Context, o observe.Observed, step plan.RestartMember) (target *corev1.Pod, needs int, err error) {
	c := o.Desired
	pods, err := inventory.Pods(ctx, w.Live, c)
	if err != nil {
		return nil, 0, err
	}
	ready, targetRuns, running := 0, false, map[string]bool{}
	for i := range pods {
		pod := &pods[i]
		if !inventory.IsMemberPod(c, pod) {
			continue
		}
		seen := inventory.ObservePod(pod)
		if seen.Ready {
			ready++
		}
		if pod.Name == naming.PodName(step.Member) {
			target, targetRuns = pod, seen.Running
		} else if seen.Running && !seen.Deleting {
			running[pod.Name] = true
		}
	}
	switch {
	case target == nil || string(target.UID) != step.PodUID:
		return nil, 0, &kube.StaleError{What: fmt.Sprintf("pod %s was recreated", naming.PodName(step.Member))}
	case target.DeletionTimestamp != nil:
		return nil, 0, &kube.StaleError{What: fmt.Sprintf("pod %s is already terminating", target.Name)}
	case step.OnlyIfDown && targetRuns:
		return nil, 0, &kube.StaleError{What: fmt.Sprintf("pod %s is now running", target.Name)}
	case step.OnlyIfNoneReady && ready > 0:
		return nil, 0, &kube.StaleError{What: fmt.Sprintf("%d members are now ready", ready)}
	}
	if !step.LosesVolume {
		if err := w.checkKeepsVolumes(ctx, c, step.Member); err != nil {
			return nil, 0, err
		}
	}
	if needsOthers(step) {
		if needs, err = w.checkOthersServe(ctx, o, step, running); err != nil {
			return nil, 0, err
		}
	}
	return target, needs, nil
}

// needsOthers reports whether the other members have to serve during a restart.
func needsOthers(step plan.RestartMember) bool {
	return !step.OnlyIfDown && !step.OnlyIfNoneReady && !step.RejectsCertificates
}

// checkOthersServe makes certain that the others serve on without a member: as many voters as it was decided, or as there have to be by
// the list as it is by now. They run, answer, know a leader and belong to this cluster: an address may be someone else's by now.
func (w *Executor) checkOthersServe(ctx context.Context, o observe.Observed, step plan.RestartMember, running map[string]bool) (needs int, err error) {
	live := w.Etcd.Observe(ctx, o.Endpoints)
	if !live.List.Known || live.List.ClusterID != o.Etcd.List.ClusterID {
		return 0, &kube.StaleError{What: "the member list is no longer readable"}
	}
	needs, count, voting, id := step.Needs, live.List.Voters(), false, ""
	for _, l := range live.List.Members {
		if !l.Learner && o.Desired.Names().MemberOf(l.PeerURL) == step.Member {
			voting, id = true, l.ID
		}
	}
	if voting && count > 1 {
		needs = max(needs, state.Quorum(count))
	}
	others := 0
	for _, s := range servingVoters(live, "") {
		inSource := slices.ContainsFunc(o.SourceEndpoints, func(e etcd.Endpoint) bool { return e.Member == s.Member })
		if running[naming.PodName(s.Member)] || inSource {
			others++
		}
	}
	if others < needs {
		return 0, &kube.StaleError{What: fmt.Sprintf("only %d other voters are healthy, but %d are required", others, needs)}
	}
	if voting && others < count-1 {
		return needs, w.othersServe(ctx, o, live, step.Member, id, running)
	}
	return needs, nil
}

// othersServe makes certain that a voter which serves, though the operator does not hear it, is restarted only while all others serve.
// Some of those may not be heard either: what counts is that the leader is connected with them, and that their pods stay.
func (w *Executor) othersServe(ctx context.Context, o observe.Observed, live state.Etcd, member, id string, running map[string]bool) error {
	leader, connected, err := w.connected(ctx, o, live, member, id)
	if err != nil || !slices.Contains(connected, id) {
		return err
	}
	for _, l := range live.List.Members {
		other := o.Desired.Names().MemberOf(l.PeerURL)
		serves := running[naming.PodName(other)] && (l.ID == leader.ID || slices.Contains(connected, l.ID))
		if !l.Learner && l.ID != id && !serves {
			return &kube.PostponedError{Err: fmt.Errorf("%s; it will be restarted when member %s is healthy too", connectedToLeader(member, leader.Member), other)}
		}
	}
	return nil
}

// recreateMember deletes a member none of whose claims has ever had a volume; that is asked of the API server again
// for each claim.
func (w *Executor) recreateMember(ctx context.Context, c resources.Cluster, step plan.RecreateMember) error {
	var claims []*corev1.PersistentVolumeClaim
	for _, volume := range step.Volumes {
		claim, err := kube.ReadPVC(ctx, w.Live, c.Namespace, volume.Name)
		switch {
		case err != nil:
			return err
		case claim == nil:
			continue
		case string(claim.UID) != volume.UID || hasVolume(claim):
			return &kube.StaleError{What: fmt.Sprintf("PVC %s is now bound", claim.Name)}
		}
		claims = append(claims, claim)
	}
	if len(step.Volumes) == 0 {
		var made corev1.PersistentVolumeClaimList
		labels := client.MatchingLabels{v1alpha1.LabelCluster: c.Name, v1alpha1.LabelMember: step.Member}
		if err := w.Live.List(ctx, &made, client.InNamespace(c.Namespace), labels); err != nil {
			return fmt.Errorf("listing the PVCs of member %s/%s: %w", c.Namespace, step.Member, err)
		}
		if len(made.Items) > 0 {
			return &kube.StaleError{What: fmt.Sprintf("member %s now has PVCs", step.Member)}
		}
	}
	// The claims first: if this is cut off, the StatefulSet still says that the member is to be made again. A claim stays
	// until the pod that waits for it is gone.
	for _, claim := range claims {
		if err := w.DeleteUnchanged(ctx, "PVC", claim); err != nil {
			return err
		}
	}
	if step.WorkloadUID != "" {
		return w.deleteWorkload(ctx, c, step.Member, step.WorkloadUID)
	}
	return nil
}

// markVolumes patches what the operator records on claims. Claims are the StatefulSet controller's objects: they are
// patched, not applied, so that an owner reference can be taken away again.
func (w *Executor) markVolumes(ctx context.Context, c resources.Cluster, step plan.MarkVolumes) error {
	for _, volume := range step.Volumes {
		err := w.patchClaim(ctx, c, volume, func(claim *corev1.PersistentVolumeClaim) {
			claim.Annotations[naming.AnnotationOwnerUID] = string(c.UID)
			if c.Names().MayBePruned(claim) {
				delete(claim.Labels, naming.LabelInstance)
			}
			if volume.ClusterID != "" {
				claim.Annotations[naming.AnnotationClusterID] = volume.ClusterID
			}
			if volume.Version != "" {
				claim.Annotations[naming.AnnotationVersion] = volume.Version
			}
			if volume.Since36 > 0 {
				claim.Annotations[naming.AnnotationSince36] = strconv.FormatUint(volume.Since36, 10)
			} else {
				delete(claim.Annotations, naming.AnnotationSince36)
			}
			if volume.Kept {
				claim.Annotations[naming.AnnotationKept] = naming.DataDiffers
			} else {
				delete(claim.Annotations, naming.AnnotationKept)
			}
			if claim.Annotations[naming.AnnotationRecord] = c.Lifecycle().RecordFor(claim); claim.Annotations[naming.AnnotationRecord] == "" {
				delete(claim.Annotations, naming.AnnotationRecord)
			}
			resources.RecordPeers(claim, volume.Peers)
			setRetained(claim, c, volume.WantRetained)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// patchClaim changes the claim of a volume, if it is still the one that was decided about.
func (w *Executor) patchClaim(ctx context.Context, c resources.Cluster, volume state.Volume, change func(*corev1.PersistentVolumeClaim)) error {
	claim, err := kube.ReadPVC(ctx, w.Live, c.Namespace, volume.Name)
	switch {
	case claim == nil:
		return err
	case string(claim.UID) != volume.UID:
		return &kube.StaleError{What: fmt.Sprintf("PVC %s was recreated", claim.Name)}
	}
	if id := claim.Annotations[naming.AnnotationClusterID]; id != "" && id != state.Unsettled && volume.ClusterID != "" && id != volume.ClusterID {
		return &kube.StaleError{What: fmt.Sprintf("PVC %s now contains the data of cluster %s", claim.Name, id)}
	}
	before := claim.DeepCopy()
	if claim.Annotations == nil {
		claim.Annotations = map[string]string{}
	}
	change(claim)
	return w.PatchIfChanged(ctx, before, claim)
}

// setRetained makes a claim outlive its EtcdCluster, or go with it.
func setRetained(claim *corev1.PersistentVolumeClaim, c resources.Cluster, kept bool) {
	var owners []metav1.OwnerReference
	for _, owner := range claim.OwnerReferences {
		if !naming.RefersTo(&owner, "EtcdCluster") {
			owners = append(owners, owner)
		}
	}
	if !kept {
		owners = append(owners, c.ClaimOwner())
	}
	claim.OwnerReferences = owners
}

func (w *Executor) deleteConfig(ctx context.Context, c resources.Cluster, step plan.DeleteConfig) error {
	// The cache may show a ConfigMap before the StatefulSet that it was created for.
	members, err := inventory.MemberPodSpecs(ctx, w.Live, c)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(members, func(pod corev1.PodSpec) bool { return slices.Contains(inventory.ConfigsOf(pod), step.Config.Name) }) {
		return &kube.StaleError{What: fmt.Sprintf("ConfigMap %s is in use", step.Config.Name)}
	}
	config := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: step.Config.Name}}
	return w.DeleteExactly(ctx, "ConfigMap", config, types.UID(step.Config.UID))
}

// deleteObject deletes a supporting object of ours that should not exist any more.
func (w *Executor) deleteObject(ctx context.Context, c resources.Cluster, step plan.DeleteObject) error {
	surplus := c.Obsolete()
	if step.Kind == plan.KindBudget && c.HasDisruptionBudget() {
		if err := w.checkAllStopped(ctx, c); err != nil {
			return err
		}
		surplus = c.Objects()
	}
	i := slices.IndexFunc(surplus, func(object client.Object) bool {
		return object.GetObjectKind().GroupVersionKind().Kind == step.Kind && object.GetName() == step.Name
	})
	if i < 0 {
		return fmt.Errorf("cannot delete %s %s/%s: objects of this kind never become obsolete", step.Kind, c.Namespace, step.Name)
	}
	live, err := resources.Empty(surplus[i])
	if err != nil {
		return err
	}
	switch exists, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(surplus[i]), live); {
	case !exists:
		return err
	case !metav1.IsControlledBy(live, c.EtcdCluster):
		return &kube.StaleError{What: fmt.Sprintf("%s %s is not owned by this cluster", step.Kind, step.Name)}
	}
	return w.DeleteExactly(ctx, step.Kind, live, live.GetUID())
}

// checkAllStopped returns an error if a StatefulSet of the cluster has a replica.
func (w *Executor) checkAllStopped(ctx context.Context, c resources.Cluster) error {
	var sets appsv1.StatefulSetList
	ours := client.MatchingLabels{v1alpha1.LabelCluster: c.Name}
	if err := w.Live.List(ctx, &sets, client.InNamespace(c.Namespace), ours); err != nil {
		return fmt.Errorf("listing the StatefulSets of EtcdCluster %s/%s: %w", c.Namespace, c.Name, err)
	}
	for i := range sets.Items {
		set := &sets.Items[i]
		stopped := set.DeletionTimestamp != nil || ptr.Deref(set.Spec.Replicas, 1) == 0
		if !stopped && metav1.IsControlledBy(set, c.EtcdCluster) {
			return &kube.StaleError{What: fmt.Sprintf("member %s was started", set.Name)}
		}
	}
	return nil
}

// memberOf returns the part of a step from which the StatefulSet is built.
func memberOf(step plan.ApplyMember) resources.Member {
	return resources.Member{
		Name: step.Member, Start: step.Start, InitialCluster: step.InitialCluster, Departing: step.Departing, AvoidedNode: step.AvoidedNode,
		Stopped: step.Stopped, Retry: step.Retry, Defragment: step.Defragment, Urgent: step.Urgent,
	}
}
