package v1alpha1

// The reasons of conditions and events. conditions.go explains how the reference is generated from these comments.
// A reason of an incident needs a paragraph that starts with "Remedy:", unless it has the runbook of an alert. It is
// documented in docs/incidents.md.

// Reasons of work in progress.
const (
	// The members of a new cluster are starting.
	ReasonCreating = "Creating"
	// The members are starting after hibernation or a restore.
	ReasonWakingUp = "WakingUp"
	// A rolling update is restarting the members.
	ReasonRollingOut = "RollingOut"
	// A change is pending until the maintenance window opens. See docs/fleet.md#maintenance-windows.
	ReasonWaitingForWindow = "WaitingForWindow"
	// A change is pending until one of the operator's rollout slots is free. See docs/fleet.md#limit-simultaneous-rollouts.
	//
	// On an EtcdBackup: The backup starts when one of the operator's backup slots is free. See docs/fleet.md#limit-simultaneous-backups.
	ReasonWaitingForSlot = "WaitingForSlot"
	// The leadership is being transferred before the leader restarts.
	ReasonMovingLeader = "MovingLeader"
	// A member with a slow disk is being restarted, so that its clients connect to other members.
	ReasonMovingClients = "MovingClients"
	// Members are being added.
	ReasonScalingOut = "ScalingOut"
	// Members are being removed.
	ReasonScalingIn = "ScalingIn"
	// A new member is copying the data.
	ReasonMemberJoining = "MemberJoining"
	// A member that cannot recover is being removed, and a new one is added.
	ReasonReplacingMember = "ReplacingMember"
	// The majority of the members is lost, and the operator is creating an EtcdRestore as `spec.healing.quorumLoss` requests.
	ReasonRegainingQuorum = "RegainingQuorum"
	// A healthy member is being replaced, for example to change its volumes. The new member is added first.
	ReasonExchangingMember = "ExchangingMember"
	// A member that never started is being recreated with the storage in the spec.
	ReasonRecreatingMember = "RecreatingMember"
	// PVCs are being expanded. If this takes long, run `kubectl describe pvc`.
	ReasonExpandingVolumes = "ExpandingVolumes"
	// etcd is being prepared for a downgrade to an older minor version.
	ReasonDowngrading = "Downgrading"
	// An alarm is being cleared, because its member was removed or the database has space again.
	ReasonDisarmingAlarm = "DisarmingAlarm"
	// Members are being defragmented to release unused space. See docs/operations.md#defragmentation.
	ReasonDefragmenting = "Defragmenting"
	// Certificates are being updated.
	ReasonChangingCertificates = "ChangingCertificates"
	// Users and roles are being updated.
	ReasonChangingAuth = "ChangingAuth"
	// The client Service and the aliases have no endpoints until etcd enforces authentication for new or restored data.
	ReasonAwaitingAuth = "AwaitingAuth"
	// Objects of a removed member, or of an earlier cluster with this name, are being deleted. If this takes long, check whether a
	// pod still uses the PVC.
	ReasonCleaningUp = "CleaningUp"
	// The operator is adopting objects that have the cluster's labels and no owner, for example after a deletion with
	// `--cascade=orphan`.
	ReasonAdopting = "Adopting"
	// The cluster is waiting for the EtcdRestore in the message.
	//
	// On an EtcdRestore: The restore is in progress. The phase shows the current step.
	ReasonRestoring = "Restoring"
	// The cluster is replacing the members of another etcd. The condition `Migrated` shows how far that is.
	ReasonMigrating = "Migrating"
	// The cluster matches its spec.
	ReasonSettled = "Settled"
	// Reconciliation is paused by `spec.paused`.
	ReasonPaused = "Paused"
	// A backup is being taken before the cluster hibernates, or changes its minor version.
	ReasonBackingUp = "BackingUp"
	// `spec.size` is 0, and all members are stopped.
	ReasonHibernated = "Hibernated"
	// The EtcdCluster is being deleted.
	//
	// On an EtcdBackup: The data is being deleted from the store.
	ReasonDeleting = "Deleting"
)

