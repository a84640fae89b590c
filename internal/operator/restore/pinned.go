package restore

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// PinnedSpecOf is the part of a spec that a restore pins.
func PinnedSpecOf(restore string, spec *v1alpha1.EtcdClusterSpec) resources.PinnedSpec {
	p := resources.PinnedSpec{
		Restore: restore, Size: ptr.Deref(spec.Size, 0), Version: spec.Version, Image: spec.Image,
		Storage: spec.Storage, TLS: spec.Security.TLS, Auth: spec.Security.Auth,
	}
	p.Storage.Retention = v1alpha1.RetentionSpec{} // It is about deletions.
	return p
}

// PinnedChanges says of each field that a restore pins, and that differs between two specs, that it cannot be changed.
func PinnedChanges(before, wanted *v1alpha1.EtcdClusterSpec) (refusals []string) {
	was, is := PinnedSpecOf("", before), PinnedSpecOf("", wanted)
	for _, field := range []struct {
		name    string
		was, is any
		// short is whether the values fit into a message.
		short bool
	}{
		{"spec.size", was.Size, is.Size, true},
		{"spec.version", was.Version, is.Version, true},
		{"spec.image", was.Image, is.Image, true},
		{"spec.storage", was.Storage, is.Storage, false},
		{"spec.security.tls", was.TLS, is.TLS, false},
		{"spec.security.auth", was.Auth, is.Auth, false},
	} {
		if equality.Semantic.DeepEqual(field.was, field.is) {
			continue
		}
		refusal := field.name + " cannot be changed"
		if field.short {
			refusal += fmt.Sprintf(" from %v to %v", field.was, field.is)
		}
		refusals = append(refusals, refusal)
	}
	return refusals
}

// AsRestored is the EtcdCluster with the pinned part of its spec in place of what the spec asks for by now. The operator carries out the present spec
// once the restore is over.
func AsRestored(cluster *v1alpha1.EtcdCluster) (*v1alpha1.EtcdCluster, error) {
	p, err := resources.ReadPinnedSpec(cluster.Annotations)
	switch {
	case err != nil:
		return nil, fmt.Errorf("metadata.annotations[%s] of EtcdCluster %s/%s was modified: %w; revert it, or remove it if no EtcdRestore can still be rolled back",
			resources.AnnotationPinnedSpec, cluster.Namespace, cluster.Name, err)
	case p.Restore == "":
		return cluster, nil
	}
	cluster = cluster.DeepCopy()
	spec := &cluster.Spec
	p.Storage.Retention = spec.Storage.Retention
	spec.Version, spec.Image, spec.Storage, spec.Security.TLS, spec.Security.Auth = p.Version, p.Image, p.Storage, p.TLS, p.Auth
	if p.Size > 0 {
		spec.Size = &p.Size
	}
	return cluster, nil
}
