package state

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Observation is all that a decision is made from.
type Observation struct {
	// Now is the time of the observation.
	Now time.Time
	// WatchedSince is since when this operator has been looking, by a clock that did not jump. If it is not known, the times
	// in the status are believed.
	WatchedSince time.Time
	// Cluster is the EtcdCluster object.
	Cluster Cluster
	// Objects are the supporting objects (Services, ConfigMaps, disruption budget, NetworkPolicy) that should exist, in the
	// order in which they are applied.
	Objects []Object
	// StaleConfigs are configurations of the cluster that no member refers to any more.
	StaleConfigs []StaleConfig
	// UnusedVolumes are the names of the PVCs that were created when a member's StatefulSet was scaled beyond one replica.
	UnusedVolumes []string
	// EarlierVolumes are read only before the bootstrap.
	EarlierVolumes []EarlierVolume
	// VolumeCopies are the temporary PVCs of an unfinished kubectl etcd expand, by member.
	VolumeCopies map[string]string
	// Members is every member that Kubernetes has anything of, in the order of their ordinals.
	Members []Member
	// TakenNames are the names that no member can use, because other objects have them. Only the names of the next
	// member and of learners without a StatefulSet are checked.
	TakenNames []string
	// Rollout is when voluntary changes may restart or replace members.
	Rollout RolloutPolicy
	// FleetSize is the number of clusters that the operator manages.
	FleetSize int
	// DrainDelay is how long a healthy member is out of the client Services before it is removed. If it is 0, none is drained.
	DrainDelay time.Duration
	// Placement is where the members run.
	Placement Placement
	// Planes are the planes that talk TLS, or are to.
	Planes []Plane
	// Etcd is what etcd itself said.
	Etcd Etcd
	// Compared is whether the voters hold the same data, see [ComparesData].
	Compared Comparison
	// DefragmentCall is the last Defragment call of this operator.
	DefragmentCall DefragmentCall
	// Auth is about etcd's users and roles.
	Auth Auth
	// Backup is the EtcdBackup that is being made; empty if none is. It is looked up only if that decides something, see [AsksBackups].
	Backup string
	// Preflight has the results of the preflight checks that the plan has requested: why a pod could not start, or nothing if it could.
	Preflight map[Successor]string
	// FinalBackup is the backup before hibernation.
	FinalBackup FinalBackup
	// Largest are the keys that take most. They are asked for only while the database fills. They are for the report only.
	Largest []v1alpha1.KeyPrefix
	// Migration is the etcd whose members the cluster replaces, and Aliases are its additional client Services.
	Migration Migration
	Aliases   []Alias
	// Stored is what the data can be restored from.
	Stored Stored
	// Restores are the EtcdRestores into the cluster.
	Restores Restores
	// Failure is how the last attempt at an action failed, if it did. It is for the report, and for actions that leave no trace if they fail.
	Failure Failure
	// Refused is that of the last decision, see [Decision.Refused].
	Refused Failure
}

// Failure is how an action failed.
type Failure struct {
	Step    string
	Problem reporting.Problem
	// PostponedSince is since when the step has been put off: etcd, or the API server, refuses it for now, or it does not fit what is there. It is zero if the step
	// failed.
	PostponedSince time.Time
}

// Restores are the EtcdRestores into a cluster. They are looked up only while etcd's member list cannot be read, and if spec.healing.quorumLoss asks for one.
type Restores struct {
	// Known is whether they were looked up.
	Known bool
	// All are in the order of their names.
	All []RestoreSeen
}

// RestoreSeen is an EtcdRestore.
type RestoreSeen struct {
	Name string
	Made time.Time
	// Over is whether it has ended, and NoSurvivor whether that is since the data of no member can be used.
	Over, NoSurvivor bool
	// RolledBackAt is when the cluster was given back what it had before; zero if it was not, or if a majority served that.
	RolledBackAt time.Time
	Message      string
}

