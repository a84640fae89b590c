package act

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// DoRestore carries out the actions of a decision about an EtcdRestore.
func (a *Actor) DoRestore(ctx context.Context, o observe.ObservedRestore, actions []restoreplan.Action) error {
	return inOrder(ctx, actions, func(action restoreplan.Action) error { return a.doRestore(ctx, o, action) })
}

func (a *Actor) doRestore(ctx context.Context, o observe.ObservedRestore, action restoreplan.Action) error {
	if changesCluster(action) {
		if err := a.checkNotChanged(ctx, o); err != nil {
			return err
		}
	}
	switch step := action.(type) {
	case restoreplan.AddFinalizer:
		return a.setFinalizer(ctx, o.Render.EtcdRestore, true)
	case restoreplan.RemoveFinalizer:
		return a.setFinalizer(ctx, o.Render.EtcdRestore, false)
	case restoreplan.BackUp:
		return a.makeSafetyBackup(ctx, o)
	case restoreplan.StopCluster:
		return a.stopCluster(ctx, o, step.Freeze)
	case restoreplan.CommitRestore:
		return a.annotateCluster(ctx, o, func(notes map[string]string) error {
			delete(notes, render.AnnotationPinnedSpec)
			return o.Render.NoteOrigin(notes)
		})
	case restoreplan.ResumeCluster:
		return a.annotateCluster(ctx, o, func(notes map[string]string) error {
			notes[render.AnnotationRestoredClusterID] = step.ClusterID
			if revision := o.Recorded.Revision; revision > o.Render.Cluster.RestoredRevision() {
				notes[render.AnnotationRestoredRevision] = strconv.FormatInt(revision, 10)
			}
			if delete(notes, render.AnnotationBeginsWith); o.Render.Annotations[render.AnnotationBeginsWith] != "" {
				notes[render.AnnotationBeginsWith] = o.Render.Annotations[render.AnnotationBeginsWith]
			}
			if notes[render.AnnotationRestore] == o.Render.Name {
				delete(notes, render.AnnotationRestore)
			}
			if step.KeepPinned {
				return o.Render.PinnedSpec().Note(notes)
			}
			delete(notes, render.AnnotationPinnedSpec)
			return nil
		})
	case restoreplan.MakeClaims:
		return a.makeClaims(ctx, o, step.Member)
	case restoreplan.MarkClaims:
		return a.noteOnClaims(ctx, o, step.Member, func(claim *corev1.PersistentVolumeClaim) { o.Render.Mark(claim, step.ClusterID) })
	case restoreplan.LeaveClaims:
		return a.noteOnClaims(ctx, o, step.Member, o.Render.LeaveBehind)
	case restoreplan.TakeBackClaims:
		return a.noteOnClaims(ctx, o, step.Member, func(claim *corev1.PersistentVolumeClaim) { delete(claim.Annotations, render.AnnotationRemoved) })
	case restoreplan.AbandonPod:
		return a.abandonPod(ctx, o, step.Member)
	case restoreplan.StartAgent:
		return a.startRestoreAgent(ctx, o, step)
	case restoreplan.RemoveAgent:
		return a.removeAgent(ctx, o.Render.Namespace, restoreplan.JobName(o.Render.Name, step.AgentKey), o.Jobs[step.AgentKey])
	case restoreplan.AbandonAgent:
		return a.abandonAgent(ctx, o.Render.Namespace, restoreplan.JobName(o.Render.Name, step.AgentKey), o.Jobs[step.AgentKey])
	}
	return fmt.Errorf("no way is known to carry out %T", action)
}

// changesCluster is whether a step changes the cluster or its volumes. One that comes late, as that of an operator which was paused right before
// it, could undo what was decided since: the cluster may be as it was, and the restore be rolled back.
func changesCluster(action restoreplan.Action) bool {
	switch action.(type) {
	case restoreplan.StopCluster, restoreplan.ResumeCluster, restoreplan.CommitRestore, restoreplan.MakeClaims, restoreplan.MarkClaims, restoreplan.StartAgent,
		restoreplan.LeaveClaims, restoreplan.TakeBackClaims, restoreplan.AbandonPod:
		return true
	}
	return false
}