// Reasons of health.
const (
	// The cluster has a quorum and serves clients.
	ReasonQuorumServes = "QuorumServes"
	// All members are healthy.
	ReasonAllMembersHealthy = "AllMembersHealthy"
	// All certificates are valid.
	ReasonValid = "Valid"
	// Authentication is enabled, and users and roles match the spec.
	ReasonAuthEnabled = "AuthEnabled"
	// Users and roles match the spec, but a password ends in a newline, which clients must send too. If that is unintended, remove
	// it from the Secret.
	ReasonPasswordEndsInNewline = "PasswordEndsInNewline"
	// The databases have enough space.
	ReasonEnoughSpace = "EnoughSpace"
	// No node or zone hosts a majority of the members, or there are too few nodes or zones to avoid it.
	ReasonWellSpread = "WellSpread"
	// The failure of one node would lose the quorum. Replace the member in the message. See docs/production.md#placement.
	ReasonMajorityOnOneNode = "MajorityOnOneNode"
	// The failure of one zone would lose the quorum. See `MajorityOnOneNode`.
	ReasonMajorityInOneZone = "MajorityInOneZone"
	// The backup before hibernation, or before a change of the minor version, is stored.
	ReasonFinalBackupStored = "FinalBackupStored"
	// The cluster hibernates or changes its minor version without a final backup, so its latest writes may be only on
	// its PVCs. The message has the cause.
	ReasonFinalBackupSkipped = "FinalBackupSkipped"
	// Event only: a member was defragmented. The message shows the space released.
	ReasonDefragmented = "Defragmented"
	// Event only: users or roles are changing, so etcd rejects all earlier JWTs. See docs/access-control.md#tokens.
	ReasonTokensRevoked = "TokensRevoked"
	// Event only: a Secret's copy of the root password differed from its source, and is replaced. The message names the
	// source, where you can change the password.
	ReasonRootPasswordCopied = "RootPasswordCopied"
	// Event only: pods have started with a client certificate that may expire within two weeks, or whose CA is being rotated.
	// Restart the ones that do not reload it.
	ReasonClientCertificateOutdated = "ClientCertificateOutdated"
	// Event only: a member is healthy again.
	ReasonMemberHealthy = "MemberHealthy"
	// Event only: another member became the leader.
	ReasonLeaderChanged = "LeaderChanged"
	// Event only: another operator manages the namespace, so this one ignores the cluster. See docs/reference/deployment.md#several-operators.
	ReasonLeftToOtherOperator = "LeftToOtherOperator"
	// Event only: the API server rejects the status of a cluster, backup or restore, so the status is outdated.
	// The message has the error. See docs/troubleshooting.md#the-status-is-rejected.
	ReasonStatusRejected = "StatusRejected"
	// Too few members are healthy, so writes fail.
	//
	// Remedy: Do not delete PVCs. See docs/disaster-recovery.md#bring-members-back.
	ReasonQuorumLost = "QuorumLost"
	// The cluster has a quorum, but no pod is ready, so the client Service has no endpoints. This is normal for a moment during
	// creation.
	//
	// Remedy: Run `kubectl describe pod demo-1-0`, and check its node, its sidecars and its probes. See
	// docs/troubleshooting.md#liveness-probe-failed-readiness-probe-failed.
	ReasonNoReadyMember = "NoReadyMember"
	// Incident only: the cluster is unavailable and makes no progress, for example in a blocked restore. The message
	// has the cause.
	//
	// Remedy: Run `kubectl etcd status`, and follow the remedy for the reason of `Degraded`.
	ReasonOutageStalled = "OutageStalled"
	// The client Service does not exist.
	//
	// Remedy: Fix the cause in the message.
	ReasonClientServiceMissing = "ClientServiceMissing"
	// A member is running, but does not respond to the operator on port 2379.
	//
	// Remedy: Check its log, its load and the NetworkPolicies. See docs/access-control.md#ports.
	ReasonNotAnswering = "NotAnswering"
	// A member has no running pod.
	//
	// Remedy: Run `kubectl describe pod demo-1-0`, and check its node, its sidecars and its probes. See
	// docs/troubleshooting.md#liveness-probe-failed-readiness-probe-failed.
	ReasonMemberDown = "MemberDown"
	// A member has no leader, or reports errors.
	//
	// Remedy: Check its log. See docs/troubleshooting.md#a-members-log-has-an-error.
	ReasonMemberUnhealthy = "MemberUnhealthy"
	// Running members cannot reach each other, or a process hangs. The message shows which ones, and whether a majority
	// is available. They may still serve clients, so they are not replaced.
	//
	// Remedy: Check the network between their nodes, DNS and NetworkPolicies. See
	// docs/troubleshooting.md#network-partitions.
	ReasonPeersCutOff = "PeersCutOff"
	// A member's node was deleted or is not ready. The message shows when the member will be replaced.
	//
	// Remedy: Recover the node, or see docs/troubleshooting.md#a-node-is-lost.
	ReasonNodeGone = "NodeGone"
	// A member is being replaced because the annotation `etcd.etcd.io/replace-members` lists it.
	ReasonReplacementAsked = "ReplacementAsked"
	// A member lost its volume.
	//
	// Remedy: None if the other members have a quorum. Otherwise see docs/disaster-recovery.md#bring-members-back. In a
	// single-member cluster, restore the volume, or import its database file.
	ReasonVolumeLost = "VolumeLost"
	// etcd found no WAL on a member's volume, although the member had data.
	//
	// Remedy: As for `VolumeLost`.
	ReasonVolumeEmpty = "VolumeEmpty"
	// A member's data is corrupt.
	//
	// Remedy: As for `VolumeLost`: see docs/incidents.md#volume.
	ReasonDataCorrupt = "DataCorrupt"
	// A member's volume contains the data of another etcd cluster. The PVC is retained.
	//
	// Remedy: As for `VolumeLost`: see docs/incidents.md#volume.
	ReasonClusterIDMismatch = "ClusterIDMismatch"
	// A member was removed from etcd's member list outside the operator.
	//
	// Remedy: Stop what removed it. Without a quorum, see docs/disaster-recovery.md#bring-members-back.
	ReasonMemberRemoved = "MemberRemoved"
	// A member's data has diverged from the others.
	//
	// Remedy: Do not delete PVCs. If no majority agrees, see docs/troubleshooting.md#data-differs.
	ReasonDataDiffers = "DataDiffers"
)