// Cluster is the EtcdCluster object.
type Cluster struct {
	Namespace  string
	Name       string
	UID        string
	Generation int64
	// Made is when the object was, by the clock of the API server.
	Made time.Time
	// Deleting is whether the object is being deleted.
	Deleting bool
	Spec     Spec
	// Recorded is the status as it was last written. Of a cluster that was given other data since it has only what does not depend on
	// that.
	Recorded Report
	// BackupFailures are the conditions of other controllers that report a failure of backups.
	BackupFailures []reporting.Condition
	// CompactsByDefault reports whether the cluster is compacted if neither its spec nor its status has a mode.
	CompactsByDefault bool
	// Restored is etcd's ID of the cluster whose data a restore has last given it, or given back to it; empty if none has, and [Unsettled]
	// if these were its first and are not what they ought to be.
	Restored string
	// StoreCheck is the progress or the result of the store check, while that has to decide the initial data.
	StoreCheck reporting.Problem
	// ExpectsEmptyStore reports that the spec names no initial data, so the store check is not part of a restore.
	ExpectsEmptyStore bool
	// ActiveRestore is the EtcdRestore that it waits for, if it does.
	ActiveRestore ActiveRestore
	// Lineage reports whether the cluster has or awaits the data of an earlier one with its name.
	Lineage v1alpha1.Lineage
	// FrozenFor is the EtcdRestore that has had etcd refuse writes by the alarm CORRUPT for no member, so that all members stop with the same keys. It is empty if
	// another alarm is raised.
	FrozenFor string
	// DefersOnlyReplacements reports whether Spec.DeferredChanges only concerns the members that a restore has left behind.
	DefersOnlyReplacements bool
}

// Spec is the part of the EtcdCluster's spec that decisions depend on.
type Spec struct {
	// Size is the number of members wanted; 0 hibernates, which is also what a restore asks for.
	Size int
	// Hibernates reports whether the user has set spec.size to 0.
	Hibernates bool
	// Restore is the EtcdRestore that holds the cluster: as long as it does, no member may run.
	Restore string
	// PinnedFor is the EtcdRestore that may still roll the cluster back, for which the earlier data of the members is kept. Until it is over,
	// some fields of the spec stay as it has found them; DeferredChanges says which changes wait for that.
	PinnedFor       string
	DeferredChanges reporting.Problem
	// Bootstrap is the EtcdBackup whose data the cluster begins with.
	Bootstrap string
	// RequiresBootstrap reports that the PVCs of an earlier cluster are no substitute for that data.
	RequiresBootstrap bool
	// PrefersStore reports that spec.backup.initialData is Latest.
	PrefersStore bool
	// Version is the etcd version to run next, MAJOR.MINOR.PATCH: that of the spec, or one on the way to it, see
	// [NextVersion].
	Version string
	// FinalVersion is the version of the spec.
	FinalVersion string
	// Image is the image that the spec names for that version; empty if it is that of the repository.
	Image string
	// MemberHash stands for everything that the user asked of a running member: image, settings, pod.
	MemberHash string
	// RestartHash is the same without what can be changed on a running pod: CPU and memory.
	RestartHash string
	// StorageHash stands for everything that the user asked of a member's volumes.
	StorageHash string
	// MaxLearners is how many learners etcd lets join at the same time.
	MaxLearners int
	// SnapshotCount is the number of raft log entries after which etcd 3.6 and older write a snapshot.
	SnapshotCount int
	// Replace names the members that the user asked to have replaced, whatever their state.
	Replace []string
	// DrainProblem is why members cannot be replaced when their nodes are drained.
	DrainProblem reporting.Problem
	// Limits are those of which the report warns.
	Limits Limits
	// WrongData names the members whose data is wrong by the word of a person.
	WrongData []string
	// UnhealthyAfter is for how long the node of a member may be gone before the member is replaced.
	UnhealthyAfter time.Duration
	// SlowMembers is what happens to a member with a slow disk. It is empty for the default.
	SlowMembers v1alpha1.SlowMembersPolicy
	// DataCheckInterval is how often the voters' data is compared; 0 if it is not.
	DataCheckInterval time.Duration
	// QuorumLoss is what is done when the majority is lost, and QuorumLossAfter for how long it has to be before members are given up that may still come
	// back; 0 if they never are.
	QuorumLoss      QuorumLossPolicy
	QuorumLossAfter time.Duration
	// KeepRemovedVolumes is whether the volumes of removed members are kept.
	KeepRemovedVolumes bool
	// InMemory is whether members lose their data with their pod.
	InMemory bool
	// MemorySize is the size of their data volume then, in bytes.
	MemorySize int64
	// Peers is how members are to talk to each other next.
	Peers  PeerMode
	Paused bool
	// Maintenance keeps databases small.
	Maintenance Maintenance
	// MinQuota is the value for status.maintenance.minQuota.
	MinQuota int64
	// SizeClass is the value for status.maintenance.sizeClass.
	SizeClass v1alpha1.SizeClass
	// InitialCheckOff reports whether members get settings without etcd's initial corruption check.
	InitialCheckOff bool
	// AmbientMesh is the value for status.ambientMesh.
	AmbientMesh v1alpha1.MeshMode
	// ClientService is the name of the client Service.
	ClientService string
	// Endpoints and Selector are reported as they are.
	Endpoints []string
	Selector  string
}

