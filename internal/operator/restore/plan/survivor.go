package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// SurvivorWanted says with whose data a cluster is to go on that has lost its majority.
type SurvivorWanted struct {
	// Member is its name; empty for the member with the latest log.
	Member string
	// AcceptDamage is whether its log may be damaged before its end.
	AcceptDamage bool
}

// Survivor is what a member has on its volumes, while none runs.
type Survivor struct {
	Member string
	task.Survivor
}

// Best is the survivor of a cluster with the latest log, by the term and then the index of the last entry, as etcd elects its leader: who wins an election
// has all that was acknowledged. It also says why. If no survivor can be used, the one that is returned has no name.
func Best(survivors []Survivor, cluster string) (best Survivor, reason string) {
	var usable []Survivor
	var others []string
	for _, s := range survivors {
		switch {
		case s.DatabaseDamage != "":
			others = append(others, fmt.Sprintf("%s cannot be used: %s", s.Member, s.DatabaseDamage))
		case s.ClusterID != cluster && s.LogDamage != "": // Only the WAL has the cluster ID.
			others = append(others, fmt.Sprintf("%s cannot be used: %s, but its database file is readable", s.Member, s.LogDamage))
		case s.ClusterID != cluster:
			others = append(others, fmt.Sprintf("%s cannot be used: it has the data of cluster %s instead of %s", s.Member, s.ClusterID, cluster))
		default:
			usable = append(usable, s)
		}
	}
	if len(usable) == 0 {
		return Survivor{}, strings.Join(append([]string{"no survivor can be used"}, others...), "; ")
	}
	slices.SortStableFunc(usable, func(a, b Survivor) int {
		// Of two with the same last entry, the one with an undamaged log.
		return cmp.Or(cmp.Compare(b.LastTerm, a.LastTerm), cmp.Compare(b.LastIndex, a.LastIndex), cmp.Compare(a.LogDamage, b.LogDamage))
	})
	best = usable[0]
	reasons := []string{fmt.Sprintf("%s has the most recent WAL, which ends at entry %d of term %d", best.Member, best.LastIndex, best.LastTerm)}
	for _, s := range usable[1:] {
		if s.LastTerm == best.LastTerm && s.LastIndex == best.LastIndex {
			reasons = append(reasons, "the WAL of "+s.Member+" ends at the same entry")
			continue
		}
		reasons = append(reasons, fmt.Sprintf("the WAL of %s ends at entry %d of term %d", s.Member, s.LastIndex, s.LastTerm))
	}
	for _, s := range usable {
		if s.LogDamage != "" {
			reasons = append(reasons, fmt.Sprintf("the WAL of %s is usable only up to the corruption: %s", s.Member, s.LogDamage))
		}
	}
	return best, strings.Join(append(reasons, others...), "; ")
}

// maySurvive is whether the cluster may go on with the data of a member.
func (o Observation) maySurvive(member string) bool {
	return !o.isGivenUp(member) && (o.Survivor.Member == "" || o.Survivor.Member == member)
}

// examine has an agent look at the volumes of each member, of which none runs by now, and then chooses with whose data the cluster goes on.
func (o Observation) examine(d *Decision) {
	d.RequeueAfter = waitingInterval
	var found []Survivor
	var lacks []string
	limit := silenceLimit
	for i, member := range o.Recorded.Members {
		key, agent := AgentKey{Examine, i}, o.Agents[AgentKey{Examine, i}]
		if !o.maySurvive(member) {
			continue
		}
		if o.Claims[member].Missing {
			found = append(found, Survivor{member, task.Survivor{DatabaseDamage: "its PVCs were deleted"}})
			continue
		}
		if agent.Ended && agent.Survivor != nil {
			found = append(found, Survivor{member, *agent.Survivor})
			continue
		}
		switch agent.State() {
		case reporting.JobMissing:
			d.add(startAgent(key, member))
			lacks = append(lacks, "starting an agent for "+member)
		case reporting.JobForeign:
			lacks, limit = append(lacks, nameTaken(o.Name, key)), idleLimit
		case reporting.JobBlocked, reporting.JobRunning, reporting.JobOnLostNode:
			lacks = append(lacks, join("; ", "inspecting the volume of "+member, agent.Message))
			if !agent.Running {
				limit = idleLimit
			}
		case reporting.JobFailed:
			// An agent reports damaged data in its result. Data that it cannot read may be the most recent.
			lacks = append(lacks, fmt.Sprintf("the data of %s cannot be read: %s", member, agent.Message))
			limit = idleLimit
		case reporting.JobSucceeded:
			d.add(o.removeAgent(key)...) // Its result is lost with its pod.
			lacks = append(lacks, "restarting the agent for "+member)
		}
	}
	switch {
	case len(lacks) == 0:
		d.Actions = nil
		o.choose(d, found)
	case o.lastsFor(o.idleSince(Examine)) >= limit:
		o.rollBack(d, fmt.Sprintf("the members' data could not be inspected within %s: %s; to continue without them, "+
			"list them in spec.leaveBehind of another EtcdRestore", limit, o.withAPIError(strings.Join(lacks, "; "))))
	default:
		message := "Finding the member with the most recent WAL: " + strings.Join(lacks, "; ")
		if o.agentsAreStuck(Examine) {
			message += "; to continue without a member, list it in spec.leaveBehind"
		}
		o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, message)
	}
}

