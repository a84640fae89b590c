package resources

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Cluster is an EtcdCluster with all other inputs from which its objects are built. The reader creates it once in each reconcile.
type Cluster struct {
	*v1alpha1.EtcdCluster
	// Domain is the DNS domain of the Kubernetes cluster, e.g. cluster.local.
	Domain string
	// Operator is whom members let in besides those of the spec, and where images are.
	Operator Operator
	// IDs are the user and group of the cluster's pods.
	IDs PodIDs
	// VolumeSize is that of the smallest data volume there is, in bytes; 0 if there is none yet.
	VolumeSize int64
	// Quota replaces the default quota for the size of the volumes, unless it is 0.
	Quota int64
	// SkipsInitialCheck reports whether etcd's initial corruption check is off unless spec.config enables it.
	SkipsInitialCheck bool
	// Database is the size of the largest database that a member has reported, in bytes; 0 if none has.
	Database int64
	// Memory is the members' memory, for agents that read their history. Only the controllers of those agents set it.
	Memory task.Memory
	// HasBackups reports that an EtcdBackup names the cluster. It is only set where that keeps its passwords.
	HasBackups bool
	// Voters is the number of voters that the disruption budget protects.
	Voters int
	// PeersBoth is whether members are on their way from plain TCP between each other to TLS, or back, and so listen to both.
	PeersBoth bool
	// PeerURLs are those of the members that etcd lists, or of those that found the cluster.
	PeerURLs map[string]string
	// MemberPodsApart is whether the pods of members are called otherwise than those of other charts, whose Services and disruption budgets may have been left
	// behind: clients would write to two databases. In clusters whose pods are called so already they stay that way, since people may select them by it, too,
	// and so does the spec of a cluster that was written for an earlier release, see [Cluster.SelectsAsOthers].
	MemberPodsApart bool
	// InMesh reports that the pods get no label that keeps them out of Istio's ambient mesh.
	InMesh bool
	// SourcePods selects all members of a migration's source. It is nil if no pod selector can.
	SourcePods *metav1.LabelSelector
	// DistinctLabels are the labels of all member pods that give each Service a selector of its own.
	DistinctLabels map[string]string
	// MemberServices are the Services of single members.
	MemberServices MemberServices
	// CompactsByDefault reports whether the cluster is compacted if its spec does not set a mode.
	CompactsByDefault bool
	// Reconnecting reports whether a voter has started and is not connected to all others yet.
	Reconnecting bool
	// ExcludesPods reports whether a pod is out of the client Service.
	ExcludesPods bool
	// BlocksClients reports whether the client Services must select no pod, because authentication is not enforced yet.
	BlocksClients bool
	// StalledPods counts the pods that are ready although a stalled disk keeps their members from voting.
	StalledPods int
	// Trust are the certificates that members trust, by plane.
	Trust map[state.PlaneName]string
	// TokenKey is the name of the JWT signing key in its Secret. It is empty with simple tokens.
	TokenKey string
	// trustID, if set, identifies an earlier trust bundle that takes the place of Trust.
	trustID string
}

// Names returns the names and labels of the cluster's objects.
func (c Cluster) Names() naming.Cluster {
	return naming.Cluster{EtcdCluster: c.EtcdCluster, Domain: c.Domain}
}

// Lifecycle returns what the EtcdCluster records about bootstrap, migration, restore and hibernation.
func (c Cluster) Lifecycle() lifecycle.Cluster { return lifecycle.Of(c.EtcdCluster) }

// Settings returns the configuration of etcd.
func (c Cluster) Settings() Settings {
	return Settings{Cluster: c.Names(), VolumeSize: c.VolumeSize, Quota: c.Quota, TokenKey: c.TokenKey, SkipsInitialCheck: c.SkipsInitialCheck}
}

// TLS returns the TLS configuration of the members.
func (c Cluster) TLS() TLS {
	return TLS{Cluster: c.Names(), PeersBoth: c.PeersBoth, Trust: c.Trust, trustID: c.trustID}
}

// Archives is whether all changes of the cluster are to be stored.
func (c Cluster) Archives() bool { return c.Spec.Backup != nil && c.Spec.Backup.Continuous != nil }

// WantsAuth is whether etcd is to ask clients who they are.
func (c Cluster) WantsAuth() bool { return c.Spec.Security.Auth.Mode == v1alpha1.AuthEnabled }