// Object is a supporting object.
type Object struct {
	Kind  string
	Name  string
	State ObjectState
	// Optional reports whether members can run while the object cannot be applied.
	Optional bool
	// Reserved reports whether an Obsolete object is needed again if a member is added.
	Reserved bool
	// OtherCluster is the EtcdCluster that a Foreign object belongs to, if there is one.
	OtherCluster string
}

// ObjectState compares a live object with what it should be.
type ObjectState uint8

const (
	// Missing objects do not exist.
	Missing ObjectState = iota
	// Current objects are as they should be.
	Current
	// Drifted objects lack something that was applied, or that should be by now.
	Drifted
	// Foreign objects bear the name of ours but belong to someone else.
	Foreign
	// Terminating objects are being deleted.
	Terminating
	// Obsolete objects are ours and should not exist any more.
	Obsolete
	// Orphaned objects have our name and labels, and no owner.
	Orphaned
)

// Exists is whether an object is there and ours.
func (s ObjectState) Exists() bool { return s == Current || s == Drifted || s == Orphaned }

// StaleConfig is a configuration that no member refers to any more.
type StaleConfig struct {
	Name string
	UID  string
}

// Member is what Kubernetes has of one member.
type Member struct {
	Name     string
	Workload Workload
	Pod      Pod
	Volumes  []Volume
	Node     Node
}

// Node is the node that a member's pod is bound to, or that its volumes can only be reached from.
type Node struct {
	// Gone is whether the node does not exist, or is not ready; unknown counts as not gone.
	Gone bool
	// Name is that of the node.
	Name string
	// Since is when it was last seen to be there, if that is known.
	Since time.Time
	// OutOfService is whether somebody has told Kubernetes that its machine is off, by the taint node.kubernetes.io/out-of-service.
	OutOfService bool
	// Draining reports whether it is cordoned or tainted for removal. It is only set if spec.maintenance.onNodeDrain is Replace.
	Draining bool
}

// StartMode is how a member's etcd would start on an empty volume. On a volume with data the settings that differ are
// ignored (https://etcd.io/docs/v3.6/op-guide/configuration/#clustering).
type StartMode uint8

const (
	// StartBootstrap makes it found the cluster, together with the other bootstrap members.
	StartBootstrap StartMode = iota
	// StartSealed makes it refuse to start: it was part of the cluster, so an empty volume is a lost volume.
	StartSealed
	// StartJoin makes it join the cluster that it was added to, with the member list as it is then.
	StartJoin
)

// Workload is a member's StatefulSet.
type Workload struct {
	State ObjectState
	UID   string
	// MemberHash and StorageHash are those that it was made for.
	MemberHash  string
	StorageHash string
	// Version is the etcd version that its pod is made with.
	Version string
	Revision
	Start StartMode
	// Observed is whether the StatefulSet controller has seen its newest spec.
	Observed bool
	// InitialCluster are the members that it founds the cluster with, or that it joins.
	InitialCluster []string
	// Stopped is whether it has no pod, as hibernated members have none.
	Stopped bool
	// Retry is the nudge that it was last given, see [ApplyMember].
	Retry int64
	// Defragments is whether its next pod is to defragment the database before it serves.
	Defragments bool
	// EtcdCompacts is whether its etcd was told to remove history by itself.
	EtcdCompacts bool
	// HasAdditions reports whether other clients have added fields to it.
	HasAdditions bool
	// Problem is why its pod could not be made.
	Problem reporting.Problem
}

