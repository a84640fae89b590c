// Package report turns the state of a cluster and its plan into conditions, incidents and events. It has the messages of all blockers and
// activities. It does no I/O.
package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// Build makes the status from what was seen and what is planned. If nothing changed it is the recorded one, to the
// letter: an idle cluster is not written to.
func Build(v *state.View, p plan.Plan) state.Report {
	old := v.Cluster.Recorded
	if p.FixedPhase == v1alpha1.PhaseDeleting {
		return lastReport(v, p)
	}
	r := state.Report{
		ObservedGeneration: v.Cluster.Generation,
		ClusterID:          v.ClusterID,
		BootstrapMembers:   old.BootstrapMembers,
		EncryptsBackups:    old.EncryptsBackups,
		Endpoints:          v.Cluster.Spec.Endpoints,
		Selector:           v.Cluster.Spec.Selector,
		AmbientMesh:        v.Cluster.Spec.AmbientMesh,
		MemberCount:        int32(len(v.Etcd.List.Members)), //nolint:gosec // At most 32 members.
		MeasuredAt:         reporting.TimeTo(v.Now),
		Rollout:            rolloutReport(v, p),
	}
	if p.FixedPhase == "" && p.Blocked.Reason != v1alpha1.ReasonDataVolumesExist {
		r.BootstrapMembers = v.Founders
	}
	if isOutsideSource(v, p) {
		r.ClusterID = "" // spec.migration may still name another source.
	}
	if r.NextOrdinal = int32(v.NextOrdinal()); len(r.BootstrapMembers) == 0 && v.ClusterID == "" { //nolint:gosec // It counts members.
		r.NextOrdinal = old.NextOrdinal
	}
	if !v.Etcd.List.Known {
		r.MemberCount = old.MemberCount
	}
	for _, m := range v.ClusterMembers {
		member := memberReport(v, p, m)
		r.Members = append(r.Members, member)
		if member.Healthy && member.Role != state.RoleLearner {
			r.ReadyMembers++
		}
		if member.Role == state.RoleLeader {
			r.Leader = m.Name
		}
	}
	r.Version, r.DBSize = lowestVersion(r.Members), largestSize(r.Members)
	r.Ready = fmt.Sprintf("%d/%d", r.ReadyMembers, expectedMembers(v, r))
	availability, progress, degradation := available(v, r, p), progressing(v, p), degraded(v, p)
	switch {
	case progress.Reason != v1alpha1.ReasonSettled:
	case availability.Reason == v1alpha1.ReasonQuorumLost:
		progress.Message = "No changes are possible without a quorum; see the Available condition for recovery options"
	case degradation.Status == reporting.True:
		progress.Message = "No change is in progress; see the Degraded condition"
	}
	progress.Message += defragmentationNotice(progress, r.Members) + waitingRequests(v, p, degradation.Status == reporting.True)
	r.QuorumLostSince = reporting.TimeTo(quorumLostSince(v, p, availability))
	reportAvailability(v, availability, &r)
	r.SetCondition(progress, old, v.Now)
	r.SetCondition(degradation, old, v.Now)
	if len(v.Planes) > 0 {
		r.SetCondition(tlsplan.Condition(v), old, v.Now)
	}
	reportMigration(v, p, &r)
	data := reportData(v)
	data.Wrong = wrongData(v)
	r.DataCheck = reporting.Optional(data)
	r.Auth = authStatus(v, p)
	if c := authReady(v, p); c.Type != "" {
		r.SetCondition(c, old, v.Now)
	}
	reportSpace(v, p, &r)
	reportSpread(v, &r)
	reportVersion(v, &r)
	reportFinalBackup(v, p, &r)
	r.Phase = phase(v, r, p)
	r.Conditions = reporting.ForGeneration(r.ObservedGeneration, r.Conditions, readiness(v, r, p))
	r.Incidents = trackIncidents(old, failures(v, r), v.Cluster.Spec.Size, v.Now)
	return keepFigures(r, old, v.Now, v.FleetSize)
}

