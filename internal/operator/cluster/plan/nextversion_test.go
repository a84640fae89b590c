package plan_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestNextVersion: the version to run next, from what runs and what is wanted.
func TestNextVersion(t *testing.T) {
	for _, c := range []struct {
		why    string
		wanted string
		runs   []string
		asleep bool
		next   string
	}{
		{"a new cluster", "3.6.18", nil, false, "3.6.18"},
		{"nothing to do", "3.6.18", []string{"3.6.18", "3.6.18"}, false, "3.6.18"},
		{"a patch up", "3.6.18", []string{"3.6.5"}, false, "3.6.18"},
		{"a patch down", "3.6.5", []string{"3.6.18"}, false, "3.6.5"},
		{"patches may be skipped also where the next minor could not be reached", "3.5.30", []string{"3.5.3"}, false, "3.5.30"},
		{"one minor up", "3.6.18", []string{"3.5.30"}, false, "3.6.18"},
		{"the floor itself", "3.6.18", []string{"3.5.26"}, false, "3.6.18"},
		{"below the floor of 3.5", "3.6.18", []string{"3.5.25", "3.5.20"}, false, "3.5.37"},
		{"an earlier operator has started to leave the floor", "3.6.18", []string{"3.5.25", "3.5.33"}, false, "3.5.33"},
		{"an earlier operator has started two minors up", "3.7.5", []string{"3.5.33", "3.6.16"}, false, "3.6.16"},
		{"an earlier operator has started two minors down", "3.5.33", []string{"3.7.3", "3.6.16"}, false, "3.6.16"},
		{"two minors up, with a member below the next floor", "3.7.5", []string{"3.5.37", "3.6.10"}, false, "3.6.18"},
		{"below the floor of 3.6", "3.7.5", []string{"3.6.10"}, false, "3.6.18"},
		{"two minors up", "3.7.5", []string{"3.5.37"}, false, "3.6.18"},
		{"two minors up, half way to the first", "3.7.5", []string{"3.5.37", "3.6.18"}, false, "3.6.18"},
		{"two minors up, below the floor", "3.7.5", []string{"3.5.20"}, false, "3.5.37"},
		{"the second minor of two", "3.7.5", []string{"3.6.18", "3.6.18"}, false, "3.7.5"},
		{"half way to the second minor", "3.7.5", []string{"3.6.18", "3.7.5"}, false, "3.7.5"},
		{"one minor down", "3.5.37", []string{"3.6.18"}, false, "3.5.37"},
		{"two minors down", "3.5.37", []string{"3.7.5", "3.7.5"}, false, "3.6.18"},
		{"two minors down, half way to the first", "3.5.37", []string{"3.7.5", "3.6.18"}, false, "3.6.18"},
		{"two minors down, the first is done", "3.5.37", []string{"3.6.18"}, false, "3.5.37"},
		{"back before the last has moved", "3.5.37", []string{"3.6.18", "3.5.37"}, false, "3.5.37"},
		{"nothing is known on the way: it is left to be refused", "3.9.1", []string{"3.7.5"}, false, "3.9.1"},
		{"nothing is known later on the way: not even the first step is taken", "3.9.1", []string{"3.6.18"}, false, "3.9.1"},
		{"nothing is known on the way down", "3.2.0", []string{"3.5.37"}, false, "3.2.0"},
		{"another major is left to be refused", "4.0.0", []string{"3.6.18"}, false, "4.0.0"},
		{"so is what is no version", "latest", []string{"3.6.18"}, false, "latest"},
		{"a member that says nonsense says nothing", "3.7.5", []string{"nonsense", "3.6.18"}, false, "3.7.5"},
		{"asleep: the minor that it fell asleep with", "3.7.5", []string{"3.6.18"}, true, "3.6.18"},
		{"asleep: the newest of several", "3.7.5", []string{"3.5.37", "3.6.14"}, true, "3.6.14"},
		{"asleep: no way back either", "3.5.37", []string{"3.6.18"}, true, "3.6.18"},
		{"asleep: patches are free", "3.6.18", []string{"3.6.5"}, true, "3.6.18"},
		{"asleep, and never ran", "3.6.18", nil, true, "3.6.18"},
	} {
		t.Run(c.why, func(t *testing.T) {
			answers := c.runs
			if c.asleep {
				answers = nil
			}
			if next := plan.NextVersion(c.wanted, plan.RunningVersions{All: c.runs, Answering: answers, Stopped: c.asleep}); next != c.next {
				t.Errorf("%s is next on the way from %v to %s, want %s", next, c.runs, c.wanted, c.next)
			}
			slices.Reverse(c.runs)
			if next := plan.NextVersion(c.wanted, plan.RunningVersions{All: c.runs, Answering: answers, Stopped: c.asleep}); next != c.next {
				t.Errorf("it depends on the order of the members: %s", next)
			}
		})
	}
}

