package core

import (
	"fmt"
	"slices"
	"time"

	"github.com/Masterminds/semver/v3"
)

// report makes the status from what was seen and what is planned. If nothing changed it is the recorded one, to the
// letter: an idle cluster is not written to.
func (v *view) report(p plan) Report {
	old := v.Cluster.Recorded
	if p.fixedPhase == PhaseDeleting {
		return v.lastReport(p)
	}
	r := Report{
		ObservedGeneration: v.Cluster.Generation,
		ClusterID:          v.clusterID,
		BootstrapMembers:   old.BootstrapMembers,
		Endpoints:          v.Cluster.Spec.Endpoints,
		Selector:           v.Cluster.Spec.Selector,
		MemberCount:        len(v.Etcd.List.Members),
		MeasuredAt:         v.Now,
	}
	if p.fixedPhase == "" && p.blocked.Reason != ReasonDataVolumesExist {
		r.BootstrapMembers = v.founders
	}
	if r.NextOrdinal = v.nextOrdinal(); len(r.BootstrapMembers) == 0 && v.clusterID == "" {
		r.NextOrdinal = old.NextOrdinal
	}
	if !v.Etcd.List.Known {
		r.MemberCount = old.MemberCount
	}
	for _, m := range v.members {
		member := v.memberReport(p, m)
		r.Members = append(r.Members, member)
		if member.Healthy && member.Role != RoleLearner {
			r.ReadyMembers++
		}
		if member.Role == RoleLeader {
			r.Leader = m.Name
		}
	}
	r.Version = lowestVersion(r.Members)
	r.Ready = fmt.Sprintf("%d/%d", r.ReadyMembers, v.Cluster.Spec.Size)
	availability, progress, degradation := v.available(r, p), v.progressing(p), v.degraded(p)
	switch {
	case progress.Reason != ReasonSettled:
	case availability.Reason == ReasonQuorumLost:
		progress.Message = "nothing is changed while there is no quorum; Available says who is missing, and the ways out"
	case degradation.Status == True:
		progress.Message = "nothing is being changed; Degraded says what is wrong"
	}
	r.QuorumLostSince = v.quorumLostSince(p, availability)
	r.setCondition(availability, old, v.Now)
	r.setCondition(progress, old, v.Now)
	r.setCondition(degradation, old, v.Now)
	if len(v.Planes) > 0 {
		r.setCondition(v.certificatesValid(), old, v.Now)
	}
	r.Data = v.reportData()
	r.WrongData = v.wrongData()
	if r.Auth = old.Auth; p.auth != nil {
		r.Auth = p.auth.report
	}
	if c := v.authReady(p); c.Type != "" {
		r.setCondition(c, old, v.Now)
	}
	v.reportSpace(p, &r)
	v.reportSpread(&r)
	r.Phase, r.Readiness = v.phase(r, p), v.readiness(r)
	r.Incidents = trackIncidents(old, r, v.Cluster.Spec.Size, v.Now)
	return r.keepFigures(old, v.Now)
}

// lastReport is that of a cluster that is being deleted, of which nothing is observed any more.
func (v *view) lastReport(p plan) Report {
	old := v.Cluster.Recorded
	r := old
	r.Conditions = slices.DeleteFunc(slices.Clone(old.Conditions), func(c Condition) bool { return c.Type == Progressing })
	r.setCondition(v.progressing(p), old, v.Now)
	r.Phase, r.ObservedGeneration, r.Readiness = PhaseDeleting, v.Cluster.Generation, v.readiness(r)
	return r
}

// reportSpace adds what there is to say of the databases, and to remember.
func (v *view) reportSpace(p plan, r *Report) {
	old := v.Cluster.Recorded
	r.History, r.Growth = v.historyReport(p), v.growth()
	largest := v.Largest
	if len(largest) == 0 {
		largest = old.Largest
	}
	if c := v.spaceAvailable(p, largest); c.Type != "" {
		r.setCondition(c, old, v.Now)
		if c.Status == False {
			r.Largest = largest
		}
	}
}

