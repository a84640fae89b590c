package migration

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Metadata by which deployment tools track an object. Without it, and with KeepAnnotations, they do not delete the Service with the old release.
var (
	trackingLabels      = []string{"helm.sh/chart", "kustomize.toolkit.fluxcd.io/name", "kustomize.toolkit.fluxcd.io/namespace", "argocd.argoproj.io/instance"}
	trackingAnnotations = []string{"meta.helm.sh/release-namespace", "argocd.argoproj.io/tracking-id"}
)

// KeepAnnotations keep Helm, Argo CD and Flux from deleting an object that has left their manifests.
var KeepAnnotations = map[string]string{
	"helm.sh/resource-policy": "keep", "argocd.argoproj.io/sync-options": "Prune=false,Delete=false", "kustomize.toolkit.fluxcd.io/prune": "disabled",
}

const helmReleaseName = "meta.helm.sh/release-name"

// ReleaseNotice replaces the name of the Helm release on an object of a replaced source. Helm quotes it when it refuses to
// install that object again, and its own message would only suggest taking ownership.
func ReleaseNotice(cluster string) string {
	return "EtcdCluster " + cluster + " has replaced this etcd: disable the etcd chart with the values that " + kubectl.Plugin + " migrate printed, " +
		"and do not pass --take-ownership for it"
}

// newAliasService returns the Service for an alias that has none, with the address that it had before.
func newAliasService(c resources.Cluster, alias v1alpha1.ServiceAlias) *corev1.Service {
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: alias.Name}}
	for _, recorded := range c.Status.Aliases {
		if recorded.Name == alias.Name {
			service.Spec.ClusterIP = recorded.ClusterIP
		}
	}
	if len(alias.Hostnames) > 0 {
		service.Spec.ClusterIP = corev1.ClusterIPNone
	}
	return service
}

// asAlias returns a Service with the changes that make it an alias. Its type, addresses and other settings stay, so that a load balancer survives.
func asAlias(c resources.Cluster, alias v1alpha1.ServiceAlias, live *corev1.Service, keepSelector bool) *corev1.Service {
	service, own := live.DeepCopy(), c.Names().Meta(alias.Name, c.Names().Labels())
	if !metav1.IsControlledBy(service, c.EtcdCluster) {
		c.Adopt(service)
		maps.DeleteFunc(service.Labels, func(key, _ string) bool { return slices.Contains(trackingLabels, key) })
		maps.DeleteFunc(service.Annotations, func(key, _ string) bool { return slices.Contains(trackingAnnotations, key) })
		if service.Annotations[helmReleaseName] != "" {
			service.Annotations[helmReleaseName] = ReleaseNotice(c.Name)
		}
		for key, value := range KeepAnnotations {
			metav1.SetMetaDataAnnotation(&service.ObjectMeta, key, value)
		}
	}
	own.Labels[naming.LabelAlias] = "true"
	for key, value := range own.Labels {
		metav1.SetMetaDataLabel(&service.ObjectMeta, key, value)
	}
	port := corev1.ServicePort{Name: "client", Port: cmp.Or(alias.Port, naming.ClientPort), Protocol: corev1.ProtocolTCP}
	switch {
	case len(alias.Hostnames) == 0:
		service.Spec.Selector, service.Spec.PublishNotReadyAddresses = c.AliasSelector(alias.Name), false
	case keepSelector && live.UID != "":
		return service
	default:
		service.Spec.Selector, port.Port = nil, naming.ClientPort
	}
	if i := slices.IndexFunc(live.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == port.Port }); i >= 0 {
		port = live.Spec.Ports[i]
	}
	port.TargetPort = intstr.FromString("client")
	service.Spec.Ports = []corev1.ServicePort{port}
	return service
}

func markSwitched(object *metav1.ObjectMeta, now time.Time) {
	if object.Annotations[naming.AnnotationSwitchedAt] == "" {
		metav1.SetMetaDataAnnotation(object, naming.AnnotationSwitchedAt, human.Time(now))
	}
}

// switchedAt is zero for an object without a valid annotation.
func switchedAt(object metav1.Object) time.Time {
	at, _ := time.Parse(time.RFC3339, object.GetAnnotations()[naming.AnnotationSwitchedAt])
	return at
}
