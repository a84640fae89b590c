package core

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Cut tells that one member cannot open connections to another one that runs.
type Cut struct{ From, To string }

// findCuts finds who does not reach whom, by what the members' metrics say.
func (v *view) findCuts() []Cut {
	var cuts []Cut
	for _, from := range v.members {
		reading := v.readingOf(from)
		if reading == nil {
			continue
		}
		for _, to := range v.members {
			if id := v.idOf(to); to != from && id != "" && v.runs(to) && slices.Contains(reading.Unreached, id) {
				cuts = append(cuts, Cut{from.Name, to.Name})
			}
		}
	}
	return cuts
}

// idOf is etcd's ID of a member; empty if it is not listed, or was never known.
func (v *view) idOf(m *memberView) string {
	if v.Etcd.List.Known {
		if m.listed == nil {
			return ""
		}
		return m.listed.ID
	}
	if before, _ := v.Cluster.Recorded.member(m.Name); before.ID != "" {
		return before.ID
	}
	return m.status.ID
}

// foundWithin is how soon the others find a member that has started.
const foundWithin = 30 * time.Second

// runs is whether a member has run for long enough to be found, as far as anybody can tell: it answers, or the kubelet of a node that is there has
// seen it alive.
func (v *view) runs(m *memberView) bool {
	alive := v.answersForUs(m) || m.Pod.Running && m.Pod.Started && !m.Pod.Deleting && !m.Node.Gone
	return alive && v.Now.Sub(m.Pod.RunningSince) >= foundWithin
}

// partition is how the network between the members is cut.
type partition struct {
	cuts []Cut
	// text says who reaches whom; empty if all reach each other.
	text string
	// from are those that each member is cut off from.
	from map[string][]string
}

// findPartition says in a sentence how the network is cut.
func (v *view) findPartition() {
	p := &v.partition
	if p.cuts = v.findCuts(); len(p.cuts) == 0 {
		return
	}
	var running []string
	for _, m := range v.members {
		if v.runs(m) {
			running = append(running, m.Name)
		}
	}
	p.from = map[string][]string{}
	var sides [][]string // Those of one side are cut off from the same others.
	for _, name := range running {
		p.from[name] = slices.DeleteFunc(slices.Clone(running), func(other string) bool { return !v.apart(name, other) })
		i := slices.IndexFunc(sides, func(side []string) bool { return slices.Equal(p.from[side[0]], p.from[name]) })
		if i < 0 {
			i, sides = len(sides), append(sides, nil)
		}
		sides[i] = append(sides[i], name)
	}
	reachesOthers := func(side []string) bool { return len(side)+len(p.from[side[0]]) < len(running) }
	isOneWay := func(cut Cut) bool { return slices.Contains(running, cut.From) && !v.apart(cut.From, cut.To) }
	if len(sides) < 2 || slices.ContainsFunc(sides, reachesOthers) || slices.ContainsFunc(p.cuts, isOneWay) {
		p.text = v.describePairs(running)
		return
	}
	slices.SortStableFunc(sides, func(a, b []string) int { return len(b) - len(a) })
	p.text = v.describeSides(sides)
}

// lacks is whether a member says that it does not reach another one.
func (v *view) lacks(from, to string) bool {
	return slices.Contains(v.partition.cuts, Cut{from, to})
}

// knowsPeers is whether a member says whom it reaches.
func (v *view) knowsPeers(name string) bool {
	reading := v.readingOf(v.byName[name])
	return reading != nil && reading.Unreached != nil
}

// apart is whether neither of two members reaches the other, as far as they can be asked.
func (v *view) apart(a, b string) bool {
	reaches := func(from, to string) bool { return v.knowsPeers(from) && !v.lacks(from, to) }
	return (v.lacks(a, b) || v.lacks(b, a)) && !reaches(a, b) && !reaches(b, a)
}

// describeSides tells of members that reach all others of their side, and nobody else. The largest side comes first.
func (v *view) describeSides(sides [][]string) string {
	first := sides[0]
	heard := slices.ContainsFunc(first, v.knowsPeers)
	switch {
	case len(first) == 1:
		return enumerate(slices.Concat(sides...)) + " do not reach each other"
	case len(sides) > 2:
		var parts []string
		for _, side := range sides {
			parts = append(parts, enumerate(side))
		}
		return "the network between the members is cut into these parts: " + strings.Join(parts, "; ")
	case heard:
		return fmt.Sprintf("%s reach each other, not %s", enumerate(first), enumerate(sides[1]))
	case len(sides[1]) == 1:
		return fmt.Sprintf("%s does not reach %s, nor does the operator", sides[1][0], enumerate(first))
	}
	return fmt.Sprintf("%s do not reach %s, nor does the operator", enumerate(sides[1]), enumerate(first))
}

// describePairs tells of each connection that is missing, where some members still reach both sides.
func (v *view) describePairs(names []string) string {
	var pairs []string
	for i, a := range names {
		for _, b := range names[i+1:] {
			switch {
			case v.apart(a, b):
				pairs = append(pairs, fmt.Sprintf("%s and %s do not reach each other", a, b))
			case v.lacks(a, b):
				pairs = append(pairs, fmt.Sprintf("%s does not reach %s, which reaches it", a, b))
			case v.lacks(b, a):
				pairs = append(pairs, fmt.Sprintf("%s does not reach %s, which reaches it", b, a))
			}
		}
	}
	return strings.Join(pairs, "; ")
}

// partitionProblem says how the network between the members is cut, and what that means for clients.
func (v *view) partitionProblem() Problem {
	if v.partition.text == "" {
		return Problem{}
	}
	outcome := "nobody serves"
	switch {
	case v.Etcd.List.Known && v.servingVoters() == v.voters() && v.Etcd.Agrees():
		outcome = "all members serve"
	case v.Etcd.List.Known:
		outcome = "the majority serves"
	case v.mayServe():
		outcome = "by their kubelets a majority serves"
	}
	for _, m := range v.members {
		if m.leads && v.leadsInVain(m) {
			outcome += fmt.Sprintf("; %s still takes itself for the leader, and can write nothing", m.Name)
		}
	}
	return Problem{ReasonPeersCutOff, v.partition.text + "; " + outcome}
}

// leadsInVain is whether a leader hears of too few members to write anything, and does not know yet that others have left it. It finds out within
// its election timeout.
func (v *view) leadsInVain(m *memberView) bool {
	left := !v.Etcd.List.Known || slices.ContainsFunc(v.members, func(other *memberView) bool {
		return other.answers() && other.status.LeaderID != m.status.LeaderID
	})
	reading := v.readingOf(m)
	return left && reading != nil && reading.Hears != nil && 1+len(reading.Hears) < Quorum(v.expectedVoters())
}

// cutOff is whether a cut explains why a member does not serve.
func (v *view) cutOff(m *memberView) bool {
	return len(v.partition.from[m.Name]) > 0 && !m.answers() && (m.problem.Reason == ReasonNotAnswering || m.problem.Reason == ReasonMemberUnhealthy)
}

// withPartition puts before a message how the network between the members is cut, if it is.
func (v *view) withPartition(message string) string {
	if v.partition.text == "" {
		return message
	}
	return v.partition.text + "; " + message
}

// leaderHears is whether a member that leads has just heard of another one.
func (v *view) leaderHears(m *memberView) bool {
	return slices.ContainsFunc(v.members, func(leader *memberView) bool {
		reading := v.readingOf(leader)
		return reading != nil && leader.status.LeaderID == leader.status.ID && slices.Contains(reading.Hears, v.idOf(m))
	})
}

// enumerate writes names as people do: "a, b and c".
func enumerate(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}
