package naming

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Labels and annotations that only the operator reads and writes.
const (
	// LabelManagedBy is on every object of a cluster, but for the pods of members that join, see [Cluster.LearnersSeemReady].
	LabelManagedBy = "app.kubernetes.io/managed-by"
	// LabelInstance is on what goes with an EtcdCluster. Argo CD, if it tracks objects by labels, takes for its own what has the name of an Application there,
	// and deletes what is not in Git and has no owner. So it is not on passwords and volumes.
	LabelInstance = "app.kubernetes.io/instance"
	// LabelPlane is, on a request for a certificate, the plane that it is for.
	LabelPlane = "etcd.etcd.io/plane"
	// LabelAlias marks a Service of spec.services.aliases.
	LabelAlias = "etcd.etcd.io/alias"
	// LabelMigratedTo is, on the StatefulSet of a migration's source, the EtcdCluster that replaces it. The admission policies then
	// reject scaling it up.
	LabelMigratedTo = "etcd.etcd.io/migrated-to"
	// AnnotationSwitchedAt is, on the Service or EndpointSlice of an alias, when it first routed clients to this cluster.
	AnnotationSwitchedAt = "etcd.etcd.io/switched-at"
	// AnnotationMemberHash stands for what the user asked of a member.
	AnnotationMemberHash = "etcd.etcd.io/member-hash"
	// AnnotationStorageHash stands for what the user asked of a member's volumes.
	AnnotationStorageHash = "etcd.etcd.io/storage-hash"
	// AnnotationAppliedHash stands for everything that was applied to an object, to see what was taken away.
	AnnotationAppliedHash = "etcd.etcd.io/applied-hash"
	// AnnotationAdmittedHash stands for what the API server made of the fields that were applied, if that was something else.
	AnnotationAdmittedHash = "etcd.etcd.io/admitted-hash"
	// AnnotationStart is how the member would start on an empty volume: bootstrap or sealed.
	AnnotationStart = "etcd.etcd.io/start"
	// AnnotationRestartHash stands for what the user asked of a member, without what can be changed on a running pod.
	AnnotationRestartHash = "etcd.etcd.io/restart-hash"
	// AnnotationCreatedFrom is, on a pod that is labeled with a later revision of its StatefulSet, the revision from
	// which it was created.
	AnnotationCreatedFrom = "etcd.etcd.io/created-from"
	// AnnotationDefragments is, on a pod, how many megabytes have to be free in the database for etcd to defragment it when it starts; and on a
	// StatefulSet the same of its next pod. The kubelet reads it whenever it starts the container.
	AnnotationDefragments = "etcd.etcd.io/defragment-at-start"
	// AnnotationExcluded marks a pod that is out of the client Service. Its value is the cause.
	AnnotationExcluded = "etcd.etcd.io/excluded-from-service"
	// AnnotationResizeRefused is, on a pod, the member hash whose CPU and memory it could not be given in place.
	AnnotationResizeRefused = "etcd.etcd.io/resize-refused"
	// AnnotationInitialCluster are, on a StatefulSet, the members that a member founds the cluster with, or that it joins.
	AnnotationInitialCluster = "etcd.etcd.io/initial-cluster"
	// AnnotationInitialURLs and AnnotationInitialState are, on a pod, what etcd is given as --initial-cluster and
	// --initial-cluster-state. The kubelet reads them whenever it starts the container.
	AnnotationInitialURLs  = "etcd.etcd.io/initial-cluster-urls"
	AnnotationInitialState = "etcd.etcd.io/initial-cluster-state"
	// AnnotationRemoved is, on a claim, whether its member was removed from the cluster: no etcd may run on its data again.
	AnnotationRemoved = "etcd.etcd.io/removed"
	// AnnotationKept is, on a claim, why it stays if its member is removed, whatever the spec says.
	AnnotationKept = "etcd.etcd.io/kept"
	// AnnotationRestoredClusterID is, on an EtcdCluster, etcd's ID of the cluster whose data a restore has given it. If the status names
	// another ID, it is about the earlier data and does not count.
	AnnotationRestoredClusterID = "etcd.etcd.io/restored-cluster-id"
	// AnnotationRestoredRevision is, on an EtcdCluster, the highest revision that a restore has given it. After a roll-back its members may have lower ones,
	// and clients may have seen this one and later ones.
	AnnotationRestoredRevision = "etcd.etcd.io/restored-revision"
	// AnnotationStore identifies, on the pod of an archiver, the store that it writes to.
	AnnotationStore = "etcd.etcd.io/store"
	// AnnotationAuthRevision is, on a scheduled EtcdBackup, etcd's revision of users and roles when the EtcdBackup was created.
	AnnotationAuthRevision = "etcd.etcd.io/auth-revision"
	// AnnotationStoreSettings is, on a scheduled EtcdBackup, a hash of the backup settings and the versions of the store's Secrets when it was created.
	AnnotationStoreSettings = "etcd.etcd.io/store-settings"
	// AnnotationRestoredSize is, on an EtcdCluster, the size in bytes of the database that was restored last.
	AnnotationRestoredSize = "etcd.etcd.io/restored-size"
	// AnnotationBeginsWith is, on the EtcdRestore that brings an EtcdCluster its first data, and with these on the EtcdCluster, for which spec.bootstrap that
	// is.
	AnnotationBeginsWith = "etcd.etcd.io/begins-with"
	// AnnotationOrigin is, on an EtcdCluster, which data an EtcdRestore has given it: a [task.Origin] in JSON.
	AnnotationOrigin = "etcd.etcd.io/restored-from"
	// AnnotationAgentHash is, on the Job of an agent, what was asked of its pod.
	AnnotationAgentHash = "etcd.etcd.io/agent-hash"
	// AnnotationOutOfReach is on an EtcdRestore that the operator has made by itself, since the majority was lost: the members whose volumes nobody could
	// reach then, such as `demo-1,demo-2`. If they are back, or a majority serves, nothing is restored.
	AnnotationOutOfReach = "etcd.etcd.io/out-of-reach"
	// AnnotationSafetyFor is, on an EtcdBackup, the UID of the EtcdRestore before which it is made.
	AnnotationSafetyFor = "etcd.etcd.io/safety-for"
	// AnnotationSince is when the CAs in a CA Secret last changed. During a CA rotation, a Secret for applications has the time of
	// its last change in it.
	AnnotationSince = "etcd.etcd.io/since"
	// AnnotationValidity lists the recent certificates of a Secret for applications: when each was written, and when it expires.
	AnnotationValidity = "etcd.etcd.io/validity"
	// AnnotationKeyHistory records the passwords with which users could log in under the JWT signing key in a Secret.
	AnnotationKeyHistory = "etcd.etcd.io/key-history"
	// AnnotationRetained marks a Secret that has no owner because it is retained with the PVCs.
	AnnotationRetained = "etcd.etcd.io/retained"
	// AnnotationRequested is, on the Secret of a plane's authorities, that cert-manager has been asked for certificates.
	AnnotationRequested = "etcd.etcd.io/requested-from-cert-manager"
	// AnnotationBootstrapMembers are the members that the cluster was founded with.
	AnnotationBootstrapMembers = "etcd.etcd.io/bootstrap-members"
	// AnnotationRetry changes when a refused pod is to be tried again.
	AnnotationRetry = "etcd.etcd.io/retry"
	// AnnotationOwnerUID is, on a claim, the UID of the EtcdCluster that it was made for.
	AnnotationOwnerUID = "etcd.etcd.io/cluster-uid"
	// AnnotationFoundedBy is, on a claim, the UID of the EtcdCluster whose StatefulSet made it. It never changes.
	AnnotationFoundedBy = "etcd.etcd.io/founded-by"
	// AnnotationClusterID is, on a claim, etcd's ID of the cluster whose data it holds.
	AnnotationClusterID = "etcd.etcd.io/cluster-id"
	// AnnotationVersion is, on a claim, the etcd version that its member was last seen to run on it, and on a pod whose image the spec names the one
	// that this is said to have.
	AnnotationVersion = "etcd.etcd.io/version"
	// AnnotationAskedSize is, on a claim, the size in the spec when its volume was made, or was last made to grow.
	AnnotationAskedSize = "etcd.etcd.io/asked-size"
	// AnnotationExpandedTo is, on a PVC, the size that the operator last requested for an expansion.
	AnnotationExpandedTo = "etcd.etcd.io/expanded-to"
	// AnnotationAskedClass is, on a claim, the StorageClass that the spec asked for when it was made. An admission policy may have given it another one.
	AnnotationAskedClass = "etcd.etcd.io/asked-class"
	// AnnotationPeers is, on a claim, how the members of its cluster talk to each other. Without it they talk plain TCP.
	AnnotationPeers = "etcd.etcd.io/peers"
	// AnnotationMemberService marks a PVC whose member was created with the address of its Service.
	AnnotationMemberService = "etcd.etcd.io/member-service"
	// AnnotationDefaultCompaction is "Periodic" on the peer Service of a cluster that is compacted unless its spec sets another mode.
	AnnotationDefaultCompaction = "etcd.etcd.io/default-compaction"
	// LabelAwaitsAuth is in the selector of the client Services until etcd enforces authentication. No pod has it.
	LabelAwaitsAuth = "etcd.etcd.io/awaits-auth"
	// AnnotationRecord is, on a PVC, the part of the status that must outlive the EtcdCluster.
	AnnotationRecord = "etcd.etcd.io/record"
	// AnnotationAgentImage is the operator's image, on the peer Service. The plugin reads it if the user has no access to the operator's namespace.
	AnnotationAgentImage = "etcd.etcd.io/agent-image"
	// AnnotationSince36 is, on a claim, the raft index that the cluster had when its member was first seen to run etcd 3.6 or
	// later on it.
	AnnotationSince36 = "etcd.etcd.io/since-3.6"
)

