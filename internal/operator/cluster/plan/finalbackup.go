package plan

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// How long a cluster waits for a final backup.
const (
	// finalBackupQuorumWait outlasts a leader election.
	finalBackupQuorumWait = 30 * time.Second
	// finalBackupBlockedWait outlasts a short outage of the store, or the start of a new node for the agent.
	finalBackupBlockedWait = 3 * time.Minute
	// finalBackupWait is the limit for a backup that reports no problem. The time to copy the database at finalBackupRate bytes per second is added.
	finalBackupWait = 10 * time.Minute
	finalBackupRate = 5 << 20
)

// awaitFinalBackup keeps the members running while the backup before hibernation is being taken.
func awaitFinalBackup(v *state.View) (Plan, bool) {
	if FinalBackupCondition(v).Status != reporting.Unknown {
		return Plan{}, false
	}
	p := servesOn(v, reporting.Problem{})
	p.Progress = Progress{Reason: v1alpha1.ReasonBackingUp, Activity: BackingUpForHibernation}
	return p, true
}

// FinalBackupCondition returns the condition BackedUpForHibernation, which is zero if there is no such backup.
func FinalBackupCondition(v *state.View) reporting.Condition {
	before, requested := v.Cluster.Recorded.Condition(v1alpha1.ConditionBackedUpForHibernation)
	doing, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing)
	running := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Workload.Exists() && !m.Workload.Stopped })
	switch {
	case v.Cluster.Spec.Size != 0 || v.Cluster.Spec.Restore != "":
		return reporting.Condition{}
	case requested && before.Status != reporting.Unknown:
		return before
	case !v.FinalBackup.Wanted || v.ClusterID == "" || !running || doing.Reason == v1alpha1.ReasonHibernated:
		return reporting.Condition{}
	}
	return finalBackupPurpose{
		condition: v1alpha1.ConditionBackedUpForHibernation, operation: "hibernation",
		skipped: "Hibernated without a final backup, so keep the PVCs",
	}.follow(v)
}

// finalBackupPurpose describes the operation that waits for a final backup.
type finalBackupPurpose struct {
	condition, operation, skipped string
	// urgency is why the operation cannot wait at all, or "".
	urgency string
}

// follow returns the condition of a backup that has no result yet. The status Unknown requests the backup from the
// schedule controller, and the time of that transition starts the wait.
func (p finalBackupPurpose) follow(v *state.View) reporting.Condition {
	var waited time.Duration
	if before, requested := v.Cluster.Recorded.Condition(p.condition); requested {
		waited = v.Now.Sub(timeutil.Later(before.LastTransitionTime.Time, v.WatchedSince)).Abs()
	}
	c := reporting.Condition{Type: p.condition}
	switch cause := cmp.Or(p.urgency, finalBackupObstacle(v, waited)); {
	case v.FinalBackup.Stored:
		c.Status, c.Reason = reporting.True, v1alpha1.ReasonFinalBackupStored
		c.Message = fmt.Sprintf("Took EtcdBackup %s before %s", v.FinalBackup.Name, p.operation)
	case cause != "":
		c.Status, c.Reason = reporting.False, v1alpha1.ReasonFinalBackupSkipped
		c.Message = reporting.Brief(p.skipped + ". Cause: " + cause)
	default:
		c.Status, c.Reason = reporting.Unknown, v1alpha1.ReasonBackingUp
		c.Message = cmp.Or(reporting.Brief(v.FinalBackup.Problem), "Waiting for the backup to be stored")
	}
	return c
}

// finalBackupObstacle returns why a cluster stops waiting for its backup, or "" if it continues to wait.
func finalBackupObstacle(v *state.View, waited time.Duration) string {
	var size int64
	for _, s := range v.Etcd.Statuses {
		size = max(size, s.DBSize)
	}
	backup, limit := v.FinalBackup, finalBackupWait+time.Duration(size/finalBackupRate)*time.Second
	available, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable)
	switch {
	case !v.Etcd.List.Known && available.Status != reporting.True && v.Now.Sub(available.LastTransitionTime.Time) >= finalBackupQuorumWait:
		return "the cluster was unavailable"
	case backup.Failed, backup.Problem != "" && waited >= finalBackupBlockedWait:
		return backup.Problem
	case waited >= limit:
		return fmt.Sprintf("EtcdBackup %s did not finish within %s", backup.Name, limit)
	}
	return ""
}