// choose has the cluster go on with the data of one member, and leave all others behind.
func (o Observation) choose(d *Decision, found []Survivor) {
	best, why := Best(found, o.Recorded.EarlierClusterID)
	switch {
	case best.Member == "":
		d.Report.NoSurvivor = !slices.ContainsFunc(found, func(s Survivor) bool { return s.DatabaseDamage == "" })
		if slices.ContainsFunc(found, func(s Survivor) bool { return s.DatabaseDamage == "" && s.LogDamage != "" }) {
			why += "; import that file before a restore deletes it (" + state.ImportGuide + "), or"
		} else {
			why += ";"
		}
		o.rollBack(d, why+" restore a backup")
		return
	case best.LogDamage != "" && !o.Survivor.AcceptDamage:
		o.rollBack(d, why+"; to accept losing the entries after the corruption, create another EtcdRestore with spec.survivor.acceptDamage: true. Otherwise restore a backup, or choose another survivor")
		return
	}
	others := slices.Concat(o.Recorded.LeftBehind, o.Recorded.Members)
	others = slices.DeleteFunc(others, func(member string) bool { return member == best.Member })
	slices.SortFunc(others, state.CompareNames)
	r := &d.Report
	r.Survivors, r.Members, r.LeftBehind, r.Loss = nil, []string{best.Member}, others, o.loss(best, found)
	for _, s := range found {
		r.Survivors = append(r.Survivors, v1alpha1.SurvivorStatus{
			Name: s.Member, Revision: s.Revision, Beyond: int64(s.Beyond), Problem: reporting.Brief(cmp.Or(s.DatabaseDamage, s.LogDamage)),
			LastTerm: int64(s.LastTerm), LastIndex: int64(s.LastIndex), //nolint:gosec // Far below 2^63.
		})
	}
	r.ProgressedAt = reporting.TimeTo(o.Now)
	o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, why)
	d.proceed()
}

// loss says which writes may be lost, as far as that is known. A write is acknowledged when a majority of the voters has it. So nothing is missing in the
// logs that were read if all others are no majority.
func (o Observation) loss(best Survivor, found []Survivor) string {
	// A database may be behind in what it says of members, and some patches of etcd 3.5 call voters learners there.
	read, voters := 0, max(best.Voters, len(o.Recorded.Members)+len(o.Recorded.LeftBehind))
	for _, s := range found {
		if !s.Learner && s.DatabaseDamage == "" && s.LogDamage == "" && s.ClusterID == best.ClusterID {
			read++
		}
	}
	if voters-read < state.Quorum(voters) {
		return fmt.Sprintf("no acknowledged write is lost: the WALs of %d of %d voters were read", read, voters)
	}
	loss := fmt.Sprintf("writes that only the lost members had may be lost: the WALs of only %d of %d voters were read", read, voters)
	if since := o.Cluster.LostSince; !since.IsZero() {
		loss += ", and the cluster has been unavailable since " + moment(since)
	}
	if len(o.LeaveBehind) > 0 {
		loss += "; members in spec.leaveBehind may have served clients for longer on their side of a network partition"
	}
	return loss
}

func moment(at time.Time) string { return human.Time(at) }
