package decision_test

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// etcd makes up what the members that run answer.
func (d dice) etcd(members []state.Member, c cast, calm bool) state.Etcd {
	var e state.Etcd
	leader := ""
	for _, m := range members {
		voter := slices.Contains(c.listed, m.Name) && !slices.Contains(c.learners, m.Name) && m.Name != c.unstarted
		if m.Pod.Running && voter && (leader == "" || d.oneIn(2)) {
			leader = m.Name
		}
	}
	if d.oneIn(8) {
		leader = ""
	}
	downgrade := choose(d, "", "", "", "3.5", "3.5.0", "3.6")
	stored := choose(d, "", "3.5.0", "3.6.0", "3.6.0")
	for _, m := range members {
		if !m.Pod.Running {
			continue
		}
		s := d.status(m.Name, leader, calm)
		if s.Answered {
			s.Learner = slices.Contains(c.learners, m.Name)
			s.DowngradeTarget, s.StorageVersion = downgrade, stored
			if d.oneIn(10) {
				s.StorageVersion = choose(d, "", "3.5.0", "3.6.0")
			}
			if d.oneIn(15) {
				gone := "id-" + choose(d, append([]string{"demo-77"}, c.listed...)...)
				s.ClusterAlarms, s.AlarmIDs = append(s.ClusterAlarms, "NOSPACE"), append(s.AlarmIDs, gone)
			}
		}
		e.Statuses = append(e.Statuses, s)
		e.List.Known = e.List.Known || s.Answered && leader != "" && s.LeaderID != "" && !d.oneIn(10)
	}
	if !e.List.Known {
		return e
	}
	e.List.ClusterID = "c1"
	for _, name := range c.listed {
		e.List.Members = append(e.List.Members, state.ListedMember{
			ID: "id-" + name, Name: name, PeerURL: "http://" + name, Started: name != c.unstarted, Learner: slices.Contains(c.learners, name),
		})
	}
	if d.oneIn(30) {
		// Somebody changed its peer URL.
		l := &e.List.Members[d.IntN(len(e.List.Members))]
		l.Name, l.PeerURL = "", "http://somewhere-else"
	}
	if c.foreign {
		e.List.Members = append(e.List.Members, state.ListedMember{ID: "id-stranger", PeerURL: "http://stranger", Started: true, Learner: d.oneIn(3)})
	}
	for _, l := range e.List.Members {
		if d.oneIn(3) {
			e.Connected.IDs = append(e.Connected.IDs, l.ID)
		}
	}
	if d.oneIn(30) {
		e.Connected = state.Connected{Error: "it does not say"}
	}
	return e
}

// compared makes up what members that answer hold.
func (d dice) compared(e state.Etcd) state.Comparison {
	c := state.Comparison{At: time.Unix(2_000_000_000, 0), Revision: 7}
	for _, s := range e.Statuses {
		if s.Answered && !d.oneIn(10) {
			c.Hashes = append(c.Hashes, state.DataHash{Member: s.Member, Hash: choose[uint32](d, 1, 1, 1, 1, 2, 3)})
		}
	}
	return c
}

func (d dice) status(name, leader string, calm bool) state.MemberStatus {
	if !calm && d.oneIn(12) {
		return state.MemberStatus{Member: name, Error: "connection refused"}
	}
	s := state.MemberStatus{
		Member: name, Answered: true, ID: "id-" + name, ClusterID: "c1",
		Version: choose(d, "3.6.18", "3.6.18", "3.6.18", "3.5.30"), DBSize: choose[int64](d, 1<<20, 1<<30), Revision: 100, RaftApplied: 50_000 + uint64(d.IntN(500)),
	}
	if calm {
		s.Version = "3.6.18"
	}
	if leader != "" && (calm || !d.oneIn(20)) {
		s.LeaderID = "id-" + leader
	}
	if calm && !d.oneIn(8) {
		return s
	}
	if d.oneIn(15) {
		s.RaftApplied -= 20_000
	}
	if d.oneIn(15) {
		s.Alarms = []string{choose(d, "NOSPACE", "CORRUPT")}
		s.ClusterAlarms, s.AlarmIDs = s.Alarms, []string{s.ID}
	}
	if d.oneIn(30) {
		s.Errors = []string{"it complains"}
	}
	if d.oneIn(40) {
		s.ClusterID, s.ID = "c9", "id-of-another"
	}
	return s
}

// readMetrics makes up what the members' metrics say.
func (d dice) readMetrics(o *state.Observation) {
	o.Cluster.Spec.Limits = state.Limits{DiskLatency: time.Second, ClockDifference: choose(d, 0, 5*time.Second)}
	for _, s := range o.Etcd.Statuses {
		if !s.Answered || d.oneIn(8) {
			continue
		}
		r := state.Reading{Member: s.Member, ClockAheadMax: time.Second, Log: state.Durations{{AtMost: time.Second, Count: choose[uint64](d, 99, 100)}, {AtMost: time.Hour, Count: 100}}}
		if d.oneIn(10) {
			r.ClockAheadMin, r.ClockAheadMax = time.Minute, time.Minute+time.Second
		}
		for _, other := range o.Members {
			if d.oneIn(6) {
				r.Unreached = append(r.Unreached, "id-"+other.Name)
			} else if d.oneIn(2) {
				r.Hears = append(r.Hears, "id-"+other.Name)
			}
		}
		o.Etcd.Readings = append(o.Etcd.Readings, r)
	}
}
