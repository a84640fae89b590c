package kube

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// MergeFrom returns a merge patch that removes labels and annotations one by one. A plain merge patch removes the whole map
// with its last key, and so also the keys that the cache has dropped from its copy.
func MergeFrom(before client.Object, options ...client.MergeFromOption) client.Patch {
	return keyedPatch{client.MergeFromWithOptions(withPlaceholders(before), options...)}
}

type keyedPatch struct{ client.Patch }

func (p keyedPatch) Data(changed client.Object) ([]byte, error) {
	return p.Patch.Data(withPlaceholders(changed))
}

// withPlaceholders returns a copy in which neither map is empty. Both sides get the same key, so it is not part of the patch.
func withPlaceholders(object client.Object) client.Object {
	placeholder := map[string]string{"": ""}
	copied, _ := object.DeepCopyObject().(client.Object)
	copied.SetLabels(naming.Overlay(copied.GetLabels(), placeholder))
	copied.SetAnnotations(naming.Overlay(copied.GetAnnotations(), placeholder))
	return copied
}
