package plan

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Message describes the blocker, and what the user can do about it. It is empty if nothing blocks the step.
func (b Blocker) Message() string {
	if b.IsZero() {
		return ""
	}
	return blockerMessages[b.Reason](b)
}

var blockerMessages = map[BlockerReason]func(Blocker) string{
	nameUsed: func(b Blocker) string {
		return b.unapproved("an EtcdRestore with this name has already run or waited for an approval")
	},
	otherApproved: func(b Blocker) string {
		return b.unapproved("spec.approvedUID is the UID of another EtcdRestore")
	},
	createdDecided: func(b Blocker) string { return b.unapproved("it was created with spec.completion " + b.Cause) },
	clusterContinues: func(b Blocker) string {
		return b.unapproved("EtcdCluster " + b.Cause + " continues an earlier cluster, " +
			"in which this restore may have run")
	},
	stillUnapproved: cause,

	canceled: text("spec.completion was set to RollBack before the restore started"),
	clusterMigrating: text("No data was changed: the EtcdCluster is being migrated, and its source would keep " +
		"the previous data: confirm the migration and wait until it has completed"),
	clusterBootstrapped: text("No data was changed: it was created to bootstrap the EtcdCluster, which now has " +
		"data: to replace that data, create an EtcdRestore with another name"),
	clusterDeleting:  text("the EtcdCluster is being deleted"),
	clusterInMemory:  text("the EtcdCluster stores its data in memory: create a cluster with spec.storage.medium Disk"),
	clusterHasNoData: text("the EtcdCluster has no data yet: it is bootstrapping from spec.bootstrap"),
	clusterHasQuorum: text("the cluster has a quorum and all its data, and the operator replaces lost members. " +
		"To return to earlier data, restore a backup"),
	survivorUnknown: func(b Blocker) string {
		return "spec.survivor.member " + b.Name + " is not a member of the EtcdCluster: use one of " + b.members()
	},
	quorumReturned: text("No data was changed: the cluster has a quorum again, with all its data"),
	volumesReturned: named("No data was changed: the volumes of %s are accessible again and may have newer data " +
		"than the backup"),
	dataReplaced: text("No data was changed: another EtcdRestore restored the cluster after this one started. " +
		"Create it again"),
	backupDeleting: named("EtcdBackup %s is being deleted: choose another one"),
	backupFailed:   namedWithCause("EtcdBackup %s has failed: choose another one (%s)"),
	backupDiffers:  namedWithCause("EtcdBackup %s failed verification: choose another one (%s)"),
	backupWithoutKey: func(b Blocker) string {
		return fmt.Sprintf("EtcdBackup %s is encrypted: set its spec.encryption to {recipients: [%s], "+
			"identitySecret: {name: SECRET}}, where the Secret has the private key in %s, and create another "+
			"EtcdRestore", b.Name, strings.Join(b.Details, ", "), task.KeyIdentity)
	},
	backupTooNew: func(b Blocker) string {
		return fmt.Sprintf("EtcdBackup %s was taken from etcd %s, whose data etcd %s cannot open: "+
			"the cluster must run the same or a later minor version", b.Name, b.Cause, b.Other)
	},
	archiveMoved: named("EtcdBackup %s is not in the store that the cluster's continuous archive now uses: " +
		"choose a backup from that store, or set pointInTime"),

	clusterMissing: text("the EtcdCluster in spec.clusterRef does not exist: create it, or delete this object"),
	restoreAhead:   cause,
	archiveWithoutStore: named("EtcdCluster %s has no spec.backup, so its archive cannot be located: " +
		"set spec.backup.store, or create an EtcdRestore with spec.backupRef"),
	backupMissing:    named("EtcdBackup %s in spec.backupRef does not exist: create it, or delete this object"),
	backupIncomplete: namedWithCause("EtcdBackup %s is not complete: %s"),
	encryptionUnset: func(b Blocker) string {
		return fmt.Sprintf("EtcdBackup %s is encrypted, but the backups of EtcdCluster %s would not be. "+
			"To continue, set its spec.backup.encryption, or add encryption: {recipients: []} to store them "+
			"unencrypted", b.Name, b.Other)
	},
	storeUnusable:       cause,
	clusterHeld:         func(b Blocker) string { return state.HeldBy(b.Name) },
	clusterPaused:       text("spec.paused of the EtcdCluster is true: set it to false"),
	storeUnchecked:      text("the EtcdCluster is checking its store for the data of an earlier cluster"),
	clusterHasNoMembers: text("the EtcdCluster has no members: set spec.size"),
	statusOutdated:      text("the status of the EtcdCluster does not reflect an earlier restore yet"),
	notBootstrapped: text("the EtcdCluster has not been bootstrapped: see its status, which may ask for a " +
		"decision. To start it from a backup, create it with spec.bootstrap"),
	quorumNotLost: func(b Blocker) string { return "the EtcdCluster does not report QuorumLost: " + b.Cause },
	podsReady: func(b Blocker) string {
		return fmt.Sprintf("%d of %d member pods are ready, so the cluster may have a quorum that the operator "+
			"cannot reach: check the network between them", b.Count, b.Total)
	},
	nodesUnreachable: Blocker.unreachableNodes,
	noSurvivorVolumes: text("no member has accessible volumes to recover from: bring one back, or restore a " +
		"backup with another EtcdRestore"),
	previousDataDoomed: func(b Blocker) string {
		return b.terminating("a rollback would be impossible; replace these members with the annotation " +
			"etcd.etcd.io/replace-members on the EtcdCluster")
	},
	survivorDataDoomed: func(b Blocker) string {
		return b.terminating("save it with etcdctl snapshot save, import the file, and restore it with another " +
			"EtcdRestore")
	},
	noHealthyVoter: text("cannot take a safety backup because no voter is healthy: bring one back, or create " +
		"another EtcdRestore with spec.safetyBackup Skip, which still keeps the previous data until it is confirmed"),
	preflightFailed: func(b Blocker) string {
		return "Not stopping the members: " + b.Cause + ". " + state.PreflightOverride
	},
	previousDataGone: func(b Blocker) string {
		return "the volumes of " + b.members() + " were empty or deleted, so the previous data is gone"
	},
	previousQuorumGone: func(b Blocker) string {
		return "the previous data of " + b.members() + " is gone, and the other members are no quorum"
	},
	stepRejected: cause,
}

