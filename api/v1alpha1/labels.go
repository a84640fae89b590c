package v1alpha1

// docs/reference/annotations.md is generated from the comments in this file. The comment of a group names its table.

// Annotations that users set.
const (
	// On an `EtcdCluster`: a list of members to replace regardless of their health, such as `demo-1,demo-2`
	// (docs/operations.md#replace-a-member).
	AnnotationReplaceMembers = "etcd.etcd.io/replace-members"
	// On an `EtcdCluster`: members whose data is wrong, such as `demo-1`. The operator replaces them if their data differs from the
	// others (docs/troubleshooting.md#data-differs).
	AnnotationWrongData = "etcd.etcd.io/wrong-data"
	// On an `EtcdCluster`: any new value rotates the CAs (docs/tls.md#rotate-the-cas).
	AnnotationRotateAuthorities = "etcd.etcd.io/rotate-authorities"
	// On an `EtcdCluster`: any new value defragments all members (docs/operations.md#defragmentation).
	AnnotationDefragment = "etcd.etcd.io/defragment"
	// On an `EtcdCluster`: any new value requests one drill. A value that ends with `backup=NAME` chooses the `EtcdBackup` (docs/backup.md#drills).
	AnnotationDrill = "etcd.etcd.io/drill"
	// On an `EtcdCluster`: a time such as `2030-01-02T15:04:05Z`. Until then, changes wait neither for the maintenance window nor for a
	// rollout slot (docs/fleet.md#start-a-change-now).
	AnnotationMaintenanceUntil = "etcd.etcd.io/maintenance-until"
	// On an `EtcdCluster`: `true` lets restarts, restores and rollbacks stop members although the preflight check expects that they cannot
	// start again (docs/troubleshooting.md#a-restart-is-blocked).
	AnnotationSkipPreflight = "etcd.etcd.io/skip-preflight"
	// On an `EtcdBackup`: any value except `false` exempts the backup from retention (docs/backup.md).
	AnnotationKeep = "etcd.etcd.io/keep"
	// On an `EtcdCluster`: the UIDs of earlier clusters whose data in the store is not wanted, separated by commas. `UID@SECONDS` covers only the
	// data up to that Unix time. `pvc-UID` lets a new cluster start without the volume that has or had the PVC with that UID.
	// The plugin sets it. On a PVC of another etcd: `true` lets a new cluster start empty under that etcd's Service name.
	AnnotationDismiss = "etcd.etcd.io/dismiss"
	// On an `EtcdCluster` that waits for its initial data: its own UID, a slash, and the UID of the cluster to continue or `none`. The plugin
	// sets it, and may append a hash of the data that was offered. The choice ends when the restore of that data fails.
	AnnotationContinue = "etcd.etcd.io/continue"
)

// Annotations that users may remove.
const (
	// The cluster is mirroring another etcd and does not accept clients (docs/migration.md). If the source is lost, remove the
	// annotation to continue with the mirrored data.
	AnnotationMirrors = "etcd.etcd.io/mirrors"
	// An EtcdRestore has stopped the cluster. The operator also removes the annotation if the EtcdRestore was force-deleted
	// (docs/troubleshooting.md#a-restore-does-not-finish).
	AnnotationRestore = "etcd.etcd.io/restore"
	// An EtcdRestore can still be rolled back, and has pinned part of the spec. The operator also removes the annotation if the
	// EtcdRestore was force-deleted.
	AnnotationPinnedSpec = "etcd.etcd.io/restore-rests-on"
)

// Labels that users set.
const (
	// On an `EtcdCluster`: a whole number, 50 by default. Queued rollouts and backups with a higher priority start first
	// (docs/fleet.md#limit-simultaneous-rollouts).
	LabelPriority = "etcd.etcd.io/priority"
)

// Labels that users select by.
const (
	// On all objects of a cluster, including PVCs and Secrets that outlive it: the name of the cluster.
	LabelCluster = "etcd.etcd.io/cluster"
	// On all objects of a member: the name of the member.
	LabelMember = "etcd.etcd.io/member"
	// On scheduled backups: the name of the cluster.
	LabelScheduledFor = "etcd.etcd.io/scheduled-for"
	// On scheduled backups of an external etcd: the name of the `EtcdBackup` with `spec.repeat`.
	LabelRepeats = "etcd.etcd.io/repeats"
	// On agent pods (docs/backup.md#agent-pods): the name of the cluster.
	LabelAgentOf = "etcd.etcd.io/agent-of"
	// On a drill's `EtcdCluster`, pod and `EtcdRestore`: the name of the cluster whose backup is restored.
	LabelDrillOf = "etcd.etcd.io/drill-of"
)