// Reasons of problems.
const (
	// The source cannot be joined with this spec.
	//
	// Remedy: Fix the cause in the message, or migrate with a mirror. See docs/migration.md#with-a-mirror.
	ReasonMigrationRefused = "MigrationRefused"
	// A member of the migration's source is unhealthy.
	//
	// Remedy: Repair it, or remove it with `etcdctl member remove`. See docs/migration.md#by-joining.
	ReasonSourceUnhealthy = "SourceUnhealthy"
	// The source of an unconfirmed migration no longer has a majority of the voters.
	//
	// Remedy: Stop what changes its members, such as another operator. Then confirm the migration, or see
	// docs/migration.md#abort.
	ReasonSourceMajorityLost = "SourceMajorityLost"
	// The image cannot be pulled.
	//
	// Remedy: Correct `version`, `repository` or `imagePullSecrets`. See docs/configuration.md#images.
	ReasonImagePullFailed = "ImagePullFailed"
	// The image contains a different minor version of etcd than `version`. The rolling update stops until the two match.
	//
	// Remedy: Correct the image or `version`. See docs/configuration.md#images.
	ReasonImageVersionDiffers = "ImageVersionDiffers"
	// A ConfigMap, Secret or key is missing, or the runtime rejects the container.
	//
	// Remedy: Create the missing object, or correct `podTemplate`.
	ReasonContainerConfigError = "ContainerConfigError"
	// etcd keeps exiting. The message has its last log lines. Common causes are a setting in `spec.config` and too little memory.
	//
	// Remedy: Read the message and `kubectl logs demo-1-0 --previous`. See docs/troubleshooting.md#crashloopbackoff,
	// docs/troubleshooting.md#oomkilled, or for `permission denied on its volume`
	// docs/troubleshooting.md#cannot-access-data-directory-permission-denied.
	ReasonCrashLooping = "CrashLooping"
	// etcd is healthy, but another container or a readiness gate keeps its pod out of the client Service. The member is
	// not replaced.
	//
	// Remedy: Repair the container or gate in the message. See
	// docs/troubleshooting.md#a-sidecar-keeps-a-pod-from-being-ready.
	ReasonPodNotReady = "PodNotReady"
	// The regular comparison of the members' data has failed twice in a row. The members still serve clients, and it
	// does not affect `Ready`.
	//
	// Remedy: See docs/troubleshooting.md#the-data-check-keeps-failing.
	ReasonDataCheckFailing = "DataCheckFailing"
	// A member keeps receiving snapshots without catching up.
	//
	// Remedy: Pause or reduce writes until it has caught up. See
	// docs/troubleshooting.md#a-member-keeps-receiving-snapshots.
	ReasonSnapshotsRepeat = "SnapshotsRepeat"
	// A member's disk is much slower than the others', or slow enough to cause leader elections.
	//
	// Remedy: See docs/troubleshooting.md#a-disk-is-slow.
	ReasonSlowDisk = "SlowDisk"
	// A member's disk completes no writes.
	//
	// Remedy: See docs/troubleshooting.md#a-disk-is-slow.
	ReasonDiskStalled = "DiskStalled"
	// The etcd version has known data or security faults. The message names them, and the patch to set in `version`.
	ReasonKnownFaults = "KnownFaults"
	// The clocks of the members or the operator differ, which affects certificates and tokens.
	//
	// Remedy: Check NTP on the nodes of the members and of the operator.
	ReasonClockDiffers = "ClockDiffers"
	// A volume is full.
	//
	// Remedy: Increase `storage.size`, or `storage.wal.size` for the WAL. See docs/storage.md#change-volumes.
	ReasonDiskFull = "DiskFull"
	// A pod cannot be scheduled.
	//
	// Remedy: Add a node, lower the requests in `podTemplate`, or relax the placement: see
	// docs/production.md#placement. If the message is about volumes, see docs/storage.md#static-persistentvolumes.
	ReasonUnschedulable = "Unschedulable"
	// A PVC is pending because its StorageClass is missing.
	//
	// Remedy: Set `storage.storageClassName`, create the class, or see docs/storage.md#static-persistentvolumes.
	ReasonStorageClassMissing = "StorageClassMissing"
	// A PVC that a pod still uses was deleted, and its data will be lost when the pod stops.
	//
	// Remedy: Do not stop the pod. Replace the member, as the message describes: see
	// docs/operations.md#replace-a-member. Without a quorum, first set the reclaim policy of its PersistentVolume to
	// `Retain`.
	ReasonClaimDeleted = "ClaimDeleted"
	// A PVC is pending.
	//
	// Remedy: `kubectl describe persistentvolumeclaims` shows the cause. Fix the provisioner. Without one, see
	// docs/storage.md#static-persistentvolumes.
	ReasonVolumePending = "VolumePending"
	// A volume cannot be attached to the member's node. The message has the driver's error.
	//
	// Remedy: See docs/troubleshooting.md#multi-attach-error-for-volume-failedattachvolume. If the disk was deleted,
	// see docs/operations.md#replace-a-member.
	ReasonVolumeAttachFailed = "VolumeAttachFailed"
	// A volume cannot be expanded.
	//
	// Remedy: Fix the driver's error in the message, or replace the member. See
	// docs/reference/members.md#volume-expansion.
	ReasonVolumeExpansionFailed = "VolumeExpansionFailed"
	// A ResourceQuota rejects the pod.
	//
	// Remedy: Increase the quota, set the requests and limits that it requires (docs/configuration.md#pods), or create
	// a quota for the pod's priority class (docs/production.md).
	ReasonQuotaExceeded = "QuotaExceeded"
	// An admission webhook rejects the pod.
	//
	// Remedy: Satisfy the policy in the message. See docs/troubleshooting.md#a-restart-is-blocked.
	ReasonPodRefused = "PodRefused"
	// A member is not restarted, because its new pod would be rejected or could not reach its volumes. It keeps
	// serving.
	//
	// Remedy: See docs/troubleshooting.md#a-restart-is-blocked.
	ReasonRestartBlocked = "RestartBlocked"
	// etcd lists a member that the operator did not add.
	//
	// Remedy: Remove it. See docs/troubleshooting.md#a-foreign-member-is-listed.
	ReasonForeignMember = "ForeignMember"
	// A member's peer URL was changed with `etcdctl member update`, so new members cannot join.
	//
	// Remedy: Revert it with the command in the message.
	ReasonPeerURLChanged = "PeerURLChanged"
	// The database does not fit in `quota-backend-bytes` of `spec.config`, so members keep a larger quota. It does not
	// affect `Ready`.
	//
	// Remedy: Raise the quota, or shrink the database. See docs/storage.md#quota.
	ReasonQuotaTooSmall = "QuotaTooSmall"
	// Voters were dropped from etcd's member list without a majority, and writes may be missing. Their PVCs are kept.
	//
	// Remedy: Choose a side. See docs/troubleshooting.md#members-were-dropped.
	ReasonRemovalUnconfirmed = "RemovalUnconfirmed"
	// etcd raised `NOSPACE` or `CORRUPT`, and rejects writes.
	//
	// Remedy: See docs/troubleshooting.md#an-alarm-is-raised.
	ReasonAlarmRaised = "AlarmRaised"
	// A database has reached 80 % of its quota.
	//
	// Remedy: Find the cause with `kubectl etcd usage demo`, then compact the database or raise the quota. See
	// docs/operations.md#when-the-database-fills.
	ReasonDatabaseFilling = "DatabaseFilling"
	// A database has reached its quota, and etcd rejects writes. See docs/operations.md#clear-nospace.
	ReasonDatabaseFull = "DatabaseFull"
	// The volume will be full before the database reaches its quota.
	//
	// Remedy: Increase `storage.size`. See docs/storage.md#quota.
	ReasonVolumeTooSmall = "VolumeTooSmall"
	// A restore in place would not fit beside the current data.
	//
	// Remedy: Increase `storage.size` to the size in the message. See docs/storage.md#change-volumes.
	ReasonNoSpaceToRestore = "NoSpaceToRestore"
	// The volume has no space for the copy of the database that defragmentation needs.
	//
	// Remedy: Increase `storage.size`. See docs/storage.md#change-volumes.
	ReasonNoRoomToDefragment = "NoRoomToDefragment"
	// Event only: a defragmentation did not shrink the database of a member, which keeps running. The message has the cause.
	ReasonDefragmentationFailed = "DefragmentationFailed"
	// A maintenance window, or the annotation `etcd.etcd.io/maintenance-until`, is invalid.
	//
	// Remedy: Correct it. See docs/fleet.md#maintenance-windows.
	ReasonWindowInvalid = "WindowInvalid"
	// `maintenance.onNodeDrain` is `Replace`, but the operator lacks the RBAC permission to list nodes.
	//
	// Remedy: Grant that permission. See docs/reference/permissions.md.
	ReasonNodesForbidden = "NodesForbidden"
	// A certificate was not renewed in time.
	//
	// Remedy: Fix its source if the message names one, or unset `spec.paused`. Otherwise check the operator's log, and
	// that it may write Secrets.
	ReasonCertificateExpiring = "CertificateExpiring"
	// A certificate or CA has expired. The message names its Secret.
	//
	// Remedy: Follow the message. See docs/tls.md#expired-certificates.
	ReasonCertificateExpired = "CertificateExpired"
	// A certificate is not valid yet by the operator's clock.
	//
	// Remedy: Check NTP on the nodes of the members and of the operator, or wait until the time in the message.
	ReasonCertificateNotYetValid = "CertificateNotYetValid"
	// cert-manager or your Secret provides no usable certificate.
	//
	// Remedy: Fix the issuer (docs/tls.md#use-cert-manager) or the Secret (docs/tls.md#use-your-own-certificates).
	ReasonCertificateSourceNotReady = "CertificateSourceNotReady"
	// The certificates cannot be renewed because their Secrets are lost.
	//
	// Remedy: See docs/tls.md#lost-secrets.
	ReasonCertificatesLost = "CertificatesLost"
	// A password Secret or its key is missing.
	//
	// Remedy: Create it, or see docs/access-control.md#lost-passwords.
	ReasonSecretMissing = "SecretMissing"
	// etcd rejects the operator's login.
	//
	// Remedy: Supply the password. See docs/access-control.md#lost-passwords.
	ReasonLoginRefused = "LoginRefused"
	// Authentication was enabled outside the operator.
	//
	// Remedy: Set `spec.security.auth.mode` to `Enabled`. See
	// docs/access-control.md#enable-authentication-on-a-running-cluster.
	ReasonAuthNotManaged = "AuthNotManaged"
	// Clients need neither a certificate nor a password.
	//
	// Remedy: Set `spec.security.auth.mode` to `Enabled`. See
	// docs/access-control.md#enable-authentication-on-a-running-cluster.
	ReasonOpenToAllClients = "OpenToAllClients"
	// The data has another root password than the one that the operator has generated, and keeps it.
	//
	// Remedy: Supply a password. See docs/access-control.md#lost-passwords.
	ReasonRootPasswordUnknown = "RootPasswordUnknown"
	// The password of a user with the role root has changed, but its earlier JWTs stay valid.
	//
	// Remedy: Replace your own signing key. See docs/access-control.md#passwords-of-users-with-the-role-root.
	ReasonSigningKeyOutdated = "SigningKeyOutdated"
	// An object that the cluster needs already exists and has another owner.
	//
	// Remedy: Delete the object in the message if it is unused. For a new cluster, you can choose another name instead.
	ReasonNameTaken = "NameTaken"
	// PVCs or retained PVs of an earlier cluster with this name, of another etcd with this cluster's Service name, or
	// copies of another cluster's PVCs already exist.
	//
	// Remedy: The message explains how to continue with their data, and how to start empty.
	ReasonDataVolumesExist = "DataVolumesExist"
	// etcd cannot move directly from the running version to `version`.
	//
	// Remedy: Set the version in the message. See docs/operations.md#upgrade-etcd.
	ReasonVersionHopRefused = "VersionHopRefused"
	// The new volumes would be too small for the database.
	//
	// Remedy: Request more space, or compact and defragment first. See docs/operations.md#compaction.
	ReasonStorageChangeRefused = "StorageChangeRefused"
	// Hibernation would lose the data, because it is stored in memory.
	//
	// Remedy: Revert `size`. See docs/storage.md#in-memory-storage.
	ReasonHibernationRefused = "HibernationRefused"
	// Stopping for a restore would lose the data, because it is stored in memory.
	//
	// Remedy: Remove the annotation `etcd.etcd.io/restore`. See docs/storage.md#in-memory-storage.
	ReasonRestoreRefused = "RestoreRefused"
	// A restore can still be rolled back, so changes to the members and users are deferred.
	//
	// Remedy: Confirm the restore, or roll it back. See docs/restore.md#in-place.
	ReasonRestoreInFlight = "RestoreInFlight"
	// The restore of this cluster is blocked. The message has the cause.
	//
	// Remedy: See docs/troubleshooting.md#a-restore-does-not-finish.
	//
	// On an EtcdRestore: The restore has made no progress for a minute, or the API server rejects a request. See
	// docs/troubleshooting.md#a-restore-does-not-finish.
	ReasonRestoreBlocked = "RestoreBlocked"
	// The restore of this cluster failed. The message has the cause.
	//
	// Remedy: See docs/troubleshooting.md#a-restore-does-not-finish.
	//
	// On an EtcdRestore: The restore failed, or the restored data does not match the backup. The message has the cause.
	ReasonRestoreFailed = "RestoreFailed"
	// The API server or etcd rejected a step.
	//
	// Remedy: Fix the error in the message, often a missing RBAC permission, a ResourceQuota or an admission policy.
	ReasonStepFailed = "StepFailed"
)

