package core

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// DataHash is what a member says of its data.
type DataHash struct {
	Member string
	// Hash is that of all keys and values that were not compacted at the revision Compacted.
	Hash      uint32
	Compacted int64
	// Revision is the newest that the member had then.
	Revision int64
}

// Comparison is what voters said when they were last asked for the hashes of their data, all at one revision.
type Comparison struct {
	// At is when that was; zero if nothing is known.
	At       time.Time
	Revision int64
	Hashes   []DataHash
	// ByEtcd is whether nobody had to be asked: the cluster has compacted since it was last compared, and etcd itself compares its members then.
	ByEtcd bool
	// Error is why they could not be compared, and Pending whether that is only since they are still being asked.
	Error   string
	Pending bool
}

// DataReport is the last comparison of all voters.
type DataReport struct {
	At       time.Time
	Revision int64
	// Differs is whether not all of them held the same data. They are compared again until they do.
	Differs bool
	// Alarm is whether the alarm CORRUPT is raised, be it for nobody in particular. An alarm of a removed member does not count.
	Alarm bool
	// Agreed is the last moment of which it is known that all voters held the same; zero if there is none.
	Agreed time.Time
}

// DueComparison says whose data is to be compared before anything is decided.
type DueComparison struct {
	// Members are the voters to ask, the leader last; none if nothing is due.
	Members []string
	// Revision is one that all of them have.
	Revision int64
	Cause    Cause
}

// Cause is why data is compared.
type Cause uint8

const (
	// Regular comparisons are made from time to time.
	Regular Cause = iota
	// Suspicion is that something says that data differs.
	Suspicion
	// Alarm is that etcd says so, and refuses all requests until that is settled.
	Alarm
)

// ComparesData says whose data is to be compared. To hash it a member reads all of it, and serves nobody meanwhile. So that is done if
// something says that data differs, and from time to time, while all members are well and nothing goes on. A change that cannot be made does not matter: it
// may be in the way for months.
func ComparesData(o Observation) DueComparison {
	cause := o.suspectsData()
	if cause == Regular && !o.dataCheckDue() || !o.Etcd.List.Known || len(o.Etcd.List.Members) < 2 {
		return DueComparison{}
	}
	v := newView(o)
	v.allRefused = true // Nobody may ever delete the claim of a removed member.
	p := decide(v)
	if resting := p.isIdle() && len(v.waitsForNodes()) == 0; p.fixedPhase != "" || cause == Regular && !resting {
		return DueComparison{}
	}
	due := DueComparison{Cause: cause}
	for _, m := range v.members {
		if m.listed == nil || m.listed.Learner || m.wrongMember || !m.answers() || m.status.ClusterID != v.clusterID {
			continue
		}
		if len(due.Members) == 0 || m.status.Revision < due.Revision {
			due.Revision = m.status.Revision
		}
		due.Members = append(due.Members, m.Name)
	}
	if len(due.Members) < 2 {
		return DueComparison{}
	}
	slices.SortStableFunc(due.Members, func(a, b string) int { return cmp.Compare(rank(v.byName[a].leads), rank(v.byName[b].leads)) })
	return due
}

// rank sorts what is so behind what is not.
func rank(so bool) int {
	if so {
		return 1
	}
	return 0
}

// dataCheckDue is whether it is time for the regular comparison.
func (o Observation) dataCheckDue() bool {
	every, last := o.Cluster.Spec.DataCheckInterval, o.Cluster.Recorded.Data.At
	if last.IsZero() && o.Cluster.Spec.Bootstrap == "" {
		// Its members have begun with nothing, and so with the same. The clock of the API server may be a little ahead.
		return every > 0 && o.Now.Sub(o.Cluster.Made).Abs() >= every
	}
	// A clock that was ahead may have dated the last one in advance.
	return every > 0 && (o.Now.Sub(last) >= every || last.After(o.Now))
}

// suspectsData is whether something says that the data of voters differs: the alarm CORRUPT, the last comparison, a member that does not start for it, or
// a person. An alarm that is raised for a member which is not there any more says nothing.
func (o Observation) suspectsData() Cause {
	for _, s := range o.Etcd.Statuses {
		for i, id := range s.AlarmIDs {
			if s.ClusterAlarms[i] == alarmCorrupt && (id == nobody || slices.ContainsFunc(o.Etcd.List.Members, func(l ListedMember) bool { return l.ID == id })) {
				return Alarm
			}
		}
	}
	refuses := func(m Member) bool { return m.Pod.Problem.Reason == ReasonDataDiffers }
	named := func(l ListedMember) bool { return slices.Contains(o.Cluster.Spec.WrongData, l.Name) }
	if o.Cluster.Recorded.Data.Differs || slices.ContainsFunc(o.Members, refuses) || slices.ContainsFunc(o.Etcd.List.Members, named) {
		return Suspicion
	}
	return Regular
}

// nobody is the ID for which etcd raises the alarm CORRUPT if it cannot tell whose data is wrong. etcd 3.5 never can.
const nobody = "0"

// SameData groups members by their data, the largest group first.
func SameData(hashes []DataHash) [][]DataHash {
	var groups [][]DataHash
	for _, h := range slices.SortedFunc(slices.Values(hashes), func(a, b DataHash) int { return CompareNames(a.Member, b.Member) }) {
		i := slices.IndexFunc(groups, func(group []DataHash) bool { return group[0].Hash == h.Hash })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], h)
	}
	slices.SortStableFunc(groups, func(a, b []DataHash) int { return len(b) - len(a) })
	return groups
}

