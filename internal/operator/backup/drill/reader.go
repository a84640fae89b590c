package drill

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Reader observes drills.
type Reader struct{ *kube.Reader }

// Observed is the observation of a cluster's drills, with what acting on it needs.
type Observed struct {
	drillplan.Observation
	Source resources.Cluster
	// Live is the EtcdCluster of the drill; nil if there is none.
	Live *v1alpha1.EtcdCluster
	// Volume is the size of the largest data volume of the cluster, in bytes.
	Volume int64
}

// DrillRefused returns why a cluster cannot have the drills that it schedules, or "".
func DrillRefused(c *v1alpha1.EtcdCluster) string {
	if b, lacks := c.Spec.Backup, catalog.DrillRequirement(c); b != nil && b.Drill != nil && lacks != "" {
		return "spec.backup.drill requires " + lacks + ": remove the field, and test restores manually"
	}
	return ""
}

// Observe reads everything about the drills of a cluster. The object is to be read live: a drill that was begun already must not be
// begun again.
func (r *Reader) Observe(ctx context.Context, cluster *v1alpha1.EtcdCluster) (Observed, error) {
	built := r.Cluster(cluster)
	now := r.Now()
	observed := Observed{Source: built, Observation: drillplan.Observation{
		Now: now, WatchedSince: r.WatchedSince(cluster.Namespace, now, time.Now()),
		Cluster: cluster.Name, Name: naming.DrillName(cluster.Name), Since: cluster.CreationTimestamp.Time,
		Size: catalog.DatabaseSize(built), Blocked: drillsBlockedBy(built), Hibernated: built.Lifecycle().IsStopped(),
		Request: catalog.DrillRequest(cluster), Chosen: catalog.ChosenBackup(cluster),
		Recorded: ptr.Deref(cluster.Status.Backup, v1alpha1.BackupStatus{}), Condition: reporting.ClusterCondition(cluster, v1alpha1.ConditionDrilled),
	}}
	if b := cluster.Spec.Backup; b != nil && b.Drill != nil {
		observed.Spec = &drillplan.Spec{Schedule: b.Drill.Schedule, TimeZone: b.Drill.TimeZone, Suspended: b.Suspend}
	}
	if err := r.drill(ctx, built, &observed); err != nil || observed.Live != nil || cluster.Spec.Backup == nil || observed.Spec == nil && observed.Request == "" {
		return observed, err
	}
	if err := r.leftOfDrill(ctx, built, &observed); err != nil {
		return observed, err
	}
	var err error
	if observed.Volume, err = inventory.LargestVolume(ctx, r.Reader, built); err != nil {
		return observed, err
	}
	made, err := catalog.CachedBackups(ctx, r.Cache, cluster)
	if err != nil {
		return observed, err
	}
	if latest := catalog.DrillBackup(cluster, made); latest != nil {
		observed.Backup = latest.Name
	}
	if observed.Chosen != "" {
		observed.ChoiceRefused = catalog.ChoiceRefused(cluster, observed.Chosen, made)
	}
	return observed, nil
}

// drillsBlockedBy is why no drill of a cluster may begin; empty if one may.
func drillsBlockedBy(c resources.Cluster) string {
	refused, lacks := DrillRefused(c.EtcdCluster), catalog.DrillRequirement(c.EtcdCluster)
	switch {
	case refused != "":
		return refused
	case lacks != "":
		return "a drill requires " + lacks
	case c.Spec.Paused:
		return "spec.paused is true: set it to false"
	case c.Lifecycle().StoppedFor() != "":
		return state.HeldBy(c.Lifecycle().StoppedFor())
	case c.Lifecycle().IsStopped():
		return "the cluster is hibernated: set spec.size"
	case c.Status.ClusterID == "":
		return "the cluster has not been bootstrapped yet"
	case c.Archives() && catalog.AwaitingDrill(c.EtcdCluster) == "" && !meta.IsStatusConditionTrue(c.Status.Conditions, v1alpha1.ConditionArchived):
		return "the continuous archive is lagging or was just enabled: see the Archived condition"
	case catalog.AwaitingDrill(c.EtcdCluster) == "" && catalog.ArchiveIsCorrupt(c.EtcdCluster):
		// Its start would overwrite the finding before the archiver has acted on it.
		return "the last drill has found the continuous archive corrupt, and it has no new base backup yet"
	}
	return ""
}

