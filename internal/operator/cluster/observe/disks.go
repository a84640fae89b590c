package observe

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const (
	// A disk is slow if its mean latency is slowFactor times that of the others, and at least slowFsync for the WAL or slowCommit for the database.
	slowFactor            = 5
	slowFsync, slowCommit = 50 * time.Millisecond, 250 * time.Millisecond
	// That has to last for slowAfter, over slowReadings readings and slowWrites writes, so that a spike does not count.
	slowAfter                = 15 * time.Second
	slowReadings, slowWrites = 3, 5
	// stalledAfter is how long a member may apply nothing although it has a leader and is lagging.
	stalledAfter = 10 * time.Second
	// A slow disk counts as recovering after it has been fast for recoveringAfter.
	recoveringAfter = 30 * time.Second
)

// diskTracker follows the disk of one member over its readings.
type diskTracker struct {
	state.Disk
	last   etcd.DiskMetrics
	readAt time.Time
	// streak are the consecutive slow readings, and lastSlow is the end of the last one.
	streak   slowStreak
	lastSlow time.Time
	// stuckSince is the last reading at which the member had made progress, while it makes none.
	stuckSince time.Time
	// readyProcess is the start time of the member's last process that was seen ready.
	readyProcess time.Time
}

type slowStreak struct {
	since            time.Time
	readings, writes uint64
}

func (t *diskTracker) restartedWhileSlow(now etcd.DiskMetrics) bool {
	return t != nil && t.State == state.DiskSlow && now.ResetSince(t.last)
}

// diskTrackers are those of a cluster, by member.
type diskTrackers map[string]*diskTracker

// add judges the disks by the metrics since the previous reading. excluded are the members that an earlier operator has found to be slow.
func (all diskTrackers) add(read map[string]etcd.Metrics, now time.Time, excluded []string) {
	windows := map[string]etcd.DiskMetrics{}
	for name, metrics := range read {
		t := all[name]
		switch {
		case metrics.Disk.Learner:
			delete(all, name)
		case t.restartedWhileSlow(metrics.Disk), t != nil && t.readAt.IsZero(): // A restart does not make a disk faster.
			t.last, t.readAt, t.lastSlow, t.stuckSince = metrics.Disk, now, now, time.Time{}
		case t == nil || metrics.Disk.ResetSince(t.last) || now.Before(t.readAt): // It is new, or has restarted.
			all[name] = newDiskTracker(name, slices.Contains(excluded, name), now)
			all[name].last, all[name].readAt = metrics.Disk, now
		default:
			windows[name] = metrics.Disk.Since(t.last)
		}
	}
	for name, window := range windows {
		t, others := all[name], maps.Clone(windows)
		delete(others, name)
		ahead := 0
		for other := range others {
			if all[other].last.Applied > t.last.Applied {
				ahead++
			}
		}
		waits := 2*ahead > len(others) || len(all) == 1 && t.last.Pending > 0 && window.Pending > 0
		t.noteProgress(window, waits, caughtUp(read, name))
		t.judge(window, usual(others, func(m etcd.DiskMetrics) etcd.Writes { return m.Fsyncs }), usual(others, func(m etcd.DiskMetrics) etcd.Writes { return m.Commits }), now)
	}
	for name, t := range all {
		if _, judged := windows[name]; judged {
			t.last, t.readAt = read[name].Disk, now
		} else if _, answered := read[name]; !answered && (t.State == state.DiskSuspect || now.Sub(t.readAt) > state.DiskRecovery) {
			delete(all, name)
		}
	}
	all.rememberSlow(excluded, read, now)
}

// rememberSlow tracks the excluded members without a reading. A reading that has failed is no sign of a recovery.
func (all diskTrackers) rememberSlow(excluded []string, read map[string]etcd.Metrics, now time.Time) {
	for _, name := range excluded {
		if _, answered := read[name]; !answered && all[name] == nil {
			all[name] = newDiskTracker(name, true, now)
		}
	}
}

// newDiskTracker returns a tracker that has no reading yet.
func newDiskTracker(member string, wasSlow bool, now time.Time) *diskTracker {
	t := &diskTracker{Disk: state.Disk{Member: member}}
	if wasSlow {
		t.State, t.Since, t.lastSlow = state.DiskRecovering, now, now
	}
	return t
}

// recordReady remembers which processes have finished starting. A restarted member can stall before its first reading.
func (all diskTrackers) recordReady(members []state.Member) {
	for _, m := range members {
		if t := all[m.Name]; t != nil && m.Pod.Ready {
			t.readyProcess = m.Pod.RunningSince
		}
	}
}