// checkNotChanged refuses an EtcdRestore that is not the one that was decided about, or about which something was decided since.
func (a *Actor) checkNotChanged(ctx context.Context, o observe.ObservedRestore) error {
	live := &v1alpha1.EtcdRestore{}
	if _, err := observe.Read(ctx, a.Live, client.ObjectKeyFromObject(o.Render.EtcdRestore), live); err != nil {
		return err
	}
	if live.UID != o.Render.UID || live.ResourceVersion != o.Render.ResourceVersion {
		return &StaleError{What: fmt.Sprintf("EtcdRestore %s has changed, or is gone", o.Render.Name)}
	}
	return nil
}

// stopCluster has the members stop, if that is asked for with the same keys. A cluster that cannot be held goes on, and is not to stay frozen.
func (a *Actor) stopCluster(ctx context.Context, o observe.ObservedRestore, freeze bool) error {
	mark := task.FreezeMark(string(o.Render.UID))
	// A member that is away does not hear that writes end, and may have other keys than the others.
	freeze = freeze && len(o.Endpoints) == len(o.Cluster.Members)
	hold := func(notes map[string]string) error {
		notes[render.AnnotationRestore] = o.Render.Name
		return o.Render.PinnedSpec().Note(notes)
	}
	if freeze {
		// If the API server refuses to have the cluster held, as for a policy, it does so at each try. Clients are not to be cut off for that. A webhook may know no
		// trials, which is a bad request.
		if err := a.annotateCluster(ctx, o, hold, client.DryRunAll); err != nil && !apierrors.IsBadRequest(err) {
			return err
		}
		if err := etcd.Freeze(ctx, o.Endpoints, mark, o.Render.Cluster.SnapshotCount()); err != nil {
			log.FromContext(ctx).Info("members may stop with different keys: if the restore is rolled back, revisions cannot be raised", "why", err.Error())
		}
	}
	err := a.annotateCluster(ctx, o, hold)
	if err != nil && freeze {
		err = errors.Join(err, etcd.Unfreeze(context.WithoutCancel(ctx), o.Endpoints, mark))
	}
	return err
}

// annotateCluster changes the annotations of the EtcdCluster, unless it has changed since it was observed.
func (a *Actor) annotateCluster(ctx context.Context, o observe.ObservedRestore, change func(map[string]string) error, options ...client.PatchOption) error {
	cluster := o.Render.Cluster.DeepCopy()
	before := cluster.DeepCopy()
	if cluster.Annotations == nil {
		cluster.Annotations = map[string]string{}
	}
	if err := change(cluster.Annotations); err != nil {
		return fmt.Errorf("noting on EtcdCluster %s/%s what a restore rests on: %w", cluster.Namespace, cluster.Name, err)
	}
	if err := a.patch(ctx, before, cluster, options...); err != nil {
		return fmt.Errorf("noting on EtcdCluster %s/%s that it is restored: %w", cluster.Namespace, cluster.Name, err)
	}
	return nil
}

// makeSafetyBackup makes the EtcdBackup. It has no owner: it outlives the restore, and its data outlives it.
func (a *Actor) makeSafetyBackup(ctx context.Context, o observe.ObservedRestore) error {
	backup := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: o.Render.Namespace, Name: o.Render.SafetyBackup(),
			Annotations: map[string]string{render.AnnotationSafetyFor: string(o.Render.UID)},
		},
		Spec: v1alpha1.EtcdBackupSpec{ClusterRef: o.Render.Spec.ClusterRef, DeletionPolicy: v1alpha1.BackupRetain, Verification: v1alpha1.VerifyNever, Agent: o.Render.Spec.Agent},
	}
	if o.Render.Cluster.Spec.Backup == nil {
		// To where the restored one is.
		backup.Spec.Store, backup.Spec.Encryption = o.Render.Backup.Store(), o.Render.Backup.Status.Encryption
	}
	return a.Create(ctx, backup)
}

// makeClaims makes those claims of a member that do not exist. The claim for the data comes last, and so tells that all are there: otherwise the log would
// be put beside the data, where the member's etcd does not look for it.
func (a *Actor) makeClaims(ctx context.Context, o observe.ObservedRestore, member string) error {
	for _, claim := range slices.Backward(o.Render.Claims(member)) {
		if err := a.Create(ctx, &claim); err != nil {
			return err
		}
	}
	return nil
}

