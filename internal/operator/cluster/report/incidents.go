package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// sighting is a failure that a report shows: of a member, or of the cluster.
type sighting struct {
	reporting.Problem
	// member is empty if it is about the cluster. missing are the members that do not serve then, if that is why.
	member  string
	missing []string
}

// sightings are all failures that a report shows, those of the cluster first.
func sightings(r state.Report, at time.Time) []sighting {
	var all, ofMembers []sighting
	var missing []string
	for _, m := range r.Members {
		if m.Reason != "" {
			ofMembers, missing = append(ofMembers, sighting{Problem: reporting.Problem{Reason: m.Reason, Message: m.Message}, member: m.Name}), append(missing, m.Name)
		}
	}
	for _, c := range r.Conditions {
		if _, is := incident.TroubleOf(c.Reason); !is || !condition.IsProblem(c) || c.Type == v1alpha1.ConditionAvailable && startsMembers(r, c, at) {
			continue
		}
		if r.Phase == v1alpha1.PhaseHibernated && c.Type != v1alpha1.ConditionDegraded &&
			state.ConditionOf(c.Reason) == "" {
			continue // It says how the cluster was before, or what it needs only when it wakes.
		}
		// Each member reports its own problems, and why it does not answer says more than that it does not.
		told := state.IsStartupReason(c.Reason) && (c.Type == v1alpha1.ConditionDegraded || len(ofMembers) > 0)
		if told || slices.ContainsFunc(ofMembers, func(s sighting) bool { return s.Reason == c.Reason }) {
			continue
		}
		seen := sighting{Problem: reporting.Problem{Reason: c.Reason, Message: reporting.Brief(c.Message)}}
		if c.Type == v1alpha1.ConditionAvailable {
			seen.missing = missing
		}
		if !slices.ContainsFunc(all, func(s sighting) bool { return s.Reason == c.Reason }) {
			all = append(all, seen)
		}
	}
	return append(all, ofMembers...)
}

// startsMembers is whether clients are not served since the operator starts the members, or restarts the only one, for as long as that takes.
func startsMembers(r state.Report, available reporting.Condition, at time.Time) bool {
	if len(r.Members) == 1 && r.Members[0].Reason == "" && available.Reason != v1alpha1.ReasonAlarmRaised {
		return true
	}
	served := slices.ContainsFunc(r.Members, func(m v1alpha1.MemberStatus) bool {
		return m.Healthy && at.Sub(reporting.TimeOf(m.HealthySince)).Abs() >= state.ReadyWithin
	})
	doing, _ := r.Condition(v1alpha1.ConditionProgressing)
	return doing.Reason == v1alpha1.ReasonWakingUp || available.Reason == v1alpha1.ReasonNoReadyMember && (doing.Reason == v1alpha1.ReasonCreating || !served)
}

// trackIncidents continues the incidents of the last report, the newest first. Size is how many members the spec asks for.
func trackIncidents(old, now state.Report, size int, at time.Time) []v1alpha1.Incident {
	all := slices.Clone(old.Incidents)
	seen := map[int32]bool{}
	for _, s := range sightings(now, at) {
		n := findIncident(all, seen, s, at)
		if n < 0 {
			number := int32(1)
			if len(all) > 0 {
				number = all[0].Number + 1
			}
			message := incidentMessage(s)
			all, n = slices.Insert(all, 0, v1alpha1.Incident{Number: number, Reason: s.Reason, Message: message, StartedAt: reporting.TimeTo(at), Times: 1}), 0
		}
		see(&all[n], s, at)
		seen[all[n].Number] = true
	}
	countRestarts(all, old, now, at)
	another := slices.ContainsFunc(all, func(i v1alpha1.Incident) bool { return seen[i.Number] && state.IsOutage(i) })
	for n := range all {
		i := &all[n]
		trouble, _ := incident.TroubleOf(i.Reason)
		if i.Class, i.Severity = string(trouble.Class), v1alpha1.Severity(trouble.Severity); !state.Lasts(*i) {
			continue
		}
		over := !seen[i.Number] && (size == 0 || !lacksMember(*i, now, size)) && (another || !state.IsOutage(*i) || !isOut(now))
		countOutage(i, old, now, over, at)
		if over {
			end(i, old, now, at)
		}
	}
	for len(all) > state.KeptIncidents {
		last := len(all) - 1
		for n, i := range all {
			if !state.Lasts(i) {
				last = n
			}
		}
		all = slices.Delete(all, last, last+1)
	}
	return all
}

