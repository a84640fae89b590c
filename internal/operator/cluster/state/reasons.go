package state

// Reason says in one word why something is as it is. The same word stands in conditions, events, metrics and docs.
type Reason string

// The comments above the constants are what docs/reference/status.md says: hack/generate.sh copies them.

// Reasons of work in progress. Each says what the operator does.
const (
	// Starts the members of a new cluster.
	ReasonCreating Reason = "Creating"
	// Starts the members of a hibernated cluster.
	ReasonWaking Reason = "WakingUp"
	// Restarts members for a change.
	ReasonRollingOut Reason = "RollingOut"
	// Hands the leadership over before it restarts the leader.
	ReasonLeaderMoving Reason = "MovingLeader"
	// Adds members.
	ReasonScalingOut Reason = "ScalingOut"
	// Removes members.
	ReasonScalingIn Reason = "ScalingIn"
	// Waits until a new member has copied the data.
	ReasonJoining Reason = "MemberJoining"
	// Removes a member that cannot serve again, and adds a new one.
	ReasonReplacing Reason = "ReplacingMember"
	// Makes an EtcdRestore, which the message names: the majority of the members is lost, and `spec.healing.quorumLoss` asks for it.
	ReasonRegainingQuorum Reason = "RegainingQuorum"
	// Adds a new member before it removes one that serves, for instance for other volumes.
	ReasonExchanging Reason = "ExchangingMember"
	// Creates a member again that never ran, with the storage of the spec.
	ReasonRecreating Reason = "RecreatingMember"
	// Waits until volumes have grown. If it lasts: `kubectl describe persistentvolumeclaim`.
	ReasonExpanding Reason = "ExpandingVolumes"
	// Prepares etcd for an older minor version.
	ReasonDowngrading Reason = "Downgrading"
	// Clears an alarm whose cause is gone: its member was removed, or the database has space again.
	ReasonDisarming Reason = "DisarmingAlarm"
	// Has members give back to the disk what is free in their databases: see docs/maintenance.md#defragmentation.
	ReasonDefragmenting Reason = "Defragmenting"
	// Changes certificates.
	ReasonCertificates Reason = "ChangingCertificates"
	// Changes users and roles.
	ReasonChangingAuth Reason = "ChangingAuth"
	// Waits until objects of a removed member, or of an earlier cluster of this name, are deleted. If it lasts: see who still uses the claim.
	ReasonCleaningUp Reason = "CleaningUp"
	// Adopts objects that have the cluster's labels and no owner, for example after a deletion with `--cascade=orphan`.
	ReasonAdopting Reason = "Adopting"
	// Waits for an EtcdRestore, which the message names.
	ReasonRestoring Reason = "Restoring"
	// Changes nothing: all is as the spec says.
	ReasonSettled Reason = "Settled"
	// Changes nothing while `spec.paused` is true.
	ReasonPaused Reason = "Paused"
	// Changes nothing: `spec.size` is 0, and no member runs.
	ReasonHibernated Reason = "Hibernated"
	// Changes nothing: the object is being deleted.
	ReasonDeleting Reason = "Deleting"
)