// Exists is whether the StatefulSet is there and ours.
func (w Workload) Exists() bool { return w.State.Exists() }

// Pod is a member's pod.
type Pod struct {
	Exists   bool
	UID      string
	Deleting bool
	// Overdue is whether it was to have stopped by now: its kubelet does not answer, and its etcd may serve on.
	Overdue bool
	// MemberHash and RestartHash are those that it was made for, or was resized to.
	MemberHash  string
	RestartHash string
	// Start is how its etcd would start on an empty volume if its container started again.
	Start StartMode
	// Edited reports whether it has started with manual edits that the operator has reverted in its StatefulSet.
	Edited bool
	// Mutated reports whether an admission policy has changed it so that it would count as outdated after any change of its template.
	Mutated bool
	// StartFixed is whether that cannot be changed while the pod lives.
	StartFixed bool
	// ResizeRefused is whether Kubernetes refused, or cannot fulfill, the last change of its CPU and memory in place.
	ResizeRefused bool
	// Undersized reports whether the spec raises one of its requests or limits, lowers none, and needs no restart.
	Undersized bool
	// Resizing is what its last change of CPU and memory in place waits for; empty if there is none. One that the node puts off
	// until it has more is not waited for.
	Resizing string
	// Proxy describes a proxy through which etcd connects to its peers.
	Proxy string
	// Created is when it was made.
	Created time.Time
	// Running is whether its etcd process runs, and RunningSince when it was started.
	Running      bool
	RunningSince time.Time
	// Started is whether the kubelet has seen it alive: it answers others, though it may still wait for the data.
	Started bool
	// LoadedAt is when this operator observed Started become true. It is zero if the operator did not watch the start.
	LoadedAt time.Time
	// Ready is what the kubelet says.
	Ready bool
	// Unready is why it is not ready although its etcd container is.
	Unready Unready
	// Node is the node that it is bound to.
	Node string
	// Zone is the zone label that Kubernetes copies from the node to the pod, by default from version 1.35.
	Zone string
	// Excluded reports that it is out of the client Service because of its disk. An Unselectable pod would leave the Service with an excluded one.
	Excluded, Unselectable bool
	// Draining reports that it is out of the client Service because its member will be removed or, with DrainedToDefragment,
	// defragmented. DrainingFor is how long this operator has observed that.
	Draining, DrainedToDefragment bool
	DrainingFor                   time.Duration
	// LivenessTolerance is how long etcd may be blocked before the kubelet kills it. It is 0 without a liveness probe.
	LivenessTolerance time.Duration
	// LoadDuration is how long etcd ran before it passed its startup probe. It is 0 if the operator did not watch the start.
	LoadDuration time.Duration
	// Restarts is how often the kubelet has started its etcd again.
	Restarts int
	// Defragments is whether its etcd defragments the database whenever it starts.
	Defragments bool
	Revision
	// MemorySize is the size of its data volume in bytes if that is in memory, and 0 otherwise.
	MemorySize int64
	// MemoryLimit is the memory limit of etcd if that volume counts against it, and 0 otherwise.
	MemoryLimit int64
	// CPULimit is the CPU limit of etcd, or empty.
	CPULimit string
	// CPUFields and MemoryFields name the fields of the spec that give it more.
	CPUFields, MemoryFields string
	// OOMKilledAt is when etcd last terminated, if it was killed for lack of memory.
	OOMKilledAt time.Time
	// Problem is why it does not run.
	Problem reporting.Problem
	// ProblemSince is when the operator first saw it with a problem for this reason since it was last ready; zero if that is not known.
	ProblemSince time.Time
}

