// Package status converts between the report of a cluster and the status of its EtcdCluster. A report is read exactly as it was written, or the
// operator would keep rewriting the status of an idle cluster.
package status

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ClusterReport reads the report that the status of an EtcdCluster was last written from.
func ClusterReport(cluster *v1alpha1.EtcdCluster) state.Report {
	status := &cluster.Status
	report := state.Report{
		ObservedGeneration: status.ObservedGeneration,
		Phase:              status.Phase,
		ClusterID:          status.ClusterID,
		BootstrapMembers:   status.BootstrapMembers,
		NextOrdinal:        int(status.NextOrdinal),
		Version:            status.Version,
		Leader:             status.Leader,
		MemberCount:        int(status.MemberCount),
		ReadyMembers:       int(status.ReadyMembers),
		Ready:              status.Ready,
		Endpoints:          status.Endpoints,
		Selector:           status.Selector,
		MeasuredAt:         TimeOf(status.MeasuredAt),
		QuorumLostSince:    TimeOf(status.QuorumLostSince),
		Incidents:          recordedIncidents(status.Incidents),
		Auth:               recordedAuth(status.Auth),
		Readiness:          ReadReadiness(status.Conditions),
		Rollout:            recordedRollout(status.Rollout),
	}
	for _, alias := range status.Aliases {
		report.Aliases = append(report.Aliases, state.AliasAddress(alias))
	}
	readDataCheck(status.DataCheck, &report)
	readMaintenance(status.Maintenance, &report)
	for _, c := range status.Conditions {
		// Others may keep conditions of their own here.
		own := []string{
			v1alpha1.ConditionAvailable, v1alpha1.ConditionProgressing, v1alpha1.ConditionDegraded, v1alpha1.ConditionCertificatesValid,
			v1alpha1.ConditionAuthReady, v1alpha1.ConditionSpaceAvailable, v1alpha1.ConditionMembersSpread,
			v1alpha1.ConditionMigrated, v1alpha1.ConditionBackedUpForHibernation, v1alpha1.ConditionVersionRecommended,
		}
		if !slices.Contains(own, c.Type) {
			continue
		}
		report.Conditions = append(report.Conditions, ReadCondition(c))
	}
	for i := range status.Members {
		m := &status.Members[i]
		report.Members = append(report.Members, state.MemberReport{
			Name: m.Name, ID: m.ID, Role: string(m.Role), Version: m.Version, Healthy: m.Healthy,
			HealthySince: TimeOf(m.HealthySince), Message: m.Message, Reason: state.Reason(m.Reason), Restarts: int(m.Restarts),
			Figures: state.Figures{
				DBSize: ValueOf(m.DBSize), DBSizeInUse: ValueOf(m.DBSizeInUse), Revision: m.Revision, RaftLag: m.RaftLag,
				RevisionLag: m.RevisionLag, LagSeconds: m.LagSeconds,
			},
			DefragmentedAt: TimeOf(m.DefragmentedAt), DefragmentedFor: m.DefragmentedFor, NoRoomIn: ValueOf(m.NoRoomIn), SlowPodUID: m.SlowPodUID,
		})
	}
	return report
}

// Cluster is the status of an EtcdCluster that says what a report says.
func Cluster(report state.Report) v1alpha1.EtcdClusterStatus {
	status := v1alpha1.EtcdClusterStatus{
		ObservedGeneration: report.ObservedGeneration,
		Phase:              report.Phase,
		ClusterID:          report.ClusterID,
		BootstrapMembers:   report.BootstrapMembers,
		NextOrdinal:        int32(report.NextOrdinal), //nolint:gosec // One per member that ever was.
		Version:            report.Version,
		Leader:             report.Leader,
		MemberCount:        int32(report.MemberCount),  //nolint:gosec // At most 32 members.
		ReadyMembers:       int32(report.ReadyMembers), //nolint:gosec // At most 32 members.
		Ready:              report.Ready,
		Endpoints:          report.Endpoints,
		Selector:           report.Selector,
		MeasuredAt:         TimeTo(report.MeasuredAt),
		QuorumLostSince:    TimeTo(report.QuorumLostSince),
		Incidents:          incidentsStatus(report.Incidents),
		Auth:               authStatus(report.Auth),
		DataCheck:          dataCheckStatus(report),
		Maintenance:        maintenanceStatus(report),
		Rollout:            rolloutStatus(report.Rollout),
	}
	for _, c := range slices.Concat(report.Conditions, report.Readiness) {
		WriteCondition(&status.Conditions, c, report.ObservedGeneration)
	}
	for _, alias := range report.Aliases {
		status.Aliases = append(status.Aliases, v1alpha1.ServiceAliasStatus(alias))
	}
	var largest int64
	for _, m := range report.Members {
		largest = max(largest, m.Figures.DBSize)
		status.Members = append(status.Members, v1alpha1.MemberStatus{
			Name: m.Name, ID: m.ID, Role: v1alpha1.MemberRole(m.Role), Version: m.Version, Healthy: m.Healthy,
			HealthySince: TimeTo(m.HealthySince), Message: m.Message, Reason: string(m.Reason), Restarts: int32(m.Restarts), //nolint:gosec // A count.
			DBSize: InBytes(m.Figures.DBSize), DBSizeInUse: InBytes(m.Figures.DBSizeInUse), Revision: m.Figures.Revision, RaftLag: m.Figures.RaftLag,
			RevisionLag: m.Figures.RevisionLag, LagSeconds: m.Figures.LagSeconds,
			DefragmentedAt: TimeTo(m.DefragmentedAt), DefragmentedFor: m.DefragmentedFor, NoRoomIn: InBytes(m.NoRoomIn), SlowPodUID: m.SlowPodUID,
		})
	}
	status.DBSize = InBytes(largest)
	return status
}

func recordedAuth(status *v1alpha1.AuthStatus) state.AuthReport {
	if status == nil {
		return state.AuthReport{}
	}
	report := state.AuthReport{
		Managed: true, Enabled: status.Mode == v1alpha1.AuthEnabled, Revision: uint64(max(status.Revision, 0)), Hash: status.Hash, Roles: status.Roles,
	}
	for _, user := range status.Users {
		report.Users = append(report.Users, state.AuthUserReport{Name: user.Name, Login: state.Login(user.Login)})
	}
	return report
}

func authStatus(report state.AuthReport) *v1alpha1.AuthStatus {
	if !report.Managed {
		return nil
	}
	status := &v1alpha1.AuthStatus{
		Mode: v1alpha1.AuthDisabled, Hash: report.Hash, Roles: report.Roles,
		Revision: int64(report.Revision), //nolint:gosec // It counts changes.
	}
	if report.Enabled {
		status.Mode = v1alpha1.AuthEnabled
	}
	for _, user := range report.Users {
		status.Users = append(status.Users, v1alpha1.AuthUserStatus{Name: user.Name, Login: v1alpha1.AuthLogin(user.Login)})
	}
	return status
}
