package restore

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Target is what the agents of an EtcdRestore are built from. Its EtcdCluster, and the EtcdBackup, are nil if there are none.
type Target struct {
	*v1alpha1.EtcdRestore
	Cluster resources.Cluster
	Backup  catalog.Backup
	Agents  jobs.Agents
	// Auth is what the plan has decided about authentication.
	Auth task.Auth
	// SeparateWAL are the members whose log has a volume of its own.
	SeparateWAL map[string]bool
	// PeerURLs are the members' peer URLs.
	PeerURLs map[string]string
	// Revisions are the current revisions of the members that have a StatefulSet.
	Revisions []resources.Revision
	// NewVolumes are the members whose volumes have not been provisioned yet.
	NewVolumes map[string]bool
	// Scheduled are the members whose pods have a node.
	Scheduled map[string]bool
	// FreeSpace is an upper bound for the free bytes on each member's data volume, where one is known.
	FreeSpace map[string]int64
}

// longestSaved is how long the name of an EtcdRestore may be if that of its safety backup begins with it: an EtcdBackup has 52 characters at most.
const longestSaved = 45

// SafetyBackup is the name of the EtcdBackup that is made before. Where that of the EtcdRestore is too long, a hash tells it from others with the same
// beginning.
func (r Target) SafetyBackup() string {
	name := r.Name
	if len(name) > longestSaved {
		unique := naming.Hash(name)
		name = name[:longestSaved-len(unique)-1] + "-" + unique
	}
	return cmp.Or(r.Status.SafetyBackup, name+"-safety")
}

// uniqueName returns a name for an EtcdBackup that outlives the EtcdRestore, whose name may be used again.
func (r Target) uniqueName(suffix string) string {
	return r.Name[:min(len(r.Name), 30)] + "-" + naming.Hash(r.UID) + suffix
}

// PinnedSpec is the part of the cluster's spec that the restore pins.
func (r Target) PinnedSpec() lifecycle.PinnedSpec {
	pinned := PinnedSpecOf(r.Name, &r.Cluster.Spec)
	if pinned.Size > 0 {
		pinned.Size = int32(len(r.Status.Members)) //nolint:gosec // At most 32 members.
	}
	return pinned
}

// BumpRevision is by how much revisions are raised at least; 0 if they are to stay. A cluster that mirrors another etcd has to keep those of that etcd: its mirror
// could not go on. It has no clients that could have seen later ones. A survivor is always raised.
func (r Target) BumpRevision() int64 {
	if r.Spec.Survivor == nil && r.Cluster.Lifecycle().Mirrors() {
		return 0
	}
	return ptr.Deref(r.Spec.BumpRevision, 0)
}

// Version is that of the programs that restore: what the members run, or are to run.
func (r Target) Version() string { return cmp.Or(r.Cluster.Status.Version, r.Cluster.Spec.Version) }

// Claims are the claims of a member that a restore makes, as its StatefulSet would.
func (r Target) Claims(member string) []corev1.PersistentVolumeClaim {
	claims := r.Cluster.Claims(resources.Member{Name: member, InitialCluster: r.Status.Members})
	for i := range claims {
		claim := &claims[i]
		claim.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"}
		claim.Namespace, claim.Name = r.Namespace, naming.ClaimName(claim.Name, member)
		resources.RecordPeers(claim, r.Cluster.TLS().WantedPeers())
	}
	return claims
}

// Mark notes on a member's claim whose data it holds, and what ran on that, unless it is unsettled. Notes about the earlier data go,
// also that the member was removed.
func (r Target) Mark(claim *corev1.PersistentVolumeClaim, clusterID string) {
	delete(claim.Annotations, naming.AnnotationRemoved)
	delete(claim.Annotations, naming.AnnotationKept)
	note := func(name, value string) { metav1.SetMetaDataAnnotation(&claim.ObjectMeta, name, value) }
	saysPeers := resources.SaysPeers(claim)
	note(naming.AnnotationClusterID, clusterID)
	if !saysPeers {
		resources.RecordPeers(claim, r.Cluster.TLS().WantedPeers())
	}
	if clusterID == state.Unsettled {
		return
	}
	note(naming.AnnotationVersion, r.Version())
	note(naming.AnnotationBootstrapMembers, strings.Join(r.Status.Members, ","))
	delete(claim.Annotations, naming.AnnotationSince36)
}

