package observe

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// For how long the outcome of a comparison counts while the same members can be asked. While the alarm CORRUPT is raised they serve nobody anyway.
const (
	comparisonCounts = 10 * time.Minute
	failureCounts    = time.Minute
	alarmCounts      = 15 * time.Second
	// failureRest limits the pause after a failure. An idle cluster is reconciled up to two minutes later.
	failureRest = 8 * time.Minute
)

// restsFor is for how much longer than it took members are left in peace after a comparison: large ones would serve nobody for much of the time. While the
// alarm CORRUPT is raised it is checkedFor: before it is cleared, or a member removed, they are compared once more, which takes as long.
const (
	restsFor   = 100
	checkedFor = 3
)

// comparison is what came of one.
type comparison struct {
	// cluster is etcd's ID: a restore gives the same members other data.
	cluster string
	members []string
	cause   state.Cause
	result  state.Comparison
	// at is when it ended.
	at   time.Time
	took time.Duration
	pods ComparedPods
}

// compared asks the voters for the hashes of their data, if that is due and what they said last does not count any more. No round waits long for them: a
// later one finds what they have said.
func (r *Reader) compared(ctx context.Context, observed Observed) state.Comparison {
	hashing := &r.memory(observed.Desired.EtcdCluster).hashing
	hashing.interrupt(observed.Observation)
	due := plan.ComparesData(observed.Observation)
	if len(due.Members) == 0 {
		return state.Comparison{}
	}
	now := r.Now()
	last := hashing.forPlan.Load()
	answers := last != nil && last.answers(due, observed.Etcd.List.ClusterID, now) && !last.failedByEviction(observed)
	if answers && last.counts(due, now) {
		return last.result
	}
	var made state.Comparison
	pods := PodsOf(observed.Observation, due.Members)
	ended := hashing.Begin(ctx, pods, func(ctx context.Context) { made = r.compareVoters(ctx, hashing, observed, due) })
	switch {
	case ended:
		return made
	case answers && due.Cause != state.Regular && len(state.SameData(last.result.Hashes)) > 1:
		// Before the operator acts on this difference, it compares the members again. An earlier match would prove nothing about the present data.
		return last.result
	}
	return state.Comparison{Revision: due.Revision, Pending: true, Error: ErrHashing.Error()}
}

// compareVoters asks the voters for the hashes of their data, and remembers what they say.
func (r *Reader) compareVoters(ctx context.Context, hashing *Hashing, observed Observed, due plan.DueComparison) state.Comparison {
	var endpoints []etcd.Endpoint
	for _, name := range due.Members {
		if i := slices.IndexFunc(observed.Endpoints, func(e etcd.Endpoint) bool { return e.Member == name }); i >= 0 {
			endpoints = append(endpoints, observed.Endpoints[i])
		}
	}
	if due.Cause == state.Regular {
		if !r.comparing.TryLock() {
			return state.Comparison{}
		}
		defer r.comparing.Unlock()
		if due.RestartedAt.IsZero() && r.comparedByEtcd(ctx, observed, endpoints) {
			return state.Comparison{At: observed.Now, Revision: due.Revision, ByEtcd: true}
		}
		if backup, err := catalog.RunningBackup(ctx, r.Reader, observed.Desired); backup != "" || err != nil {
			return state.Comparison{} // It reads a member's data, or may do so.
		}
	}
	began := time.Now()
	made := r.compare(ctx, observed, due, endpoints)
	made.At = observed.Now
	if cause := context.Cause(ctx); errors.Is(cause, errInterrupted) && made.Error != "" {
		made.Error = cause.Error()
	} else if cause != nil {
		return made // The cluster is gone.
	}
	hashing.forPlan.Store(&comparison{
		cluster: observed.Etcd.List.ClusterID, members: due.Members, cause: due.Cause, result: made,
		at: r.Now(), took: time.Since(began), pods: PodsOf(observed.Observation, due.Members),
	})
	return made
}