// Reasons of an EtcdBackup.
const (
	// An agent is taking or verifying the backup.
	ReasonAgentRuns = "AgentRuns"
	// An agent cannot start, or its last attempt failed. The message has the cause. It starts as soon as that is fixed; after an
	// hour the operator gives up.
	ReasonAgentBlocked = "AgentBlocked"
	// The backup is stored.
	ReasonStored = "Stored"
	// The backup failed and will not be retried. Fix the cause in the message, and create another EtcdBackup.
	//
	// In BackedUp: The last scheduled backup failed, or does not match the cluster's data. The message has the cause.
	ReasonBackupFailed = "BackupFailed"
	// The test restore matched the cluster's data.
	//
	// On an EtcdRestore: The cluster has the data of the backup. The message says whether you need to confirm the restore.
	ReasonRestored = "Restored"
	// The test restore did not match the cluster's data, or a drill has found the backup corrupt.
	// Do not rely on this backup.
	ReasonContentDiffers = "ContentDiffers"
	// The backup is no longer in the store: take a new one. If the data returns, the operator verifies it again. See docs/reference/backups.md#missing-backups.
	//
	// In BackedUp: A scheduled backup is no longer in the store.
	ReasonDataMissing = "DataMissing"
	// Event only: the operator could not check whether the backup is still in the store. It retries within an hour.
	ReasonStoreCheckFailed = "StoreCheckFailed"
	// The backup was taken from a member whose data was later found to have diverged. Prefer another backup. See
	// docs/reference/backups.md#doubtful-backups.
	ReasonMemberWasWrong = "MemberWasWrong"
	// The test restore could not run, so the backup is unverified. The message has the cause. The operator retries when you change
	// the spec, such as `agent`.
	ReasonTrialFailed = "TrialFailed"
	// The backup is not verified, because `spec.verification` is `Never`.
	ReasonNotWanted = "NotWanted"
	// The backup is encrypted. To verify it, set `spec.encryption.identitySecret` to a Secret with a private key.
	ReasonIdentityMissing = "IdentityMissing"
	// Verification starts when the backup is complete.
	ReasonNotComplete = "NotComplete"
	// The data cannot be deleted from the store. The message has the error. To keep the data, set `spec.deletionPolicy` to
	// `Retain`.
	ReasonDeletionFailed = "DeletionFailed"
	// The namespace is being deleted, so no agent can run to delete the data. Delete it from the store manually.
	ReasonDataStays = "DataStays"
	// The cluster has no healthy voter, or etcd reports inconsistent data. The backup starts when that is resolved.
	ReasonClusterUnavailable = "ClusterUnavailable"
	// The EtcdBackup in `spec.from` does not exist, is not complete, or does not list this namespace in `spec.sharedWith`.
	ReasonNotShared = "NotShared"
	// The EtcdCluster does not exist. Create it, or delete the EtcdBackup.
	ReasonClusterNotFound = "ClusterNotFound"
	// No store is configured, or a Secret or PVC that it needs is missing.
	ReasonStoreMissing = "StoreMissing"
	// The cluster's backups were encrypted, but `spec.backup.encryption` is unset. Set it, or set `recipients: []` in it.
	ReasonEncryptionUnset = "EncryptionUnset"
	// A Secret in `spec.source`, or one of its keys, is missing.
	ReasonSourceMissing = "SourceMissing"
	// The agent image is not configured. Start the operator with `--agent-image`.
	ReasonNoAgentImage = "NoAgentImage"
)

