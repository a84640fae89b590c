package resources

// The comments above the constants are what docs/reference/annotations.md says: hack/generate.sh copies them.

// Annotations that people set.
const (
	// On an `EtcdCluster`, members such as `demo-1,demo-2`: the operator replaces them, whatever their state (docs/scaling.md).
	AnnotationReplaceMembers = "etcd.etcd.io/replace-members"
	// On an `EtcdCluster`, members such as `demo-1` whose data is wrong: if it differs from the others', the operator replaces them
	// (docs/troubleshooting.md#data-differs).
	AnnotationWrongData = "etcd.etcd.io/wrong-data"
	// On an `EtcdCluster`, any new value: the operator changes the certificate authorities (docs/certificates.md#change-the-authorities).
	AnnotationRotateAuthorities = "etcd.etcd.io/rotate-authorities" // On the Secret of an authority it is the value that this was made for.
	// On an `EtcdCluster`, any new value: the operator has all members defragment their databases (docs/maintenance.md#defragmentation).
	AnnotationDefragment = "etcd.etcd.io/defragment"
	// On an `EtcdBackup`, any value but `false`: the schedule never deletes this backup (docs/backup.md).
	AnnotationKeep = "etcd.etcd.io/keep"
)

// Annotations that people may remove.
const (
	// The cluster mirrors another etcd, and keeps clients away (docs/import.md). Remove it if the other etcd is lost, and you want to go on with
	// the data that was mirrored.
	AnnotationMirrors = "etcd.etcd.io/mirrors"
	// An EtcdRestore has stopped the cluster. The operator also removes it if someone removed the EtcdRestore by force (docs/restore.md#when-it-goes-wrong).
	AnnotationRestore = "etcd.etcd.io/restore"
	// An EtcdRestore can be rolled back, and has pinned a part of the spec. The operator also removes it if someone removed the EtcdRestore by force.
	AnnotationPinnedSpec = "etcd.etcd.io/restore-rests-on" // See [PinnedSpec].
)

// Labels that people select by.
const (
	// On all objects of a cluster, also claims and Secrets that outlive it: the name of the cluster.
	LabelCluster = "etcd.etcd.io/cluster" // Caches and Services select by it.
	// On all objects of a member: the name of the member.
	LabelMember = "etcd.etcd.io/member"
	// On backups that a schedule made: the name of the cluster.
	LabelScheduledFor = "etcd.etcd.io/scheduled-for"
	// On agents (docs/concepts.md): the name of the cluster.
	LabelAgentOf = "etcd.etcd.io/agent-of" // Members let those in that have it.
	// On the `EtcdCluster` of a drill, on its pod, and on its `EtcdRestore`: the name of the cluster whose backup it restores.
	LabelDrillOf = "etcd.etcd.io/drill-of"
)
