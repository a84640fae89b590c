package state

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// BackupFailuresOf returns [Cluster.BackupFailures].
func BackupFailuresOf(cluster *v1alpha1.EtcdCluster) (failures []reporting.Condition) {
	for _, c := range cluster.Status.Conditions {
		if trouble, _ := incident.TroubleOf(c.Reason); trouble.Condition == c.Type {
			failures = append(failures, c)
		}
	}
	return failures
}

// BackupIncidents returns the failures of backups that are incidents, and when the next one becomes one, if any.
func (v *View) BackupIncidents() (due []reporting.Condition, next time.Time) {
	available, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable)
	for _, c := range v.Cluster.BackupFailures {
		trouble, _ := incident.TroubleOf(c.Reason)
		open := slices.ContainsFunc(v.Cluster.Recorded.Incidents, func(i v1alpha1.Incident) bool {
			return Lasts(i) && ConditionOf(i.Reason) == c.Type
		})
		// Most of them follow from members that are down, which is planned or is an incident of its own.
		needsMembers := c.Type != v1alpha1.ConditionDecryptable && c.Type != v1alpha1.ConditionCopied
		since := c.LastTransitionTime.Time
		if needsMembers {
			since = timeutil.Later(since, available.LastTransitionTime.Time)
		}
		switch at := since.Add(trouble.Delay); {
		case needsMembers && available.Reason == v1alpha1.ReasonHibernated:
		case open:
			due = append(due, c)
		case needsMembers && available.Status != reporting.True:
		case v.Now.Sub(since).Abs() >= trouble.Delay: // A clock may have been ahead.
			due = append(due, c)
		case next.IsZero() || at.Before(next):
			next = at
		}
	}
	return due, next
}

// ConditionOf returns the type of the condition that reports a failure of backups, and "" for other reasons.
func ConditionOf(reason reporting.Reason) string {
	trouble, _ := incident.TroubleOf(reason)
	return trouble.Condition
}
