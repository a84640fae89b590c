package plan

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ApplyObject applies a Service, ConfigMap, PDB or NetworkPolicy, or updates the labels of a pod, PVC or Secret.
type ApplyObject struct {
	Kind, Name string
	// Optional reports whether other steps continue if this one fails.
	Optional bool
}

// Describe implements [Action].
func (a ApplyObject) Describe() state.Description {
	return state.Description{Step: "ApplyObject", Text: a.Kind + " " + a.Name, Supporting: true, Optional: a.Optional}
}

// DeleteObject deletes a PodDisruptionBudget, NetworkPolicy or member Service that the cluster no longer needs.
type DeleteObject struct{ Kind, Name string }

// Describe implements [Action].
func (a DeleteObject) Describe() state.Description {
	return state.Description{Step: "DeleteObject", Text: a.Kind + " " + a.Name, Optional: true}
}

// DeleteConfig deletes ConfigMaps that no member uses anymore.
type DeleteConfig struct{ Config state.StaleConfig }

// Describe implements [Action].
func (a DeleteConfig) Describe() state.Description {
	return state.Description{Step: "DeleteConfig", Text: "ConfigMap " + a.Config.Name, Optional: true}
}

// ApplyMember applies a member's StatefulSet, without a restart.
type ApplyMember struct {
	Member string
	// Revision is the member whose current revision the StatefulSet gets, with the changes in Urgent. If it is empty, the StatefulSet gets
	// the spec.
	Revision string
	Urgent   state.Urgent
	Start    state.StartMode
	// InitialCluster is the static initial cluster of a member that founds it, or the member list that one joins.
	InitialCluster []string
	// Departing are the members that the scheduler ignores when it places one that joins.
	Departing []string
	// AvoidedNode is a node with a bad disk, to which the scheduler prefers others.
	AvoidedNode string
	// Stopped members have no pod: the cluster is hibernated.
	Stopped bool
	// MustExist: the StatefulSet was there, so that it is not made anew if it is gone meanwhile.
	MustExist bool
	// Retry, when it changes, makes the StatefulSet controller try again at once: left alone, it would wait
	// up to 16 minutes after repeated failures.
	Retry int64
	// Defragment has the next pod defragment the database before it serves.
	Defragment bool
	// FlushLog is as in [RestartMember]: from then on the pod may come back with the new version at any time.
	FlushLog int
}

// Describe implements [Action].
func (a ApplyMember) Describe() state.Description {
	return state.Description{Step: "ApplyMember", Text: "StatefulSet " + a.Member}
}

// SealPod configures the pod of an initialized member to refuse to start on an empty volume, without a restart.
type SealPod struct{ Member, PodUID string }

// Describe implements [Action].
func (a SealPod) Describe() state.Description {
	return state.Description{Step: "SealPod", Text: "pod of member " + a.Member, Optional: true}
}

// MarkVolumes records on PVCs which member they belong to, and whether they are deleted with the EtcdCluster. It also records the
// version that the member runs, and how members talk to each other.
type MarkVolumes struct {
	Member    string
	ClusterID string
	Volumes   []state.Volume
}

// Describe implements [Action].
func (a MarkVolumes) Describe() state.Description {
	return state.Description{Step: "MarkVolumes", Text: "PVCs of member " + a.Member}
}

// ExpandVolumes increases the storage request of a member's PVCs.
type ExpandVolumes struct {
	Member  string
	Volumes []state.Volume
}

// Describe implements [Action].
func (a ExpandVolumes) Describe() state.Description {
	return state.Description{Step: "ExpandVolumes", Text: "PVCs of member " + a.Member, Optional: true}
}

// ResizeMember changes CPU and memory of a running pod.
// See https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/.
type ResizeMember struct {
	Member string
	PodUID string
}

// Describe implements [Action].
func (a ResizeMember) Describe() state.Description {
	return state.Description{Step: "ResizeMember", Text: fmt.Sprintf("Updated member %s without a restart", a.Member)}
}

// RestartMember deletes a member's pod, which is recreated from the current template of its StatefulSet.
type RestartMember struct {
	Member string
	PodUID string
	// OnlyIfDown: the pod did not run when this was decided. If it runs meanwhile, it is left alone.
	OnlyIfDown bool
	// OnlyIfNoneReady: no member served when this was decided. If the kubelet says meanwhile that a pod is ready, nothing is
	// restarted.
	OnlyIfNoneReady bool
	// RejectsCertificates reports that the member does not trust the CA that has replaced an expired one. It is
	// restarted regardless of the quorum and the PDB.
	RejectsCertificates bool
	// Needs is the number of other members whose pods have to run, and to stay, at that moment.
	Needs int
	// LosesVolume is whether it was known that a claim of the member was deleted, and that the others have what goes with its pod. If it was deleted since, the
	// pod stays.
	LosesVolume bool
	// FlushLog is the number of entries to write to the raft log first, so that every member writes a snapshot and none
	// has to read older entries again: those of 3.5 are unknown to 3.7.
	FlushLog int
	// MovesClients reports that the purpose is to close the connections to a member with a slow disk.
	MovesClients bool
}

