package v1alpha1

// docs/reference/status.md is generated from the comments in this file and in reasons.go and phases.go. The comment of a group names its
// table. A paragraph that starts with "On an EtcdBackup:" or "In BackedUp:" describes the same constant in the table of that kind or condition.

// Conditions of every object.
const (
	// `True`: the object matches its spec and is available. `False`: the reason and the message explain why not. `Unknown`: the
	// operator gets no response.
	ConditionReady = "Ready"
	// `True`: work is in progress or pending, such as the confirmation of a manual restore that is `Ready`. Absent otherwise.
	ConditionReconciling = "Reconciling"
	// `True`: manual intervention is required. Absent otherwise.
	ConditionStalled = "Stalled"
)

// Conditions of an EtcdCluster.
const (
	// `True`: the cluster has a quorum, a pod is ready, writes are accepted, and clients have the client Service and
	// valid certificates. `Unknown`: the pods are ready, but do not respond to the operator.
	ConditionAvailable = "Available"
	// `True`: a change is in progress or pending. `False`: there is nothing to change, or the change is blocked.
	ConditionProgressing = "Progressing"
	// `True`: the cluster has at least one problem. The message lists each one.
	ConditionDegraded = "Degraded"
	// `True`: all certificates are valid; the message shows the expiry. `False`: a certificate expires soon, has expired, is missing,
	// or cannot be renewed. Present only with TLS. See docs/tls.md.
	ConditionCertificatesValid = "CertificatesValid"
	// `True`: authentication is enabled, and users match the spec. `False`: users are being changed, or the change is blocked.
	// Present only if authentication is enabled or requested. See docs/access-control.md#users-and-roles.
	ConditionAuthReady = "AuthReady"
	// `True`: the databases have enough space. `False`: a database has reached 80 % of its quota or of what its volume holds. See
	// docs/operations.md#when-the-database-fills.
	ConditionSpaceAvailable = "SpaceAvailable"
	// `False`: the volumes lack the space for a restore in place. Absent otherwise. It does not affect `Ready`. See
	// docs/storage.md#quota.
	ConditionRestoreFits = "RestoreFits"
	// `False`: one node or zone hosts a majority of the members, although three or more are available. It does not affect `Ready`.
	// Absent with fewer than three members or nodes, or if the operator cannot list nodes. See docs/production.md#placement.
	ConditionMembersSpread = "MembersSpread"
	// `False`: the etcd version has known data or security faults. It does not affect `Ready`. Absent otherwise.
	ConditionVersionRecommended = "VersionRecommended"
	// `True`: the cluster has replaced all members of its source. `False`: the reason shows how far the migration is. Present only
	// with `spec.migration`. See docs/migration.md.
	ConditionMigrated = "Migrated"
	// `True`: a backup was taken just before the members stopped. `False`: they stopped without one. `Unknown`: it is being taken.
	// Present only while a cluster with a backup schedule hibernates. See docs/operations.md#hibernate.
	ConditionBackedUpForHibernation = "BackedUpForHibernation"
	// The same for the backup before a change of etcd's minor version. Present only until that change starts.
	// See docs/operations.md#upgrade-etcd.
	ConditionBackedUpForUpgrade = "BackedUpForUpgrade"
	// `True`: the archive has all changes. `False`: it is lagging, or the store has lost it. See docs/backup.md#point-in-time-recovery.
	ConditionArchived = "Archived"
	// `True`: the secondary store has all backups and the archive. `False`: it is lagging. See docs/backup.md#secondary-store.
	ConditionCopied = "Copied"
	// `False`: the store has data of an earlier cluster with this name that this one does not continue, or a new cluster cannot decide what to
	// start with. See docs/disaster-recovery.md#earlier-data.
	ConditionDataContinued = "DataContinued"
	// `True`: the cluster has all data of the source and accepts clients. `False`: it is still mirroring. See docs/migration.md.
	ConditionMirrored = "Mirrored"
	// `True`: the last scheduled backup is stored. `False`: it failed or cannot start. `Unknown`: none has finished yet. Present
	// only with `spec.backup.schedule`, and on an EtcdBackup with `spec.repeat`. See docs/backup.md.
	ConditionBackedUp = "BackedUp"
	// `True`: the Secret in `spec.backup.encryption.identitySecret` has a private key for the recipients. `False`: backups cannot be restored with
	// it. Present only with that field. It does not affect `Ready`. See docs/backup.md#encryption.
	ConditionDecryptable = "Decryptable"
	// `True`: the last drill restored its backup. `False`: it failed. `Unknown`: none has finished yet. See docs/backup.md#drills.
	ConditionDrilled = "Drilled"
	// `True`: the last notification was delivered. `False`: delivery failed and will be retried. Present only with
	// `spec.notifications`. See docs/monitoring.md#notifications.
	ConditionNotified = "Notified"
)

// Conditions of an EtcdBackup.
const (
	// `True`: the backup is completely stored.
	//
	// On an EtcdRestore: `True`: the cluster has the data of the backup.
	ConditionComplete = "Complete"
	// `True`: a test restore matched the cluster's data. `False`: do not rely on this backup. `Unknown`: it has not been verified.
	ConditionVerified = "Verified"
)
