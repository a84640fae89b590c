package state

import "time"

// Reading is what the metrics of a member say. Nothing is done to any member for it. It is for the report, and may keep the operator from giving members up.
type Reading struct {
	Member string
	// Unreached are the IDs of the members that it cannot open connections to; nil while that is not known.
	Unreached []string
	// Hears are the IDs of the members that it has heard of within the last seconds; nil while that is not known. Followers hear of nobody but
	// their leader.
	Hears []string
	// Log and Database are how long writes to its disk took within the last minutes; nil while that is not known.
	Log, Database Durations
	// ClockAheadMin and ClockAheadMax are by how much its clock is ahead of the operator's: etcd tells whole seconds.
	ClockAheadMin, ClockAheadMax time.Duration
}

// Durations count how long something took, as a histogram of Prometheus does.
type Durations []DurationCount

// DurationCount is how often something took a time at most.
type DurationCount struct {
	AtMost time.Duration
	Count  uint64
}

// Since is what has been counted since an earlier reading.
func (d Durations) Since(before Durations) Durations {
	if len(before) != len(d) {
		return d
	}
	since := make(Durations, len(d))
	var shorter uint64
	for i := range d {
		if d[i].Count < before[i].Count+shorter {
			// A bucket has shrunk, so the member has restarted. Its total may already exceed the earlier one.
			return d
		}
		shorter = d[i].Count - before[i].Count
		since[i] = DurationCount{d[i].AtMost, shorter}
	}
	return since
}

// Total returns the number of observations.
func (d Durations) Total() uint64 {
	if len(d) == 0 {
		return 0
	}
	return d[len(d)-1].Count
}

// LongerThan counts what took longer than a limit, or than the next time that is told apart.
func (d Durations) LongerThan(limit time.Duration) uint64 {
	for _, counted := range d {
		if counted.AtMost >= limit {
			return d.Total() - counted.Count
		}
	}
	return 0
}

// Agrees is whether all members that run answer, follow the same leader and have its data.
func (e Etcd) Agrees() bool {
	for _, s := range e.Statuses {
		if _, caughtUp := e.lag(s); !s.Answered || s.LeaderID == "" || s.LeaderID != e.Statuses[0].LeaderID || !caughtUp {
			return false
		}
	}
	return true
}

// ReadingOf is what the metrics of a member say, if it answers and is one of this cluster.
func (v *View) ReadingOf(m *MemberView) *Reading {
	if !v.AnswersForUs(m) {
		return nil
	}
	for i := range v.Etcd.Readings {
		if v.Etcd.Readings[i].Member == m.Name {
			return &v.Etcd.Readings[i]
		}
	}
	return nil
}

// AnswersForUs is whether a member answers, and is the one of this cluster that it is taken for.
func (v *View) AnswersForUs(m *MemberView) bool {
	return m.Status.Answered && !m.WrongMember && (v.ClusterID == "" || m.Status.ClusterID == v.ClusterID)
}
