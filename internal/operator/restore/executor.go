package restore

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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Executor runs the actions of the restore plan.
type Executor struct{ *kube.Writer }

// Do carries out the actions of a decision about an EtcdRestore.
func (w *Executor) Do(ctx context.Context, o Observed, actions []restoreplan.Action) error {
	return kube.InOrder(ctx, actions, func(action restoreplan.Action) error { return w.doRestore(ctx, o, action) })
}

func (w *Executor) doRestore(ctx context.Context, o Observed, action restoreplan.Action) error {
	o, err := w.prepare(ctx, o, action)
	if err != nil {
		return err
	}
	switch step := action.(type) {
	case restoreplan.AddFinalizer:
		return w.SetFinalizer(ctx, o.Target.EtcdRestore, true)
	case restoreplan.RemoveFinalizer:
		return w.SetFinalizer(ctx, o.Target.EtcdRestore, false)
	case restoreplan.BackUp:
		return w.makeSafetyBackup(ctx, o, o.Safety.Name)
	case restoreplan.BackUpDiscarded:
		return w.makeSafetyBackup(ctx, o, o.Discarded.Name)
	case restoreplan.DeleteBackup:
		return w.DeleteUnchanged(ctx, "EtcdBackup", o.SafetyBackups[step.Name])
	case restoreplan.StopCluster:
		return w.stopCluster(ctx, o, step.Freeze)
	case restoreplan.CommitRestore:
		return w.annotateCluster(ctx, o, func(notes map[string]string) error {
			delete(notes, v1alpha1.AnnotationPinnedSpec)
			return o.Target.NoteOrigin(notes)
		})
	case restoreplan.ResumeCluster:
		return w.resumeCluster(ctx, o, step)
	case restoreplan.MakeClaims:
		return w.makeClaims(ctx, o, step.Member)
	case restoreplan.DeleteOutdatedPVCs:
		return w.deleteOutdatedPVCs(ctx, o, step.Member)
	case restoreplan.MarkClaims:
		return w.noteOnClaims(ctx, o, step.Member, func(claim *corev1.PersistentVolumeClaim) { o.Target.Mark(claim, step.ClusterID) })
	case restoreplan.LeaveClaims:
		return w.noteOnClaims(ctx, o, step.Member, o.Target.LeaveBehind)
	case restoreplan.TakeBackClaims:
		return w.noteOnClaims(ctx, o, step.Member, func(claim *corev1.PersistentVolumeClaim) { delete(claim.Annotations, naming.AnnotationRemoved) })
	case restoreplan.AbandonPod:
		return w.abandonPod(ctx, o, step.Member)
	case restoreplan.AgentStep:
		return w.agentStep(ctx, o, step)
	}
	return fmt.Errorf("unknown action %T", action)
}

// prepare returns the observation that an action is carried out on, or an error if the action is outdated.
func (w *Executor) prepare(ctx context.Context, o Observed, action restoreplan.Action) (Observed, error) {
	if _, stops := action.(restoreplan.StopCluster); stops {
		// This precedes the check of the EtcdRestore, so that a late step still conflicts.
		current, err := w.currentCluster(ctx, o.Target.Cluster.EtcdCluster)
		if err != nil {
			return o, err
		}
		o.Target.Cluster.EtcdCluster = current
	}
	if changesCluster(action) {
		return o, w.checkNotChanged(ctx, o)
	}
	return o, nil
}

// changesCluster is whether a step changes the cluster or its volumes. One that comes late, as that of an operator which was paused right before
// it, could undo what was decided since: the cluster may be as it was, and the restore be rolled back.
func changesCluster(action restoreplan.Action) bool {
	switch step := action.(type) {
	case restoreplan.StopCluster, restoreplan.ResumeCluster, restoreplan.CommitRestore, restoreplan.MakeClaims,
		restoreplan.MarkClaims, restoreplan.LeaveClaims, restoreplan.TakeBackClaims, restoreplan.AbandonPod,
		restoreplan.DeleteOutdatedPVCs:
		return true
	case restoreplan.AgentStep:
		return step.JobStep == reporting.StartJob
	}
	return false
}

