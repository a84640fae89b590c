package resources

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Values of AnnotationStart.
const (
	StartBootstrap = "bootstrap"
	StartSealed    = "sealed"
	StartJoin      = "join"
)

// Mount paths of a member's volumes.
const (
	dataMount = "/var/lib/etcd"
	walMount  = "/var/lib/etcd-wal"
)

// Member has the settings of a StatefulSet that do not follow from the spec.
type Member struct {
	Name  string
	Start state.StartMode
	// InitialCluster lists the initial members of a new cluster, or the members of the cluster that this one joins.
	InitialCluster []string
	// Departing lists the members that the scheduler ignores when it places this one.
	Departing []string
	// AvoidedNode is a node to which the scheduler prefers others.
	AvoidedNode string
	// Stopped scales the StatefulSet to zero.
	Stopped bool
	// A change of Retry makes the StatefulSet controller retry a rejected pod immediately.
	Retry int64
	// Defragment makes the next pod defragment its database at startup.
	Defragment bool
	// Urgent selects the changes of the spec that are added to an earlier revision.
	Urgent state.Urgent
}

// StatefulSet is the workload of one member: one pod with its own claims. A pod that Kubernetes makes again comes
// back as the same member. Kubernetes restarts nothing when the template changes (OnDelete): package plan decides when a member restarts.
func (c Cluster) StatefulSet(member Member) *appsv1.StatefulSet {
	labels := c.Names().MemberLabels(member.Name)
	meta := c.Names().Meta(member.Name, labels)
	meta.Annotations = map[string]string{
		naming.AnnotationMemberHash:  c.MemberHash(),
		naming.AnnotationStorageHash: c.StorageHash(),
		naming.AnnotationStart:       startNames[member.Start],
	}
	if len(member.InitialCluster) > 0 {
		meta.Annotations[naming.AnnotationInitialCluster] = strings.Join(member.InitialCluster, ",")
	}
	if member.Defragment {
		meta.Annotations[naming.AnnotationDefragments] = leastDefragmented
	}
	replicas := int32(1)
	if member.Stopped {
		replicas = 0
	}
	if member.Retry != 0 {
		meta.Annotations[naming.AnnotationRetry] = strconv.FormatInt(member.Retry, 10)
	}
	return &appsv1.StatefulSet{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "StatefulSet"},
		ObjectMeta: meta,
		Spec: appsv1.StatefulSetSpec{
			Replicas:             &replicas,
			ServiceName:          c.Names().PeerService(),
			Selector:             &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelCluster: c.Name, v1alpha1.LabelMember: member.Name}},
			UpdateStrategy:       appsv1.StatefulSetUpdateStrategy{Type: appsv1.OnDeleteStatefulSetStrategyType},
			PodManagementPolicy:  appsv1.ParallelPodManagement,
			RevisionHistoryLimit: ptr.To(int32(2)),
			Template:             c.podTemplate(member),
			VolumeClaimTemplates: c.Claims(member),
		},
	}
}

// FitTo is the cluster as it fits a live StatefulSet: whether a member has a volume for its log is decided when it is
// made, and its etcd has to go on looking there whatever the spec says by now.
func (c Cluster) FitTo(live *appsv1.StatefulSet) Cluster {
	for i := range live.Spec.VolumeClaimTemplates {
		if claim := &live.Spec.VolumeClaimTemplates[i]; claim.Name == naming.WALVolume {
			return c.WithLogOn(claim)
		}
	}
	return c.WithLogOn(nil)
}

// WithLogOn is the cluster with members that have such a volume for their log, or none.
func (c Cluster) WithLogOn(claim *corev1.PersistentVolumeClaim) Cluster {
	if (claim == nil) == (c.Spec.Storage.WAL == nil) {
		return c
	}
	c.EtcdCluster = c.DeepCopy()
	c.Spec.Storage.WAL = nil
	if claim != nil {
		c.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: claim.Spec.Resources.Requests.Storage(), StorageClassName: claim.Spec.StorageClassName}
	}
	return c
}

// IsCalledAsOthers is whether the pod of a StatefulSet is called as those of other charts, see [Cluster.MemberPodsApart].
func IsCalledAsOthers(set *appsv1.StatefulSet) bool {
	return set.Spec.Template.Labels[naming.LabelApp] == naming.AppEtcd
}

var startNames = map[state.StartMode]string{state.StartBootstrap: StartBootstrap, state.StartSealed: StartSealed, state.StartJoin: StartJoin}

// StartOf reads how a StatefulSet starts its member. An unknown value counts as sealed: such a member can found nothing.
func StartOf(live *appsv1.StatefulSet) state.StartMode {
	for start, name := range startNames {
		if live.Annotations[naming.AnnotationStart] == name {
			return start
		}
	}
	// An admission policy may remove annotations of StatefulSets. A founder that was sealed before its first start would never found anything.
	if _, said := live.Annotations[naming.AnnotationStart]; !said && live.Spec.Template.Annotations[naming.AnnotationInitialState] == stateNew {
		return state.StartBootstrap
	}
	return state.StartSealed
}

// tokenFlag says for which EtcdCluster a member was made.
const tokenFlag = "--initial-cluster-token=" //nolint:gosec // It is no secret.