// TestNextVersionWhileMembersJoin: members join before the others begin with the next minor. If some have moved already, that goes on.
func TestNextVersionWhileMembersJoin(t *testing.T) {
	for _, c := range []struct {
		why    string
		wanted string
		runs   []string
		next   string
	}{
		{"one minor down", "3.5.37", []string{"3.6.14", "3.6.18"}, "3.6.18"},
		{"two minors down", "3.5.37", []string{"3.7.5"}, "3.7.5"},
		{"one has gone back already", "3.5.37", []string{"3.6.18", "3.5.37"}, "3.5.37"},
		{"half way to the first of two minors down", "3.5.37", []string{"3.7.5", "3.6.18"}, "3.6.18"},
		{"one minor up", "3.7.5", []string{"3.6.18"}, "3.6.18"},
		{"two minors up", "3.7.5", []string{"3.5.37"}, "3.5.37"},
		{"half way up", "3.7.5", []string{"3.7.5", "3.6.14", "3.6.18"}, "3.6.18"},
		{"half way to the first of two minors up", "3.7.5", []string{"3.6.18", "3.5.37"}, "3.5.37"},
		{"a patch down", "3.6.5", []string{"3.6.18"}, "3.6.5"},
	} {
		if next := plan.NextVersion(c.wanted, plan.RunningVersions{All: c.runs, Answering: c.runs, Joining: true}); next != c.next {
			t.Errorf("%s: %s is next, want %s", c.why, next, c.next)
		}
	}
	if next := plan.NextVersion("3.7.5", plan.RunningVersions{All: []string{"3.7.5", "3.6.18"}, Unreachable: []string{"3.6.18"}, Answering: []string{"3.7.5"}, Joining: true}); next != "3.7.5" {
		t.Errorf("half way up, and nobody proves that the data has not moved: %s is next", next)
	}
	learner, voter := state.ListedMember{Learner: true}, state.ListedMember{}
	for _, c := range []struct {
		list     state.MemberList
		size     int
		inMemory bool
		want     bool
	}{
		{state.MemberList{}, 3, false, false},
		{state.MemberList{Known: true, Members: []state.ListedMember{voter}}, 1, false, false},
		{state.MemberList{Known: true, Members: []state.ListedMember{voter}}, 3, false, true},
		{state.MemberList{Known: true, Members: []state.ListedMember{voter, learner}}, 1, false, true},
		{state.MemberList{Known: true, Members: []state.ListedMember{voter, voter}}, 1, false, false},
		{state.MemberList{Known: true, Members: []state.ListedMember{voter, learner}}, 1, true, false},
		{state.MemberList{Known: true, Members: []state.ListedMember{voter, learner}}, 2, true, true},
	} {
		if got := c.list.Joining(c.size, c.inMemory); got != c.want {
			t.Errorf("of %d listed, with %d asked for: %v", len(c.list.Members), c.size, got)
		}
	}
}