// incidentMessage shortens the message of a sighting. The error of a store names the field first and the cause last,
// with long paths between them, so it keeps both ends and as much as the CRD allows.
func incidentMessage(s sighting) string {
	const start, longest = 250, 512
	line, _, _ := strings.Cut(s.Message, "\n")
	switch {
	case state.ConditionOf(s.Reason) == "":
		return reporting.FirstLine(line, state.LongestIncident)
	case len(line) <= longest:
		return line
	}
	return reporting.FirstLine(line, start) + strings.ToValidUTF8(line[len(line)-longest+start:], "")
}

// findIncident finds the incident that a sighting belongs to: the newest one of the same thing; or a lost quorum that was seen as well, which
// explains that its members are restless; or one with the same reason that began with another member. It is -1 if there is none.
func findIncident(all []v1alpha1.Incident, seen map[int32]bool, s sighting, at time.Time) int {
	for _, fits := range []func(v1alpha1.Incident) bool{
		func(i v1alpha1.Incident) bool { return isOf(i, s, at) },
		func(i v1alpha1.Incident) bool {
			return seen[i.Number] && state.IsOutage(i) && state.IsStartupReason(s.Reason) && slices.Contains(i.Members, s.member)
		},
		func(i v1alpha1.Incident) bool { return state.Lasts(i) && i.Reason == s.Reason },
	} {
		if n := slices.IndexFunc(all, fits); n >= 0 {
			return n
		}
	}
	return -1
}

// isOut is whether clients are not served, although they are to be. An outage lasts as long, also while members start, or are stopped for a restore that is to end it.
func isOut(r state.Report) bool {
	c, _ := r.Condition(v1alpha1.ConditionAvailable)
	return c.Status == reporting.False && slices.Contains([]reporting.Reason{v1alpha1.ReasonQuorumLost, v1alpha1.ReasonNoReadyMember,
		v1alpha1.ReasonRestoring, v1alpha1.ReasonWakingUp, v1alpha1.ReasonAwaitingAuth}, c.Reason)
}

// saysItself is whether only a member that runs can have a problem. Such a problem neither explains why a member is away, nor follows from it.
func saysItself(reason reporting.Reason) bool {
	return reason == v1alpha1.ReasonSlowDisk || reason == v1alpha1.ReasonAlarmRaised || reason == v1alpha1.ReasonForeignMember ||
		reason == v1alpha1.ReasonClusterIDMismatch || reason == v1alpha1.ReasonLoginRefused
}

// isOf is whether a sighting is of the incident, which may have been over for a moment. A member that fails shows several reasons in turn:
// those that each start has say nothing new, and nothing of what comes after them.
func isOf(i v1alpha1.Incident, s sighting, at time.Time) bool {
	switch {
	case !state.IsRecent(i, at):
		return false
	case state.ConditionOf(s.Reason) != "":
		return i.Reason == s.Reason || state.Lasts(i) && state.ConditionOf(i.Reason) == state.ConditionOf(s.Reason)
	case s.member == "":
		return i.Reason == s.Reason || state.Lasts(i) && i.Reason == v1alpha1.ReasonQuorumLost && s.Reason == v1alpha1.ReasonNoReadyMember
	case !slices.Contains(i.Members, s.member) || state.IsOutage(i):
		return false
	case i.Reason == s.Reason:
		return true
	case saysItself(i.Reason) || saysItself(s.Reason):
		return false
	}
	return continuesAcrossRestart(i, s)
}