// Describe implements [Action].
func (a RestartMember) Describe() state.Description {
	purpose := "apply its new pod template"
	if a.MovesClients {
		purpose = "move its clients to members with faster disks"
	}
	return state.Description{Step: "RestartMember", Text: fmt.Sprintf("Restarted member %s to %s", a.Member, purpose), Disruptive: true}
}

// RecreateMember deletes the StatefulSet and PVCs of a member whose PVCs were never bound.
type RecreateMember struct {
	Member      string
	WorkloadUID string
	Volumes     []state.Volume
}

// Describe implements [Action].
func (a RecreateMember) Describe() state.Description {
	return state.Description{Step: "RecreateMember", Text: fmt.Sprintf("Recreated member %s", a.Member), Disruptive: true}
}

// MoveLeader transfers the leadership.
type MoveLeader struct {
	From, FromID string
	To, ToID     string
}

// Describe implements [Action].
func (a MoveLeader) Describe() state.Description {
	return state.Description{Step: "MoveLeader", Text: fmt.Sprintf("Transferred leadership from %s to %s", a.From, a.To), Disruptive: true, Unwatched: true}
}

// AddMember adds a member to etcd's member list, as a learner. It does not count for the quorum until it has caught up
// (https://etcd.io/docs/v3.6/learning/design-learner/). The member's peer URL is unique for ever, so that an unclear
// answer is cleared up by the next member list.
type AddMember struct {
	Member string
	// Via is the member to ask, the leader: etcd checks by the connections of the member that is asked whether a quorum would
	// survive. The same holds for the other changes of the membership.
	Via string
	// Fallbacks are the members to try if the leader refuses.
	Fallbacks []string
	// ExpectedIDs are the IDs of the member list that was decided on.
	ExpectedIDs []string
	// EndDowngrade: a downgrade that is enabled is canceled first. As long as it is enabled, a new member does not start; and as long
	// as a member joins, etcd does not end the downgrade.
	EndDowngrade bool
}

// Describe implements [Action].
func (a AddMember) Describe() state.Description {
	return state.Description{Step: "AddMember", Text: fmt.Sprintf("Added member %s as a learner", a.Member), Disruptive: true, Unwatched: true}
}

// PromoteMember promotes a learner to a voter.
type PromoteMember struct {
	Member, ID string
	Via        string
	// ExpectedIDs are the IDs of the member list that was decided on.
	ExpectedIDs []string
	// Needs is the number of voters that have to serve at that moment, so that with the member they are a quorum. etcd does
	// not check that: it counts every member that has ever started.
	Needs int
}

// Describe implements [Action].
func (a PromoteMember) Describe() state.Description {
	return state.Description{Step: "PromoteMember", Text: fmt.Sprintf("Promoted member %s (%s) to a voter", a.Member, a.ID), Disruptive: true, Unwatched: true}
}

// RemoveMember removes a member from etcd's member list. From then on it can never take part again, whatever becomes of
// its pod and its volume.
type RemoveMember struct {
	Member, ID string
	Via        string
	// ExpectedIDs are the IDs of the member list that was decided on.
	ExpectedIDs []string
	// Needs is the number of other voters that have to answer and know a leader at that moment.
	Needs int
	// IfOthersAgree: most voters have to hold the same data without the member, by their hashes at one revision.
	IfOthersAgree bool
	// Kept are the claims that stay for people to look into, since what they hold differs from the others' data.
	Kept []string
	// NeedsIfServing is the number of other voters that have to serve if the member itself does after all, by what the leader says of
	// its peers: a member that does not answer the operator may still hold one of the copies that serve.
	NeedsIfServing int
}

// Describe implements [Action].
func (a RemoveMember) Describe() state.Description {
	text := fmt.Sprintf("Removed member %s (%s) from the cluster", a.Member, a.ID)
	if len(a.Kept) > 0 {
		text += "; its data is kept for inspection in PVC " + strings.Join(a.Kept, ", ")
	}
	return state.Description{Step: "RemoveMember", Text: text, Disruptive: true, Unwatched: true}
}

// DeleteMember deletes the StatefulSet of a removed member, and with it the pod.
type DeleteMember struct {
	Member      string
	WorkloadUID string
	Via         string
}

// Describe implements [Action].
func (a DeleteMember) Describe() state.Description {
	return state.Description{Step: "DeleteMember", Text: fmt.Sprintf("Deleted the StatefulSet of removed member %s", a.Member), Disruptive: true, Optional: true}
}

