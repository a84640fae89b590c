package lifecycle

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// InProgress returns the operations that hold the whole cluster, as far as the EtcdCluster object shows them.
func (c Cluster) InProgress() operation.Set {
	available := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionAvailable)
	return operation.Set(0).
		With(operation.Create, c.Status.ClusterID == "").
		With(operation.Restore, c.PinnedFor() != "").
		With(operation.Migration, c.Migrating() && len(c.Status.Members) > 0). // Until a member has joined, the spec can be corrected.
		With(operation.Hibernation, ptr.Deref(c.Spec.Size, 1) == 0).
		With(operation.Alarm, available != nil && available.Reason == v1alpha1.ReasonAlarmRaised)
}

// Request is a change of an EtcdCluster that requests an operation.
type Request struct {
	Operation operation.Operation
	// Field is the path of the field that has changed.
	Field string
	// Values is "from A to B" if the values fit into a message.
	Values string
}

// Refusal returns the message that the field cannot be changed.
func (r Request) Refusal() string {
	if r.Values == "" {
		return r.Field + " cannot be changed"
	}
	return r.Field + " cannot be changed " + r.Values
}

// Requests returns the operations that a change of an EtcdCluster requests.
func Requests(before, after *v1alpha1.EtcdCluster) (requests []Request) {
	add := func(op operation.Operation, field string, was, is any, values string) {
		if !equality.Semantic.DeepEqual(was, is) {
			requests = append(requests, Request{Operation: op, Field: field, Values: values})
		}
	}
	was, is := before.Spec, after.Spec
	from, to, resize := ptr.Deref(was.Size, 0), ptr.Deref(is.Size, 0), operation.Scale
	if to == 0 {
		resize = operation.Hibernation
	}
	add(resize, "spec.size", from, to, fmt.Sprintf("from %d to %d", from, to))
	add(state.VersionChange(was.Version, is.Version), "spec.version", was.Version, is.Version, "from "+was.Version+" to "+is.Version)
	add(operation.RollingUpdate, "spec.image", was.Image, is.Image, "")
	add(operation.RollingUpdate, "spec.repository", was.Repository, is.Repository, "")
	add(operation.RollingUpdate, "spec.config", was.Config, is.Config, "")
	add(operation.RollingUpdate, "spec.podTemplate", was.PodTemplate, is.PodTemplate, "")
	was.Storage.Retention = is.Storage.Retention // It only affects deletions.
	add(operation.StorageMove, "spec.storage", was.Storage, is.Storage, "")
	tlsWas, tlsIs := was.Security.TLS, is.Security.TLS
	add(operation.TLSChange, "spec.security.tls",
		[]any{tlsWas.Client.Mode, tlsWas.Client.ClientCertificates, tlsWas.Peer}, []any{tlsIs.Client.Mode, tlsIs.Client.ClientCertificates, tlsIs.Peer}, "")
	add(operation.CARotation, "spec.security.tls.client.source", tlsWas.Client.Source, tlsIs.Client.Source, "")
	annotated := func(op operation.Operation, key string) {
		if value := after.Annotations[key]; value != "" {
			add(op, "the annotation "+key, before.Annotations[key], value, "")
		}
	}
	annotated(operation.CARotation, v1alpha1.AnnotationRotateAuthorities)
	annotated(operation.Defragmentation, v1alpha1.AnnotationDefragment)
	return requests
}

// Delays describes each request of a change that does not proceed during the operations in progress.
func Delays(inProgress operation.Set, before, after *v1alpha1.EtcdCluster) (delays []string) {
	for _, request := range Requests(before, after) {
		if decision := inProgress.Decide(request.Operation); !decision.Proceeds() {
			delays = append(delays, fmt.Sprintf("%s: %s", request.Field, decision))
		}
	}
	return delays
}
