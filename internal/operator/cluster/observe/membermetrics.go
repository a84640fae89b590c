package observe

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// heardLately is how old earlier metrics may be to tell of whom a member hears: of one that has just ended it did within the last minutes.
const heardLately = 15 * time.Second

// metricsState is what the operator remembers of the metrics of one cluster.
type metricsState struct {
	readAt   time.Time
	readings []state.Reading
	// suspicious is whether a member may not reach another one.
	suspicious bool
	members    map[string]*memberMetrics
	disks      diskTrackers
	repeated   repetitions
	watchers   slowWatchers
	// applied is the sum of the members' applied indexes at the last reading.
	applied uint64
	// retryAt is when to read the metrics of an unresponsive member again, after that has failed.
	retryAt time.Time
}

// memberMetrics are earlier metrics of one member.
type memberMetrics struct {
	// recent are the last ones: the first is old enough to tell whom the member does not reach, or older than all others.
	recent []metricsAt
	// counting are those since which writes to the disk are counted, and counted those that were counted before that.
	counting metricsAt
	counted  state.Reading
}

type metricsAt struct {
	etcd.Metrics
	at time.Time
}

// readMetrics adds what the members' metrics say. The first look at a cluster reads them, too.
func (r *Reader) readMetrics(ctx context.Context, known *metricsState, observed *Observed) {
	known.disks.recordReady(observed.Members)
	known.repeated.recordStarts(observed.Members)
	if known.isDue(observed.Observation) && len(observed.Endpoints) > 0 {
		r.readAll(ctx, known, observed)
	}
	observed.Etcd.Readings, observed.Etcd.Doubtful, observed.Etcd.Disks = known.readings, known.suspicious, known.disks.disks()
	if observed.Etcd.Agrees() {
		known.repeated.snapshots = nil
	}
	observed.Etcd.Rehashing, observed.Etcd.Snapshots = known.repeated.rehashing, known.repeated.snapshots
	observed.Etcd.SlowWatchers = known.watchers.members(observed.Observation)
}

func (s *metricsState) isDue(o state.Observation) bool {
	every := requeue.Metrics.Max
	disks := s.disks.disks()
	switch {
	case s.suspicious || !o.Etcd.Agrees() || state.Etcd{Disks: disks}.HasSuspectDisk():
		every = requeue.Metrics.Min
	case sumApplied(o.Etcd) != s.applied || s.repeated.mayRehash || slices.ContainsFunc(disks, func(d state.Disk) bool { return d.State != state.DiskNormal }):
		every = requeue.Metrics.For(o.FleetSize)
	}
	age := o.Now.Sub(s.readAt)
	return age < 0 || age >= every
}

func sumApplied(e state.Etcd) (sum uint64) {
	for _, s := range e.Statuses {
		sum += s.RaftApplied
	}
	return sum
}

// DisksUnchanged reads the metrics of an idle cluster if that is due. It reports whether they need no full observation.
func (r *Reader) DisksUnchanged(ctx context.Context, cluster *v1alpha1.EtcdCluster, endpoints []etcd.Endpoint, statuses []state.MemberStatus) bool {
	known := &r.memory(cluster).metrics
	observed := &Observed{Endpoints: endpoints, Hashing: &r.memory(cluster).hashing}
	observed.Now, observed.FleetSize, observed.Etcd.Statuses = r.Now().Truncate(time.Second), r.memories.Len(), statuses
	before := known.disks.disks()
	r.readMetrics(ctx, known, observed)
	return !known.suspicious && observed.Etcd.Rehashing == "" &&
		slices.EqualFunc(before, observed.Etcd.Disks, func(a, b state.Disk) bool { return a.State == b.State && a.Latency == b.Latency })
}