// checkNotChanged refuses an EtcdRestore that is not the one that was decided about, or about which something was decided since.
func (w *Executor) checkNotChanged(ctx context.Context, o Observed) error {
	live := &v1alpha1.EtcdRestore{}
	if _, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(o.Target.EtcdRestore), live); err != nil {
		return err
	}
	if live.UID != o.Target.UID || live.ResourceVersion != o.Target.ResourceVersion {
		return &kube.StaleError{What: fmt.Sprintf("EtcdRestore %s was changed or deleted", o.Target.Name)}
	}
	return nil
}

// stopCluster has the members stop, if that is asked for with the same keys. A cluster that cannot be held goes on, and is not to stay frozen.
func (w *Executor) stopCluster(ctx context.Context, o Observed, freeze bool) error {
	mark := task.FreezeMark(string(o.Target.UID))
	freeze = freeze && len(o.Endpoints) > 0
	hold := func(notes map[string]string) error {
		notes[v1alpha1.AnnotationRestore] = o.Target.Name
		return o.Target.PinnedSpec().Note(notes)
	}
	pods, err := memberPods(ctx, w.Live, o.Target.Cluster)
	if err != nil {
		return err
	}
	if freeze {
		// If the API server refuses to have the cluster held, as for a policy, it does so at each try. Clients are not to be cut off for that. A webhook may know no
		// trials, which is a bad request.
		if err := w.annotateCluster(ctx, o, hold, client.DryRunAll); err != nil && !apierrors.IsBadRequest(err) {
			return err
		}
		if err := etcd.Freeze(ctx, o.Endpoints, mark, o.Target.Cluster.Settings().SnapshotCount()); err != nil {
			log.FromContext(ctx).Info("members may stop at different revisions, so a rollback cannot bump the revision", "why", err.Error())
		}
	}
	switch err = w.annotateCluster(ctx, o, hold); {
	case err != nil && freeze:
		err = errors.Join(err, etcd.Unfreeze(context.WithoutCancel(ctx), o.Endpoints, mark))
	case err == nil && !o.Cluster.Paused:
		w.stopQuickly(ctx, pods)
	}
	return err
}

// stopQuickly deletes the pods of a cluster that is being stopped, with the shortest grace period that is no force deletion.
// A graceful shutdown only helps clients while other members serve, and takes up to nine seconds when all stop together. This has
// to precede the StatefulSets' deletion, because a kubelet does not shorten a termination that is in progress.
func (w *Executor) stopQuickly(ctx context.Context, pods []corev1.Pod) {
	var deletions together.Group
	for i := range pods {
		deletions.Go(func() {
			if err := w.DeleteExactly(ctx, "pod", &pods[i], pods[i].UID, client.GracePeriodSeconds(1)); err != nil {
				log.FromContext(ctx).Info("a member stops with its usual grace period", "why", err.Error())
			}
		})
	}
	deletions.Wait()
}

// annotateCluster changes the annotations of the EtcdCluster, unless it has changed since it was observed.
func (w *Executor) annotateCluster(ctx context.Context, o Observed, change func(map[string]string) error, options ...client.PatchOption) error {
	cluster := o.Target.Cluster.DeepCopy()
	before := cluster.DeepCopy()
	if cluster.Annotations == nil {
		cluster.Annotations = map[string]string{}
	}
	if err := change(cluster.Annotations); err != nil {
		return fmt.Errorf("annotating EtcdCluster %s/%s with the spec that a restore depends on: %w", cluster.Namespace, cluster.Name, err)
	}
	return w.Patch(ctx, before, cluster, options...)
}

