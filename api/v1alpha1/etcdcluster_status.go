package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Phase is a human-readable summary of the conditions. Programs should read the conditions.
//
// +kubebuilder:validation:Enum=Pending;Creating;Running;Updating;Degraded;Unavailable;Hibernated;Restoring;Migrating;Paused;Deleting
type Phase string

// MemberRole is a member's role in the cluster.
//
// +kubebuilder:validation:Enum=leader;voter;learner
type MemberRole string

// EtcdClusterStatus is the observed state of a cluster.
type EtcdClusterStatus struct {
	// ObservedGeneration is the metadata.generation that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the conditions.
	// +optional
	Phase Phase `json:"phase,omitempty"`

	// Conditions include Available (a quorum serves linearizable reads and writes), Progressing (a change is running or waiting)
	// and Degraded (the cluster has a problem). Ready, Reconciling and Stalled summarize them for deployment tools.
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// ClusterID is the etcd cluster ID in hexadecimal. Once it is set, the cluster is never bootstrapped again.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	ClusterID string `json:"clusterID,omitempty"`

	// BootstrapMembers are the initial members. They are recorded before the first one is created, and do not change when they are
	// replaced.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	BootstrapMembers []string `json:"bootstrapMembers,omitempty"`

	// NextOrdinal is the number in the name of the next member. Lower numbers are never reused.
	// +kubebuilder:validation:Minimum=0
	// +optional
	NextOrdinal int32 `json:"nextOrdinal,omitempty"`

	// Version is the lowest etcd version that a member runs.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Version string `json:"version,omitempty"`

	// Leader is the name of the current leader.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Leader string `json:"leader,omitempty"`

	// MemberCount is the number of members in etcd's member list.
	// +optional
	MemberCount int32 `json:"memberCount,omitempty"`

	// ReadyMembers is the number of healthy voters.
	// +optional
	ReadyMembers int32 `json:"readyMembers,omitempty"`

	// QuorumLostSince is when the operator first observed the current quorum loss. It is unset while there is a quorum.
	// +optional
	QuorumLostSince *metav1.Time `json:"quorumLostSince,omitempty"`

	// Ready is the number of healthy and desired members, such as "3/3".
	// +kubebuilder:validation:MaxLength=16
	// +optional
	Ready string `json:"ready,omitempty"`

	// Endpoints are the URL of the client Service, followed by the client URLs of the members.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=512
	// +optional
	Endpoints []string `json:"endpoints,omitempty"`

	// Aliases are the addresses of spec.services.aliases.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=4
	// +optional
	Aliases []ServiceAliasStatus `json:"aliases,omitempty"`

	// DBSize is the size of the largest member database, rounded up.
	// +optional
	DBSize *resource.Quantity `json:"dbSize,omitempty"`

	// Members lists every member that exists in etcd or in Kubernetes.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	// +optional
	Members []MemberStatus `json:"members,omitempty"`

	// DataCheck is the result of the last consistency check.
	// +optional
	DataCheck *DataCheckStatus `json:"dataCheck,omitempty"`

	// Auth is the state of authentication. It is set while authentication is enabled or changing.
	// +optional
	Auth *AuthStatus `json:"auth,omitempty"`

	// Backup has the results of drills.
	// +optional
	Backup *BackupStatus `json:"backup,omitempty"`

	// Archive is how far the continuous archive is known to reach.
	// +optional
	Archive *ArchiveStatus `json:"archive,omitempty"`

	// Recovery relates the cluster to earlier ones in its store.
	// +optional
	Recovery *RecoveryStatus `json:"recovery,omitempty"`

	// EncryptsBackups reports that spec.backup.encryption last had recipients, also in an earlier EtcdCluster on these PVCs. While
	// that field is then unset, backups wait.
	// +optional
	EncryptsBackups bool `json:"encryptsBackups,omitempty"`

	// Lineage is Continued if the cluster got the data of an earlier one with its name, and otherwise New. It is set
	// when the cluster first serves clients. In a continued cluster, an EtcdRestore waits for an approval.
	// +optional
	Lineage Lineage `json:"lineage,omitempty"`

	// Restores are the names of the last EtcdRestores that have started or waited for an approval. Another one with such a name waits.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	// +kubebuilder:validation:items:MaxLength=253
	// +optional
	Restores []string `json:"restores,omitempty"`

	// Secondary is the progress of the secondary store.
	// +optional
	Secondary *SecondaryStatus `json:"secondary,omitempty"`

	// Incidents are the last 20 failures, newest first.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +optional
	Incidents []Incident `json:"incidents,omitempty"`

	// Notifications records what was sent to the receiver.
	// +optional
	Notifications *NotificationsStatus `json:"notifications,omitempty"`

	// Rollout is the pending or running change. It is only set with a maintenance window or a rollout limit.
	// +optional
	Rollout *RolloutStatus `json:"rollout,omitempty"`

	// Maintenance is the state of compaction and the growth of the databases.
	// +optional
	Maintenance *MaintenanceStatus `json:"maintenance,omitempty"`

	// MeasuredAt is when the database sizes and revisions were last updated. They are refreshed with every other status change, and
	// otherwise at most once a minute.
	// +optional
	MeasuredAt *metav1.Time `json:"measuredAt,omitempty"`

	// Selector selects the members' pods, for the scale subresource.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	Selector string `json:"selector,omitempty"`

	// AmbientMesh is Excluded if the operator keeps the cluster's pods out of Istio's ambient mesh, or Inherited if their
	// namespace decides.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	AmbientMesh MeshMode `json:"ambientMesh,omitempty"`
}