// continuesAcrossRestart reports whether a member's incident continues with another reason, as after a restart.
func continuesAcrossRestart(i v1alpha1.Incident, s sighting) bool {
	// A resolved incident reopens without its own reason only if that reason comes and goes with restarts.
	recurs := state.Lasts(i) || i.Reason == v1alpha1.ReasonCrashLooping || i.Reason == v1alpha1.ReasonDiskFull || i.Reason == v1alpha1.ReasonNodeGone
	unexplained := state.IsStartupReason(i.Reason) && (state.Lasts(i) || i.Reason != v1alpha1.ReasonVolumePending)
	return state.IsStartupReason(s.Reason) && (recurs || unexplained) || unexplained && len(i.Members) == 1
}

// see notes a sighting.
func see(i *v1alpha1.Incident, s sighting, at time.Time) {
	// A failing copier is Copying after each restart, which is no other cause.
	changed := i.Reason != s.Reason && s.Reason != v1alpha1.ReasonCopying
	if state.ConditionOf(s.Reason) != "" && (changed || !state.Lasts(*i)) {
		i.Reason, i.Message = s.Reason, incidentMessage(s)
	}
	if !state.Lasts(*i) {
		i.EndedAt, i.ReturnedAt, i.Times = nil, reporting.TimeTo(at), i.Times+1
	}
	if !state.IsOutage(*i) && state.IsStartupReason(i.Reason) && !state.IsStartupReason(s.Reason) {
		i.Reason, i.Message = s.Reason, reporting.FirstLine(s.Message, state.LongestIncident)
	}
	for _, member := range slices.Concat(s.missing, []string{s.member}) {
		if member != "" && !slices.Contains(i.Members, member) {
			i.Members = append(slices.Clone(i.Members), member)
			slices.SortFunc(i.Members, state.CompareNames)
		}
	}
	i.Members = i.Members[max(0, len(i.Members)-state.MostMembers):]
}

// countRestarts adds the restarts since the last report to the incidents of the members.
func countRestarts(all []v1alpha1.Incident, old, now state.Report, at time.Time) {
	for _, m := range now.Members {
		before, known := old.Member(m.Name)
		n := slices.IndexFunc(all, func(i v1alpha1.Incident) bool {
			return slices.Contains(i.Members, m.Name) && state.IsRecent(i, at) && !saysItself(i.Reason)
		})
		if !known || n < 0 || m.Restarts <= before.Restarts {
			continue
		}
		i := &all[n]
		if i.Restarts += m.Restarts - before.Restarts; state.IsStartupReason(i.Reason) {
			// It may have been seen only as a member that does not answer.
			i.Reason, i.Message = v1alpha1.ReasonMemberDown, fmt.Sprintf("the etcd process of member %s exited and was restarted by Kubernetes", m.Name)
		}
	}
}

// lacksMember is whether a member of the incident was removed, and no other one has taken its place.
func lacksMember(i v1alpha1.Incident, now state.Report, size int) bool {
	voters := 0
	for _, m := range now.Members {
		if m.Role == state.RoleVoter || m.Role == state.RoleLeader {
			voters++
		}
	}
	return len(removed(i, now)) > 0 && voters < size
}

// removed are the members of the incident that the cluster has no more.
func removed(i v1alpha1.Incident, now state.Report) []string {
	return slices.DeleteFunc(slices.Clone(i.Members), func(name string) bool {
		_, is := now.Member(name)
		return is
	})
}

// remedies say what the operator has done while it was at work for a reason.
var remedies = map[reporting.Reason]string{
	v1alpha1.ReasonDisarmingAlarm:       "Cleared the alarm",
	v1alpha1.ReasonDefragmenting:        "Defragmented the databases",
	v1alpha1.ReasonExpandingVolumes:     "Expanded the volumes",
	v1alpha1.ReasonRecreatingMember:     "Recreated the member",
	v1alpha1.ReasonChangingCertificates: "Updated the certificates",
	v1alpha1.ReasonRollingOut:           "Restarted the members in a rolling update",
}

