package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestBest(t *testing.T) {
	state := func(name string, term, index uint64) Survivor {
		return Survivor{name, task.Survivor{ClusterID: "c", LastTerm: term, LastIndex: index}}
	}
	a, b, c := state("a", 4, 90), state("b", 5, 80), state("c", 5, 80)
	other, broken, cut, torn := state("d", 9, 9), state("e", 9, 9), state("f", 5, 90), state("g", 5, 80)
	other.ClusterID, broken.DatabaseDamage, cut.LogDamage, torn.LogDamage = "x", "db is gone", "a bit is wrong", "a bit is wrong"
	for _, row := range []struct {
		survivors []Survivor
		best      string
		reason    string
	}{
		{[]Survivor{a, b}, "b", "b has the most recent WAL, which ends at entry 80 of term 5; the WAL of a ends at entry 90 of term 4"},
		{[]Survivor{c, a, b}, "c", "c has the most recent WAL, which ends at entry 80 of term 5; the WAL of b ends at the same entry; the WAL of a ends at entry 90 of term 4"},
		{[]Survivor{a, other}, "a", "a has the most recent WAL, which ends at entry 90 of term 4; d cannot be used: it has the data of cluster x instead of c"},
		{[]Survivor{broken, a}, "a", "a has the most recent WAL, which ends at entry 90 of term 4; e cannot be used: db is gone"},
		{[]Survivor{b, cut}, "f", "f has the most recent WAL, which ends at entry 90 of term 5; the WAL of b ends at entry 80 of term 5; the WAL of f is usable only up to the corruption: a bit is wrong"},
		{[]Survivor{torn, b}, "b", "b has the most recent WAL, which ends at entry 80 of term 5; the WAL of g ends at the same entry; the WAL of g is usable only up to the corruption: a bit is wrong"},
		{[]Survivor{broken}, "", "no survivor can be used; e cannot be used: db is gone"},
		{[]Survivor{{"h", task.Survivor{ClusterID: "0", LogDamage: "there is no WAL"}}}, "", "no survivor can be used; h cannot be used: there is no WAL, but its database file is readable"},
		{nil, "", "no survivor can be used"},
	} {
		if best, reason := Best(row.survivors, "c"); best.Member != row.best || reason != row.reason {
			t.Errorf("of %+v, chosen is %q: %s", row.survivors, best.Member, reason)
		}
	}
}

// lost is a world in which two of three members have lost their nodes, and a person asks for the third one's data.
func lost(t *testing.T, change func(*Observation)) *world {
	t.Helper()
	w := newWorld(t, func(o *Observation) {
		o.Survivor, o.Places = &SurvivorWanted{}, map[string]Place{"demo-1": {Lost: "its node is gone"}, "demo-2": {Lost: "its node is gone"}}
		o.Cluster.NewName = "demo-3"
		if change != nil {
			change(o)
		}
	})
	w.noQuorum = true
	return w
}

// A survivor can be given up again at each step: all members, those included that were left behind, have what they had. That is so although the operator is
// stopped between the claims of a member.
func TestASurvivorIsRolledBack(t *testing.T) {
	for n := range 80 {
		w := lost(t, func(o *Observation) { o.Completion = Manual })
		w.stumbles = n >= 40
		for range n % 40 {
			w.step()
		}
		phase := w.Recorded.Phase
		w.Completion = RollBackNow
		w.settle()
		if !w.Recorded.Phase.Finished() || w.HasFinalizer || w.Cluster.StoppedFor != "" {
			t.Errorf("after %d steps, in %s: %+v", n, phase, w.Recorded)
		}
		for member, claim := range w.Claims {
			if claim != (Claim{ClusterID: before}) || w.volumes[member] != before {
				t.Errorf("after %d steps, in %s: the claim of %s is %+v, its volume has the data of %q", n, phase, member, claim, w.volumes[member])
			}
		}
	}
}

// Only what cannot be missing is said not to be lost.
func TestWhatIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		members, read, voters int
		none                  bool
	}{
		"one of one":                      {1, 1, 1, true},
		"one of two: each write has both": {2, 1, 2, true},
		"one of three":                    {3, 1, 3, false},
		"two of four":                     {4, 2, 4, true},
		"two of five":                     {5, 2, 5, false},
		"etcd 3.5 takes two for learners": {3, 1, 1, false},
		"a database without members":      {3, 1, 0, false},
	} {
		found := make([]Survivor, c.read)
		for i := range found {
			found[i].Voters = c.voters
		}
		o := Observation{Recorded: Report{Members: make([]string, c.members)}, Cluster: Cluster{LostSince: time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)}, LeaveBehind: []string{"demo-1"}}
		loss := o.loss(found[0], found)
		if none := strings.HasPrefix(loss, "no acknowledged write is lost"); none != c.none ||
			!none && !strings.Contains(loss, "the cluster has been unavailable since 2026-03-01T03:15:00Z; members in spec.leaveBehind may have served clients for longer") {
			t.Errorf("%s: %s", name, loss)
		}
	}
}