// Reasons of an EtcdRestore.
const (
	// Event only: the restored data required authentication, but the cluster serves it without. Set `spec.security.auth.mode` to `Enabled`.
	ReasonRestoredWithoutAuth = "RestoredWithoutAuth"
	// The restore is waiting. The message says for what.
	ReasonWaiting = "Waiting"
	// The restore has not started, because a tool may have recreated it. Delete it, or set `spec.approvedUID`. See
	// docs/gitops.md#restores.
	ReasonAwaitingApproval = "AwaitingApproval"
	// The restore was rejected, and no data was changed. Fix the cause in the message, and create another EtcdRestore.
	ReasonRefused = "Refused"
	// Event only: the restore continues without a member whose node or volume is unreachable. The operator replaces the member.
	ReasonMemberLost = "MemberLost"
	// The cluster has the data of the backup, and its previous data is deleted. With `spec.keys`: the keys are restored, or the dry run has finished.
	ReasonCompleted = "Completed"
	// The cluster's previous data is being restored. If you did not request this, the message has the cause.
	ReasonRollingBack = "RollingBack"
	// The cluster has its previous data again. If you did not request this, the message has the cause.
	ReasonRolledBack = "RolledBack"
)

// Reasons of Migrated.
const (
	// The operator is checking the source, or backing it up. It has not changed the source.
	ReasonCheckingSource = "CheckingSource"
	// New members are joining the source.
	ReasonJoiningSource = "JoiningSource"
	// The new members have joined, and the source still has its majority unless `Degraded` reports otherwise. Confirm or abort the migration.
	ReasonAwaitingConfirmation = "AwaitingConfirmation"
	// The migration is confirmed. The operator is taking over the source's Services and removing its members.
	ReasonRemovingSource = "RemovingSource"
	// The new members are being removed from the source.
	ReasonAborting = "Aborting"
	// The source has only its own members again. Delete the EtcdCluster, or set `spec.migration.stage` to `Join` to retry.
	ReasonAborted = "Aborted"
	// All members of the source have been replaced.
	ReasonMigrated = "Migrated"
)

