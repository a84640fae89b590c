package preview

import (
	"context"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/preflight"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// preflights runs the operator's preflight check against the real API server, since the copy has neither admission nor quotas.
type preflights struct {
	live    client.Client
	results map[state.Successor]string
}

// result checks each member once. Once the copy has updated a StatefulSet, the real one has a template that is no longer used.
func (p preflights) result(ctx context.Context, c resources.Cluster, next state.Successor) string {
	if cause, checked := p.results[state.Successor{Member: next.Member, FromSpec: true}]; checked {
		return cause
	}
	if _, checked := p.results[next]; !checked {
		set := &appsv1.StatefulSet{}
		if p.live.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: next.Member}, set) != nil {
			return "" // The member exists only in the copy.
		}
		check := preflight.Check{Reader: &kube.Reader{Live: p.live}, API: p.live, Cluster: withOperatorSettings(c, &set.Spec.Template.Spec)}
		p.results[next] = check.Restart(ctx, next)
	}
	return p.results[next]
}

// withOperatorSettings takes from a member's pod what only the operator knows, and what policies often check: the registry and the user IDs.
func withOperatorSettings(c resources.Cluster, pod *corev1.PodSpec) resources.Cluster {
	security := ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{})
	c.IDs = resources.PodIDs{User: ptr.Deref(security.RunAsUser, 0), Group: ptr.Deref(security.FSGroup, 0)}
	_, path, _ := strings.Cut(naming.EtcdRepository, "/")
	for i := range pod.Containers {
		if registry, _, mirrored := strings.Cut(pod.Containers[i].Image, "/"+path); mirrored {
			c.Operator.Registry = registry
		}
	}
	return c
}