// countOutage adds for how long the cluster took no writes. It may take them again long before the incident is over.
func countOutage(i *v1alpha1.Incident, old, now state.Report, over bool, at time.Time) {
	stopsWrites := func(r state.Report) (since time.Time, stops bool) {
		c, _ := r.Condition(v1alpha1.ConditionAvailable)
		causes := c.Status == reporting.False && (c.Reason == i.Reason || i.Reason == v1alpha1.ReasonOutageStalled)
		return c.LastTransitionTime.Time, causes || (state.IsOutage(*i) && isOut(r))
	}
	from, stopped := stopsWrites(old)
	if _, stops := stopsWrites(now); !stopped || stops && !over {
		return
	}
	if state.LastStart(*i).After(from) {
		from = state.LastStart(*i)
	}
	i.SecondsWithoutWrites += int64(max(at.Sub(from), 0) / time.Second)
}

// end notes that nothing of an incident is to be seen any more, and what is known by then.
func end(i *v1alpha1.Incident, old, now state.Report, at time.Time) {
	i.EndedAt = reporting.TimeTo(at)
	doing, _ := old.Condition(v1alpha1.ConditionProgressing)
	if removed := removed(*i, now); len(removed) > 0 && len(now.Members) > 0 {
		i.Done = reporting.FirstLine(fmt.Sprintf("Removed member %s; the cluster is back at its full size", strings.Join(removed, " and ")), state.LongestIncident)
	} else if remedy := remedies[doing.Reason]; remedy != "" && state.ConditionOf(i.Reason) == "" {
		i.Done = remedy
	}
}

// IncidentChange is an incident that has begun, come back, ended, begun to repeat itself, or got another reason, from one report to the next.
type IncidentChange struct {
	v1alpha1.Incident
	// Before is how it was; zero if it has begun.
	Before v1alpha1.Incident
}

// Begins is whether the incident is new.
func (c IncidentChange) Begins() bool { return c.Before.Number == 0 }

// Ends is whether the incident is over, and was not before.
func (c IncidentChange) Ends() bool { return state.Lasts(c.Before) && !state.Lasts(c.Incident) }

// Explains is whether it is known by now what has failed, and was not before.
func (c IncidentChange) Explains() bool {
	return c.Reason != c.Before.Reason && !state.IsStartupReason(c.Reason)
}

// IncidentChanges are the incidents of which there is something new.
func IncidentChanges(old, now state.Report) []IncidentChange {
	var all []IncidentChange
	for _, i := range now.Incidents {
		change := IncidentChange{Incident: i}
		if n := slices.IndexFunc(old.Incidents, func(before v1alpha1.Incident) bool { return before.Number == i.Number }); n >= 0 {
			change.Before = old.Incidents[n]
		}
		if change.Begins() || change.Explains() || state.Lasts(change.Before) != state.Lasts(i) ||
			change.Before.Times != i.Times || state.Repeats(change.Before) != state.Repeats(i) {
			all = append(all, change)
		}
	}
	return all
}

// withoutExpectedProblems returns a report without the condition that a recovery from survivors always causes: the cluster is smaller than its spec
// until the restore has finished.
func withoutExpectedProblems(v *state.View, r state.Report) state.Report {
	if v.Cluster.DefersOnlyReplacements {
		r.Conditions = slices.DeleteFunc(slices.Clone(r.Conditions), func(c reporting.Condition) bool { return c.Reason == v1alpha1.ReasonRestoreInFlight })
	}
	return r
}

// withBackupFailures returns a report with the conditions of other controllers that are incidents.
func withBackupFailures(v *state.View, r state.Report) state.Report {
	due, _ := v.BackupIncidents()
	r.Conditions = slices.Concat(r.Conditions, due)
	return r
}
