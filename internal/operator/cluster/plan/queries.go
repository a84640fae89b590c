package plan

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// DueComparison says whose data is to be compared before anything is decided.
type DueComparison struct {
	// Members are the voters to ask, the leader last; none if nothing is due.
	Members []string
	// Revision is one that all of them have.
	Revision int64
	Cause    state.Cause
	// RestartedAt is set if a regular comparison is due because of a restart. Nothing from before that time can replace the comparison.
	RestartedAt time.Time
}

// ComparesData says whose data is to be compared. To hash it a member reads all of it, and serves nobody meanwhile. So that is done if
// something says that data differs, and from time to time, while all members are well and nothing goes on. A change that cannot be made does not matter: it
// may be in the way for months.
func ComparesData(o state.Observation) DueComparison {
	due := DueComparison{Cause: o.SuspectsData()}
	regular := due.Cause == state.Regular
	if regular {
		due.RestartedAt = uncheckedRestart(o)
	}
	if regular && due.RestartedAt.IsZero() && !dataCheckDue(o) || !o.Etcd.List.Known || len(o.Etcd.List.Members) < 2 || o.Migrating() {
		return DueComparison{}
	}
	v := state.NewView(o)
	v.AllRefused = true // Nobody may ever delete the claim of a removed member.
	p := applyRules(v)
	if resting := p.isIdle() && len(waitsForNodes(v)) == 0; p.FixedPhase != "" || regular && !resting {
		return DueComparison{}
	}
	return withVoters(due, v)
}

// withVoters adds the voters that respond to a comparison. It returns no comparison if there are fewer than two.
func withVoters(due DueComparison, v *state.View) DueComparison {
	for _, m := range v.ClusterMembers {
		if m.Listed == nil || m.Listed.Learner || m.WrongMember || !Answers(m) || m.Status.ClusterID != v.ClusterID {
			continue
		}
		if len(due.Members) == 0 || m.Status.Revision < due.Revision {
			due.Revision = m.Status.Revision
		}
		due.Members = append(due.Members, m.Name)
	}
	if len(due.Members) < 2 {
		return DueComparison{}
	}
	slices.SortStableFunc(due.Members, func(a, b string) int { return cmp.Compare(rank(v.ByName[a].Leads), rank(v.ByName[b].Leads)) })
	return due
}

// rank sorts what is so behind what is not.
func rank(so bool) int {
	if so {
		return 1
	}
	return 0
}

// uncheckedRestart returns the last time at which a member started without etcd's initial corruption check, if the data has not been compared
// since. It ignores a start in the future, which no comparison could cover.
func uncheckedRestart(o state.Observation) (last time.Time) {
	compared := reporting.TimeOf(o.Cluster.Recorded.Data().ComparedAt)
	for _, m := range o.Members {
		if started := m.Pod.RunningSince; o.Cluster.Spec.DataCheckInterval > 0 && m.Pod.InitialCheckOff && started.After(compared) && !started.After(o.Now) {
			last = timeutil.Later(last, started)
		}
	}
	return last
}

// dataCheckDue is whether it is time for the regular comparison.
func dataCheckDue(o state.Observation) bool {
	every, last := o.Cluster.Spec.DataCheckInterval, reporting.TimeOf(o.Cluster.Recorded.Data().ComparedAt)
	if o.Cluster.Recorded.Data().Failures > 0 {
		return every > 0
	}
	if last.IsZero() && o.Cluster.Spec.Bootstrap == "" {
		// Its members have begun with nothing, and so with the same. The clock of the API server may be a little ahead.
		return every > 0 && o.Now.Sub(o.Cluster.Made).Abs() >= every
	}
	// A clock that was ahead may have dated the last one in advance.
	return every > 0 && (o.Now.Sub(last) >= every || last.After(o.Now))
}

// AsksBackups is whether it has to be known if a backup is being made: a member that it reads from could be the next to defragment its database, or be slow
// because of it.
func AsksBackups(o state.Observation) bool {
	v := state.NewView(o)
	return slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		return defragmentationDue(v, m) != "" || m.Pod.Defragments || m.Disk.State == state.DiskSlow && (m.Leads || !m.Pod.Excluded) || hasSlowClients(v, m)
	})
}

// AsksLeader is the leader, if it has to be asked whom it is connected with before anything is decided: a voter is about to be removed
// that may serve although the operator does not hear it. A cluster whose voters all answer costs no question.
func AsksLeader(o state.Observation) string {
	v := state.NewView(o)
	if reachableVoters(v, "") == v.Voters() {
		return ""
	}
	for _, v.AllRefused = range []bool{false, true} {
		for _, action := range applyRules(v).Actions {
			if remove, ok := action.(RemoveMember); ok && reachableVoters(v, remove.Member) < remove.NeedsIfServing {
				return remove.Via
			}
		}
	}
	return ""
}