// findHung marks a slow disk as stalled if its member has stopped responding to both the operator and its kubelet. A stall
// can block etcd while it holds a lock that its metrics need, so there may be no reading that shows it.
func (all diskTrackers) findHung(o state.Observation) {
	for _, m := range o.Members {
		t := all[m.Name]
		if t == nil || t.State != state.DiskSlow || o.Now.Sub(t.readAt) < stalledAfter || !o.Etcd.List.Known || isDefragmenting(&o, m) {
			continue
		}
		started := m.Pod.RunningSince.Before(t.readAt) || m.Pod.RunningSince.Equal(t.readyProcess)
		if started && m.Pod.Running && !m.Pod.Deleting && !m.Pod.Ready && !m.Node.Gone && !responds(o.Etcd, m.Name) {
			t.State, t.Latency, t.Progresses, t.lastSlow = state.DiskStalled, stalledAfter, false, o.Now
		}
	}
}

// caughtUp reports whether other members were read, and none of them has applied more than this one.
func caughtUp(read map[string]etcd.Metrics, member string) bool {
	for _, other := range read {
		if other.Disk.Applied > read[member].Disk.Applied {
			return false
		}
	}
	return len(read) > 1
}

// usual is the median latency of the members that have written; of two, it is the higher one.
func usual(members map[string]etcd.DiskMetrics, of func(etcd.DiskMetrics) etcd.Writes) time.Duration {
	var means []time.Duration
	for _, m := range members {
		if writes := of(m); writes.Count > 0 {
			means = append(means, writes.Mean())
		}
	}
	if slices.Sort(means); len(means) == 0 {
		return 0
	}
	return max(means[len(means)/2], time.Microsecond)
}

// noteProgress records whether the member is stuck. waits reports that it had entries to apply at the previous reading, and
// inSync that it has none now.
func (t *diskTracker) noteProgress(window etcd.DiskMetrics, waits, inSync bool) {
	t.Progresses = window.Applied > 0
	if t.Progresses || inSync || !window.HasLeader || window.Busy || !waits && t.stuckSince.IsZero() {
		t.stuckSince = time.Time{}
	} else {
		t.stuckSince = cmp.Or(t.stuckSince, t.readAt)
	}
}

// compare returns the member's latency and the usual one, for the WAL or else for the database, and reports whether the member is slow.
func compare(window etcd.DiskMetrics, usualFsync, usualCommit time.Duration) (latency, others time.Duration, slow bool) {
	latency, others = window.Fsyncs.Mean(), usualFsync
	limit := slowFsync
	if commit := window.Commits.Mean(); usualCommit > 0 && commit >= max(slowCommit, slowFactor*usualCommit) && latency < max(limit, slowFactor*others) {
		latency, others, limit = commit, usualCommit, slowCommit
	}
	return latency, others, others > 0 && latency >= max(limit, slowFactor*others) && !window.Busy
}

// judge updates the state from one reading.
func (t *diskTracker) judge(window etcd.DiskMetrics, usualFsync, usualCommit time.Duration, now time.Time) {
	latency, others, slow := compare(window, usualFsync, usualCommit)
	if slow {
		t.streak = slowStreak{cmp.Or(t.streak.since, t.readAt), t.streak.readings + 1, t.streak.writes + max(window.Fsyncs.Count, window.Commits.Count)}
	} else if window.Fsyncs.Count > 0 || now.Sub(t.streak.since) > state.DiskRecovery {
		t.streak = slowStreak{}
	}
	confirmed := t.streak.readings >= slowReadings && t.streak.writes >= slowWrites && now.Sub(t.streak.since) >= slowAfter
	switch {
	case !t.stuckSince.IsZero() && now.Sub(t.stuckSince) >= stalledAfter:
		t.State, t.Latency, t.Usual, t.lastSlow = state.DiskStalled, stalledAfter, cmp.Or(rounded(usualFsync), t.Usual), now
	case slow && (confirmed || t.State == state.DiskSlow):
		t.markSlow(latency, others, now)
	case t.State == state.DiskStalled, t.State == state.DiskSlow && now.Sub(t.lastSlow) >= recoveringAfter:
		t.State = state.DiskRecovering
	case t.State == state.DiskSlow, t.State == state.DiskRecovering && now.Sub(t.lastSlow) < state.DiskRecovery:
	case t.streak.readings > 0 && now.Sub(t.streak.since) < 2*slowAfter, slow, !t.stuckSince.IsZero():
		t.State = state.DiskSuspect
	default:
		t.Disk = state.Disk{Member: t.Member, Progresses: t.Progresses}
	}
}

// markSlow keeps the reported latencies until they change much, so that the status is not written at each reading.
func (t *diskTracker) markSlow(latency, others time.Duration, now time.Time) {
	if t.State != state.DiskSlow || latency > 2*t.Latency || 2*latency < t.Latency {
		t.Latency, t.Usual = rounded(latency), rounded(others)
	}
	if t.State != state.DiskSlow {
		t.State, t.Since = state.DiskSlow, now
	}
	t.lastSlow = now
}

func rounded(latency time.Duration) time.Duration {
	if latency < time.Millisecond {
		return latency.Round(time.Microsecond)
	}
	return latency.Round(time.Millisecond)
}

func (all diskTrackers) disks() (disks []state.Disk) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		disks = append(disks, all[name].Disk)
	}
	return disks
}
