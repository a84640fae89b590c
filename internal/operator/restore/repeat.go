package restore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// A sync or a namespace restore can recreate an EtcdRestore that has already run. This file keeps it from running again.

const (
	recordFieldManager = naming.FieldManager + "-restores"
	// maxRecorded is the limit of status.restores.
	maxRecorded = 200
	// sameSync is how long after its cluster an EtcdRestore counts as applied together with it.
	sameSync = 5 * time.Second
	// lateSync replaces it for a revision of a cluster on earlier PVCs, because nothing records when a revision was written.
	lateSync = time.Hour
)

func isDryRun(restore *v1alpha1.EtcdRestore) bool {
	return restore.Spec.Keys != nil && restore.Spec.Keys.DryRun
}

// holdRepeat returns the result for an EtcdRestore that waits for an approval, or nil. Only the approval ends that wait.
func (r *Reconciler) holdRepeat(ctx context.Context, restore *v1alpha1.EtcdRestore) (*reconcile.Result, error) {
	phase := restore.Status.Phase
	_, automatic := restore.Annotations[naming.AnnotationOutOfReach]
	canceled := restore.DeletionTimestamp != nil || restore.Spec.Completion == v1alpha1.CompleteByRollBack
	if restoreplan.Begun(phase) || phase.Finished() || canceled || automatic || isDryRun(restore) || restoreplan.IsApproved(restore) {
		return nil, nil
	}
	var cause string
	if !restoreplan.AwaitsApproval(restore) {
		var err error
		if cause, err = r.Reader.repeats(ctx, restore); cause == "" || err != nil {
			return nil, err
		}
	}
	d := restoreplan.AwaitApproval(restore, cause, r.Reader.Now())
	return &reconcile.Result{Object: restore, Status: new(v1alpha1.EtcdRestoreStatus(d.Report)), Recorded: &restore.Status, Events: d.Events}, nil
}

// repeats returns why an EtcdRestore may have run before, or "".
func (r *Reader) repeats(ctx context.Context, restore *v1alpha1.EtcdRestore) (string, error) {
	cluster := &v1alpha1.EtcdCluster{}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: restore.Namespace, Name: restore.Spec.ClusterRef.Name}, cluster); !exists {
		return "", err
	}
	var safety restoreplan.Safety
	target := Target{EtcdRestore: restore, Cluster: r.Cluster(cluster)}
	switch err := r.readSafety(ctx, target, target.SafetyBackup(), &safety); {
	case err != nil:
		return "", err
	case target.Cluster.Lifecycle().Bootstrap() != nil && restore.Name == naming.BootstrapRestore(cluster.Name):
		return "", nil // It is refused if the cluster has data.
	case slices.Contains(cluster.Status.Restores, restore.Name), safety.Foreign:
		return "an EtcdRestore with this name has already run", nil
	case restore.Spec.ApprovedUID != "":
		return "spec.approvedUID is the UID of another EtcdRestore", nil
	}
	if earlier, err := r.namesEarlierData(ctx, target); !earlier {
		return "", err
	}
	return fmt.Sprintf("EtcdCluster %s continues the data of an earlier cluster, and this restore names no newer data", cluster.Name), nil
}

// namesEarlierData reports whether a cluster has or awaits the data of an earlier one, and the restore names data from before that.
func (r *Reader) namesEarlierData(ctx context.Context, t Target) (bool, error) {
	life, created := t.Cluster.Lifecycle(), t.Cluster.CreationTimestamp.Time
	pvcs, err := inventory.Claims(ctx, r.Cache, t.Cluster)
	if err != nil {
		return false, err
	}
	continues := life.Recovery().Source != nil || life.AwaitsStore() && len(life.Recovery().Earlier) > 0 || life.HasEarlierClaims(pvcs)
	bootstrapped := life.Bootstrap() != nil || t.Cluster.Annotations[naming.AnnotationBeginsWith] != ""
	name := cmp.Or(t.Spec.BackupRef.Name, ptr.Deref(t.Spec.Keys, v1alpha1.KeyRestoreSpec{}).BackupRef.Name)
	switch {
	case !continues && !bootstrapped:
		return false, nil
	case t.Cluster.Status.ClusterID == "", t.CreationTimestamp.Time.Before(created.Add(sameSync)):
		return true, nil
	case t.Spec.PointInTime != nil:
		return t.Spec.PointInTime.Time.Before(created), nil
	case name == "" && life.Recovery().Source != nil:
		return t.Spec.Revision != 0 && t.Spec.Revision <= life.Recovery().Source.Revision, nil
	case name == "":
		return t.Spec.Revision != 0 && continues && t.CreationTimestamp.Time.Before(created.Add(lateSync)), nil
	}
	return r.isEarlierBackup(ctx, t, name, continues)
}

// isEarlierBackup reports whether an EtcdBackup is from before a cluster was created, or was taken again for the same manifest.
func (r *Reader) isEarlierBackup(ctx context.Context, t Target, name string, continues bool) (bool, error) {
	life, created := t.Cluster.Lifecycle(), t.Cluster.CreationTimestamp.Time
	// An EtcdBackup without data was lost with the earlier cluster, or is being taken again because it is in Git too.
	backup := &v1alpha1.EtcdBackup{}
	if _, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: t.Namespace, Name: name}, backup); backup.Status.CompletedAt == nil {
		return err == nil, err
	}
	if source := life.Recovery().Source; source != nil && source.Backup == name ||
		continues && backup.CreationTimestamp.Time.Before(created.Add(sameSync)) {
		return true, nil // The sync has taken it again, before a later wave has applied the restore.
	}
	// A clone has no earlier cluster, so another backup of its original is an ordinary restore.
	return backup.Status.CompletedAt.Time.Before(created) && (continues || backup.Spec.ClusterRef.Name == t.Cluster.Name), nil
}

// recordStart returns a step that adds a restore to status.restores of its cluster. It precedes all steps that change data.
func (r *Reconciler) recordStart(restore *v1alpha1.EtcdRestore, status *v1alpha1.EtcdRestoreStatus) reconcile.Step {
	return func(ctx context.Context) error {
		// Git cannot have a generated name, and a copy of an approved restore has another UID.
		if status.StartedAt == nil || isDryRun(restore) || restore.GenerateName != "" && restoreplan.IsApproved(restore) {
			return nil
		}
		cluster := &v1alpha1.EtcdCluster{}
		exists, err := kube.Read(ctx, r.Reader.Cache, client.ObjectKey{Namespace: restore.Namespace, Name: restore.Spec.ClusterRef.Name}, cluster)
		if !exists || slices.Contains(cluster.Status.Restores, restore.Name) {
			return err
		}
		names := append(cluster.Status.Restores, restore.Name) //nolint:gocritic // The cluster is a copy.
		wanted := &v1alpha1.EtcdClusterStatus{Restores: names[max(0, len(names)-maxRecorded):]}
		return r.Report(ctx, &reconcile.Result{Object: cluster, Writer: recordFieldManager, Status: wanted})
	}
}