// noteOnClaims changes the annotations of a member's claims.
func (a *Actor) noteOnClaims(ctx context.Context, o observe.ObservedRestore, member string, note func(*corev1.PersistentVolumeClaim)) error {
	for _, volume := range []string{render.DataVolume, render.WALVolume} {
		claim, err := observe.Claim(ctx, a.Live, o.Render.Namespace, render.ClaimName(volume, member))
		if err != nil {
			return err
		}
		if claim == nil {
			continue
		}
		before := claim.DeepCopy()
		note(claim)
		if err := a.patch(ctx, before, claim); err != nil {
			return fmt.Errorf("noting on claim %s whose data it holds: %w", client.ObjectKeyFromObject(claim), err)
		}
	}
	return nil
}

// abandonPod deletes the pod of a member by force, which its node was to have stopped and does not. No second pod can come in its place: the member's
// StatefulSet is to have none, or is gone, as that of a member that was removed.
func (a *Actor) abandonPod(ctx context.Context, o observe.ObservedRestore, member string) error {
	cluster, workload, pod := &v1alpha1.EtcdCluster{}, &appsv1.StatefulSet{}, &corev1.Pod{}
	for name, object := range map[string]client.Object{o.Render.Cluster.Name: cluster, member: workload, render.PodName(member): pod} {
		exists, err := observe.Read(ctx, a.Live, client.ObjectKey{Namespace: o.Render.Namespace, Name: name}, object)
		if err != nil {
			return err
		}
		if !exists && object != workload {
			return &StaleError{What: fmt.Sprintf("%s %s is gone", render.KindOf(object), name)}
		}
	}
	switch {
	case render.Cluster{EtcdCluster: cluster}.StoppedFor() != o.Render.Name:
		return &StaleError{What: fmt.Sprintf("EtcdCluster %s is not held by this restore", cluster.Name)}
	case workload.Name != "" && (workload.Spec.Replicas == nil || *workload.Spec.Replicas != 0):
		return &StaleError{What: fmt.Sprintf("StatefulSet %s is to have a pod", member)}
	case !observe.IsMemberPod(o.Render.Cluster, pod) || !observe.Overdue(pod, o.Now):
		return &StaleError{What: fmt.Sprintf("pod %s is another one, or may still stop by itself", pod.Name)}
	}
	return a.deleteExactly(ctx, "pod", pod, pod.UID, client.GracePeriodSeconds(0))
}

// startRestoreAgent makes a Job, unless the cluster is no longer its own to work on: no agent may touch the volume of a member that may
// run.
func (a *Actor) startRestoreAgent(ctx context.Context, o observe.ObservedRestore, step restoreplan.StartAgent) error {
	cluster := render.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
	if _, err := observe.Read(ctx, a.Live, client.ObjectKeyFromObject(o.Render.Cluster.EtcdCluster), cluster.EtcdCluster); err != nil {
		return err
	}
	moves := step.Kind == restoreplan.Fill || step.Kind == restoreplan.RollBack || step.Kind == restoreplan.Examine || step.Kind == restoreplan.Bind
	switch {
	case cluster.UID != o.Render.Cluster.UID:
		return &StaleError{What: fmt.Sprintf("EtcdCluster %s is another one", o.Render.Cluster.Name)}
	case moves && !cluster.AwaitsFirstData() && cluster.StoppedFor() != o.Render.Name:
		return &StaleError{What: fmt.Sprintf("EtcdCluster %s is not held by this restore", cluster.Name)}
	}
	agent := o.Render.Agent(step.AgentKey, step.Member)
	if container := o.InPod[step.Member]; step.Kind == restoreplan.Confirm && container != "" {
		return a.startAgentInPod(ctx, agent, render.PodName(step.Member), container)
	}
	return a.startAgent(ctx, agent)
}

// startAgentInPod adds an agent to a member's pod as an ephemeral container. This does not restart the member.
func (a *Actor) startAgentInPod(ctx context.Context, agent render.Agent, pod, name string) error {
	container, err := agent.EphemeralContainer(name)
	if err != nil {
		return err
	}
	before := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: pod}}
	after := before.DeepCopy()
	after.Spec.EphemeralContainers = []corev1.EphemeralContainer{container}
	err = a.Client.SubResource("ephemeralcontainers").Patch(ctx, after, client.StrategicMergeFrom(before), client.FieldOwner(render.FieldManager))
	switch {
	case apierrors.IsNotFound(err):
		return &StaleError{What: fmt.Sprintf("pod %s is gone", pod)}
	case err != nil:
		return fmt.Errorf("adding ephemeral container %s to pod %s/%s: %w", name, agent.Namespace, pod, err)
	}
	return nil
}
