package restore

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
)

// PinnedSpecOf is the part of a spec that a restore pins.
func PinnedSpecOf(restore string, spec *v1alpha1.EtcdClusterSpec) lifecycle.PinnedSpec {
	p := lifecycle.PinnedSpec{
		Restore: restore, Size: ptr.Deref(spec.Size, 0), Version: spec.Version, Image: spec.Image,
		Storage: spec.Storage, TLS: spec.Security.TLS, Auth: spec.Security.Auth,
	}
	p.Storage.Retention = v1alpha1.RetentionSpec{} // It is about deletions.
	return p
}

// PinnedChanges names each field of a change that is refused while a restore is in progress.
func PinnedChanges(before, wanted *v1alpha1.EtcdCluster) (refusals []string) {
	for _, request := range lifecycle.Requests(before, wanted) {
		if operation.During(operation.Restore, request.Operation) == operation.Refused {
			refusals = append(refusals, request.Refusal())
		}
	}
	// A restore of protected data waits for the mode before it pins the spec.
	mayAwaitMode := before.Spec.Security.Auth.Mode == "" && lifecycle.Of(before).PinnedFor() == ""
	if !mayAwaitMode && !equality.Semantic.DeepEqual(before.Spec.Security.Auth, wanted.Spec.Security.Auth) {
		refusals = append(refusals, "spec.security.auth cannot be changed")
	}
	return refusals
}

// AsRestored is the EtcdCluster with the pinned part of its spec in place of what the spec asks for by now. The operator carries out the present spec
// once the restore is over.
func AsRestored(cluster *v1alpha1.EtcdCluster) (*v1alpha1.EtcdCluster, error) {
	p, err := lifecycle.ReadPinnedSpec(cluster.Annotations)
	switch {
	case err != nil:
		return nil, fmt.Errorf("metadata.annotations[%s] of EtcdCluster %s/%s was modified: %w; revert it, or remove it if no EtcdRestore can still be rolled back",
			v1alpha1.AnnotationPinnedSpec, cluster.Namespace, cluster.Name, err)
	case p.Restore == "":
		return cluster, nil
	}
	cluster = cluster.DeepCopy()
	spec := &cluster.Spec
	p.Storage.Retention = spec.Storage.Retention
	spec.Storage, spec.Security.Auth = p.Storage, p.Auth
	// The previous data has the peer URLs that fit the peer certificate. Client certificates may change, or they could expire.
	spec.Security.TLS.Client.Mode, spec.Security.TLS.Peer = p.TLS.Client.Mode, p.TLS.Peer
	spec.Security.TLS.Client.ClientCertificates = p.TLS.Client.ClientCertificates
	if !naming.SameMinor(spec.Version, p.Version) { // Another patch or image may be what repairs a member that does not start.
		spec.Version, spec.Image = p.Version, p.Image
	}
	if p.Size > 0 {
		spec.Size = &p.Size
	}
	return cluster, nil
}
