package drill

import (
	"cmp"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Cluster is the EtcdCluster of a drill of a backup. Its pods are as those of the cluster are, with volumes of at least a size; but nothing
// leads clients to it, as what they wrote there would be lost.
func Cluster(c resources.Cluster, scheduled time.Time, backup string, volume int64) *v1alpha1.EtcdCluster {
	of := c.Spec.DeepCopy()
	drill := &v1alpha1.EtcdCluster{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: naming.DrillName(c.Name),
			Labels:          map[string]string{v1alpha1.LabelDrillOf: c.Name},
			Annotations:     map[string]string{catalog.AnnotationScheduledAt: human.Time(scheduled)},
			OwnerReferences: []metav1.OwnerReference{c.ClaimOwner()},
		},
		Spec: v1alpha1.EtcdClusterSpec{
			Size: ptr.To[int32](1), Version: cmp.Or(c.Status.Version, of.Version), Repository: of.Repository,
			Storage: of.Storage, Config: of.Config, PodTemplate: of.PodTemplate, Healing: of.Healing,
			// How agents run, and where from: nothing is backed up.
			Backup: &v1alpha1.BackupSpec{Store: of.Backup.Store, Agent: of.Backup.Agent},
			Bootstrap: &v1alpha1.BootstrapSpec{
				BackupRef: &v1alpha1.BackupReference{Name: backup}, Latest: of.Backup.Continuous != nil, BumpRevision: ptr.To[int64](0), // It has no clients.
			},
			Security: drillSecurity(c, of.Security),
		},
	}
	if request := catalog.DrillRequest(c.EtcdCluster); request != "" {
		drill.Annotations[v1alpha1.AnnotationDrill] = request
	}
	if naming.SameMinor(drill.Spec.Version, of.Version) {
		drill.Spec.Image = of.Image
	}
	storage := &drill.Spec.Storage
	storage.Retention = v1alpha1.RetentionSpec{WhenDeleted: v1alpha1.RetentionDelete, WhenScaled: v1alpha1.RetentionDelete}
	if storage.Size == nil || storage.Size.Value() < volume {
		// Volumes may have grown by themselves.
		storage.Size = resource.NewQuantity(volume, resource.BinarySI)
	}
	// Services of others may select by the members' labels, so the pod has those of agents instead.
	metadata, ofAgents := &drill.Spec.PodTemplate.Metadata, jobs.MemberMetadata(jobs.SpecOf(c.EtcdCluster))
	metadata.Labels = ofAgents.Labels
	if metadata.Annotations == nil {
		metadata.Annotations = ofAgents.Annotations
	}
	maps.Copy(metadata.Annotations, ofAgents.Annotations)
	drill.Spec.PodTemplate.Spec.PriorityClassName = "" // A drill must not preempt other pods.
	if affinity := drill.Spec.PodTemplate.Spec.Affinity; affinity != nil && affinity.PodAntiAffinity != nil {
		admitBesideMembers(c, affinity.PodAntiAffinity)
	}
	drill.Spec.Config = knownConfig(resources.Cluster{EtcdCluster: drill})
	return drill
}

// restoreOnlyBackup turns a drill into one of a chosen backup. It replays no archive, and has no scheduled time, by which it is recognized.
func restoreOnlyBackup(drill *v1alpha1.EtcdCluster) {
	drill.Spec.Bootstrap.Latest = false
	delete(drill.Annotations, catalog.AnnotationScheduledAt)
}

// admitBesideMembers lets a pod onto the nodes of the cluster's members. The cluster keeps these apart; where each node has one, a drill would
// have none. Pods of others are kept away from as before.
func admitBesideMembers(c resources.Cluster, from *corev1.PodAntiAffinity) {
	admit := func(term *corev1.PodAffinityTerm) {
		if term.LabelSelector != nil { // One without selects nobody.
			term.LabelSelector.MatchExpressions = append(term.LabelSelector.MatchExpressions,
				metav1.LabelSelectorRequirement{Key: v1alpha1.LabelCluster, Operator: metav1.LabelSelectorOpNotIn, Values: []string{c.Name}})
		}
	}
	for i := range from.RequiredDuringSchedulingIgnoredDuringExecution {
		admit(&from.RequiredDuringSchedulingIgnoredDuringExecution[i])
	}
	for i := range from.PreferredDuringSchedulingIgnoredDuringExecution {
		admit(&from.PreferredDuringSchedulingIgnoredDuringExecution[i].PodAffinityTerm)
	}
}

// knownConfig are the settings of the spec that its version knows. Members that are on their way to another version run one that is not
// the spec's.
func knownConfig(c resources.Cluster) map[string]v1alpha1.ConfigValue {
	known := map[string]v1alpha1.ConfigValue{}
	for name, value := range c.Spec.Config {
		if name == "feature-gates" {
			value = v1alpha1.ConfigValue(c.Settings().KnownGates(string(value)))
		}
		if c.Settings().Knows(name) && value != "" {
			known[name] = value
		}
	}
	return known
}

// drillSecurity is who may connect to the cluster of a drill, and how: nobody but agents and the operator. Its certificates are its own,
// since those of others are for other names. Users are those of the backup. Root's password may have been another one then, so with users
// there is always TLS: the operator needs no password, and sets the present one.
func drillSecurity(c resources.Cluster, of v1alpha1.SecuritySpec) v1alpha1.SecuritySpec {
	made := v1alpha1.SecuritySpec{TLS: v1alpha1.TLSSpec{
		Client: v1alpha1.ClientTLS{Mode: of.TLS.Client.Mode}, Peer: v1alpha1.PeerTLS{Mode: of.TLS.Peer.Mode}, Certificates: of.TLS.Certificates,
	}}
	if made.TLS.Client.Mode == v1alpha1.ClientTLSPermissive {
		made.TLS.Client.Mode = v1alpha1.ClientTLSRequired
	}
	if made.Auth.Mode = of.Auth.Mode; c.WantsAuth() {
		made.TLS.Client.Mode = v1alpha1.ClientTLSRequired
		root, _ := c.Names().RootSecret()
		made.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, RootSecret: cmp.Or(of.Auth.RootSecret, &v1alpha1.AuthSecret{Name: root})}
	}
	if c.Operator.Namespace != "" {
		made.NetworkPolicy = v1alpha1.NetworkPolicySpec{
			Mode: v1alpha1.NetworkPolicyEnabled, Clients: []v1alpha1.NetworkPeer{}, Metrics: []v1alpha1.NetworkPeer{},
		}
	}
	return made
}