// LeaveBehind notes on a member's claim that no member is to run on it again. If it says nothing yet of whose data it holds, it is that of the cluster before.
// If nobody knows that, the cluster goes back without the member, and the claim is not to be deleted as those of other members that were removed. A member
// that only the restore has made has nothing to be kept.
func (r Target) LeaveBehind(claim *corev1.PersistentVolumeClaim) {
	metav1.SetMetaDataAnnotation(&claim.ObjectMeta, naming.AnnotationRemoved, naming.Removed)
	member, _ := r.Cluster.Names().MemberOfClaim(claim.Name)
	switch id := claim.Annotations[naming.AnnotationClusterID]; {
	case id == "":
		claim.Annotations[naming.AnnotationClusterID] = r.Status.EarlierClusterID
	case id == state.Unsettled && member != r.Status.NewMember:
		claim.Annotations[naming.AnnotationKept] = naming.LeftBehind
	}
}

// Agent is the agent of one kind, for a member or for the whole cluster.
func (r Target) Agent(key restoreplan.AgentKey, member string) jobs.Agent {
	r.Cluster = r.clusterFor(member)
	agent := jobs.Agent{
		Owner: *metav1.NewControllerRef(r.EtcdRestore, v1alpha1.GroupVersion.WithKind("EtcdRestore")), Namespace: r.Namespace,
		Name: restoreplan.JobName(r.Name, key), Spec: r.agentSpec(), Image: r.Agents.Image,
		PullSecrets: r.Cluster.Spec.PodTemplate.Spec.ImagePullSecrets,
	}
	agent.Owner.BlockOwnerDeletion = nil // Nobody waits for a Job.
	agent.Task = task.Task{Kind: task.Kind(key.Kind), OperatorVersion: r.Agents.Version, Restore: &task.Restore{
		ID: string(r.UID), Member: member, InitialCluster: r.PeerURLs, WAL: r.SeparateWAL[member], BumpRevision: uint64(max(r.BumpRevision(), 0)),
		RaiseTo: r.Status.RaisedTo,
	}}
	if key.Kind == restoreplan.Check || key.Kind == restoreplan.Fill || key.Kind == restoreplan.RollBack {
		agent.Task.Restore.Auth, agent.Task.Restore.ExpireLeasesAt = r.Auth, reporting.TimeOf(r.Status.LeasesExpiredAt)
	}
	agent.Task.Cluster = task.Cluster{Namespace: r.Namespace, Name: r.Cluster.Name, UID: string(r.Cluster.UID)}
	if key.Kind == restoreplan.Compare {
		jobs.AddMemberAccess(r.Cluster, &agent)
		agent.Task.Memory = r.Cluster.Memory
		agent.Task.Restore.Expected = &task.Content{Revision: r.Status.Revision, Keys: r.Status.Keys, Digest: r.Status.Digest}
		return agent
	}
	if member == "" {
		r.addStoreInputs(&agent) // There are no volumes yet.
		agent.Task.Restore.TimeOnly = r.Spec.Revision != 0
		return agent
	}
	r.addMemberVolumes(&agent, member)
	switch key.Kind {
	case restoreplan.Examine:
		agent.Volumes.LooksOnly = true
	case restoreplan.Bind:
		agent.Volumes.LooksOnly = true
		r.placeLikeMember(&agent, member, true)
	case restoreplan.Fill:
		r.addFillInputs(&agent)
		r.placeLikeMember(&agent, member, false)
	case restoreplan.Check:
		if !r.Scheduled[member] {
			// There is no node to check: only the backup is read.
			agent.Task.Restore.Member, agent.Volumes = "", nil
			r.addStoreInputs(&agent)
			return agent
		}
		// Like the Fill agent, but without the volumes: the running member has them mounted.
		agent.Spec.Tolerations = r.Cluster.Spec.PodTemplate.Spec.Tolerations
		r.addFillInputs(&agent)
		agent.Volumes = &jobs.MemberVolumes{Security: agent.Volumes.Security, Affinity: r.sameNodeAffinity(member)}
		agent.Task.Restore.FreeSpace = r.FreeSpace[member]
	case restoreplan.RollBack:
		agent.Task.Restore.DataTime = reporting.TimeOf(r.Status.StoppedAt)
	case restoreplan.Confirm, restoreplan.Compare:
	}
	return agent
}

