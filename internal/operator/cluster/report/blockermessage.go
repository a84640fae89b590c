package report

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// blockerMessages has the message of every blocker. The fields of the blocker replace the placeholders.
var blockerMessages = map[plan.BlockerReason]string{
	plan.MemberListUnknown:  "the member list cannot be read with a linearizable request",
	plan.LeaderUnknown:      "the leader is unknown",
	plan.OnlyVoter:          "it is the only voter, so no other member has the data",
	plan.MemberDraining:     "member {member} is leaving the client Service",
	plan.OnlyReadyMember:    "member {member} has the only ready pod, so the client Service would have no endpoints without it",
	plan.DataUndecided:      "members have inconsistent data, and the correct copy is not known yet",
	plan.RemovalLosesQuorum: "removing member {member} would lose the quorum: only {count} of {total} voters would be healthy and in sync",
	plan.CleanupPending:     "the cleanup of removed member {member} has not finished",
	plan.UnreachableVoter:   "the {total} voters have a quorum that may include unreachable member {member}, so a replacement is added first",
	plan.StillServing:       "member {member} is healthy, but another member is not",
	plan.ServingUnknown:     "the health of member {member} is unknown: {cause}",
	plan.ConnectedToLeader:  "member {member} is unreachable from the operator, but still connected to the leader {other}",
	plan.RestartLosesData:   "a PVC of member {member} is terminating, so stopping its pod would delete its data",
	plan.RestartLosesQuorum: "restarting member {member} would lose the quorum: too few other members are healthy and in sync",
	plan.NoLeaderCandidate:  "no healthy voter can take over leadership from {member}",

	plan.MemberUnhealthy:   "{cause}",
	plan.PodStopping:       "the pod of member {member} is terminating",
	plan.MemberLagging:     "member {member} is catching up{cause}",
	plan.MemberReturning:   "member {member} is returning to the client Service",
	plan.LearnerUnhealthy:  "member {member} is joining: {cause}",
	plan.LearnerLagging:    "member {member} is joining and catching up",
	plan.LearnerUnpromoted: "member {member} is joining",
	plan.PeersDisconnected: "members {member} and {other} are not connected yet",
	plan.PeersUnknown:      "the connections between the members are unknown: {cause}",
	plan.LeaderDisputed:    "leader election is in progress",
	plan.UpgradeUnfinished: "the upgrade to {version} is not finished on member {member}: its storage version is still {storageVersion}",
	plan.NodeUnreachable:   "the pod of member {member} is terminating but still serving, because node {other} is unreachable",
	plan.ResizeInProgress:  "resizing the CPU and memory of member {member}: {cause}",
	plan.UnknownMember:     "etcd lists member {member} ({other}), which the operator did not add. Remove it with etcdctl member remove to allow membership changes",
	plan.BackupRunning:     "EtcdBackup {other} is running",
	plan.StorageTooNew:     "the storage version of member {member} is still {storageVersion}",

	plan.MemberSlow: "the disk of member {member} is slow, so all writes would wait for it. Fix the disk, run {cause}, " +
		"or set spec.healing.slowMembers to Report to continue regardless",

	plan.PodUnready:          "the pod of member {member} is not ready",
	plan.AliasSwitching:      "Service {other} is being switched to the new members",
	plan.NameUnresolved:      "{other} does not resolve to the new members yet; check the cluster DNS if this persists",
	plan.DNSCached:           "clients may have the previous addresses of Service {other} in their DNS caches until {at}",
	plan.SourceWithoutQuorum: "only {count} of the source's {total} voters are healthy, so it would have no quorum without the new members",

	plan.DowngradeNotEnabled: "the downgrade can be enabled in etcd",
	plan.TooManyLearners:     "etcd's limit on learners is reached",
	plan.TooFewVoters:        "only {count} of {total} voters are healthy, so the quorum would depend on the new member",

	plan.PodReady:              "the pod of {member} is ready, so it may still be part of a quorum",
	plan.MemberHasLeader:       "{member} reports a leader",
	plan.UnmanagedMembers:      "etcd had {total} members, and the ones that the operator did not add may still be running",
	plan.RoleUnknown:           "the status does not record whether {member} is a voter",
	plan.SeenByPeer:            "{member} is unreachable from the operator, but another member is connected to it",
	plan.MembersUnknown:        "the member list is unknown",
	plan.PodsRescheduling:      "the pods of {members} have not been rescheduled yet",
	plan.NodesUnreachable:      "{members} may still be running on an unreachable node" + noDeadline,
	plan.DataMayReturn:         "the data of {members} may be recoverable, for example if a volume is mounted incorrectly" + noDeadline,
	plan.MajorityMayReturn:     "enough members may still recover; set spec.healing.quorumLossAfter to limit the wait",
	plan.OperatorMayBeCutOff:   "all members are unreachable, so the operator itself may be partitioned from them",
	plan.MembersLoading:        "the quorum returns when {members} can serve after loading the database",
	plan.MembersNotStarted:     "{members} has not started yet, so the state of its data is unknown" + noDeadline,
	plan.VolumesMayBeUnmounted: "etcd found no WAL on the volume of {members} although its PVC records data, so its disk may not be mounted" + noDeadline,

	plan.RestoreRunning:     "is waiting for EtcdRestore {other} to finish",
	plan.RestoreUnconfirmed: "is waiting for EtcdRestore {other} to be confirmed or rolled back",
	plan.RestoreByUser:      "will not act: a user created EtcdRestore {other} after the quorum loss",
	plan.RestoreRolledBack:  "will not act: EtcdRestore {other} was rolled back at {at}. Delete it to retry",
	plan.RecoveryFailed:     "will not act: EtcdRestore {other} failed ({cause}). Delete it to retry",
	plan.VolumesOutOfReach:  "will not act while spec.podTemplate.spec selects nodes that cannot access the volumes. Revert that change to recover the members",
	plan.NoSurvivor:         "will not act: no member has a readable database and WAL",
	plan.ArchiveUnknown:     "will not act: the end of the continuous archive is not known yet",
	plan.NoVerifiedBackup:   "will not act: no member has a readable database and WAL, and no EtcdBackup is verified",
}