// makeSafetyBackup makes the EtcdBackup. It has no owner: it outlives the restore, and its data outlives it.
func (w *Executor) makeSafetyBackup(ctx context.Context, o Observed, name string) error {
	backup := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: o.Target.Namespace, Name: name,
			Annotations: map[string]string{naming.AnnotationSafetyFor: string(o.Target.UID)},
		},
		Spec: v1alpha1.EtcdBackupSpec{ClusterRef: o.Target.Spec.ClusterRef, DeletionPolicy: v1alpha1.BackupRetain, Verification: v1alpha1.VerifyNever, Agent: o.Target.Spec.Agent},
	}
	if o.Target.Cluster.Spec.Backup == nil {
		// To where the restored one is.
		backup.Spec.Store, backup.Spec.Encryption = o.Target.Backup.Store(), o.Target.Backup.Status.Encryption
	} else if !catalog.EncryptionProblem(o.Target.Cluster).IsZero() && o.Target.Backup.EtcdBackup != nil {
		backup.Spec.Encryption = o.Target.Backup.Status.Encryption // Without one, the backup and its restore wait.
	}
	return w.Create(ctx, backup)
}

// makeClaims makes those claims of a member that do not exist. The claim for the data comes last, and so tells that all are there: otherwise the log would
// be put beside the data, where the member's etcd does not look for it.
func (w *Executor) makeClaims(ctx context.Context, o Observed, member string) error {
	for _, claim := range slices.Backward(o.Target.Claims(member)) {
		if err := w.Create(ctx, &claim); err != nil {
			return err
		}
	}
	return nil
}

// noteOnClaims changes the annotations of a member's claims.
func (w *Executor) noteOnClaims(ctx context.Context, o Observed, member string, note func(*corev1.PersistentVolumeClaim)) error {
	for _, volume := range []string{naming.DataVolume, naming.WALVolume} {
		claim, err := kube.ReadPVC(ctx, w.Live, o.Target.Namespace, naming.ClaimName(volume, member))
		if err != nil {
			return err
		}
		if claim == nil {
			continue
		}
		before := claim.DeepCopy()
		note(claim)
		if err := w.Patch(ctx, before, claim); err != nil {
			return err
		}
	}
	return nil
}

// abandonPod deletes the pod of a member by force, which its node was to have stopped and does not. No second pod can come in its place: the member's
// StatefulSet is to have none, or is gone, as that of a member that was removed.
func (w *Executor) abandonPod(ctx context.Context, o Observed, member string) error {
	cluster, workload, pod := &v1alpha1.EtcdCluster{}, &appsv1.StatefulSet{}, &corev1.Pod{}
	for name, object := range map[string]client.Object{o.Target.Cluster.Name: cluster, member: workload, naming.PodName(member): pod} {
		exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: o.Target.Namespace, Name: name}, object)
		if err != nil {
			return err
		}
		if !exists && object != workload {
			return &kube.StaleError{What: fmt.Sprintf("%s %s was deleted", naming.KindOf(object), name)}
		}
	}
	switch {
	case lifecycle.Of(cluster).StoppedFor() != o.Target.Name:
		return &kube.StaleError{What: fmt.Sprintf("EtcdCluster %s is not stopped for this restore", cluster.Name)}
	case workload.Name != "" && (workload.Spec.Replicas == nil || *workload.Spec.Replicas != 0):
		return &kube.StaleError{What: fmt.Sprintf("StatefulSet %s is not scaled to zero", member)}
	case !inventory.IsMemberPod(o.Target.Cluster, pod) || !kube.Overdue(pod, o.Now):
		return &kube.StaleError{What: fmt.Sprintf("pod %s was recreated, or is still within its grace period", pod.Name)}
	}
	return w.DeleteExactly(ctx, "pod", pod, pod.UID, client.GracePeriodSeconds(0))
}

// agentStep starts or removes an agent. The Confirm agent of a running member is an ephemeral container.
func (w *Executor) agentStep(ctx context.Context, o Observed, step restoreplan.AgentStep) error {
	agent := func() jobs.Agent { return o.Target.Agent(step.AgentKey, step.Member) }
	if step.JobStep == reporting.StartJob {
		if err := w.checkAgentMayStart(ctx, o, step); err != nil {
			return err
		}
		if container := o.InPod[step.Member]; step.Kind == restoreplan.Confirm && container != "" {
			return w.startAgentInPod(ctx, agent(), naming.PodName(step.Member), container)
		}
	}
	return jobs.Execute(ctx, w.Writer, step.JobStep, o.Agents[step.AgentKey], agent)
}

