package core

import "strconv"

// activityMessages has the message of every activity. The fields of the progress replace the placeholders.
var activityMessages = map[Activity]string{
	Deleting:                "the cluster is being deleted",
	Paused:                  "spec.paused is true: nothing is changed until it is false",
	Hibernated:              "spec.size is 0: no member runs",
	StoppedForRestore:       "EtcdRestore {name} gives the cluster other data: no member runs until it is there",
	AwaitingBootstrapData:   "waiting for the data of EtcdBackup {name}, with which it begins by spec.bootstrap",
	Adopting:                "adopting objects of this cluster that have no owner: {count} left, including {name}",
	AwaitingOldMembers:      "waiting until the members of an earlier cluster of this name are gone",
	AwaitingOldCertificates: "waiting until the members and the certificates of an earlier cluster of this name are gone",
	AwaitingOldPVCs:         "waiting until the claims of an earlier cluster are deleted: {name}",
	DeletingUnboundPVCs:     "claims of an earlier cluster that never had a volume are deleted",
	KeepingPVCs:             "marking the PVCs of the removed members as kept",

	CreatingMembers:    "{count} members are being made",
	StartingMembers:    "{count} members start again",
	RecreatingMember:   "member {member} is made again: its claims have no volume yet and spec.storage has changed",
	ReplacingBroken:    "member {member} is replaced: {cause}",
	ReplacingMembers:   "{count} members are exchanged one by one, {member} first: {cause}",
	Scaling:            "{count} members become {total}",
	RestartingLearner:  "member {member} has caught up; its pod is made again, since it cannot be sealed as it is",
	Promoting:          "member {member} has caught up and becomes a voter",
	MovingLeader:       "leadership moves from {member} to {name}, which is up to date",
	CleaningUp:         "member {member} was removed from the cluster; what is left of it is deleted",
	AwaitingCleanup:    "member {member} was removed from the cluster; what is left of it waits until the member list is clear",
	RecoveringQuorum:   "{cause}",
	ChangingPeerScheme: "members are to be reached at {name} URLs",
	ChangingPeerURL:    "Changing the peer URL of {member} to {name} for the new peer certificate",

	RollingUpdate:       "{count} of {total} members are to be brought up to date",
	FinishingUpdate:     "every member is brought up to date",
	BetweenVersions:     "the cluster runs {version} on the way to {finalVersion}",
	ResizingPod:         "CPU and memory of member {member} are changed: {cause}",
	ExpandingVolume:     "claim {name} grows to {size} MiB",
	Downgrading:         "the cluster goes back to {version}",
	AwaitingDowngrade:   "the cluster goes back to {version}; waiting until etcd can be told so",
	CancelingDowngrade:  "the downgrade to {name} is canceled: spec.version is {finalVersion}",
	PostponingDowngrade: "the downgrade to {name} is canceled for now: first all members have to be there, with {version}",

	Defragmenting:        "{count} of {total} members are to defragment their database: {cause}",
	DefragmentingMember:  "member {member} defragments its database before it serves",
	ClearingStaleAlarm:   "the alarm {name} of member {member} is cleared: the member has been removed",
	ClearingCorruptAlarm: "the alarm CORRUPT is cleared: all members hold the same data",
	ClearingSpaceAlarm:   "the alarm {name} of member {member} is cleared: all databases have space again",
	Delegated:            "{cause}",
}

// singularMessages replace activityMessages if the count is 1.
var singularMessages = map[Activity]string{
	CreatingMembers:  "the member is being made",
	StartingMembers:  "the member starts again",
	ReplacingMembers: "member {member} is exchanged for a new one: {cause}",
	Scaling:          "1 member becomes {total}",
}

// ProgressMessage describes an activity, its next step and what that step waits for.
func ProgressMessage(p Progress) string {
	if p.Activity == Joining {
		return BlockerMessage(p.Waiting...)
	}
	message := expand(activityTemplate(p), map[string]string{
		"member": p.Member, "name": p.Name, "count": strconv.Itoa(p.Count), "total": strconv.Itoa(p.Total), "version": p.Version,
		"finalVersion": p.FinalVersion, "size": strconv.FormatInt(p.Size>>20, 10), "at": moment(p.At), "cause": p.Cause,
	})
	if p.Next != "" {
		message += "; next: " + p.Next
	}
	if p.NextCannotJoin {
		message += ", which cannot join as it is"
	}
	switch {
	case len(p.Waiting) == 0:
	case p.Waiting[0].Reason == DowngradeNotEnabled:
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
func activityTemplate(p Progress) string {
	template := activityMessages[p.Activity]
	if singular, differs := singularMessages[p.Activity]; differs && p.Count == 1 {
		template = singular
	}
	if p.Remount {
		template += " to finish an offline volume expansion"
	}
	switch {
	case p.Activity == RollingUpdate && p.Version != p.FinalVersion:
		return template + " with {version}, on the way to {finalVersion}"
	case p.Activity == ExpandingVolume && !p.At.IsZero():
		return template + "; member {member} will be restarted at {at} unless the file system is resized online"
	case p.Activity == Hibernated && p.Cause != "":
		return template + "; when it wakes, members will wait for nodes: {cause}"
	case (p.Activity == StoppedForRestore || p.Activity == AwaitingBootstrapData) && p.Cause != "":
		return template + "; it says: {cause}"
	}
	return template
}