// Reasons of Archived.
const (
	// The archiver is starting.
	ReasonArchiverStarts = "ArchiverStarts"
	// The archiver has been behind for a minute, or cannot run with this spec. The message has the cause.
	ReasonArchiverNotReady = "ArchiverNotReady"
	// The store has lost data that the archive needs, or its base backup predates a downgrade. The archiver takes a new base backup as soon as the cluster is available.
	ReasonArchiveDataMissing = "ArchiveDataMissing"
	// The archiver is up to date.
	ReasonArchiverFollows = "ArchiverFollows"
	// The archiver is up to date, but the archive has a gap. The message shows which times cannot be restored. The reason remains
	// until all data from before the gap has expired.
	ReasonArchiveHasGap = "ArchiveHasGap"
	// The archiver is up to date, but cannot delete expired data, so the store grows. The message has the cause.
	ReasonPruningFailed = "PruningFailed"
)

// Reasons of Copied.
const (
	// The copier is starting, or is copying the existing backups.
	ReasonCopying = "Copying"
	// The copier is up to date.
	ReasonCopyUpToDate = "CopyUpToDate"
	// The copier fails or is lagging. The message has the cause. The primary store is not affected.
	ReasonCopyFailing = "CopyFailing"
	// The copier is up to date, but cannot delete expired copies, so its store grows. The message has the cause.
	ReasonCopyPruningFailed = "CopyPruningFailed"
)