// checkAgentMayStart keeps agents away from a recreated cluster, and from the volume of a member that may run.
func (w *Executor) checkAgentMayStart(ctx context.Context, o Observed, step restoreplan.AgentStep) error {
	cluster := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
	if _, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(o.Target.Cluster.EtcdCluster), cluster.EtcdCluster); err != nil {
		return err
	}
	moves := step.Kind == restoreplan.Fill || step.Kind == restoreplan.RollBack || step.Kind == restoreplan.Examine || step.Kind == restoreplan.Bind
	switch {
	case cluster.UID != o.Target.Cluster.UID:
		return &kube.StaleError{What: fmt.Sprintf("EtcdCluster %s was recreated", o.Target.Cluster.Name)}
	case moves && !cluster.Lifecycle().AwaitsFirstData() && cluster.Lifecycle().StoppedFor() != o.Target.Name:
		return &kube.StaleError{What: fmt.Sprintf("EtcdCluster %s is not stopped for this restore", cluster.Name)}
	}
	return nil
}

// startAgentInPod adds an agent to a member's pod as an ephemeral container. This does not restart the member.
func (w *Executor) startAgentInPod(ctx context.Context, agent jobs.Agent, pod, name string) error {
	container, err := agent.EphemeralContainer(name)
	if err != nil {
		return err
	}
	before := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: pod}}
	w.setDefaultContainer(ctx, client.ObjectKeyFromObject(before))
	after := before.DeepCopy()
	after.Spec.EphemeralContainers = []corev1.EphemeralContainer{container}
	err = w.Client.SubResource("ephemeralcontainers").Patch(ctx, after, client.StrategicMergeFrom(before), client.FieldOwner(naming.FieldManager))
	switch {
	case apierrors.IsNotFound(err):
		return &kube.StaleError{What: fmt.Sprintf("pod %s was deleted", pod)}
	case err != nil:
		return fmt.Errorf("adding ephemeral container %s to pod %s/%s: %w", name, agent.Namespace, pod, err)
	}
	return nil
}

// setDefaultContainer keeps kubectl from printing "Defaulted container" once a pod has a second one. The restore does not
// depend on that, so errors are ignored.
func (w *Executor) setDefaultContainer(ctx context.Context, name client.ObjectKey) {
	const annotation = "kubectl.kubernetes.io/default-container"
	pod := &corev1.Pod{}
	if w.Live.Get(ctx, name, pod) == nil && pod.Annotations[annotation] == "" {
		changed := pod.DeepCopy()
		metav1.SetMetaDataAnnotation(&changed.ObjectMeta, annotation, naming.ContainerName)
		_ = w.Client.Patch(ctx, changed, kube.MergeFrom(pod), client.FieldOwner(naming.FieldManager))
	}
}

// resumeCluster records the restored data on the EtcdCluster and lets its members start.
func (w *Executor) resumeCluster(ctx context.Context, o Observed, step restoreplan.ResumeCluster) error {
	return w.annotateCluster(ctx, o, func(notes map[string]string) error {
		notes[naming.AnnotationRestoredClusterID] = step.ClusterID
		if revision := o.Recorded.Revision; revision > o.Target.Cluster.Lifecycle().RestoredRevision() {
			notes[naming.AnnotationRestoredRevision] = strconv.FormatInt(revision, 10)
		}
		if size := o.RestoredSize(); size > 0 {
			notes[naming.AnnotationRestoredSize] = strconv.FormatInt(size, 10)
		}
		if delete(notes, naming.AnnotationBeginsWith); o.Target.Annotations[naming.AnnotationBeginsWith] != "" {
			notes[naming.AnnotationBeginsWith] = o.Target.Annotations[naming.AnnotationBeginsWith]
		}
		if notes[v1alpha1.AnnotationRestore] == o.Target.Name {
			delete(notes, v1alpha1.AnnotationRestore)
		}
		if step.KeepPinned {
			return o.Target.PinnedSpec().Note(notes)
		}
		delete(notes, v1alpha1.AnnotationPinnedSpec)
		return nil
	})
}