const noDeadline = "; set spec.healing.quorumLossAfter to limit the wait"

// BlockerMessage describes blockers in one line.
func BlockerMessage(blockers ...plan.Blocker) string {
	var messages []string
	for _, b := range blockers {
		message := expand(blockerMessages[b.Reason], map[string]string{
			"member": b.Member, "members": strings.Join(b.Members, ", "), "other": b.Other, "count": strconv.Itoa(b.Count), "total": strconv.Itoa(b.Total),
			"version": b.Version, "storageVersion": b.StorageVersion, "at": human.Time(b.At), "cause": b.Cause,
		})
		if b.Reason == plan.NoVerifiedBackup {
			message += replaced(b.Other)
		}
		messages = append(messages, message)
	}
	return strings.Join(messages, "; ")
}

// expand replaces each {placeholder} of a template. Braces in the values stay as they are.
func expand(template string, values map[string]string) string {
	var message strings.Builder
	for template != "" {
		var text, name string
		text, template, _ = strings.Cut(template, "{")
		name, template, _ = strings.Cut(template, "}")
		message.WriteString(text + values[name])
	}
	return message.String()
}

// recoveryMessage describes what the operator will do about a quorum loss.
func recoveryMessage(policy state.QuorumLossPolicy, r plan.Recovery) string {
	by := fmt.Sprintf("With spec.healing.quorumLoss %s, the operator ", policy)
	switch {
	case r.Restore == nil:
		return by + BlockerMessage(r.Blocker)
	case !r.Blocker.IsZero():
		return by + "would recover from " + r.Restore.Source() + ", but is waiting: " + BlockerMessage(r.Blocker)
	}
	return fmt.Sprintf("%swill recover from %[3]s at %[2]s unless the quorum returns", by, human.Time(r.At), r.Restore.Source())
}