// Reasons of how the cluster is.
const (
	// All is well.
	ReasonQuorumServes Reason = "QuorumServes"
	// All is well.
	ReasonAllHealthy Reason = "AllMembersHealthy"
	// All is well with the certificates.
	ReasonValid Reason = "Valid"
	// All is well with users and roles.
	ReasonAuthEnabled Reason = "AuthEnabled"
	// Users and roles are as declared, but a password ends in a newline, which clients must send too. If that is unintended, remove it from the Secret.
	ReasonTrailingNewline Reason = "PasswordEndsInNewline"
	// The databases have space.
	ReasonSpace Reason = "EnoughSpace"
	// No node or zone has a majority of the members, as far as there are enough of them.
	ReasonSpread Reason = "WellSpread"
	// The failure of one node would lose the quorum. Replace the member that the message names: see docs/pods.md#nodes-and-zones.
	ReasonMajorityOnOneNode Reason = "MajorityOnOneNode"
	// The failure of one zone would lose the quorum: as with `MajorityOnOneNode`.
	ReasonMajorityInOneZone Reason = "MajorityInOneZone"
	// An event: a member has defragmented its database. The message says what that has brought.
	ReasonDefragmented Reason = "Defragmented"
	// An event: a member serves again.
	ReasonMemberHealthy Reason = "MemberHealthy"
	// An event: another member leads.
	ReasonLeaderChanged Reason = "LeaderChanged"
	// Too few members serve: see docs/troubleshooting.md#quorum-is-lost.
	ReasonQuorumLost Reason = "QuorumLost"
	// A quorum answers, but no pod is ready, so the client Service leads nowhere. Normal for a second while a cluster is created.
	ReasonNoReadyMember Reason = "NoReadyMember"
	// A member runs, but does not answer the operator at port 2379. Check network policies (docs/network.md), load and the member's log.
	ReasonNotAnswering Reason = "NotAnswering"
	// A member has no running pod. If it lasts: is its node there?
	ReasonMemberDown Reason = "MemberDown"
	// A member finds no leader, or reports errors. Read its log.
	ReasonMemberUnhealthy Reason = "MemberUnhealthy"
	// Members that run do not reach each other: the message says who reaches whom, and whether a majority serves. Look at the network between their
	// nodes, at network policies (docs/network.md) and DNS. A process that hangs looks the same.
	ReasonPeersCutOff Reason = "PeersCutOff"
	// A member's node is gone or not ready. The message says when the member is replaced.
	ReasonNodeGone Reason = "NodeGone"
	// A member is replaced because the annotation `etcd.etcd.io/replace-members` names it.
	ReasonReplacementAsked Reason = "ReplacementAsked"
	// A member lost its volume. The operator replaces it if the others are a majority that serves; give an only member its volume back.
	ReasonVolumeLost Reason = "VolumeLost"
	// A member finds an empty volume where its data was: as with `VolumeLost`.
	ReasonVolumeEmpty Reason = "VolumeEmpty"
	// A member's data is damaged: as with `VolumeLost`.
	ReasonDataCorrupt Reason = "DataCorrupt"
	// A member's volume holds the data of another etcd cluster: as with `VolumeLost`. The claim stays.
	ReasonClusterIDMismatch Reason = "ClusterIDMismatch"
	// Someone removed a member from etcd's list: as with `VolumeLost`.
	ReasonMemberRemoved Reason = "MemberRemoved"
	// A member's data differs from the others'. It is replaced if a majority agrees; if not, see docs/troubleshooting.md#data-differs.
	ReasonDataDiffers Reason = "DataDiffers"
)

