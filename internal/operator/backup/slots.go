package backup

import (
	"context"
	"fmt"
	"math"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/slots"
)

// recordedSlots reads from the status of all backups which of them hold a slot or wait for one.
func (r *Reconciler) recordedSlots(ctx context.Context) (recorded []slots.Recorded, err error) {
	var all v1alpha1.EtcdBackupList
	if err := r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing the EtcdBackups that hold a slot: %w", err)
	}
	for i := range all.Items {
		backup := &all.Items[i]
		if report := Recorded(backup); report.IsQueued() || report.HoldsSlot(r.Reader.Now()) {
			recorded = append(recorded, slots.Recorded{Name: client.ObjectKeyFromObject(backup), Holds: !report.IsQueued(), Ticket: r.ticket(ctx, backup)})
		}
	}
	return recorded, nil
}

// ticket puts backups that a user is waiting for ahead of scheduled ones, which have the priority of their cluster.
func (r *Reconciler) ticket(ctx context.Context, backup *v1alpha1.EtcdBackup) slots.Ticket {
	ticket := slots.Ticket{Priority: math.MaxInt, Since: backup.CreationTimestamp.Time}
	if _, scheduled := backup.Annotations[catalog.AnnotationScheduledAt]; scheduled {
		cluster := &v1alpha1.EtcdCluster{}
		_ = r.Client.Get(ctx, client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}, cluster) // An external etcd has no cluster.
		ticket.Priority = slots.PriorityOf(cluster.Labels)
	}
	return ticket
}

// decide decides about a backup. If only a slot is missing, it queues the backup, and decides again if a slot is free. The safety backup of a
// restore never waits.
func (r *Reconciler) decide(ctx context.Context, observed Observed) backupplan.Decision {
	backup := observed.Object.EtcdBackup
	name := client.ObjectKeyFromObject(backup)
	observed.NoSlot = backup.Annotations[naming.AnnotationSafetyFor] == "" && !r.Slots.Holds(name)
	decided := backupplan.Decide(observed.Observation)
	if decided.Report.IsQueued() && r.Slots.Request(name, r.ticket(ctx, backup)) {
		observed.NoSlot = false
		return backupplan.Decide(observed.Observation)
	}
	return decided
}

// updateSlot takes or releases the slot according to a status that has been written.
func (r *Reconciler) updateSlot(name client.ObjectKey, report backupplan.Report) {
	switch {
	case report.HoldsSlot(r.Reader.Now()):
		r.Slots.Take(name)
	case !report.IsQueued():
		r.Slots.Release(name)
	}
}