// Reasons of DataContinued.
const (
	// The operator is looking for data of earlier clusters in the store.
	ReasonCheckingStore = "CheckingStore"
	// The store has no data of earlier clusters, or all of it is continued or dismissed.
	ReasonNoEarlierData = "NoEarlierData"
	// The cluster continues the data in the message.
	ReasonContinued = "Continued"
	// The store has data that the cluster does not continue. The message reports whether a copy has run at the same
	// time.
	//
	// Remedy: Restore or dismiss the data with the commands in the message. See docs/disaster-recovery.md#earlier-data.
	ReasonEarlierDataFound = "EarlierDataFound"
	// The earlier cluster has recently written to its archive. A new cluster waits until that has stopped.
	ReasonEarlierClusterActive = "EarlierClusterActive"
	// The store, its newest data or the private key cannot be used, or the store has not recorded a restore. The operator retries.
	//
	// Remedy: Correct the store, its credentials or the private key, as the message describes. See docs/stores.md.
	ReasonStoreUnusable = "StoreUnusable"
)

// Reasons of Mirrored.
const (
	// The cluster does not have its initial data yet, or is stopped.
	ReasonWaitingForData = "WaitingForData"
	// The mirror is up to date, but a cut-over would have to wait for an EtcdRestore. Keep the clients of the source running.
	ReasonWaitingForRestore = "WaitingForRestore"
	// The mirror is up to date, and the cluster is ready for the cut-over.
	ReasonFollowing = "Following"
	// The mirror is behind. The message has the cause.
	ReasonNotFollowing = "NotFollowing"
	// The operator is waiting for the last changes of the source, and will then admit clients.
	ReasonCuttingOver = "CuttingOver"
	// The cut-over failed and will be retried. The message has the cause.
	ReasonCutOverFailed = "CutOverFailed"
	// The cluster has all data of the source and the mirror has stopped, but the client Service has no healthy endpoint yet.
	ReasonOpeningService = "OpeningService"
	// The cluster has all data of the source and accepts clients.
	ReasonCutOver = "CutOver"
)