// Volume is the claim of one of a member's volumes.
type Volume struct {
	Name     string
	UID      string
	Deleting bool
	// Bound is whether it has, or ever had, a volume behind it: then there may be data.
	Bound bool
	// HasSource is whether the volume is made from a snapshot or another volume, so that there is data from the beginning.
	HasSource bool
	// Unlabeled is whether the claim has the name of a member's without the labels of one. A member would use it, with whatever is on it.
	Unlabeled bool
	// Claimable is whether the claim has a label by which deployment tools may take it for their own, and delete it.
	Claimable bool
	// StaleRecord reports whether the copy of the status on the PVC is out of date.
	StaleRecord bool
	// OwnerUID is the UID of the EtcdCluster object that it was made for.
	OwnerUID string
	// CopyOf is another EtcdCluster that the claim was made for, if that exists: what is here is a copy of its data. It is empty for claims of removed members.
	CopyOf string
	// FoundedBy is the UID of the EtcdCluster object whose StatefulSet made the claim. It never changes.
	FoundedBy string
	// Founders are the members that the cluster was founded with.
	Founders []string
	// ClusterID is etcd's ID of the cluster whose data it holds, if that was recorded on it.
	ClusterID string
	// Version is the etcd version that its member is recorded to have run on it; empty if none is.
	Version string
	// Since36 is the raft index that the cluster had when its member was first recorded to run etcd 3.6 or later on it: that
	// member has written no entry of an older kind since. 0 if that is not recorded.
	Since36 uint64
	// Peers is how the cluster's members were recorded to talk to each other: all of them by now, or both while they change.
	Peers PeerMode
	// StorageHash is what the user asked of volumes when it was made.
	StorageHash string
	// Removed is whether it is recorded on the claim that its member was removed from the cluster: what it holds must
	// never run again.
	Removed bool
	// Kept is whether it is recorded on the claim that what it holds differs from the others' data, and is kept for people to look into.
	Kept bool
	// OnlyLog is whether it has the log of its member, and not the database.
	OnlyLog bool
	// Size is what the claim asks for and WantedSize what it should ask for, in bytes. Capacity is what the volume has, which is less while it grows.
	Size, WantedSize, Capacity int64
	// Expandable is whether its class lets it grow in place.
	Expandable bool
	// Growing is whether the volume has not yet become as large as its claim asks for.
	Growing bool
	// Expansion is the state of the expansion while Growing is true.
	Expansion Expansion
	// Mismatch is why the volume cannot become what the spec asks for, e.g. one of another class; empty if it can.
	Mismatch string
	// OutOfReach are the labels of the nodes that reach it, if the spec asks for none of them: the next pod of its member would find no node. It is empty if
	// the spec asks for one.
	OutOfReach string
	// Retained is whether it outlives the EtcdCluster object.
	Retained bool
	// WantRetained is whether it should.
	WantRetained bool
	// Problem is why it has no volume.
	Problem reporting.Problem
}

// WillBeDeleted is whether the volume is on its way out: deleted by someone, or with the earlier cluster that it was made for.
func (v Volume) WillBeDeleted(clusterUID string) bool {
	return v.Deleting || !v.Retained && v.OwnerUID != clusterUID
}

// Etcd is what etcd itself said.
type Etcd struct {
	List     MemberList
	Statuses []MemberStatus
	// IdleFor is how long the operator has observed no new raft entry.
	IdleFor time.Duration
	// Connected are the members with which the leader is connected. It is asked only if its answer decides something, see [AsksLeader].
	Connected Connected
	// Readings are what the members' metrics said when they were last read.
	Readings []Reading
	// Disks compare the disks of the voters.
	Disks []Disk
	// Rehashing is a follower that has just hashed its whole database, because it lacks the hash of the leader's last compaction. Of several, it is the
	// one that started last.
	Rehashing string
	// SlowWatchers are the names of the members that have recently had slow watchers.
	SlowWatchers []string
	// Snapshots counts the snapshots for each member ID since all members were last in sync.
	Snapshots map[string]uint64
	// Disconnected are the pairs of voters that have not connected since one of them started.
	Disconnected []Cut
	// PeersError is why no voter has reported its connections. All pairs then count as disconnected.
	PeersError string
	// Doubtful is whether a member may not reach another one: their metrics are read again soon.
	Doubtful bool
}

// Connected are the members with which the leader is connected. They take part even if the operator does not hear them.
type Connected struct {
	IDs []string
	// Error is why the leader did not say.
	Error string
}

// MemberList is etcd's member list, read linearizably: that it is known proves that a quorum answered.
type MemberList struct {
	Known     bool
	ClusterID string
	Members   []ListedMember
}

