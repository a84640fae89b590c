package status

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// RestoreReport reads the report that the status of an EtcdRestore was last written from.
func RestoreReport(restore *v1alpha1.EtcdRestore) restoreplan.Report {
	status := &restore.Status
	report := restoreplan.Report{
		ObservedGeneration: status.ObservedGeneration, Phase: string(status.Phase), Verdict: status.Verdict, NotCompared: status.NotCompared,
		ClusterUID: status.ClusterUID, Members: status.Members, LeftBehind: status.LeftBehind, NewMember: status.NewMember,
		Lost: status.LostMembers, EarlierLearners: int(status.EarlierLearners),
		NoSurvivor: status.NoSurvivor, Loss: status.Loss, LastRevision: status.LastRevision,
		EarlierID: status.EarlierClusterID, ClusterID: status.ClusterID, SafetyBackup: status.SafetyBackup,
		Target: status.TargetRevision, RaisedTo: status.RaisedTo, EarlierRevision: status.EarlierRevision, Revision: status.Revision, Keys: status.Keys, Digest: status.Digest,
		RaftIndex: status.RaftIndex, DropsRemovedUsers: status.DropsRemovedUsers,
		ProgressedAt: timeOf(status.ProgressedAt), StartedAt: timeOf(status.StartedAt), StoppedAt: timeOf(status.StoppedAt),
		ForgottenAt: timeOf(status.ForgottenAt), AvailableAt: timeOf(status.AvailableAt), CompletedAt: timeOf(status.CompletedAt), Readiness: readReadiness(status.Conditions),
	}
	for _, s := range status.Survivors {
		report.Survivors = append(report.Survivors, restoreplan.Survivor{
			Member: s.Name, Revision: s.Revision, Beyond: int(s.Beyond), LastTerm: uint64(max(s.LastTerm, 0)), LastIndex: uint64(max(s.LastIndex, 0)), DatabaseDamage: s.Problem,
		})
	}
	if p := status.Progress; p != nil {
		report.Read, report.Total = p.Read.Value(), p.Total.Value()
	}
	if c := meta.FindStatusCondition(status.Conditions, restoreplan.Complete); c != nil {
		report.Condition = readCondition(*c)
	}
	if report.Verdict == "" {
		report.Verdict = verdictInMessage(report)
	}
	return report
}

// verdictInMessage is the verdict about a restore that an earlier operator, which had no status.verdict, has left half way: the first part of the
// condition's message.
func verdictInMessage(r restoreplan.Report) string {
	if r.Phase != restoreplan.RollingBack && (r.Phase != restoreplan.Comparing || r.Condition.Reason != restoreplan.ReasonFailed) {
		return ""
	}
	verdict, _, _ := strings.Cut(r.Condition.Message, " — ")
	return verdict
}

// Restore is the status of an EtcdRestore that says what a report says.
func Restore(report restoreplan.Report) v1alpha1.EtcdRestoreStatus {
	status := v1alpha1.EtcdRestoreStatus{
		ObservedGeneration: report.ObservedGeneration, Phase: v1alpha1.RestorePhase(report.Phase), Verdict: report.Verdict, NotCompared: state.Brief(report.NotCompared),
		ClusterUID: report.ClusterUID, Members: report.Members, LeftBehind: report.LeftBehind, NewMember: report.NewMember,
		LostMembers: report.Lost, EarlierLearners: int32(report.EarlierLearners), //nolint:gosec // At most 16 members.
		NoSurvivor: report.NoSurvivor, Loss: report.Loss, LastRevision: report.LastRevision,
		EarlierClusterID: report.EarlierID, ClusterID: report.ClusterID, SafetyBackup: report.SafetyBackup,
		TargetRevision: report.Target, RaisedTo: report.RaisedTo, EarlierRevision: report.EarlierRevision, Revision: report.Revision, Keys: report.Keys, Digest: report.Digest,
		RaftIndex: report.RaftIndex, DropsRemovedUsers: report.DropsRemovedUsers,
		ProgressedAt: timeTo(report.ProgressedAt), StartedAt: timeTo(report.StartedAt), StoppedAt: timeTo(report.StoppedAt),
		ForgottenAt: timeTo(report.ForgottenAt), AvailableAt: timeTo(report.AvailableAt), CompletedAt: timeTo(report.CompletedAt),
	}
	for _, s := range report.Survivors {
		status.Survivors = append(status.Survivors, v1alpha1.SurvivorStatus{
			Name: s.Member, Revision: s.Revision, Beyond: int64(s.Beyond), LastTerm: int64(s.LastTerm), LastIndex: int64(s.LastIndex), //nolint:gosec // Far below 2^63.
			Problem: state.Brief(cmp.Or(s.DatabaseDamage, s.LogDamage)),
		})
	}
	if report.Total > 0 {
		status.Progress = &v1alpha1.RestoreProgress{
			Read: *resource.NewQuantity(report.Read, resource.BinarySI), Total: *resource.NewQuantity(report.Total, resource.BinarySI),
		}
	}
	if c := report.Condition; c.Type != "" {
		writeCondition(&status.Conditions, c, report.ObservedGeneration)
	}
	for _, c := range report.Readiness {
		writeCondition(&status.Conditions, c, report.ObservedGeneration)
	}
	return status
}
