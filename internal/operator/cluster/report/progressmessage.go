package report

import (
	"strconv"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// activityMessages has the message of every activity. The fields of the progress replace the placeholders.
var activityMessages = map[plan.Activity]string{
	plan.Deleting:                "the cluster is being deleted",
	plan.Paused:                  "spec.paused is true: nothing is changed until it is false",
	plan.Hibernated:              "spec.size is 0: no member runs",
	plan.StoppedForRestore:       "EtcdRestore {name} gives the cluster other data: no member runs until it is there",
	plan.AwaitingBootstrapData:   "waiting for the data of EtcdBackup {name}, with which it begins by spec.bootstrap",
	plan.Adopting:                "adopting objects of this cluster that have no owner: {count} left, including {name}",
	plan.AwaitingOldMembers:      "waiting until the members of an earlier cluster of this name are gone",
	plan.AwaitingOldCertificates: "waiting until the members and the certificates of an earlier cluster of this name are gone",
	plan.AwaitingOldPVCs:         "waiting until the claims of an earlier cluster are deleted: {name}",
	plan.DeletingUnboundPVCs:     "claims of an earlier cluster that never had a volume are deleted",
	plan.KeepingPVCs:             "marking the PVCs of the removed members as kept",

	plan.CreatingMembers:    "{count} members are being made",
	plan.StartingMembers:    "{count} members start again",
	plan.RecreatingMember:   "member {member} is made again: its claims have no volume yet and spec.storage has changed",
	plan.ReplacingBroken:    "member {member} is replaced: {cause}",
	plan.ReplacingMembers:   "{count} members are exchanged one by one, {member} first: {cause}",
	plan.Scaling:            "{count} members become {total}",
	plan.RestartingLearner:  "member {member} has caught up; its pod is made again, since it cannot be sealed as it is",
	plan.Promoting:          "member {member} has caught up and becomes a voter",
	plan.MovingLeader:       "leadership moves from {member} to {name}, which is up to date",
	plan.CleaningUp:         "member {member} was removed from the cluster; what is left of it is deleted",
	plan.AwaitingCleanup:    "member {member} was removed from the cluster; what is left of it waits until the member list is clear",
	plan.RecoveringQuorum:   "{cause}",
	plan.ChangingPeerScheme: "members are to be reached at {name} URLs",
	plan.ChangingPeerURL:    "Changing the peer URL of {member} to {name} for the new peer certificate",

	plan.RollingUpdate:       "{count} of {total} members are to be brought up to date",
	plan.FinishingUpdate:     "every member is brought up to date",
	plan.BetweenVersions:     "the cluster runs {version} on the way to {finalVersion}",
	plan.ResizingPod:         "CPU and memory of member {member} are changed: {cause}",
	plan.ExpandingVolume:     "claim {name} grows to {size} MiB",
	plan.Downgrading:         "the cluster goes back to {version}",
	plan.AwaitingDowngrade:   "the cluster goes back to {version}; waiting until etcd can be told so",
	plan.CancelingDowngrade:  "the downgrade to {name} is canceled: spec.version is {finalVersion}",
	plan.PostponingDowngrade: "the downgrade to {name} is canceled for now: first all members have to be there, with {version}",

	plan.Defragmenting:        "{count} of {total} members are to defragment their database: {cause}",
	plan.DefragmentingMember:  "member {member} defragments its database before it serves",
	plan.ClearingStaleAlarm:   "the alarm {name} of member {member} is cleared: the member has been removed",
	plan.ClearingCorruptAlarm: "the alarm CORRUPT is cleared: all members hold the same data",
	plan.ClearingSpaceAlarm:   "the alarm {name} of member {member} is cleared: all databases have space again",
	plan.Delegated:            "{cause}",
}

// singularMessages replace activityMessages if the count is 1.
var singularMessages = map[plan.Activity]string{
	plan.CreatingMembers:  "the member is being made",
	plan.StartingMembers:  "the member starts again",
	plan.ReplacingMembers: "member {member} is exchanged for a new one: {cause}",
	plan.Scaling:          "1 member becomes {total}",
}

// ProgressMessage describes an activity, its next step and what that step waits for.
func ProgressMessage(p plan.Progress) string {
	if p.Activity == plan.Joining {
		return BlockerMessage(p.Waiting...)
	}
	message := expand(activityTemplate(p), map[string]string{
		"member": p.Member, "name": p.Name, "count": strconv.Itoa(p.Count), "total": strconv.Itoa(p.Total), "version": p.Version,
		"finalVersion": p.FinalVersion, "size": strconv.FormatInt(p.Size>>20, 10), "at": state.Moment(p.At), "cause": p.Cause,
	})
	if p.Next != "" {
		message += "; next: " + p.Next
	}
	if p.NextCannotJoin {
		message += ", which cannot join as it is"
	}
	switch {
	case len(p.Waiting) == 0:
	case p.Waiting[0].Reason == plan.DowngradeNotEnabled:
		message += "; waiting until " + BlockerMessage(p.Waiting...)
	default:
		message += "; waiting: " + BlockerMessage(p.Waiting...)
	}
	if p.Also != nil {
		message += "; " + ProgressMessage(*p.Also)
	}
	return message
}

// activityTemplate returns the message of an activity with the optional parts that apply.
func activityTemplate(p plan.Progress) string {
	template := activityMessages[p.Activity]
	if singular, differs := singularMessages[p.Activity]; differs && p.Count == 1 {
		template = singular
	}
	if p.Remount {
		template += " to finish an offline volume expansion"
	}
	switch {
	case p.Activity == plan.RollingUpdate && p.Version != p.FinalVersion:
		return template + " with {version}, on the way to {finalVersion}"
	case p.Activity == plan.ExpandingVolume && !p.At.IsZero():
		return template + "; member {member} will be restarted at {at} unless the file system is resized online"
	case p.Activity == plan.Hibernated && p.Cause != "":
		return template + "; when it wakes, members will wait for nodes: {cause}"
	case (p.Activity == plan.StoppedForRestore || p.Activity == plan.AwaitingBootstrapData) && p.Cause != "":
		return template + "; it says: {cause}"
	}
	return template
}
