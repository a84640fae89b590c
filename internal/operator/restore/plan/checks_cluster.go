package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func isNotCanceled(o Observation) Blocker { return blockedIf(o.Completion == RollBackNow, canceled) }

func clusterExists(o Observation) Blocker { return blockedIf(!o.Cluster.Exists, clusterMissing) }

// isNotMigrating allows a restore if a confirmed migration has lost its quorum, because that can neither proceed nor
// be aborted.
func isNotMigrating(o Observation) Blocker {
	c := o.Cluster
	if !c.Migrating || c.AwaitsFirstData || (c.MigrationConfirmed && c.QuorumLost) {
		return Blocker{}
	}
	requested := operation.Restore
	if o.Survivor != nil {
		requested = operation.QuorumRecovery
	}
	return blockedIf(operation.During(operation.Migration, requested) == operation.Refused, clusterMigrating)
}

// isNotBootstrap applies if the volumes of an earlier cluster were found after the operator had created the restore.
func isNotBootstrap(o Observation) Blocker {
	return blockedIf(o.Bootstraps && !o.Cluster.AwaitsFirstData, clusterBootstrapped)
}

func clusterPersists(o Observation) Blocker {
	if o.Cluster.Deleting {
		return Blocker{Reason: clusterDeleting}
	}
	return blockedIf(o.Cluster.InMemory, clusterInMemory)
}

func survivorIsValid(o Observation) Blocker {
	c := o.Cluster
	switch {
	case o.Survivor == nil:
	case c.AwaitsFirstData:
		return Blocker{Reason: clusterHasNoData}
	case c.QuorumAnswers:
		return Blocker{Reason: clusterHasQuorum}
	case o.Survivor.Member != "" && len(c.Members) > 0 && !slices.Contains(c.Members, o.Survivor.Member):
		return Blocker{Reason: survivorUnknown, Name: o.Survivor.Member, Members: c.Members}
	}
	return Blocker{}
}

// isStillNeeded ends a recovery whose cause is gone. Hours may have passed, for example if the backup is large.
func isStillNeeded(o Observation) Blocker {
	if (o.Survivor != nil || o.ByItself) && o.Cluster.QuorumAnswers {
		return Blocker{Reason: quorumReturned}
	}
	if o.Survivor != nil || !o.ByItself {
		return Blocker{} // A recovery from a survivor inspects all members that have returned.
	}
	for _, member := range o.OutOfReach {
		if !o.isGivenUp(member) {
			return Blocker{Reason: volumesReturned, Name: member}
		}
	}
	return Blocker{}
}

func isNextInLine(o Observation) Blocker {
	if o.Ahead == nil {
		return Blocker{}
	}
	return Blocker{Reason: restoreAhead, Cause: NotOver(o.Ahead)}
}

func clusterIsFree(o Observation) Blocker {
	if other := o.Cluster.StoppedFor; other != "" && other != o.Name {
		return Blocker{Reason: clusterHeld, Name: other}
	}
	return Blocker{}
}

func isNotPaused(o Observation) Blocker { return blockedIf(o.Cluster.Paused, clusterPaused) }

func hasMembers(o Observation) Blocker {
	c := o.Cluster
	return blockedIf(len(c.Members) == 0 && (c.AwaitsFirstData || c.ClusterID != ""), clusterHasNoMembers)
}

func statusIsCurrent(o Observation) Blocker {
	c := o.Cluster
	return blockedIf(c.Restored != "" && c.Restored != c.ClusterID, statusOutdated)
}

func isBootstrapped(o Observation) Blocker {
	return blockedIf(o.Cluster.ClusterID == "", notBootstrapped)
}

func dataIsUnchanged(o Observation) Blocker {
	return blockedIf(o.Cluster.data() != o.Recorded.EarlierClusterID, dataReplaced)
}

func quorumLossIsCertain(o Observation) Blocker {
	c := o.Cluster
	switch {
	case o.Survivor == nil && !o.ByItself:
	case !c.QuorumLost:
		return Blocker{Reason: quorumNotLost, Cause: c.Message}
	case c.ReadyPods >= state.Quorum(len(c.Members)-c.Learners):
		return Blocker{Reason: podsReady, Count: c.ReadyPods, Total: len(c.Members)}
	}
	return Blocker{}
}

// nodesAreReachable waits for members that may be a majority on the other side of a network partition. Their etcd may
// still run even if Kubernetes has lost their volumes.
func nodesAreReachable(o Observation) Blocker {
	blocker := Blocker{Reason: nodesUnreachable, Members: o.Cluster.Members}
	for _, member := range o.Cluster.Members {
		if node := o.Places[member].Silent; node != "" && !slices.Contains(o.LeaveBehind, member) && !o.isLost(member) {
			blocker.Name = node
			blocker.Details = append(blocker.Details, fmt.Sprintf("%s on node %s", member, node))
		}
	}
	if blocker.Name == "" {
		return Blocker{}
	}
	for _, name := range o.LeaveBehind {
		if !slices.Contains(o.Cluster.Members, name) {
			blocker.Other = name
		}
	}
	return blocker
}

func survivorIsReachable(o Observation) Blocker {
	return blockedIf(o.Survivor != nil && !slices.ContainsFunc(o.Cluster.Members, o.maySurvive), noSurvivorVolumes)
}

// stopKeepsData waits while stopping the pods would delete data that is needed. Each survivor may have the most recent
// WAL. To roll back the restore of a backup, the data of a majority is enough.
func stopKeepsData(o Observation) Blocker {
	var doomed []string
	kept := 0
	for _, member := range o.Cluster.Members {
		switch {
		case o.isGivenUp(member):
		case !o.Places[member].Doomed:
			kept++
		case o.Survivor == nil, o.maySurvive(member):
			doomed = append(doomed, member)
		}
	}
	switch {
	case len(doomed) == 0:
	case o.Survivor != nil:
		return Blocker{Reason: survivorDataDoomed, Members: doomed}
	case kept < state.Quorum(len(o.Cluster.Members)):
		return Blocker{Reason: previousDataDoomed, Members: doomed}
	}
	return Blocker{}
}

func canTakeSafetyBackup(o Observation) Blocker {
	return blockedIf(o.SafetyWanted && o.Survivor == nil && !o.Cluster.Serves, noHealthyVoter)
}

func passesPreflight(o Observation) Blocker {
	if o.Preflight == "" || !o.isVoluntary() {
		return Blocker{}
	}
	return Blocker{Reason: preflightFailed, Cause: o.Preflight}
}

// lastStepSucceeded returns the API server's error for the last action, such as an exceeded quota.
func lastStepSucceeded(o Observation) Blocker {
	if o.APIError == "" {
		return Blocker{}
	}
	return Blocker{Reason: stepRejected, Cause: o.APIError}
}