// drill reads the EtcdCluster of the name, and how far it is.
func (r *Reader) drill(ctx context.Context, c resources.Cluster, observed *Observed) error {
	live := &v1alpha1.EtcdCluster{}
	switch exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: observed.Name}, live); {
	case !exists:
		return err
	case live.Labels[v1alpha1.LabelDrillOf] != c.Name:
		observed.NameProblem = reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf(
			"EtcdCluster %s exists and is not a drill of this cluster: delete it, or remove spec.backup.drill", live.Name)}
		return nil
	case !resources.OwnedBy(live, c.UID) && len(live.OwnerReferences) > 0: // One that has lost its owner is finished and deleted as usual.
		observed.NameProblem = reporting.Problem{Reason: v1alpha1.ReasonDrillWaiting, Message: fmt.Sprintf(
			"EtcdCluster %s is the drill of an earlier cluster with this name: wait for its deletion, or delete it", live.Name)}
		return nil
	}
	observed.Live = live
	scheduled, err := time.Parse(time.RFC3339, live.Annotations[catalog.AnnotationScheduledAt])
	if err != nil {
		scheduled = live.CreationTimestamp.Time
	}
	observed.Drill = &drillplan.Drill{
		Chosen:  live.Annotations[catalog.AnnotationScheduledAt] == "" && live.Annotations[v1alpha1.AnnotationDrill] != "",
		Request: catalog.DrillRequest(live), Scheduled: scheduled, Started: live.CreationTimestamp.Time, Terminating: !live.DeletionTimestamp.IsZero(),
		Available: meta.IsStatusConditionTrue(live.Status.Conditions, v1alpha1.ConditionAvailable),
	}
	// Otherwise the backup only locates the archive.
	if bootstrap := live.Spec.Bootstrap; bootstrap != nil && !bootstrap.Latest {
		observed.Drill.Backup = lifecycle.Of(live).BootstrapBackup()
	}
	if available := meta.FindStatusCondition(live.Status.Conditions, v1alpha1.ConditionAvailable); available != nil {
		observed.Drill.Message = reporting.Brief(available.Message)
	}
	return r.restoreOfDrill(ctx, live, observed.Drill)
}

// restoreOfDrill reads what the EtcdRestore says by which a drill's EtcdCluster gets its data.
func (r *Reader) restoreOfDrill(ctx context.Context, live *v1alpha1.EtcdCluster, drill *drillplan.Drill) error {
	restore := &v1alpha1.EtcdRestore{}
	switch exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: live.Namespace, Name: naming.BootstrapRestore(live.Name)}, restore); {
	case !exists:
		return err
	case !resources.OwnedBy(restore, live.UID):
		drill.Message = fmt.Sprintf("EtcdRestore %s exists and does not belong to this drill: delete it", restore.Name)
		return nil
	}
	status := &restore.Status
	drill.Completed = status.Phase == v1alpha1.RestorePhaseCompleted && status.NotCompared == "" // A drill is made to compare.
	drill.Failed = status.Phase.Finished() && !drill.Completed
	drill.Revision, drill.Keys = status.Revision, status.Keys
	drill.Corrupt = status.Corrupt
	if complete := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionComplete); complete != nil {
		drill.Compared, drill.Message = complete.LastTransitionTime.Time, complete.Message
	}
	return nil
}

// leftOfDrill looks for what would come before the data of the backup: volumes of the name, whosever they are. They would be deleted with
// the drill, too.
func (r *Reader) leftOfDrill(ctx context.Context, c resources.Cluster, observed *Observed) error {
	if !observed.NameProblem.IsZero() {
		return nil
	}
	drill := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: observed.Name}}}
	left := func(kind, name string) {
		observed.NameProblem = reporting.Problem{Reason: v1alpha1.ReasonDrillWaiting, Message: fmt.Sprintf(
			"%s %s exists. If it is from an earlier drill, it will be deleted automatically; otherwise delete it if it is not needed", kind, name)}
	}
	var held corev1.PersistentVolumeClaimList
	if err := inventory.ListOurs(ctx, r.Live, drill, "PVCs", &held); err != nil {
		return err
	}
	for i := range held.Items {
		left("PVC", held.Items[i].Name)
		return nil
	}
	member := drill.Name + "-0"
	for _, one := range []struct {
		kind, name string
		object     client.Object
	}{
		{"PVC", naming.ClaimName(naming.DataVolume, member), &corev1.PersistentVolumeClaim{}},
		{"PVC", naming.ClaimName(naming.WALVolume, member), &corev1.PersistentVolumeClaim{}},
		{"EtcdRestore", naming.BootstrapRestore(drill.Name), &v1alpha1.EtcdRestore{}},
	} {
		switch err := r.Live.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: one.name}, one.object); {
		case apierrors.IsNotFound(err):
		case err != nil:
			return fmt.Errorf("reading %s %s/%s: %w", one.kind, c.Namespace, one.name, err)
		default:
			left(one.kind, one.name)
			return nil
		}
	}
	return nil
}