func text(message string) func(Blocker) string { return func(Blocker) string { return message } }

func named(format string) func(Blocker) string {
	return func(b Blocker) string { return fmt.Sprintf(format, b.Name) }
}

func namedWithCause(format string) func(Blocker) string {
	return func(b Blocker) string { return fmt.Sprintf(format, b.Name, b.Cause) }
}

func cause(b Blocker) string { return b.Cause }

func (b Blocker) members() string { return strings.Join(b.Members, ", ") }

// unapproved has the name of the EtcdRestore in Name, and its UID in Other.
func (b Blocker) unapproved(because string) string {
	return fmt.Sprintf("Not started, because %s. If a tool has recreated this object, delete it and remove it "+
		"from Git. To restore anyway and overwrite later writes, set spec.approvedUID in Git, or run: %s",
		because, b.Namespace.ApproveRestore(b.Name, b.Other))
}

// unreachableNodes has one of the nodes in Name, and in Other a name in spec.leaveBehind that is none of Members.
func (b Blocker) unreachableNodes() string {
	message := fmt.Sprintf("members may still be running on unreachable nodes: %s. Recover the nodes, or add nodes "+
		"that can access their volumes. If a machine is off, run: %s. To continue without a member regardless, "+
		"list it in spec.leaveBehind", strings.Join(b.Details, ", "), kubectl.MarkOutOfService(b.Name))
	if b.Other == "" {
		return message
	}
	return fmt.Sprintf("%s. It lists %s, but the members are %s", message, b.Other, b.members())
}

func (b Blocker) terminating(advice string) string {
	return fmt.Sprintf("the PVCs of %s are terminating, so their data will be deleted when the pods stop: %s. "+
		"To continue without that data, list the members in spec.leaveBehind", b.members(), advice)
}