// readAll reads the metrics of all members at once. Those that cannot be read are left out: nothing is known of them.
func (r *Reader) readAll(ctx context.Context, known *metricsState, observed *Observed) {
	read, mutex := map[string]etcd.Metrics{}, sync.Mutex{}
	var reading together.Group
	var excluded []string
	retries := !observed.Now.Before(known.retryAt) || known.retryAt.Sub(observed.Now) > requeue.Metrics.Max
	for _, endpoint := range observed.Endpoints {
		var member state.Member
		if i := slices.IndexFunc(observed.Members, func(m state.Member) bool { return m.Name == endpoint.Member }); i >= 0 {
			member = observed.Members[i]
		}
		if recorded, _ := observed.Cluster.Recorded.Member(member.Name); member.Pod.Excluded || recorded.SlowPodUID != "" {
			excluded = append(excluded, member.Name)
		}
		// A member that is blocked by its disk or its watchers cannot report its status, but still serves its metrics.
		answers := responds(observed.Etcd, endpoint.Member)
		if !answers && (!retries || member.Node.Gone || !mayListen(observed.Etcd, endpoint.Member) || known.disks[endpoint.Member] == nil) {
			continue
		}
		reading.Go(func() {
			metrics, err := r.Etcd.Metrics(ctx, endpoint)
			mutex.Lock()
			defer mutex.Unlock()
			if metrics.Disk.Busy = metrics.Disk.Busy || observed.Hashing.running() || isDefragmenting(&observed.Observation, member); err == nil {
				read[endpoint.Member] = metrics
			} else if !answers {
				known.retryAt = observed.Now.Add(time.Minute) // Each attempt may wait for its timeout.
			}
		})
	}
	reading.Wait()
	if known.readAt, known.applied = observed.Now, sumApplied(observed.Etcd); known.disks == nil {
		known.disks, known.watchers = diskTrackers{}, slowWatchers{}
	}
	known.watchers.add(read, observed.Now)
	unresponsive := func(member string, _ etcd.Metrics) bool { return !responds(observed.Etcd, member) }
	if !observed.Etcd.List.Known { // Without a quorum, the lack of progress is no evidence about a disk.
		maps.DeleteFunc(read, unresponsive)
	}
	known.disks.add(read, observed.Now, excluded)
	known.disks.findHung(observed.Observation)
	maps.DeleteFunc(read, unresponsive)
	known.add(read)
	known.repeated.add(read, observed.Etcd.IsLarge())
}

// mayListen reports whether an unresponsive member may accept connections. That is only tested without a member list.
func mayListen(e state.Etcd, member string) bool {
	return e.List.Known || slices.ContainsFunc(e.Statuses, func(s state.MemberStatus) bool { return s.Member == member && s.Listens })
}

// slowPods reports whether a pod is out of the client Service, and counts the ready pods whose disks are stalled.
func slowPods(o state.Observation) (excludes bool, stalled int) {
	for _, m := range o.Members {
		excludes = excludes || (m.Pod.Excluded || m.Pod.Draining) && !m.Pod.Deleting
		if m.Pod.Ready && !m.Pod.Deleting && slices.ContainsFunc(o.Etcd.Disks, func(d state.Disk) bool { return d.Member == m.Name && d.State == state.DiskStalled }) {
			stalled++
		}
	}
	return excludes, stalled
}

// add works out what follows from the newest metrics.
func (s *metricsState) add(read map[string]etcd.Metrics) {
	s.readings, s.suspicious = nil, false
	if s.members == nil {
		s.members = map[string]*memberMetrics{}
	}
	for _, name := range slices.Sorted(maps.Keys(read)) {
		m := s.members[name]
		if m == nil {
			m = &memberMetrics{}
			s.members[name] = m
		}
		now := metricsAt{read[name], s.readAt}
		r := state.Reading{Member: name, ClockAheadMin: now.ClockAheadMin, ClockAheadMax: now.ClockAheadMax}
		if before := len(m.recent) - 1; before >= 0 && now.at.Before(m.recent[before].at) {
			m.recent = nil // The clock was set back.
		} else if before >= 0 && now.at.Sub(m.recent[before].at) <= heardLately {
			r.Hears = grown(m.recent[before].Heard, now.Heard, 0)
		}
		// The other metrics are dropped to save memory.
		m.recent = append(m.recent, metricsAt{etcd.Metrics{Heard: now.Heard, Probed: now.Probed, ProbeSeconds: now.ProbeSeconds}, now.at})
		for len(m.recent) > 1 && now.at.Sub(m.recent[1].at) >= probesTell {
			m.recent = m.recent[1:]
		}
		unreached, certain := m.unreached()
		s.suspicious = s.suspicious || len(unreached) > 0
		if certain {
			r.Unreached = slices.DeleteFunc(unreached, m.lostFirstProbe)
		}
		r.Log, r.Database = m.countWrites(now)
		s.readings = append(s.readings, r)
	}
	maps.DeleteFunc(s.members, func(_ string, m *memberMetrics) bool {
		return s.readAt.Sub(m.recent[len(m.recent)-1].at) > 2*requeue.Metrics.Max
	})
}