// DescribeData says who holds which data.
func DescribeData(groups [][]DataHash, revision int64) string {
	var texts []string
	for _, group := range groups {
		var names []string
		for _, h := range group {
			names = append(names, h.Member)
		}
		texts = append(texts, fmt.Sprintf("%08x (%s)", group[0].Hash, strings.Join(names, ", ")))
	}
	return fmt.Sprintf("at revision %d the hashes are %s", revision, strings.Join(texts, " and "))
}

// verdict is what follows from the last comparison.
type verdict struct {
	// outvoted are the members whose data is wrong: a majority of all voters holds the same, and they do not; or there is no majority, and a person has named one.
	outvoted []string
	// who says who holds which data; empty if all that were asked hold the same.
	who string
	// undecided is whether they differ, and nobody can say whose data is right. They may not even be comparable: who is empty then.
	undecided bool
	// same is whether all voters hold the same data.
	same bool
}

// judgeData finds out whose data is right: that of the majority of all voters, whether or not they were all compared. If there is none, a person
// has to know.
func (v *view) judgeData() verdict {
	voters := v.voters()
	hashes := slices.DeleteFunc(slices.Clone(v.Compared.Hashes), func(h DataHash) bool {
		m := v.byName[h.Member]
		return m == nil || m.listed == nil || m.listed.Learner
	})
	groups := SameData(hashes)
	if len(groups) < 2 {
		cause := v.suspectsData()
		unknown := v.Compared.Error != "" && cause == Alarm || v.Compared.Pending && cause != Regular
		return verdict{same: voters == 1 || len(hashes) > 0 && len(hashes) == voters, undecided: unknown && voters > 1}
	}
	judged := verdict{who: DescribeData(groups, v.Compared.Revision)}
	if len(groups[0]) >= Quorum(voters) {
		for _, h := range slices.Concat(groups[1:]...) {
			judged.outvoted = append(judged.outvoted, h.Member)
		}
		return judged
	}
	for _, h := range slices.Concat(groups...) {
		if slices.Contains(v.Cluster.Spec.WrongData, h.Member) {
			// One after the other: with each that is gone, the others may be a majority.
			judged.outvoted = []string{h.Member}
			return judged
		}
	}
	judged.undecided = true
	return judged
}

// outvoted is whether the data of a member is wrong.
func (v *view) outvoted(m *memberView) bool { return slices.Contains(v.data.outvoted, m.Name) }

// isCorrupt is whether the data of a member is wrong, or etcd says so, which may blame whoever differs from a leader that is wrong itself.
func (v *view) isCorrupt(m *memberView) bool {
	if !m.status.Answered {
		return false
	}
	return v.outvoted(m) || slices.Contains(m.status.Alarms, alarmCorrupt) && len(v.data.outvoted) == 0
}

// othersCanJudge is whether a member that etcd blames may be removed if all others agree at that moment, whether or not it can be compared itself: see
// IfOthersAgree.
func (v *view) othersCanJudge(m *memberView) bool {
	return v.isCorrupt(m) && v.data.who == "" && v.servingWithout(m.Name) >= 2
}

// undecidedData tells a person that only they can say whose data is right.
func (v *view) undecidedData() Problem {
	if !v.data.undecided || v.data.who == "" {
		return Problem{}
	}
	message := fmt.Sprintf("members hold different data, and no majority holds the same: %s. No member that serves is restarted, removed or added until you find out whose data is wrong, and say so: "+
		"kubectl --namespace %s annotate --overwrite etcdcluster %s etcd.etcd.io/wrong-data=MEMBER", v.data.who, v.Cluster.Namespace, v.Cluster.Name)
	for _, m := range v.members {
		if m.problem.Reason == ReasonDataDiffers {
			message += fmt.Sprintf(`. Member %s does not start for that, and may have the right data: "Data differs" in the documentation says how to compare it, too`, m.Name)
		}
	}
	return Problem{ReasonDataDiffers, message}
}

// doubtsData is whether members may hold different data, and it is not settled whose is right. To settle it, the operator may need the history that they remember.
func (v *view) doubtsData() bool {
	return v.data.who != "" || v.Cluster.Recorded.Data.Differs || v.raisedAlarm() == alarmCorrupt
}

// reportData records a comparison of all voters, and any in which some of them differed.
func (v *view) reportData() DataReport {
	c, last := v.Compared, v.Cluster.Recorded.Data
	now := last
	switch {
	case !c.At.IsZero() && c.Error == "" && (c.ByEtcd || v.data.same || v.data.who != ""):
		now = DataReport{At: c.At, Revision: c.Revision, Differs: v.data.who != "", Agreed: last.Agreed}
		if c.ByEtcd && !last.Differs {
			now.Agreed = last.At // etcd has compared what was compacted: what they had at the last comparison, and not what came after it.
		} else if !c.ByEtcd && !now.Differs {
			now.Agreed = c.At
		}
	case v.Etcd.List.Known && v.voters() == 1:
		now.Differs = false // An only voter differs from nobody.
	}
	now.Alarm = v.raisedAlarm() == alarmCorrupt && (!v.Etcd.List.Known || v.suspectsData() == Alarm)
	return now
}
