package state

import (
	"slices"
	"testing"
)

func TestLearnerStatus(t *testing.T) {
	list := MemberList{Known: true, Members: []ListedMember{{ID: "a"}, {ID: "b"}, {ID: "c", Learner: true}}}
	voter := MemberStatus{
		Answered: true, ClusterID: "c1", ID: "a", LeaderID: "a", RaftApplied: 5000,
		ClusterAlarms: []string{AlarmNoSpace, AlarmCorrupt}, AlarmIDs: []string{"a", "c"},
	}
	for name, test := range map[string]struct {
		metrics    LearnerMetrics
		promotable bool
	}{
		"it has caught up":          {LearnerMetrics{ID: "c", HasLeader: true, RaftApplied: 4990}, true},
		"it is lagging":             {LearnerMetrics{ID: "c", HasLeader: true, RaftApplied: 100}, false},
		"it has no leader":          {LearnerMetrics{ID: "c", RaftApplied: 5000}, false},
		"it is a voter":             {LearnerMetrics{ID: "b", HasLeader: true, RaftApplied: 5000}, false},
		"it is of another cluster":  {LearnerMetrics{ID: "x", HasLeader: true, RaftApplied: 5000}, false},
		"its metrics are not known": {LearnerMetrics{}, false},
	} {
		got := list.LearnerStatus(MemberStatus{Member: "demo-2", TokenRejected: true}, voter, test.metrics)
		promotable := Etcd{Statuses: []MemberStatus{voter, got}}.Promotable(list.Members[2])
		if promotable != test.promotable || got.Answered != (test.metrics.ID == "c") || got.Answered && !slices.Equal(got.Alarms, []string{AlarmCorrupt}) {
			t.Errorf("%s: promotable is %t with %+v", name, promotable, got)
		}
	}
}