// probesTell is how long a member has to be watched to tell whom it cannot reach. Of those it reaches it counts a probe every 30 seconds, in each of
// two ways; of others it counts one every five seconds.
const (
	probesTell = 20 * time.Second
	probeEvery = 30 * time.Second
	probeRetry = 5 * time.Second
)

// unreached are the IDs of the members that a member does not reach. It is not certain of those that it did not reach for a part of a long
// time: they may have been restarted.
func (m *memberMetrics) unreached() (ids []string, certain bool) {
	first, last := m.recent[0], m.recent[len(m.recent)-1]
	watched := last.at.Sub(first.at)
	if watched < probesTell {
		return nil, false
	}
	ids = grown(first.Probed, last.Probed, 2*uint64(watched/probeEvery+1))
	return ids, len(ids) == 0 || watched < 2*probeEvery
}

// lostFirstProbe reports whether one prober of a peer has never succeeded while the other one works. That is no partition: the snapshot prober
// has no timeout, and waits for a lost probe until TCP gives up after about 15 minutes. It takes frequent readings to see this.
func (m *memberMetrics) lostFirstProbe(id string) bool {
	neverSucceeded := false
	for i, now := range m.recent[1:] {
		before := m.recent[i]
		neverSucceeded = neverSucceeded || now.Probed[id] > before.Probed[id] && now.ProbeSeconds[id] == before.ProbeSeconds[id]
	}
	first, last := m.recent[0], m.recent[len(m.recent)-1]
	watched, failures := last.at.Sub(first.at), last.Probed[id]-first.Probed[id]
	if last.ProbeSeconds[id] > first.ProbeSeconds[id] {
		failures-- // The working prober has reported too.
	}
	failingProbers := float64(failures) * probeRetry.Seconds() / watched.Seconds()
	return neverSucceeded && failingProbers < 1.5
}

// grown are the names of the counts that have grown by more than some number, in their order. One that is lower began anew.
func grown(before, now map[string]uint64, by uint64) []string {
	names := []string{}
	for _, name := range slices.Sorted(maps.Keys(now)) {
		if now[name] > before[name]+by {
			names = append(names, name)
		}
	}
	return names
}

// countWrites are the writes to the log and to the database within the last minutes; nil while that is not known.
func (m *memberMetrics) countWrites(now metricsAt) (log, database state.Durations) {
	now.Metrics = etcd.Metrics{Log: now.Log, Database: now.Database}
	switch age := now.at.Sub(m.counting.at); {
	case m.counting.at.IsZero():
		m.counting = now
	case age < 0 || age >= requeue.Metrics.Max:
		m.counted.Log, m.counted.Database = now.Log.Since(m.counting.Log), now.Database.Since(m.counting.Database)
		m.counting = now
	}
	return m.counted.Log, m.counted.Database
}

func limits(spec v1alpha1.HealingLimits) state.Limits {
	return state.Limits{
		DiskLatency:     time.Duration(spec.DiskLatencyMilliseconds) * time.Millisecond,
		ClockDifference: time.Duration(spec.ClockDifferenceSeconds) * time.Second,
	}
}
