package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// A check returns why a restore may not take its next step. It changes nothing.
type check func(Observation) Blocker

// startChecks decide whether a restore may start. The first blocker counts, so refusals come before waits.
var startChecks = []check{
	isApproved,      // A tool may have recreated a restore that has already run.
	isNotCanceled,   // spec.completion is RollBack.
	clusterExists,   // The remaining checks need the EtcdCluster.
	isNotMigrating,  // The source of a migration would keep the previous data.
	isNotBootstrap,  // The restore of initial data takes no safety backup.
	clusterPersists, // The cluster is being deleted, or is in memory.
	survivorIsValid, // A recovery from a survivor needs a member, and a cluster without a quorum.
	isStillNeeded,   // The members have returned since the operator created the restore.
	backupIsUsable,  // The backup can never be restored.
	isNextInLine,    // Another restore comes first.
	backupIsReady,   // The backup or its store is not ready yet.
	clusterIsFree,   // Another restore has stopped the cluster.
	isNotPaused,     // A paused cluster stops no member.
	storeIsChecked,  // Only the store shows whether a new cluster continues an earlier one.
	hasMembers,      // The size is 0.

	withData(statusIsCurrent),     // The status describes the data from before another restore.
	withData(isBootstrapped),      // The cluster has never run.
	withData(quorumLossIsCertain), // A recovery must not stop a majority that serves.
	withData(nodesAreReachable),   // Members on unreachable nodes may still serve.
	withData(survivorIsReachable), // No volume can be read.
	withData(stopKeepsData),       // Stopping the pods would release terminating PVCs.
	withData(canTakeSafetyBackup), // No voter is healthy.
}

// stopChecks run immediately before the members stop, which may be hours after the start.
var stopChecks = []check{
	dataIsUnchanged, // The safety backup and the rollback would be for other data.
	isStillNeeded,
	quorumLossIsCertain,
	nodesAreReachable,
	stopKeepsData,
	isNotPaused,
	passesPreflight, // The agents or the members could not start afterwards.
}

// withData skips a check for a cluster that waits for its initial data.
func withData(c check) check {
	return func(o Observation) Blocker {
		if o.Cluster.AwaitsFirstData {
			return Blocker{}
		}
		return c(o)
	}
}

// StartBlocker returns why the restore may not start.
func (o Observation) StartBlocker() Blocker { return firstBlocker(o, startChecks) }

func firstBlocker(o Observation, checks []check) Blocker {
	for _, c := range checks {
		if blocker := c(o); !blocker.IsZero() {
			return blocker
		}
	}
	return Blocker{}
}

// blockedIf returns a blocker without details if a condition is true.
func blockedIf(condition bool, reason BlockerReason) Blocker {
	if condition {
		return Blocker{Reason: reason}
	}
	return Blocker{}
}

// block ends the restore, or lets it wait in a phase.
func (o Observation) block(d *Decision, phase v1alpha1.RestorePhase, blocker Blocker) {
	d.RequeueAfter = waitingInterval
	switch blocker.Reason.effect {
	case refuses:
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, blocker.Message())
	case stalls:
		o.report(d, phase, v1alpha1.ReasonRestoreBlocked, o.Recorded.judged(blocker.Message()))
	default:
		o.report(d, phase, v1alpha1.ReasonWaiting, blocker.Message())
	}
}