// failures returns a report whose conditions are exactly those that open incidents.
func failures(v *state.View, r state.Report) state.Report {
	return withBackupFailures(v, withStalledOutage(v, withoutExpectedProblems(v, r)))
}

// reportAvailability sets the condition Available, and records the lineage when that is first true.
func reportAvailability(v *state.View, availability reporting.Condition, r *state.Report) {
	r.SetCondition(availability, v.Cluster.Recorded, v.Now)
	r.Lineage = v.Cluster.Recorded.Lineage
	if r.Lineage == "" && availability.Status == reporting.True {
		r.Lineage = v.Cluster.Lineage
	}
}

// lastReport is that of a cluster that is being deleted, of which nothing is observed any more.
func lastReport(v *state.View, p plan.Plan) state.Report {
	old := v.Cluster.Recorded
	r := old
	r.Conditions = slices.DeleteFunc(reporting.WithoutReadiness(old.Conditions), func(c reporting.Condition) bool { return c.Type == v1alpha1.ConditionProgressing })
	r.SetCondition(progressing(v, p), old, v.Now)
	r.Phase, r.ObservedGeneration, r.Rollout = v1alpha1.PhaseDeleting, v.Cluster.Generation, nil
	r.Conditions = reporting.ForGeneration(r.ObservedGeneration, r.Conditions, readiness(v, r, p))
	return r
}

// reportSpace adds what there is to say of the databases, and to remember.
func reportSpace(v *state.View, p plan.Plan, r *state.Report) {
	old := v.Cluster.Recorded
	maintenance := plan.HistoryReport(v, p)
	maintenance.Sizes, maintenance.LargestPrefixes = growth(v), nil
	largest := v.Largest
	if len(largest) == 0 && !v.Etcd.List.Known {
		largest = old.History().LargestPrefixes
	}
	if c := spaceAvailable(v, p, largest); c.Type != "" {
		r.SetCondition(c, old, v.Now)
		if c.Status == reporting.False {
			maintenance.LargestPrefixes = largest
		}
	}
	if c := restoreFits(v); c.Type != "" {
		r.SetCondition(c, old, v.Now)
	}
	if maintenance.Quota = old.History().Quota; plan.Quota(v) > 0 {
		maintenance.Quota = reporting.InBytes(plan.Quota(v))
	}
	maintenance.Sizing, maintenance.MinQuota = v1alpha1.SizingBudget, reporting.InBytes(v.Cluster.Spec.MinQuota)
	maintenance.SizeClass = v.Cluster.Spec.SizeClass
	r.Maintenance = reporting.Optional(maintenance)
}

func memberReport(v *state.View, p plan.Plan, m *state.MemberView) v1alpha1.MemberStatus {
	old, known := v.Cluster.Recorded.Member(m.Name)
	r := v1alpha1.MemberStatus{
		Name: m.Name, ID: old.ID, Version: old.Version, Role: roleOf(v, m, old.Role), Healthy: m.Healthy, HealthySince: reporting.TimeTo(v.Now), Message: m.Problem.Message,
		DefragmentedAt: old.DefragmentedAt, DefragmentedFor: old.DefragmentedFor, NoRoomIn: old.NoRoomIn, DefragmentationError: old.DefragmentationError,
		DBSize: old.DBSize, SlowPodUID: plan.SlowPodUID(v, m), Restarts: int32(m.Pod.Restarts), //nolint:gosec // Kubernetes counts them in an int32.
	}
	if fails(v, p, m) {
		r.Reason = m.Problem.Reason
	}
	switch {
	case reportsSlow(v, m):
		r.Reason, r.Message = v1alpha1.ReasonSlowDisk, v.WithSlowWatchers(m, slowMessage(m))
	case m.Starting && !v.LearnerHangs(m):
		r.Message = "starting for the first time"
	case cutOff(v, m):
		r.Message = fmt.Sprintf("member %s is partitioned from %s", m.Name, state.Enumerate(v.Partition.From[m.Name]))
		if r.Reason != "" {
			r.Reason = v1alpha1.ReasonPeersCutOff
		}
	}
	if known && old.Healthy == m.Healthy && (m.Healthy || !v.Returns()) {
		r.HealthySince = old.HealthySince
	}
	noteDefragmentation(v, m, &r, known)
	if !v.AnswersForUs(m) {
		return r
	}
	s := m.Status
	r.ID, r.Version = s.ID, s.Version
	r.DBSize, r.DBSizeInUse = reporting.InBytes(state.RoundUp(s.DBSize)), reporting.InBytes(state.RoundUp(s.DBSizeInUse))
	r.Revision, r.RaftLag = s.Revision, int64(m.Lag) //nolint:gosec // An index difference is far below 2^63.
	r.RevisionLag, r.LagSeconds = newestRevision(v, s.ClusterID)-s.Revision, int64(s.Behind/time.Second)
	return r
}