// addMemberVolumes has an agent work on the volumes of a member. It runs where members may, whatever node the cluster's other agents are to have:
// volumes are there, or are to be made there.
func (r Target) addMemberVolumes(agent *jobs.Agent, member string) {
	pod := r.Cluster.Spec.PodTemplate.Spec
	agent.Spec.NodeSelector, agent.MemberLimits = pod.NodeSelector, r.Cluster.Resources().Limits
	agent.Spec.Tolerations = union(pod.Tolerations, agent.Spec.Tolerations)
	agent.Volumes = &jobs.MemberVolumes{Data: naming.ClaimName(naming.DataVolume, member), Security: pod.SecurityContext}
	if r.SeparateWAL[member] {
		agent.Volumes.WAL = naming.ClaimName(naming.WALVolume, member)
	}
}

// ConfirmContainer is the name of the ephemeral container that deletes a member's previous data. Ephemeral containers are never restarted,
// so each attempt has its own.
func (r Target) ConfirmContainer(attempt int) string {
	return "confirm-" + naming.Hash(r.UID) + "-" + strconv.Itoa(attempt)
}

func (r Target) agentSpec() v1alpha1.AgentSpec {
	spec := v1alpha1.AgentSpec{}
	switch {
	case r.Spec.Agent != nil:
		spec = *r.Spec.Agent
	case r.Cluster.Spec.Backup != nil && r.Cluster.Spec.Backup.Agent != nil:
		spec = *r.Cluster.Spec.Backup.Agent
	}
	// Volumes may have to be where members are.
	pod := r.Cluster.Spec.PodTemplate.Spec
	if spec.NodeSelector == nil && len(pod.NodeSelector) > 0 {
		spec.NodeSelector = pod.NodeSelector
	}
	if spec.Tolerations == nil {
		spec.Tolerations = pod.Tolerations
	}
	return spec
}

// ReadsArchive is whether a continuous archive is restored. The backup then only says in which store that is, and of which cluster.
func (r Target) ReadsArchive() bool {
	return r.Spec.Latest || r.Spec.Revision != 0 || r.Spec.PointInTime != nil
}

// Identities are the Secrets that may have the private key for what is restored; none if it is not encrypted. An archive may be, although the backup that says
// where it is was made before.
func (r Target) Identities() []string {
	if !r.ReadsArchive() && r.Backup.Status.Encryption == nil {
		return nil
	}
	return r.Backup.Identities(r.Cluster)
}

// addStoreInputs adds what an agent needs that reads what is restored.
func (r Target) addStoreInputs(agent *jobs.Agent) {
	from := r.Backup.Agent("")
	agent.Store, agent.Task.Cluster, agent.Task.Name = from.Store, from.Task.Cluster, from.Task.Name
	agent.IdentitySecrets = r.Identities()
	if r.Spec.PointInTime != nil {
		agent.Task.Restore.Moment = r.Spec.PointInTime.Time
	}
	agent.Task.Restore.Revision = cmp.Or(r.Spec.Revision, r.Status.TargetRevision)
	agent.Task.Restore.Latest = r.Spec.Latest && agent.Task.Restore.Revision == 0
	agent.Task.Restore.EtcdVersion = r.Version()
	if agent.Task.Restore.Latest {
		r.describeLatest(agent.Task.Restore)
	}
}

// addFillInputs adds what a Fill agent needs: the etcd image and, unless it recovers a survivor, the backup.
func (r Target) addFillInputs(agent *jobs.Agent) {
	if survivor := r.Spec.Survivor; survivor != nil {
		agent.Task.Kind, agent.Task.Restore.AcceptDamage = task.Revive, survivor.AcceptDamage
	} else {
		r.addStoreInputs(agent)
	}
	agent.Task.Restore.First, agent.Task.Restore.DataTime = r.Status.EarlierClusterID == "", r.dataTime()
	agent.EtcdImage = r.Cluster.Names().ImageOf(r.Version())
	if named := agent.Spec.Repository; named != "" {
		agent.EtcdImage = named + ":v" + r.Version()
	}
	agent.EtcdImage = naming.Mirrored(r.Agents.Registry, agent.EtcdImage)
}

// sameNodeAffinity places a pod on the node of a member.
func (r Target) sameNodeAffinity(member string) *corev1.Affinity {
	return &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{
		{TopologyKey: corev1.LabelHostname, LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{
			v1alpha1.LabelCluster: r.Cluster.Name, v1alpha1.LabelMember: member,
		}}},
	}}}
}