// Reasons of problems that wait for people. Each says what to do.
const (
	// The image cannot be pulled: correct `version`, `repository` or `imagePullSecrets`.
	ReasonImagePullFailed Reason = "ImagePullFailed"
	// The image has another minor version of etcd than `version` says: set both to what belongs together. No other member gets it until then.
	ReasonVersionDiffers Reason = "ImageVersionDiffers"
	// A ConfigMap, Secret or key is missing, or the runtime refuses the container: create it, or correct `podTemplate`.
	ReasonContainerConfig Reason = "ContainerConfigError"
	// etcd ends again and again: read its last words in the message. Often a setting in `spec.config`, or too little memory.
	ReasonCrashLooping Reason = "CrashLooping"
	// A member's disk is so slow that the cluster may soon lose its leader again and again: see docs/troubleshooting.md#a-disk-is-slow.
	ReasonSlowDisk Reason = "SlowDisk"
	// The clocks of members, or of the operator, differ: set them by NTP. Certificates and tokens depend on them.
	ReasonClockDiffers Reason = "ClockDiffers"
	// A volume is full: raise `storage.size`, or `storage.wal.size` for the log.
	ReasonDiskFull Reason = "DiskFull"
	// No node fits: correct `podTemplate`, or add nodes.
	ReasonUnschedulable Reason = "Unschedulable"
	// A claim gets no volume: set `storage.storageClassName`.
	ReasonStorageClassMissing Reason = "StorageClassMissing"
	// Somebody deleted a claim that a pod still uses. Its data goes as soon as the pod stops: have the member replaced before that, as the message says.
	// Without a quorum, set the reclaim policy of its PersistentVolume to `Retain` first.
	ReasonClaimDeleted Reason = "ClaimDeleted"
	// A claim gets no volume: mend the provisioner. `kubectl describe persistentvolumeclaim` has its words.
	ReasonVolumePending Reason = "VolumePending"
	// A volume cannot be attached to the member's node. The message has the driver's error. If the disk was deleted, replace the member.
	ReasonAttachFailed Reason = "VolumeAttachFailed"
	// A volume cannot be expanded. The message has the driver's error: see docs/storage.md#when-an-expansion-does-not-finish.
	ReasonExpansionFailed Reason = "VolumeExpansionFailed"
	// A ResourceQuota of the namespace refuses the pod: the message says what it lacks. Raise the quota, give members the requests and limits that it asks for
	// (docs/pods.md), or make one for their priority class (docs/production.md).
	ReasonQuotaExceeded Reason = "QuotaExceeded"
	// An admission webhook refuses the pod: read the message.
	ReasonPodRefused Reason = "PodRefused"
	// etcd lists a member that the operator did not add: remove it, see docs/troubleshooting.md#a-foreign-member-is-listed.
	ReasonForeignMember Reason = "ForeignMember"
	// A member's peer URL was changed with `etcdctl member update`, so new members cannot join: set it back, as the message says.
	ReasonPeerURLChanged Reason = "PeerURLChanged"
	// Voters were dropped from etcd's member list without a majority, and writes may be missing. Their PVCs are kept: see
	// docs/troubleshooting.md#members-were-dropped.
	ReasonRemovalUnconfirmed Reason = "RemovalUnconfirmed"
	// etcd raised `NOSPACE` or `CORRUPT`, and refuses writes: clear the alarm, see docs/troubleshooting.md#an-alarm-is-raised.
	ReasonAlarmRaised Reason = "AlarmRaised"
	// A database has reached 80 % of its quota: the message says what helps, see docs/maintenance.md#when-the-database-fills.
	ReasonFilling Reason = "DatabaseFilling"
	// A database has reached its quota, and etcd refuses writes: see docs/maintenance.md#clear-nospace.
	ReasonFull Reason = "DatabaseFull"
	// The volume has no room for the copy that etcd makes of a database to defragment it: raise `storage.size`.
	ReasonNoRoom Reason = "NoRoomToDefragment"
	// An event: a member could not defragment its database, and serves without that. Most likely its volume is full.
	ReasonNotDefragmented Reason = "DefragmentationFailed"
	// `maintenance.defragmentation.window` cannot be read: correct it.
	ReasonWindowInvalid Reason = "WindowInvalid"
	// A certificate was not renewed in time: mend its source, if the message names one; end the pause; read the operator's log.
	ReasonCertificateExpiring Reason = "CertificateExpiring"
	// A certificate begins later than the operator's clock says: set the clocks right, or wait until the time in the message.
	ReasonCertificateNotValid Reason = "CertificateNotYetValid"
	// cert-manager, or your Secret, gives no usable certificate: see docs/certificates.md#use-cert-manager-or-your-own-certificates.
	ReasonSourceNotReady Reason = "CertificateSourceNotReady"
	// No one can renew the certificates: restore the Secrets, see docs/certificates.md#lost-secrets.
	ReasonCertificatesLost Reason = "CertificatesLost"
	// A Secret with a password is missing, or lacks it: create it, or see docs/users.md#lost-passwords.
	ReasonSecretMissing Reason = "SecretMissing"
	// etcd refuses the operator's login: see docs/users.md#lost-passwords.
	ReasonLoginRefused Reason = "LoginRefused"
	// Someone else turned authentication on: set `spec.security.auth.mode` to `Enabled`.
	ReasonAuthNotManaged Reason = "AuthNotManaged"
	// An object that the cluster needs exists and is not its own: choose another name for the cluster, or delete the object if nothing uses it.
	ReasonNameTaken Reason = "NameTaken"
	// Claims of an earlier cluster of this name, or copies of another cluster's, are in the way: delete them and their data to start empty, or give
	// them back the labels and annotations that they had.
	ReasonDataVolumesExist Reason = "DataVolumesExist"
	// etcd cannot go from the running version to `version`: set the version that the message names.
	ReasonVersionHopRefused Reason = "VersionHopRefused"
	// The new volumes would be smaller than one and a half times the database: ask for more, or compact and defragment (docs/maintenance.md).
	ReasonStorageChangeRefused Reason = "StorageChangeRefused"
	// The members keep their data in memory, and would lose it: set `size` back.
	ReasonHibernationRefused Reason = "HibernationRefused"
	// The members keep their data in memory, and would lose it: remove the annotation `etcd.etcd.io/restore`.
	ReasonRestoreRefused Reason = "RestoreRefused"
	// A restore can still be rolled back, so changes of size, version, storage, TLS and users wait: confirm it or roll it back (docs/restore.md).
	ReasonRestoreInFlight Reason = "RestoreInFlight"
	// The restore that the cluster waits for is stuck: read the message.
	ReasonRestoreBlocked Reason = "RestoreBlocked"
	// The restore that the cluster waits for has failed: read the message.
	ReasonRestoreFailed Reason = "RestoreFailed"
	// The API server or etcd refused a step. It is tried again, at least every 30 seconds: read the message.
	ReasonStepFailed Reason = "StepFailed"
)