// ManagedBy is the value of LabelManagedBy.
const ManagedBy = "etcd-operator"

// Values of [LabelApp]. The pods of members are called by the second one if [Cluster.MemberPodsApart].
const (
	AppEtcd   = "etcd"
	AppMember = "etcd-member"
)

// Removed is the value of AnnotationRemoved.
const Removed = "true"

// Values of [AnnotationExcluded].
const (
	ExcludedForDisk            = "true"
	ExcludedForRemoval         = "removal"
	ExcludedForDefragmentation = "defragmentation"
)

// Values of AnnotationKept.
const (
	// DataDiffers is for a claim whose data differs from the other members', for people to look into.
	DataDiffers = "data-differs"
	// LeftBehind is for that of a member without which a cluster was given back what it had: nobody else may have all of that.
	LeftBehind = "left-behind"
)

// Resizing is the value of [AnnotationMemberHash] on a pod whose CPU and memory are being changed.
const Resizing = "resizing"

// FieldManager is the field manager of everything that the operator applies.
const FieldManager = "etcd-operator"

// LabelAgentFor names the object that an agent works for. Caches select Jobs by it. Agents have none of the members' labels, by which Services
// would send clients to them.
const LabelAgentFor = "etcd.etcd.io/agent-for"

// Finalizer is on objects that have data in a store.
const Finalizer = "etcd.etcd.io/data"

// LabelApp says, of the pods of agents, what kind they are.
const LabelApp = "app.kubernetes.io/name"

// ArchiverApp is the name of archivers among the agents. Their Deployments select by it.
const ArchiverApp = "etcd-archiver"

// OtherCluster returns the EtcdCluster that the operator manages an object for, unless that is the named cluster.
func OtherCluster(object metav1.Object, cluster string) string {
	if labels := object.GetLabels(); labels[LabelManagedBy] == ManagedBy && labels[v1alpha1.LabelCluster] != cluster {
		return labels[v1alpha1.LabelCluster]
	}
	return ""
}

// CopySuffix ends the name of the temporary PVC through which kubectl etcd expand moves the data of a member's PVC.
const CopySuffix = "-copy"
