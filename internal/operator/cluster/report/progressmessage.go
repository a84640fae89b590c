package report

import (
	"strconv"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
)

// activityMessages has the message of every activity. The fields of the progress replace the placeholders.
var activityMessages = map[plan.Activity]string{
	plan.Deleting:                "Deleting the cluster",
	plan.Paused:                  "Paused: nothing will be changed until spec.paused is false",
	plan.Hibernated:              "Hibernated: spec.size is 0",
	plan.BackingUpForHibernation: "Taking a backup before hibernation; set spec.backup.suspend to skip it",
	plan.BackingUpForUpgrade: "Taking a backup before changing to etcd {version}; " +
		"set spec.backup.suspend to skip it",
	plan.StoppedForRestore:       "Stopped for EtcdRestore {name}",
	plan.AwaitingBootstrapData:   "Waiting for EtcdBackup {name} to be restored",
	plan.Adopting:                "Adopting objects that have no owner: {count} left, including {name}",
	plan.AwaitingOldMembers:      "Waiting for the members of an earlier cluster with this name to be deleted",
	plan.AwaitingOldCertificates: "Waiting for the members and certificates of an earlier cluster with this name to be deleted",
	plan.AwaitingOldPVCs:         "Waiting for the PVCs of an earlier cluster to be deleted: {name}",
	plan.DeletingUnboundPVCs:     "Deleting the unbound PVCs of an earlier cluster",
	plan.KeepingPVCs:             "Marking the PVCs of the removed members as kept",
	plan.RotatingUrgently:        "Rotating the CA before it expires: {count} of {total} members left to restart",
	plan.RecoveringFromExpiry:    "Recovering from invalid certificates: {count} of {total} members left to restart",

	plan.CreatingMembers:    "Creating {count} members",
	plan.StartingMembers:    "Starting {count} members",
	plan.RecreatingMember:   "Recreating member {member}: spec.storage changed before its PVCs were bound",
	plan.ReplacingBroken:    "Replacing member {member}: {cause}",
	plan.ReplacingMembers:   "Replacing {count} members one at a time, starting with {member}: {cause}",
	plan.Scaling:            "Scaling from {count} to {total} members",
	plan.RestartingLearner:  "Recreating the pod of learner {member}, which cannot be sealed in place",
	plan.Promoting:          "Promoting member {member} to a voter",
	plan.MovingClients:      "Restarting member {member} to move its clients to members with faster disks",
	plan.MovingLeader:       "Transferring leadership from {member} to {name}",
	plan.CleaningUp:         "Deleting the objects of removed member {member}",
	plan.AwaitingCleanup:    "Waiting for a consistent member list before deleting the objects of removed member {member}",
	plan.RecoveringQuorum:   "{cause}",
	plan.ChangingPeerScheme: "Switching the peer URLs to {name}",
	plan.ChangingPeerURL:    "Changing the peer URL of {member} to {name} for the new peer certificate",

	plan.CheckingSource:       "Checking the source; nothing has been changed",
	plan.BackingUpSource:      "Backing up the source as EtcdBackup {name}; nothing has been changed",
	plan.JoiningSource:        "Joining the source: {count} of {total} members added",
	plan.AwaitingConfirmation: "Joined the source, which has {count} of {total} voters. Run: {cause}",
	plan.RemovingSource:       "Removing the members of the source: {count} left",
	plan.LeavingSource:        "Aborting the migration: {count} members left to remove",

	plan.RollingUpdate:       "Rolling update: {count} of {total} members left to update",
	plan.UrgentRestart:       "Rolling restart for {cause}: {count} of {total} members left",
	plan.FinishingUpdate:     "Rolling update: finishing the current restart",
	plan.BetweenVersions:     "Running {version}, an intermediate version before {finalVersion}",
	plan.ResizingPod:         "Resizing the CPU and memory of member {member}: {cause}",
	plan.ExpandingVolume:     "Expanding PVC {name} to {size} MiB",
	plan.Downgrading:         "Downgrading to {version}",
	plan.AwaitingDowngrade:   "Downgrading to {version}; waiting until the downgrade can be enabled in etcd",
	plan.CancelingDowngrade:  "Canceling the downgrade to {name}: spec.version is {finalVersion}",
	plan.PostponingDowngrade: "Postponing the downgrade to {name} until all members run {version}",

	plan.Defragmenting:        "Defragmenting, {count} of {total} members left: {cause}",
	plan.DefragmentingMember:  "Defragmenting member {member} before it starts serving",
	plan.DefragmentingOnline:  "Defragmenting member {member} online, because it received a large file after its restart",
	plan.StoppingRehashing:    "Transferring leadership from {member} to {name}, which as a follower hashes its whole database every minute until the next compaction",
	plan.ClearingStaleAlarm:   "Clearing alarm {name} of removed member {member}",
	plan.ClearingCorruptAlarm: "Clearing alarm CORRUPT: all members have the same data",
	plan.ClearingSpaceAlarm:   "Clearing alarm {name} of member {member}: all databases are below the quota again",
	plan.Delegated:            "{cause}",
}

// singularMessages replace activityMessages if the count is 1.
var singularMessages = map[plan.Activity]string{
	plan.CreatingMembers:  "Creating the member",
	plan.StartingMembers:  "Starting the member",
	plan.ReplacingMembers: "Replacing member {member}: {cause}",
	plan.Scaling:          "Scaling from 1 to {total} members",
	plan.LeavingSource:    "Aborting the migration: 1 member left to remove",
}

// ProgressMessage describes an activity, its next step and what that step waits for.
func ProgressMessage(p plan.Progress) string {
	if p.Activity == plan.Joining {
		return BlockerMessage(p.Waiting...)
	}
	message := expand(activityTemplate(p), map[string]string{
		"member": p.Member, "name": p.Name, "count": strconv.Itoa(p.Count), "total": strconv.Itoa(p.Total), "version": p.Version,
		"finalVersion": p.FinalVersion, "size": strconv.FormatInt(p.Size>>20, 10), "at": human.Time(p.At), "cause": p.Cause,
	})
	if p.Next != "" {
		message += "; next: " + p.Next
	}
	if p.NextCannotJoin {
		message += ", which cannot join"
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
		return template + " to {version}, an intermediate version before {finalVersion}"
	case p.Activity == plan.ExpandingVolume && !p.At.IsZero():
		return template + "; member {member} will be restarted at {at} unless the file system is resized online"
	case p.Activity == plan.Paused && p.Cause != "":
		return template + "; certificates are not renewed, and {cause}"
	case p.Activity == plan.Hibernated && p.Cause != "":
		return template + "; the members will be unschedulable on wake-up: {cause}"
	case (p.Activity == plan.StoppedForRestore || p.Activity == plan.AwaitingBootstrapData) && p.Cause != "":
		return template + ": {cause}"
	}
	return template
}
