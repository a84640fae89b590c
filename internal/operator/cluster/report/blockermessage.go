package report

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// blockerMessages has the message of every blocker. The fields of the blocker replace the placeholders.
var blockerMessages = map[plan.BlockerReason]string{
	plan.MemberListUnknown:  "the member list could not be read linearizably",
	plan.LeaderUnknown:      "the leader is not known",
	plan.OnlyVoter:          "it is the only voter: nobody else has the data",
	plan.DataUndecided:      "members hold different data, and nobody knows yet whose is right",
	plan.RemovalLosesQuorum: "without member {member} only {count} of {total} voters would serve and be caught up, which is no quorum",
	plan.UnreachableVoter:   "a quorum of the {total} voters serves, and fewer answer the operator: it may be member {member}, so that another one joins first",
	plan.StillServing:       "member {member} serves, and not all others do",
	plan.ServingUnknown:     "whether member {member} serves is not known: {cause}",
	plan.ConnectedToLeader:  "member {member} does not answer the operator, but it serves: {other}, which leads, is connected with it",
	plan.RestartLosesData:   "a claim of member {member} was deleted, and its data would go with its pod",
	plan.RestartLosesQuorum: "without member {member} there would be no quorum of members that serve and are caught up",
	plan.NoLeaderCandidate:  "no voter that serves can take the leadership from {member}",

	plan.MemberUnhealthy:   "{cause}",
	plan.PodStopping:       "pod of member {member} is stopping",
	plan.MemberLagging:     "member {member} is catching up",
	plan.LearnerUnhealthy:  "member {member} joins: {cause}",
	plan.LearnerLagging:    "member {member} joins and is catching up",
	plan.LearnerUnpromoted: "member {member} joins",
	plan.PeersDisconnected: "members {member} and {other} are not connected yet",
	plan.LeaderDisputed:    "the members do not agree yet on who leads",
	plan.UpgradeUnfinished: "the upgrade to {version} is not finished on member {member}, its data is still of {storageVersion}",
	plan.NodeUnreachable:   "member {member} serves, but its pod was to have stopped: node {other} does not answer",
	plan.ResizeInProgress:  "CPU and memory of member {member} are changed: {cause}",
	plan.UnknownMember:     "etcd lists the member {member} ({other}), which the operator did not add: remove it with etcdctl member remove; no member is added or removed before",
	plan.BackupRunning:     "EtcdBackup {other} is being made",
	plan.StorageTooNew:     "the data of member {member} is still of {storageVersion}",

	plan.DowngradeNotEnabled: "etcd can be told of the downgrade",
	plan.TooManyLearners:     "as many members are joining as etcd allows",
	plan.TooFewVoters:        "only {count} of {total} voters serve, and a new member must not be needed for the quorum",

	plan.PodReady:              "the kubelet says that the pod of {member} is ready, so that it may serve with others",
	plan.MemberHasLeader:       "{member} knows a leader",
	plan.UnmanagedMembers:      "etcd had {total} members, and nobody knows whether those run that the operator did not add",
	plan.RoleUnknown:           "nobody knows whether {member} has a vote, which the status does not say",
	plan.SeenByPeer:            "{member} runs, although it does not answer: another member hears of it",
	plan.MembersUnknown:        "nobody knows who the members are",
	plan.PodsRescheduling:      "Kubernetes has yet to make the pods of {members} on other nodes",
	plan.NodesUnreachable:      "nobody knows whether {members} still runs, whose node does not answer" + noDeadline,
	plan.DataMayReturn:         "the data of {members} may come back, as when a volume is mounted wrongly" + noDeadline,
	plan.MajorityMayReturn:     "enough members can come back; spec.healing.quorumLossAfter would say when they are given up",
	plan.OperatorMayBeCutOff:   "no member can be reached, so that the operator may be the one that is cut off",
	plan.MembersNotStarted:     "{members} has yet to start, and to say what is wrong with its data" + noDeadline,
	plan.VolumesMayBeUnmounted: "the volume of {members} is empty although its claim says that it has data, as when its disk is not mounted" + noDeadline,

	plan.RestoreRunning:     "waits for EtcdRestore {other}, which is not over",
	plan.RestoreUnconfirmed: "waits for EtcdRestore {other}, which can still be rolled back",
	plan.RestoreByUser:      "does nothing more: somebody has made EtcdRestore {other} since the majority was lost",
	plan.RestoreRolledBack:  "does nothing more: EtcdRestore {other} was rolled back at {at}; delete it to have the operator try again",
	plan.RecoveryFailed:     "does nothing more: EtcdRestore {other} has not helped ({cause}); delete it to have the operator try again",
	plan.VolumesOutOfReach:  "does nothing while spec.podTemplate.spec keeps volumes out of reach: their members come back once it asks for the earlier nodes",
	plan.NoSurvivor:         "does nothing more: no member is left whose data can be read",
	plan.ArchiveUnknown:     "does nothing more: it is not known yet how far the continuous archive reaches",
	plan.NoVerifiedBackup:   "does nothing more: no member is left whose data can be read, and no EtcdBackup was restored on trial",
}

const noDeadline = "; spec.healing.quorumLossAfter would say when it is given up"

// BlockerMessage describes blockers in one line.
func BlockerMessage(blockers ...plan.Blocker) string {
	var messages []string
	for _, b := range blockers {
		message := expand(blockerMessages[b.Reason], map[string]string{
			"member": b.Member, "members": strings.Join(b.Members, ", "), "other": b.Other, "count": strconv.Itoa(b.Count), "total": strconv.Itoa(b.Total),
			"version": b.Version, "storageVersion": b.StorageVersion, "at": state.Moment(b.At), "cause": b.Cause,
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
	by := fmt.Sprintf("By spec.healing.quorumLoss (%s) the operator ", policy)
	switch {
	case r.Restore == nil:
		return by + BlockerMessage(r.Blocker)
	case !r.Blocker.IsZero():
		return by + "would go on with " + r.Restore.Source() + ", but waits: " + BlockerMessage(r.Blocker)
	}
	return fmt.Sprintf("%sacts at %s, unless the majority is back by then: it goes on with %s", by, state.Moment(r.At), r.Restore.Source())
}