// Reasons of BackedUp.
const (
	// The store has no scheduled backup of the current data yet.
	ReasonBackupPending = "BackupPending"
	// The last scheduled backup is stored.
	ReasonBackupStored = "BackupStored"
	// The last scheduled backup is stored, but could not be verified. The message has the cause.
	ReasonBackupNotTried = "BackupNotTried"
	// A scheduled backup is due but blocked, for example by a ResourceQuota. The message has the cause.
	ReasonBackupBlocked = "BackupBlocked"
	// Two scheduled runs in a row have produced no usable backup, and an hour has passed. The message has the cause.
	ReasonBackupOverdue = "BackupOverdue"
	// Backups are stored, but none could be verified for eight days. The message has the cause.
	ReasonBackupUnverified = "BackupUnverified"
	// Backups are stored, but expired ones cannot be deleted, so the store grows. The message has the cause.
	ReasonRetentionFailed = "RetentionFailed"
	// `spec.backup.schedule` or `spec.backup.timeZone` is invalid. Correct it.
	ReasonScheduleInvalid = "ScheduleInvalid"
)

// Reasons of Decryptable.
const (
	// The private key matches one of the recipients.
	ReasonKeyMatches = "KeyMatches"
	// The Secret is missing, or has no private key for any recipient.
	ReasonKeyUnusable = "KeyUnusable"
)

// Reasons of Drilled.
const (
	// No drill has finished yet.
	ReasonDrillPending = "DrillPending"
	// Event only: a drill has started.
	ReasonDrillBegun = "DrillBegun"
	// Event only: a drill is due but blocked. The message has the cause.
	ReasonDrillWaiting = "DrillWaiting"
	// The last drill restored its backup or the continuous archive.
	ReasonDrillSucceeded = "DrillSucceeded"
	// The last drill failed, so a real restore would probably fail too. The message has the cause.
	ReasonDrillFailed = "DrillFailed"
	// Two scheduled drills in a row could not start, and the second has missed its deadline: 4 hours, plus time for
	// transferring the data. The message has the cause.
	ReasonDrillOverdue = "DrillOverdue"
)

// Reasons of Notified.
const (
	// The receiver accepts notifications.
	ReasonNotificationsArrive = "NotificationsArrive"
	// The receiver is unreachable or rejects notifications. The message has the error. Missed notifications are sent later.
	ReasonNotificationsFail = "NotificationsFail"
)
