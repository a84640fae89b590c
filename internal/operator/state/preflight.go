package state

import "github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"

// Successor is the pod that would replace the pod of a member. The zero value is no pod.
type Successor struct {
	Member string
	// FromSpec reports whether it is built from the spec, because the member's StatefulSet has not been updated yet.
	FromSpec bool
	// AnyNode skips the check of the nodes, because the member stays on its node or gets new volumes.
	AnyNode bool
}

// PreflightOverride ends every message of a failed preflight check.
const PreflightOverride = "To skip this check, annotate the EtcdCluster with " + v1alpha1.AnnotationSkipPreflight + "=true"
