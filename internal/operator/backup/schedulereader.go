package backup

import (
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// ObserveSchedule is what the schedule of a cluster is decided from.
func ObserveSchedule(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup, now time.Time) schedule.Observation {
	spec := cluster.Spec.Backup
	o := schedule.Observation{
		Now: now, Cluster: cluster.Name, UID: string(cluster.UID), Since: cluster.CreationTimestamp.Time, Downtime: downtime(cluster),
		Spec: schedule.Spec{
			Schedule: spec.Schedule, TimeZone: spec.TimeZone, Suspended: spec.Suspend,
			VerifyEvery: map[v1alpha1.VerificationMode]int{v1alpha1.VerifyAlways: 1, v1alpha1.VerifySampled: int(spec.Verification.Every)}[spec.Verification.Mode],
			Retention:   retentionOf(spec.Retention),
		},
	}
	reported := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionBackedUp)
	o.New, o.Available = reported == nil || reported.Reason == v1alpha1.ReasonScheduleInvalid, canBackUp(cluster)
	o.Recorded = reporting.ClusterCondition(cluster, v1alpha1.ConditionBackedUp)
	for i := range made {
		o.Backups = append(o.Backups, ObserveScheduled(&made[i]))
	}
	return o
}

// retentionOf applies the default. A default in the CRD would be stored, and a later manifest would be merged into it.
func retentionOf(spec *v1alpha1.BackupRetention) schedule.Retention {
	if spec == nil {
		return schedule.Retention{Last: 7, Daily: 7}
	}
	return schedule.Retention{
		Last: int(spec.KeepLast), Within: ptr.Deref(spec.KeepWithin, metav1.Duration{}).Duration,
		Daily: int(spec.KeepDaily), Weekly: int(spec.KeepWeekly), Monthly: int(spec.KeepMonthly),
	}
}

// downtime reads a planned downtime from the conditions. The spec does not show it: members may keep running at size 0.
func downtime(cluster *v1alpha1.EtcdCluster) schedule.Downtime {
	available := reporting.ClusterCondition(cluster, v1alpha1.ConditionAvailable).Reason
	d := schedule.Downtime{
		Hibernated: available == v1alpha1.ReasonHibernated || reporting.ClusterCondition(cluster, v1alpha1.ConditionProgressing).Reason == v1alpha1.ReasonHibernated,
		Returning:  available == v1alpha1.ReasonWakingUp || available == v1alpha1.ReasonRestoring,
	}
	d.FinalBackupAt = catalog.FinalBackupRequest(cluster)
	return d
}

// ObserveScheduled is what a schedule has to know of a backup that it has made.
func ObserveScheduled(b *v1alpha1.EtcdBackup) schedule.Backup {
	recorded := Recorded(b)
	verified := recorded.Condition(v1alpha1.ConditionVerified)
	scheduled, err := time.Parse(time.RFC3339, b.Annotations[catalog.AnnotationScheduledAt])
	if err != nil {
		scheduled = b.CreationTimestamp.Time
	}
	if recorded.CompletedAt != nil && reporting.TimeOf(recorded.StartedAt).After(scheduled) {
		scheduled = reporting.TimeOf(recorded.StartedAt)
	}
	seen := schedule.Backup{
		Name: b.Name, Scheduled: scheduled, Made: b.CreationTimestamp.Time, Complete: recorded.Condition(v1alpha1.ConditionComplete).Status == reporting.True,
		Failed: recorded.Phase == v1alpha1.BackupPhaseFailed, VerifyAsked: b.Spec.Verification != v1alpha1.VerifyNever,
		Verified: verified.Status == reporting.True, VerificationFailed: verified.Status == reporting.False,
		Kept: catalog.ExemptFromRetention(b), Deleting: !b.DeletionTimestamp.IsZero(),
		Stuck:   recorded.Condition(v1alpha1.ConditionComplete).Reason == v1alpha1.ReasonDeletionFailed,
		Locked:  ptr.Deref(recorded.LastFailure, v1alpha1.AgentFailure{}).Locked,
		Trouble: recorded.Trouble(), AwaitsCluster: recorded.Phase == v1alpha1.BackupPhasePending,
		Doubtful: verified.Reason == v1alpha1.ReasonMemberWasWrong, Missing: recorded.Missing(),
	}
	if seen.Stuck { // The trouble of a complete backup is otherwise that of its verification.
		deletion := recorded.Condition(v1alpha1.ConditionComplete)
		seen.Trouble = reporting.Problem{Reason: deletion.Reason, Message: deletion.Message}
	}
	if path := strings.Split(recorded.Path, "/"); len(path) > 2 {
		seen.Cluster = path[2]
	}
	return seen
}