func (v *view) memberReport(p plan, m *memberView) MemberReport {
	old, known := v.Cluster.Recorded.member(m.Name)
	r := MemberReport{
		Name: m.Name, ID: old.ID, Version: old.Version, Role: v.roleOf(m, old.Role), Healthy: m.healthy, HealthySince: v.Now, Message: m.problem.Message,
		Restarts: m.Pod.Restarts, DefragmentedAt: old.DefragmentedAt, DefragmentedFor: old.DefragmentedFor, NoRoomIn: old.NoRoomIn,
	}
	if v.fails(p, m) {
		r.Reason = m.problem.Reason
	}
	switch {
	case m.starting:
		r.Message = "starting for the first time"
	case v.cutOff(m):
		r.Message = fmt.Sprintf("member %s is cut off from %s", m.Name, enumerate(v.partition.from[m.Name]))
		if r.Reason != "" {
			r.Reason = ReasonPeersCutOff
		}
	}
	if known && old.Healthy == m.healthy && (m.healthy || !v.returns()) {
		r.HealthySince = old.HealthySince
	}
	v.noteDefragmentation(m, &r, known)
	if !v.answersForUs(m) {
		return r
	}
	s := m.status
	r.ID, r.Version = s.ID, s.Version
	r.Figures = Figures{
		DBSize:      roundUp(s.DBSize),
		DBSizeInUse: roundUp(s.DBSizeInUse),
		Revision:    s.Revision,
		RaftLag:     int64(m.lag), //nolint:gosec // An index difference is far below 2^63.
		RevisionLag: v.newestRevision(s.ClusterID) - s.Revision,
		LagSeconds:  int64(s.Behind / time.Second),
	}
	return r
}

// roleOf is the role of a member. One that does not answer keeps the role that it had before, unless etcd's list knows better. Nobody knows whether it still leads.
func (v *view) roleOf(m *memberView, before string) string {
	answers := v.answersForUs(m)
	switch {
	case answers && m.status.Learner, !answers && m.listed != nil && m.listed.Learner:
		return RoleLearner
	case answers && m.leads:
		return RoleLeader
	case answers, before == RoleLeader, before == RoleLearner && m.listed != nil:
		return RoleVoter
	}
	return before
}

// newestRevision is the newest that a member of a cluster has.
func (v *view) newestRevision(clusterID string) (newest int64) {
	for _, s := range v.Etcd.Statuses {
		if s.ClusterID == clusterID {
			newest = max(newest, s.Revision)
		}
	}
	return newest
}

// roundUp makes sizes readable, and steady: to 64 KiB below 16 MiB, to 1 MiB above.
func roundUp(size int64) int64 {
	step := int64(64 << 10)
	if size >= 16<<20 {
		step = 1 << 20
	}
	return (size + step - 1) / step * step
}

func lowestVersion(members []MemberReport) string {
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

func (v *view) phase(r Report, p plan) string {
	if p.fixedPhase != "" {
		return p.fixedPhase
	}
	availability, _ := r.condition(Available)
	degradation, _ := r.condition(Degraded)
	switch {
	case v.clusterID == "" && !p.blocked.IsZero():
		return PhasePending
	case v.clusterID == "":
		return PhaseCreating
	case availability.Status == False:
		return PhaseUnavailable
	case !p.doing.IsZero() && p.blocked.IsZero() && (degradation.Status != True || resolvesItself(degradation.Reason)):
		return PhaseUpdating
	case degradation.Status == True:
		return PhaseDegraded
	}
	return PhaseRunning
}

// figuresEvery is how often figures that change all the time are reported if nothing else changes.
const figuresEvery = time.Minute

// keepFigures keeps the figures of the old report if they are all that changed, unless they are old.
func (r Report) keepFigures(old Report, now time.Time) Report {
	quiet := r.withFiguresOf(old)
	changed := !quiet.Equal(old)
	figuresChanged := !r.withMeasuredAt(old.MeasuredAt).Equal(old)
	// A clock that was ahead may have measured at a time that is yet to come.
	age := now.Sub(old.MeasuredAt)
	if !changed && (!figuresChanged || age >= 0 && age < figuresEvery) {
		return old
	}
	return r
}

func (r Report) withMeasuredAt(at time.Time) Report {
	r.MeasuredAt = at
	return r
}

// withFiguresOf is the report with the figures of another one.
func (r Report) withFiguresOf(other Report) Report {
	r.MeasuredAt, r.Growth = other.MeasuredAt, other.Growth
	r.Members = slices.Clone(r.Members)
	for i := range r.Members {
		if m, known := other.member(r.Members[i].Name); known {
			r.Members[i].Figures = m.Figures
		}
	}
	return r
}