// TestNextVersionWhileAMemberIsAway: nobody knows whether it is ready for another minor, so that the others do not begin with one. If
// some have moved already, that goes on.
func TestNextVersionWhileAMemberIsAway(t *testing.T) {
	for _, c := range []struct {
		why    string
		wanted string
		fleet  plan.RunningVersions
		next   string
	}{
		{"a minor up", "3.7.5", plan.RunningVersions{All: []string{"3.6.14", "3.6.18"}, Unreachable: []string{"3.6.14"}}, "3.6.18"},
		{"a minor down", "3.5.37", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.6.18"}}, "3.6.18"},
		{"two minors up", "3.7.5", plan.RunningVersions{All: []string{"3.5.37"}, Unreachable: []string{"3.5.37"}}, "3.5.37"},
		{"a patch", "3.6.18", plan.RunningVersions{All: []string{"3.6.14"}, Unreachable: []string{"3.6.14"}}, "3.6.18"},
		{"first to where it is safe", "3.6.18", plan.RunningVersions{All: []string{"3.5.20"}, Unreachable: []string{"3.5.20"}}, "3.5.37"},
		{"it has no StatefulSet", "3.7.5", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{""}}, "3.6.18"},
		{"it is moving", "3.7.5", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.7.5"}}, "3.7.5"},
		{"it is to move to what does not run", "3.7.5", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.7.99"}}, "3.7.5"},
		{"another one is moving", "3.7.5", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.7.5", "3.6.18"}}, "3.6.18"},
		{"it is on another way", "3.7.5", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.5.37"}}, "3.6.18"},
		{"half way up", "3.7.5", plan.RunningVersions{All: []string{"3.7.5", "3.6.18"}, Unreachable: []string{"3.6.18"}}, "3.7.5"},
		{"it goes back, as etcd was told", "3.5.37", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.5.37"}, Answering: []string{"3.6.18"}, DowngradeTarget: "3.5.0"}, "3.5.37"},
		{"it goes back, and etcd was not told", "3.5.37", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.5.37"}, Answering: []string{"3.6.18"}}, "3.6.18"},
		{"it goes back, and nobody can say whether etcd was told", "3.5.37", plan.RunningVersions{All: []string{"3.6.18"}, Unreachable: []string{"3.5.37"}}, "3.5.37"},
		{"some have moved, and nobody answers", "3.5.37", plan.RunningVersions{All: []string{"3.6.18", "3.5.37"}, Unreachable: []string{"", ""}}, "3.6.18"},
		{"some have moved, and one of them answers", "3.5.37", plan.RunningVersions{All: []string{"3.6.18", "3.5.37"}, Unreachable: []string{""}, Answering: []string{"3.6.18"}}, "3.6.18"},
		{"some have moved, and one that has not answers", "3.5.37", plan.RunningVersions{All: []string{"3.6.18", "3.5.37"}, Unreachable: []string{""}, Answering: []string{"3.5.37"}}, "3.5.37"},
		{"some have gone back, as etcd was told", "3.5.37", plan.RunningVersions{All: []string{"3.6.18", "3.5.37"}, Unreachable: []string{""}, Answering: []string{"3.6.18"}, DowngradeTarget: "3.5.0"}, "3.5.37"},
		{"some have moved, nobody answers, and it goes on", "3.7.5", plan.RunningVersions{All: []string{"3.7.5", "3.6.18"}, Unreachable: []string{"", ""}}, "3.7.5"},
		{"nothing is known on the way: it is left to be refused", "3.9.1", plan.RunningVersions{All: []string{"3.7.5"}, Unreachable: []string{"3.7.5"}}, "3.9.1"},
	} {
		if next := plan.NextVersion(c.wanted, c.fleet); next != c.next {
			t.Errorf("%s: %s is next, want %s", c.why, next, c.next)
		}
	}
}

// TestWaypointsLead: whatever members run, and whatever is wanted: members that follow the way stations one at a time are
// never more than one minor apart from each other, and arrive.
func TestWaypointsLead(t *testing.T) {
	versions := []string{"3.5.20", "3.5.26", "3.5.37", "3.6.5", "3.6.11", "3.6.18", "3.7.0", "3.7.5"}
	for _, from := range versions {
		for _, wanted := range versions {
			t.Run(fmt.Sprintf("from %s to %s", from, wanted), func(t *testing.T) {
				members := []string{from, from, from}
				steps := 0
				for ; slices.ContainsFunc(members, func(v string) bool { return v != wanted }); steps++ {
					next := plan.NextVersion(wanted, plan.RunningVersions{All: members, Answering: members})
					i := slices.IndexFunc(members, func(v string) bool { return v != next })
					if i < 0 || steps > 12 {
						t.Fatalf("the members stay at %v", members)
					}
					leavesSafely(t, members[i], next)
					members[i] = next
					if low, high := minors(members); high-low > 1 {
						t.Fatalf("members run %v", members)
					}
				}
			})
		}
	}
}

// leavesSafely checks one member's step: a minor at a time, and upwards only from a version that is safe to leave.
func leavesSafely(t *testing.T, from, to string) {
	t.Helper()
	floors := map[int64]string{5: "3.5.26", 6: "3.6.11"}
	low, high := minors([]string{from, to})
	if high-low > 1 {
		t.Fatalf("a member goes from %s to %s", from, to)
	}
	if a, b := semver.MustParse(from), semver.MustParse(to); b.Minor() > a.Minor() && a.LessThan(semver.MustParse(floors[low])) {
		t.Fatalf("a member goes from %s, which is not safe to leave, to %s", from, to)
	}
}

func minors(versions []string) (low, high int64) {
	low = 99
	for _, v := range versions {
		minor := int64(semver.MustParse(v).Minor())
		low, high = min(low, minor), max(high, minor)
	}
	return low, high
}