// MeshMode is how the pods of a cluster relate to Istio's ambient mesh.
type MeshMode string

const (
	// MeshExcluded labels pods with istio.io/dataplane-mode=none, unless the spec sets that label.
	MeshExcluded MeshMode = "Excluded"
	// MeshInherited adds no label, so pods are in the mesh if their namespace is.
	MeshInherited MeshMode = "Inherited"
)

// MemberStatus is the observed state of one member.
type MemberStatus struct {
	// Name of the member and of its StatefulSet.
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`

	// ID is etcd's ID of the member, in hexadecimal.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	ID string `json:"id,omitempty"`

	// Role is leader, voter or learner.
	// +optional
	Role MemberRole `json:"role,omitempty"`

	// Version is the etcd version that the member runs.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Version string `json:"version,omitempty"`

	// Healthy reports whether the member responds, has a leader and has raised no alarm.
	Healthy bool `json:"healthy"`

	// HealthySince is when Healthy last changed.
	// +optional
	HealthySince *metav1.Time `json:"healthySince,omitempty"`

	// Message describes the member's problem.
	// +kubebuilder:validation:MaxLength=32768
	// +optional
	Message string `json:"message,omitempty"`

	// Reason is the condition reason of that problem. It is empty while the operator starts or restarts the member.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Reason string `json:"reason,omitempty"`

	// Restarts is the number of container restarts in the member's current pod.
	// +optional
	Restarts int32 `json:"restarts,omitempty"`

	// DBSize is the last known size of the member's database file, rounded up.
	// +optional
	DBSize *resource.Quantity `json:"dbSize,omitempty"`

	// DBSizeInUse is the part of it that is in use; the rest can be reclaimed by defragmentation.
	// +optional
	DBSizeInUse *resource.Quantity `json:"dbSizeInUse,omitempty"`

	// Revision is the revision of the key space that the member has.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// RaftLag is the number of raft entries by which the member lags behind the most advanced member.
	// +optional
	RaftLag int64 `json:"raftLag,omitempty"`

	// RevisionLag is the number of revisions by which the member is lagging.
	// +optional
	RevisionLag int64 `json:"revisionLag,omitempty"`

	// LagSeconds is the time by which the member is lagging, as far as the operator has observed. It is 0 at the latest revision.
	// +optional
	LagSeconds int64 `json:"lagSeconds,omitempty"`

	// DefragmentedAt is when the operator last defragmented the member's database.
	// +optional
	DefragmentedAt *metav1.Time `json:"defragmentedAt,omitempty"`

	// DefragmentedFor is the last value of the annotation etcd.etcd.io/defragment that was applied to the member.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	DefragmentedFor string `json:"defragmentedFor,omitempty"`

	// DefragmentationError is why the last defragmentation did not shrink the member's database file.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	DefragmentationError string `json:"defragmentationError,omitempty"`

	// SlowPodUID is the pod that served clients when the member's disk became slow. Only that pod is restarted to move them.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	SlowPodUID string `json:"slowPodUID,omitempty"`

	// NoRoomIn is the size of its volume if the last defragmentation probably failed for lack of free space.
	// +optional
	NoRoomIn *resource.Quantity `json:"noRoomIn,omitempty"`
}

// AuthStatus is the state of etcd's authentication.
type AuthStatus struct {
	// Mode is the last observed authentication mode.
	// +optional
	Mode AuthMode `json:"mode,omitempty"`

	// TokenType is the type of the tokens that the members issue.
	// +optional
	TokenType AuthTokenType `json:"tokenType,omitempty"`

	// ClientsBlocked is true while the client Service and the aliases have no endpoints, because etcd does not enforce
	// authentication for new or restored data yet.
	// +optional
	ClientsBlocked bool `json:"clientsBlocked,omitempty"`

	// Revision is etcd's auth revision at which users and roles matched the spec, or 0 if they do not match.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Hash identifies the spec and the password Secrets at that revision.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Hash string `json:"hash,omitempty"`

	// Users lists the users that the operator created or is about to create. It never removes others.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=1000
	// +optional
	Users []AuthUserStatus `json:"users,omitempty"`

	// Roles lists the roles that the operator created or is about to create. It never removes others.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MaxLength=64
	// +optional
	Roles []string `json:"roles,omitempty"`
}

// AuthLogin is how a user authenticates.
//
// +kubebuilder:validation:Enum=Password;Certificate
type AuthLogin string

// AuthUserStatus is a user that the operator created.
type AuthUserStatus struct {
	// Name of the user.
	// +kubebuilder:validation:MaxLength=64
	Name string `json:"name"`

	// Login is how the user authenticates.
	// +optional
	Login AuthLogin `json:"login,omitempty"`
}

// BackupStatus has the results of drills.
type BackupStatus struct {
	// Drill is the current or last drill of the latest data.
	// +optional
	Drill *DrillStatus `json:"drill,omitempty"`

	// ChosenDrill is the current or last drill of a backup that the request names. It affects neither the RTO nor the condition Drilled.
	// +optional
	ChosenDrill *DrillStatus `json:"chosenDrill,omitempty"`

	// DrillRequest is the value of the annotation etcd.etcd.io/drill that the operator has observed.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	DrillRequest string `json:"drillRequest,omitempty"`

	// DrillWaitsFor is why a drill that is due has not started.
	// +kubebuilder:validation:MaxLength=32768
	// +optional
	DrillWaitsFor string `json:"drillWaitsFor,omitempty"`

	// DrillSucceededAt is when the last successful drill ended.
	// +optional
	DrillSucceededAt *metav1.Time `json:"drillSucceededAt,omitempty"`

	// DrillTook is the duration of the last successful drill, which estimates the recovery time (RTO).
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +optional
	DrillTook *metav1.Duration `json:"drillTook,omitempty"`

	// DrillRevision is the revision that the last successful drill restored.
	// +optional
	DrillRevision int64 `json:"drillRevision,omitempty"`
}

// DrillOutcome is the result of a drill.
//
// +kubebuilder:validation:Enum=Running;Succeeded;Failed
type DrillOutcome string

// DrillStatus is a drill.
type DrillStatus struct {
	// Outcome is Running, Succeeded or Failed.
	// +optional
	Outcome DrillOutcome `json:"outcome,omitempty"`

	// Backup is the EtcdBackup that it restores. It is unset if the drill restores the continuous archive.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Backup string `json:"backup,omitempty"`

	// Request is the value that the annotation etcd.etcd.io/drill had when it started.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Request string `json:"request,omitempty"`

	// ScheduledAt is when it was due.
	// +optional
	ScheduledAt *metav1.Time `json:"scheduledAt,omitempty"`

	// EndedAt is when it ended.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`

	// Keys is the number of keys that a successful drill verified.
	// +optional
	Keys *int64 `json:"keys,omitempty"`

	// Revision that a successful drill restored.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Seconds is how long the drill took to verify the data or to fail, rounded up.
	// +optional
	Seconds int64 `json:"seconds,omitempty"`

	// Corrupt is the name in the store of the backup or base backup that the drill found corrupt.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Corrupt string `json:"corrupt,omitempty"`

	// Message describes the result, or the cause of a failure.
	// +kubebuilder:validation:MaxLength=32768
	// +optional
	Message string `json:"message,omitempty"`
}