// roleOf is the role of a member. One that does not answer keeps the role that it had before, unless etcd's list knows better. Nobody knows whether it still leads.
func roleOf(v *state.View, m *state.MemberView, before v1alpha1.MemberRole) v1alpha1.MemberRole {
	answers := v.AnswersForUs(m)
	switch {
	case answers && m.Status.Learner, !answers && m.Listed != nil && m.Listed.Learner:
		return state.RoleLearner
	case answers && m.Leads:
		return state.RoleLeader
	case answers, before == state.RoleLeader, before == state.RoleLearner && m.Listed != nil:
		return state.RoleVoter
	}
	return before
}

// newestRevision is the newest that a member of a cluster has.
func newestRevision(v *state.View, clusterID string) (newest int64) {
	for _, s := range v.Etcd.Statuses {
		if s.ClusterID == clusterID {
			newest = max(newest, s.Revision)
		}
	}
	return newest
}

func lowestVersion(members []v1alpha1.MemberStatus) string {
	var lowest *semver.Version
	for _, m := range members {
		version, err := semver.StrictNewVersion(m.Version)
		if err == nil && (lowest == nil || version.LessThan(lowest)) {
			lowest = version
		}
	}
	if lowest == nil {
		return ""
	}
	return lowest.String()
}

func phase(v *state.View, r state.Report, p plan.Plan) v1alpha1.Phase {
	if p.FixedPhase != "" {
		return p.FixedPhase
	}
	availability, _ := r.Condition(v1alpha1.ConditionAvailable)
	degradation, _ := r.Condition(v1alpha1.ConditionDegraded)
	switch {
	case r.ClusterID == "" && !p.Blocked.IsZero(), p.Migration == v1alpha1.ReasonAborted:
		return v1alpha1.PhasePending
	case v.Migrating() && availability.Reason != v1alpha1.ReasonQuorumLost:
		return v1alpha1.PhaseMigrating
	case v.ClusterID == "":
		return v1alpha1.PhaseCreating
	case availability.Status == reporting.False:
		return v1alpha1.PhaseUnavailable
	case !p.Progress.IsZero() && p.Blocked.IsZero() && (degradation.Status != reporting.True || resolvesItself(degradation.Reason)):
		return v1alpha1.PhaseUpdating
	case degradation.Status == reporting.True:
		return v1alpha1.PhaseDegraded
	}
	return v1alpha1.PhaseRunning
}

// expectedMembers returns the number with which status.ready compares the healthy members. The desired size is 0 as
// soon as members are to stop, but they count during a restore, and until they have stopped for a hibernation.
func expectedMembers(v *state.View, r state.Report) int {
	spec := v.Cluster.Spec
	if spec.Size == 0 && (spec.Restore != "" || r.ReadyMembers > 0) {
		return len(r.Members)
	}
	return spec.Size
}