// Token names the EtcdCluster: another one of the same name has another one.
func (c Cluster) Token() string { return fmt.Sprintf("%s-%s-%s", c.Namespace, c.Name, c.UID) }

// TokenOf is the token of the EtcdCluster that a member was made for; empty if its template does not say.
func TokenOf(pod corev1.PodSpec) string {
	for _, arg := range args(pod) {
		if token, is := strings.CutPrefix(arg, tokenFlag); is {
			return token
		}
	}
	return ""
}

// args are etcd's arguments: the settings that differ from member to member, and those that belong to the operator alone. Those of
// spec.config are in the ConfigMap, see settings.go.
func (c Cluster) args(member Member) []string {
	name := member.Name
	args := []string{
		"--name=" + name,
		"--data-dir=" + c.guardedPath(reference(namespaceVariable)) + "/data",
		"--listen-peer-urls=" + c.TLS().listenPeers(),
		"--listen-client-urls=" + c.TLS().listenClients(),
		fmt.Sprintf("--listen-metrics-urls=http://0.0.0.0:%d", naming.MetricsPort),
		"--initial-advertise-peer-urls=" + c.startURL(member, name),
		"--advertise-client-urls=" + c.ClientURL(name),
		initialURLsFlag + reference(initialURLsVariable),
		initialStateFlag + reference(initialStateVariable),
		tokenFlag + c.Token(),
	}
	args = append(args, c.Settings().minorFlags()...)
	args = append(args, c.TLS().tlsArgs()...)
	if c.Spec.Storage.WAL != nil {
		args = append(args, "--wal-dir="+walMount+"/wal")
	}
	return args
}

// Claims are the volumes of a member. They name the EtcdCluster that they were made for. Claim templates are immutable: a
// StatefulSet keeps those that it was made with, see KeepStorage.
func (c Cluster) Claims(member Member) []corev1.PersistentVolumeClaim {
	storage := c.Spec.Storage
	if storage.Medium == v1alpha1.StorageMediumMemory {
		return nil
	}
	data := c.claim(naming.DataVolume, member, storage.Size, storage.StorageClassName)
	data.Spec.Resources.Requests[corev1.ResourceStorage] = *c.newVolumeSize()
	claims := []corev1.PersistentVolumeClaim{data}
	if storage.WAL != nil {
		claims = append(claims, c.claim(naming.WALVolume, member, storage.WAL.Size, storage.WAL.StorageClassName))
	}
	return claims
}

func (c Cluster) claim(volume string, member Member, size *resource.Quantity, class *string) corev1.PersistentVolumeClaim {
	// A claim that is to go with the cluster belongs to it from the beginning: the creation may be broken off. It must not
	// belong to the StatefulSet: the data has to survive whatever happens to that.
	var owners []metav1.OwnerReference
	if c.Spec.Storage.Retention.WhenDeleted == v1alpha1.RetentionDelete {
		owners = []metav1.OwnerReference{c.ClaimOwner()}
	}
	labels := c.Names().KeptLabels()
	labels[v1alpha1.LabelMember] = member.Name
	notes := map[string]string{
		naming.AnnotationOwnerUID:         string(c.UID),
		naming.AnnotationFoundedBy:        string(c.UID),
		naming.AnnotationBootstrapMembers: strings.Join(c.founders(member), ","),
		naming.AnnotationStorageHash:      c.StorageHash(),
		naming.AnnotationAskedSize:        size.String(),
	}
	if class != nil {
		notes[naming.AnnotationAskedClass] = *class
	}
	if c.MemberServices.Enabled {
		notes[naming.AnnotationMemberService] = member.Name
	}
	pvc := corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: volume, Labels: labels, OwnerReferences: owners, Annotations: notes},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			StorageClassName: class,
			Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *size}},
		},
	}
	c.SetPVCMetadata(&pvc)
	return pvc
}

// VolumeSizeOf is the size that the spec asks for the volume of a claim, by the claim's name; nil if it asks for no such volume.
func (c Cluster) VolumeSizeOf(claim string) *resource.Quantity {
	switch storage := c.Spec.Storage; {
	case !strings.HasPrefix(claim, naming.WALVolume+"-"):
		return storage.Size
	case storage.WAL != nil:
		return storage.WAL.Size
	}
	return nil
}

// founders are the members that the cluster was founded with. They are recorded in the status before the first of them is
// made.
func (c Cluster) founders(member Member) []string {
	if recorded := c.Status.BootstrapMembers; len(recorded) > 0 || c.Spec.Migration != nil {
		return recorded
	}
	return member.InitialCluster
}

// ClaimOwner is the owner reference that makes a claim go with the EtcdCluster. It is not a controller reference: the
// claim is the StatefulSet controller's to make.
func (c Cluster) ClaimOwner() metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdCluster", Name: c.Name, UID: c.UID}
}

// OwnedBy is whether an object goes with the one that has the UID.
func OwnedBy(object metav1.Object, uid types.UID) bool {
	return slices.ContainsFunc(object.GetOwnerReferences(), func(owner metav1.OwnerReference) bool { return owner.UID == uid })
}

// HasSource is whether the volume of a claim is made from a snapshot or from another volume, and so has data on it from the beginning.
func HasSource(claim *corev1.PersistentVolumeClaim) bool {
	return claim.Spec.DataSource != nil || claim.Spec.DataSourceRef != nil
}