// RetireVolumes marks a removed member's PVCs so that their data never runs again, and records their owner's UID.
type RetireVolumes struct {
	Member  string
	Volumes []state.Volume
	Via     string
}

// Describe implements [Action].
func (a RetireVolumes) Describe() state.Description {
	return state.Description{Step: "RetireVolumes", Text: fmt.Sprintf("Marked the PVCs of member %s as removed", a.Member)}
}

// DeleteVolumes deletes the PVCs of a removed member.
type DeleteVolumes struct {
	Member  string
	Volumes []state.Volume
	Via     string
}

// Describe implements [Action].
func (a DeleteVolumes) Describe() state.Description {
	return state.Description{Step: "DeleteVolumes", Text: fmt.Sprintf("Deleted the PVCs of removed member %s", a.Member), Disruptive: true, Optional: true}
}

// BeginRestore creates the EtcdRestore that recovers a cluster from quorum loss, if `spec.healing.quorumLoss` requests it.
type BeginRestore struct {
	// Name is that of the EtcdRestore.
	Name string
	// Backup is the EtcdBackup whose data the cluster is given, and Latest whether it gets all changes that were archived since. Without, it goes on with the data
	// of the member that has the latest log.
	Backup string
	Latest bool
	// NoneReadable is whether it gets that since nobody can reach the data of any member. Else an EtcdRestore has found out that none can be used.
	NoneReadable bool
	// LeaveBehind are members that are given up although nobody knows whether they still run.
	LeaveBehind []string
	// Members and LostSince are what the status says of the cluster.
	Members   []string
	LostSince time.Time
}

// Source says with whose data the cluster goes on.
func (a BeginRestore) Source() string {
	switch {
	case a.Backup == "":
		return "the surviving member with the most recent WAL"
	case a.Latest:
		return fmt.Sprintf("EtcdBackup %s and all changes archived after it", a.Backup)
	}
	return "EtcdBackup " + a.Backup
}

// Describe implements [Action].
func (a BeginRestore) Describe() state.Description {
	text := fmt.Sprintf("Quorum lost: created EtcdRestore %s to recover from %s", a.Name, a.Source())
	if len(a.LeaveBehind) > 0 {
		text += ", excluding " + strings.Join(a.LeaveBehind, ", ") + ", whose nodes are unreachable"
	}
	return state.Description{Step: "BeginRestore", Text: text, Disruptive: true}
}

// EnableDowngrade prepares etcd for a downgrade to the previous minor version. See https:
// etcd.io/docs/v3.6/downgrades/downgrading-etcd/.
type EnableDowngrade struct {
	// Target is MAJOR.MINOR.
	Target string
	Via    string
}

// Describe implements [Action].
func (a EnableDowngrade) Describe() state.Description {
	return state.Description{Step: "EnableDowngrade", Text: "Enabled the etcd downgrade to " + a.Target, Disruptive: true, Unwatched: true}
}

// CancelDowngrade cancels a downgrade in etcd.
type CancelDowngrade struct{ Via string }

// Describe implements [Action].
func (CancelDowngrade) Describe() state.Description {
	return state.Description{Step: "CancelDowngrade", Text: "Canceled the etcd downgrade", Disruptive: true, Unwatched: true}
}

// DisarmAlarm clears an alarm whose member was removed, NOSPACE if there is space again, or CORRUPT if all members have the same
// data.
type DisarmAlarm struct {
	ID, Alarm string
	Via       string
	// IfAllAgree: all voters have to hold the same data, by their hashes at one revision.
	IfAllAgree bool
	// Member is whose database has space again; empty if it is not about that.
	Member string
}

// Describe implements [Action].
func (a DisarmAlarm) Describe() state.Description {
	text := fmt.Sprintf("Cleared alarm %s of removed member %s", a.Alarm, a.ID)
	switch {
	case a.IfAllAgree:
		text = fmt.Sprintf("Cleared alarm %s: all members have the same data", a.Alarm)
	case a.Member != "":
		text = fmt.Sprintf("Cleared alarm %s of member %s: its database is below the quota again", a.Alarm, a.Member)
	}
	return state.Description{Step: "DisarmAlarm", Text: text, Disruptive: true, Unwatched: true}
}

// Compact removes history: what keys were before a revision. Clients can read and watch from that revision on.
type Compact struct {
	Revision int64
	Via      string
}

// Describe implements [Action].
func (a Compact) Describe() state.Description {
	return state.Description{Step: stepCompact, Text: "Compacted the key history", Optional: true}
}

const stepCompact = "Compact"

// EndDefragmentation keeps a member's pod from defragmenting again when its container restarts.
type EndDefragmentation struct{ Member, PodUID string }

// Describe implements [Action].
func (a EndDefragmentation) Describe() state.Description {
	return state.Description{Step: "EndDefragmentation", Text: "pod of member " + a.Member, Optional: true}
}