// ListedMember is an entry of etcd's member list.
type ListedMember struct {
	ID string
	// Name is the name of our member with that peer URL; empty if the URL is none of ours.
	Name string
	// Source is its name if it is a member of a migration's source.
	Source  string
	PeerURL string
	// SeveralPeerURLs reports whether it has more peer URLs than PeerURL.
	SeveralPeerURLs bool
	// WantedPeerURL is the peer URL that it is to have; empty if it has it.
	WantedPeerURL string
	Learner       bool
	// Started is whether the member has ever published its client URLs.
	Started bool
}

// MemberStatus is the answer of one member.
type MemberStatus struct {
	// Member is the name of the member that was asked.
	Member string
	// Answered is whether it answered; the rest is empty if not, but for Error.
	Answered bool
	Error    string
	// Rejects reports whether it has responded with that error, and TokenRejected whether that was for the operator's token.
	Rejects, TokenRejected bool
	// Refused is whether it did not answer since it does not let the operator in.
	Refused bool
	// Listens is whether it takes connections, though it does not answer: as one that has started since the quorum was lost. It is not known while there is a
	// member list.
	Listens   bool
	ClusterID string
	ID        string
	LeaderID  string
	Learner   bool
	Version   string
	// StorageVersion is the version of the data on disk, from 3.6 on. It follows etcd's cluster version.
	StorageVersion string
	DBSize         int64
	DBSizeInUse    int64
	Revision       int64
	// Behind is how long ago the cluster had the revision that the member has, as far as that is known; 0 if it has the newest.
	Behind time.Duration
	// RaftApplied is the index of the last entry applied.
	RaftApplied uint64
	RaftTerm    uint64
	// Alarms are the alarms raised for this member, e.g. NOSPACE.
	Alarms []string
	// ClusterAlarms are the alarms of all members that it knows of; each of them binds the whole cluster.
	ClusterAlarms []string
	// AlarmIDs are the IDs of the members that ClusterAlarms were raised for, in the same order.
	AlarmIDs []string
	// DowngradeTarget is the version, MAJOR.MINOR, that the cluster is being downgraded to, if it is.
	DowngradeTarget string
	// Errors are the member's own complaints, e.g. "etcdserver: no leader".
	Errors []string
}

// EarlierVolume is a volume that a new cluster would not use, although it may have the data that its clients expect.
type EarlierVolume struct {
	// ID dismisses the volume.
	ID string
	// PVC is the name that its PVC has or had. PV is set if that PVC no longer exists.
	PVC, PV string
	// OfMember reports that it belonged to an earlier cluster with this name, and not to another etcd.
	OfMember bool
}

// AwaitsData is whether the cluster waits for the data of a backup. The restore says in the EtcdCluster when all data is there, and no member
// is made before; volumes that it has filled so far do not count. If volumes of an earlier EtcdCluster exist, their data is used, unless
// [Observation.RejectsEarlierData].
func (o Observation) AwaitsData() bool {
	if o.Cluster.Spec.Bootstrap == "" && o.Cluster.StoreCheck.IsZero() || o.Cluster.Recorded.ClusterID != "" {
		return false
	}
	return o.Cluster.Restored == Unsettled || !slices.ContainsFunc(o.Members, func(m Member) bool {
		return m.Workload.Exists() || slices.ContainsFunc(m.Volumes, func(volume Volume) bool { return volume.FoundedBy != o.Cluster.UID })
	})
}

// RejectsEarlierData reports whether a new cluster must not start on the PVCs of an earlier one, because its spec requests other data.
// Members that already run are adopted regardless.
func (o Observation) RejectsEarlierData() bool {
	return o.Cluster.Spec.RequiresBootstrap && o.Cluster.Restored == "" &&
		!slices.ContainsFunc(o.Members, func(m Member) bool { return m.Workload.Exists() })
}

// QuorumLossPolicy is what the operator does by itself when the majority of the members is lost. Anything else than these leaves it to people.
type QuorumLossPolicy string

// The policies of spec.healing.quorumLoss that do something.
const (
	FromSurvivor QuorumLossPolicy = "FromSurvivor"
	FromBackup   QuorumLossPolicy = "FromBackup"
)
