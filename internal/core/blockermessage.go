package core

import (
	"fmt"
	"strconv"
	"strings"
)

// blockerMessages has the message of every blocker. The fields of the blocker replace the placeholders.
var blockerMessages = map[BlockerReason]string{
	MemberListUnknown:  "the member list could not be read linearizably",
	LeaderUnknown:      "the leader is not known",
	OnlyVoter:          "it is the only voter: nobody else has the data",
	DataUndecided:      "members hold different data, and nobody knows yet whose is right",
	RemovalLosesQuorum: "without member {member} only {count} of {total} voters would serve and be caught up, which is no quorum",
	UnreachableVoter:   "a quorum of the {total} voters serves, and fewer answer the operator: it may be member {member}, so that another one joins first",
	StillServing:       "member {member} serves, and not all others do",
	ServingUnknown:     "whether member {member} serves is not known: {cause}",
	ConnectedToLeader:  "member {member} does not answer the operator, but it serves: {other}, which leads, is connected with it",
	RestartLosesData:   "a claim of member {member} was deleted, and its data would go with its pod",
	RestartLosesQuorum: "without member {member} there would be no quorum of members that serve and are caught up",
	NoLeaderCandidate:  "no voter that serves can take the leadership from {member}",

	MemberUnhealthy:   "{cause}",
	PodStopping:       "pod of member {member} is stopping",
	MemberLagging:     "member {member} is catching up",
	LearnerUnhealthy:  "member {member} joins: {cause}",
	LearnerLagging:    "member {member} joins and is catching up",
	LearnerUnpromoted: "member {member} joins",
	PeersDisconnected: "members {member} and {other} are not connected yet",
	LeaderDisputed:    "the members do not agree yet on who leads",
	UpgradeUnfinished: "the upgrade to {version} is not finished on member {member}, its data is still of {storageVersion}",
	NodeUnreachable:   "member {member} serves, but its pod was to have stopped: node {other} does not answer",
	ResizeInProgress:  "CPU and memory of member {member} are changed: {cause}",
	UnknownMember:     "etcd lists the member {member} ({other}), which the operator did not add: remove it with etcdctl member remove; no member is added or removed before",
	BackupRunning:     "EtcdBackup {other} is being made",
	StorageTooNew:     "the data of member {member} is still of {storageVersion}",

	DowngradeNotEnabled: "etcd can be told of the downgrade",
	TooManyLearners:     "as many members are joining as etcd allows",
	TooFewVoters:        "only {count} of {total} voters serve, and a new member must not be needed for the quorum",

	PodReady:              "the kubelet says that the pod of {member} is ready, so that it may serve with others",
	MemberHasLeader:       "{member} knows a leader",
	UnmanagedMembers:      "etcd had {total} members, and nobody knows whether those run that the operator did not add",
	RoleUnknown:           "nobody knows whether {member} has a vote, which the status does not say",
	SeenByPeer:            "{member} runs, although it does not answer: another member hears of it",
	MembersUnknown:        "nobody knows who the members are",
	PodsRescheduling:      "Kubernetes has yet to make the pods of {members} on other nodes",
	NodesUnreachable:      "nobody knows whether {members} still runs, whose node does not answer" + noDeadline,
	DataMayReturn:         "the data of {members} may come back, as when a volume is mounted wrongly" + noDeadline,
	MajorityMayReturn:     "enough members can come back; spec.healing.quorumLossAfter would say when they are given up",
	OperatorMayBeCutOff:   "no member can be reached, so that the operator may be the one that is cut off",
	MembersNotStarted:     "{members} has yet to start, and to say what is wrong with its data" + noDeadline,
	VolumesMayBeUnmounted: "the volume of {members} is empty although its claim says that it has data, as when its disk is not mounted" + noDeadline,

	RestoreRunning:     "waits for EtcdRestore {other}, which is not over",
	RestoreUnconfirmed: "waits for EtcdRestore {other}, which can still be rolled back",
	RestoreByUser:      "does nothing more: somebody has made EtcdRestore {other} since the majority was lost",
	RestoreRolledBack:  "does nothing more: EtcdRestore {other} was rolled back at {at}; delete it to have the operator try again",
	RecoveryFailed:     "does nothing more: EtcdRestore {other} has not helped ({cause}); delete it to have the operator try again",
	VolumesOutOfReach:  "does nothing while spec.podTemplate.spec keeps volumes out of reach: their members come back once it asks for the earlier nodes",
	NoSurvivor:         "does nothing more: no member is left whose data can be read",
	ArchiveUnknown:     "does nothing more: it is not known yet how far the continuous archive reaches",
	NoVerifiedBackup:   "does nothing more: no member is left whose data can be read, and no EtcdBackup was restored on trial",
}

const noDeadline = "; spec.healing.quorumLossAfter would say when it is given up"

// BlockerMessage describes blockers in one line.
func BlockerMessage(blockers ...Blocker) string {
	var messages []string
	for _, b := range blockers {
		message := expand(blockerMessages[b.Reason], map[string]string{
			"member": b.Member, "members": strings.Join(b.Members, ", "), "other": b.Other, "count": strconv.Itoa(b.Count), "total": strconv.Itoa(b.Total),
			"version": b.Version, "storageVersion": b.StorageVersion, "at": moment(b.At), "cause": b.Cause,
		})
		if b.Reason == NoVerifiedBackup {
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
func recoveryMessage(policy QuorumLossPolicy, r Recovery) string {
	by := fmt.Sprintf("By spec.healing.quorumLoss (%s) the operator ", policy)
	switch {
	case r.Restore == nil:
		return by + BlockerMessage(r.Blocker)
	case !r.Blocker.IsZero():
		return by + "would go on with " + r.Restore.source() + ", but waits: " + BlockerMessage(r.Blocker)
	}
	return fmt.Sprintf("%sacts at %s, unless the majority is back by then: it goes on with %s", by, moment(r.At), r.Restore.source())
}
