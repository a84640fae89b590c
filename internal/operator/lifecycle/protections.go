package lifecycle

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// protections returns the fields of the protections that are on, as in the cluster chart's protections.yaml.
func (c Cluster) protections() []string {
	names := naming.Of(c.EtcdCluster)
	security := c.Spec.Security
	backup := ptr.Deref(c.Spec.Backup, v1alpha1.BackupSpec{})
	secondary := ptr.Deref(backup.Secondary, v1alpha1.SecondaryStore{})
	auth := security.Auth.Mode == v1alpha1.AuthEnabled
	// Omitting the source of a root password does not change it if <cluster>-root has a copy.
	onlyInSource := !names.IsOfChart() && names.RootPassword().Name != names.DefaultRootSecret()
	tls := security.TLS.Client.Mode != v1alpha1.ClientTLSDisabled
	certificates := security.TLS.Client.ClientCertificates != v1alpha1.ClientCertificatesDisabled
	encrypts := backup.Encryption != nil && len(backup.Encryption.Recipients) > 0
	policy := security.NetworkPolicy.Mode == v1alpha1.NetworkPolicyEnabled
	on := map[string]bool{
		"security.auth.mode":                             auth,
		"security.auth.rootSecret":                       auth && onlyInSource,
		"security.tls.client.mode":                       tls,
		"security.tls.client.clientCertificates":         tls && certificates,
		"security.tls.peer.mode":                         security.TLS.Peer.Mode != v1alpha1.PeerTLSDisabled,
		"security.networkPolicy.mode":                    policy,
		"security.networkPolicy.clients":                 policy && restricts(security.NetworkPolicy.Clients),
		"security.networkPolicy.metrics":                 policy && restricts(security.NetworkPolicy.Metrics),
		"backup.encryption":                              encrypts,
		"backup.store.s3.serverSideEncryption":           serverEncrypts(backup.Store),
		"backup.secondary.store.s3.serverSideEncryption": serverEncrypts(secondary.Store),
		"services.client.loadBalancerSourceRanges":       len(c.Spec.Services.Client.LoadBalancerSourceRanges) > 0,
	}
	maps.DeleteFunc(on, func(_ string, isOn bool) bool { return !isOn })
	return slices.Sorted(maps.Keys(on))
}

// restricts reports whether a NetworkPolicy's list of sources differs from its default, all pods in the namespace.
func restricts(sources []v1alpha1.NetworkPeer) bool {
	namespace := []v1alpha1.NetworkPeer{{PodSelector: &v1alpha1.LabelSelector{}}}
	return sources != nil && !equality.Semantic.DeepEqual(sources, namespace)
}

func serverEncrypts(store v1alpha1.BackupStore) bool {
	return store.S3 != nil && store.S3.ServerSideEncryption != ""
}

// chartLists reports whether the cluster chart's list of protections has an entry.
func (c Cluster) chartLists(entry string) bool {
	list := strings.ReplaceAll(c.Annotations[naming.AnnotationChartProtections], "kept:", "")
	return slices.Contains(strings.Fields(list), entry)
}
