package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// backUpForUpgrade delays the first step to another minor version until a backup is stored. It holds only while all
// members are healthy, so it delays no healing. Without that, the other rules do not take the step either.
func backUpForUpgrade(v *state.View, p *Plan) bool {
	c := UpgradeBackupCondition(v)
	ready := c.Type != "" && mayStartMinorChange(v, v.Cluster.Spec.Version) && len(waitsFor(v)) == 0
	if !ready || rejects(v, p, specPod(v)) {
		return false
	}
	p.RequestsBackup = true
	if c.Status != reporting.Unknown {
		return false
	}
	p.Progress = Progress{Reason: v1alpha1.ReasonBackingUp, Activity: BackingUpForUpgrade,
		Version: v.Cluster.Spec.Version}
	return true
}

// UpgradeBackupCondition returns the condition BackedUpForUpgrade, which is zero if no such backup is due.
func UpgradeBackupCondition(v *state.View) reporting.Condition {
	before, requested := v.Cluster.Recorded.Condition(v1alpha1.ConditionBackedUpForUpgrade)
	wanted := v.Cluster.Spec.Version
	if requested {
		wanted = v.Cluster.Spec.FinalVersion // While a member restarts, the next version is the running one.
	}
	if !v.FinalBackup.Wanted || !mayStartMinorChange(v, wanted) {
		return reporting.Condition{}
	}
	if requested && before.Status != reporting.Unknown {
		return before
	}
	purpose := finalBackupPurpose{
		condition: v1alpha1.ConditionBackedUpForUpgrade, operation: "changing the minor version",
		skipped: "Changing the minor version without a backup",
	}
	switch {
	case v.RaisedAlarm() != "":
		purpose.urgency = "etcd has raised an alarm"
	case slices.ContainsFunc(v.ClusterMembers, v.MustLeave):
		purpose.urgency = "a member has to be replaced"
	}
	return purpose.follow(v)
}

// mayStartMinorChange reports whether all members have another minor version than the wanted one, and no step of
// that change has been taken. The revert of an unfinished change is therefore none.
func mayStartMinorChange(v *state.View, wanted string) bool {
	lowest, _ := state.Extremes(memberVersions(v).answered)
	if lowest == nil || v.ClusterID == "" || v.Migrating() || downgradeTarget(v) != "" {
		return false
	}
	running := lowest.String()
	minor := state.MinorOf(running)
	started := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		return state.MinorOf(m.Workload.Version) != minor ||
			(m.Status.Answered && state.MinorOf(m.Status.Version) != minor)
	})
	if started || state.MinorOf(wanted) == minor {
		return false
	}
	refused := versionRefused(v)
	if state.IsLaterMinor(running, wanted) {
		refused = downgradeRefused(v, lowest)
	}
	return refused.IsZero() && !specIsRejected(v) && v.Waits(state.VersionChange(running, wanted)) == ""
}