// comparedByEtcd is whether the cluster has compacted what it had at the last comparison, and etcd itself compares its members then.
func (r *Reader) comparedByEtcd(ctx context.Context, observed Observed, endpoints []etcd.Endpoint) bool {
	if !observed.Desired.Settings().ComparesCompactions() || len(endpoints) == 0 {
		return false
	}
	compacted, err := r.Etcd.Compacted(ctx, endpoints[0], max(observed.Cluster.Recorded.Data().Revision, 1))
	return err == nil && compacted
}

// compare gets a checksum from each member in turn. Only a sign of inconsistent data justifies blocking the clients of a large member.
func (r *Reader) compare(ctx context.Context, observed Observed, due plan.DueComparison, endpoints []etcd.Endpoint) state.Comparison {
	var hashes []state.DataHash
	var err error
	if largestData(observed.Etcd) > task.MostHashed && due.Cause == state.Regular {
		hashes, err = r.Etcd.Digests(ctx, endpoints, observed.Desired.Memory)
	} else {
		hashes, err = r.Etcd.Hashes(ctx, endpoints, due.Revision)
	}
	if err != nil {
		return state.Comparison{Revision: due.Revision, Error: err.Error()}
	}
	made := state.Comparison{Revision: due.Revision, Hashes: hashes}
	if due.Cause != state.Regular {
		r.compareCompacted(ctx, endpoints, &made)
	}
	return made
}

// compareCompacted compares what members had when they last compacted, if they hold the same by now: the difference that etcd has found then may have
// been compacted away, and it would raise its alarm for it again and again. Members remember those hashes until they restart, and cannot be compared
// after that.
func (r *Reader) compareCompacted(ctx context.Context, endpoints []etcd.Endpoint, made *state.Comparison) {
	if len(state.SameData(made.Hashes)) != 1 || made.Hashes[0].Compacted < 1 {
		return
	}
	compacted := made.Hashes[0].Compacted
	if hashes, err := r.Etcd.Hashes(ctx, endpoints, compacted); err == nil && len(state.SameData(hashes)) > 1 {
		made.Hashes, made.Revision = hashes, compacted
	}
}

// answers is whether a comparison says what is to be found out: by the same members for the same cause. An earlier match proves nothing once
// something says that the data differs. A member that has just hashed its data may have answered nobody meanwhile, and counts all the same.
func (c comparison) answers(due plan.DueComparison, cluster string, now time.Time) bool {
	lacks := func(member string) bool { return !slices.Contains(c.members, member) }
	// A failed comparison waits even after a restart, which it may have caused.
	outdated := c.cluster != cluster || c.result.Error == "" && c.result.At.Before(due.RestartedAt)
	if outdated || slices.ContainsFunc(due.Members, lacks) || len(c.members) != len(due.Members) && now.Sub(c.at).Abs() >= alarmCounts {
		return false
	}
	return c.cause == due.Cause || len(state.SameData(c.result.Hashes)) > 1
}

// failedByEviction reports whether a comparison has failed and lost a pod. It has not caused that, as it may cause an
// OOM kill, so it is repeated at once.
func (c comparison) failedByEviction(observed Observed) bool {
	return c.result.Error != "" && c.pods.evicted(observed.Observation) != ""
}

// counts is whether a comparison need not be made again yet.
func (c comparison) counts(due plan.DueComparison, now time.Time) bool {
	lasts := comparisonCounts
	switch groups := len(state.SameData(c.result.Hashes)); {
	case groups > 1:
	case due.Cause == state.Alarm && groups == 0:
		lasts = alarmCounts // Nobody can write until it is known.
	case due.Cause == state.Alarm:
		lasts = max(alarmCounts, checkedFor*c.took)
	case groups == 0 && due.Cause == state.Suspicion:
		lasts = failureCounts
	}
	if due.Cause != state.Alarm {
		lasts = max(lasts, restsFor*c.took)
	}
	if len(c.result.Hashes) == 0 {
		lasts = min(lasts, failureRest)
	}
	return now.Sub(c.at).Abs() < lasts
}

// largestData is the most that a member reports to have in its database, in bytes.
func largestData(etcd state.Etcd) (largest int64) {
	for _, s := range etcd.Statuses {
		largest = max(largest, s.DBSizeInUse)
	}
	return largest
}
