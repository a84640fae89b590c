package migration

import (
	"context"
	"fmt"
	"net"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// endpoints is deprecated, but kube-dns, the default on GKE, does not read EndpointSlices.
type endpoints = corev1.Endpoints //nolint:staticcheck // See above.

func hostnamesName(alias string) string { return alias + "-hostnames" }

// hostnamesSlice returns the EndpointSlice that resolves hostnames to the ClusterIP of the client Service. That address outlives the members, so
// DNS caches stay correct. kube-proxy ignores headless Services: only DNS reads the slice.
func hostnamesSlice(c resources.Cluster, alias string, hostnames []string, address string) *discoveryv1.EndpointSlice {
	labels := c.Names().Labels()
	labels[discoveryv1.LabelServiceName], labels[discoveryv1.LabelManagedBy], labels[corev1.IsHeadlessService] = alias, naming.ManagedBy, ""
	slice := &discoveryv1.EndpointSlice{
		ObjectMeta: c.Names().Meta(hostnamesName(alias), labels), AddressType: discoveryv1.AddressTypeIPv4,
		Ports: []discoveryv1.EndpointPort{{Name: new("client"), Port: new(int32(naming.ClientPort)), Protocol: new(corev1.ProtocolTCP)}},
	}
	if net.ParseIP(address).To4() == nil {
		slice.AddressType = discoveryv1.AddressTypeIPv6
	}
	for _, hostname := range hostnames {
		slice.Endpoints = append(slice.Endpoints, discoveryv1.Endpoint{
			Addresses: []string{address}, Hostname: new(hostname), Conditions: discoveryv1.EndpointConditions{Ready: new(true)},
		})
	}
	return slice
}

// asEndpoints returns the Endpoints object with the same content as the EndpointSlice of an alias.
func asEndpoints(c resources.Cluster, alias string, slice *discoveryv1.EndpointSlice) *endpoints {
	labels := c.Names().Labels()
	labels[discoveryv1.LabelSkipMirror], labels[corev1.IsHeadlessService] = "true", ""
	subset := corev1.EndpointSubset{ //nolint:staticcheck // See the type endpoints.
		Ports: []corev1.EndpointPort{{Name: "client", Port: naming.ClientPort, Protocol: corev1.ProtocolTCP}},
	}
	for _, endpoint := range slice.Endpoints {
		subset.Addresses = append(subset.Addresses, corev1.EndpointAddress{IP: endpoint.Addresses[0], Hostname: *endpoint.Hostname})
	}
	object := &endpoints{ObjectMeta: c.Names().Meta(alias, labels)}
	object.Subsets = append(object.Subsets, subset)
	return object
}

// checkHostnames returns why the hostnames of an alias cannot be published. A migration publishes them only after its
// confirmation, when it can no longer be aborted, so this sends the same objects as dry runs.
func (r *Reader) checkHostnames(ctx context.Context, c resources.Cluster) (string, error) {
	service := &corev1.Service{}
	key := client.ObjectKey{Namespace: c.Namespace, Name: c.Names().ClientService()}
	// No member joins before this Service exists.
	if exists, err := kube.Read(ctx, r.Cache, key, service); !exists || r.DryRun == nil {
		return "", err
	}
	for _, alias := range c.Spec.Services.Aliases {
		if len(alias.Hostnames) == 0 {
			continue
		}
		slice := hostnamesSlice(c, alias.Name, alias.Hostnames, service.Spec.ClusterIP)
		for _, object := range []client.Object{slice, asEndpoints(c, alias.Name, slice)} {
			// The API server reports that a name is taken only after it has admitted the object.
			if cause := client.IgnoreAlreadyExists(r.DryRun.Create(ctx, object)); cause != nil {
				return fmt.Sprintf("cannot publish the hostnames of Service %s. On OpenShift, grant the operator "+
					"create on endpointslices/restricted and endpoints/restricted. Cause: %s",
					alias.Name, errtext.Line(cause)), nil
			}
		}
	}
	return "", nil
}

// readHostnames adds the published hostnames to a headless alias.
func (r *Reader) readHostnames(ctx context.Context, c resources.Cluster, alias *state.Alias) error {
	slice, service := &discoveryv1.EndpointSlice{}, &corev1.Service{}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: hostnamesName(alias.Name)}, slice); !exists {
		return err
	}
	if _, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: c.Namespace, Name: c.Names().ClientService()}, service); err != nil {
		return err
	}
	address := service.Spec.ClusterIP
	alias.SwitchedAt, alias.PublishedStale = switchedAt(slice), !metav1.IsControlledBy(slice, c.EtcdCluster)
	for _, endpoint := range slice.Endpoints {
		alias.Published = append(alias.Published, ptr.Deref(endpoint.Hostname, ""))
		alias.PublishedStale = alias.PublishedStale || address != "" && endpoint.Addresses[0] != address
	}
	if alias.SelectsSource || alias.PublishedStale || !alias.State.Exists() || len(slice.Endpoints) == 0 {
		return nil
	}
	live := &endpoints{}
	if _, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: alias.Name}, live); err != nil {
		return err
	}
	alias.PublishedStale = !metav1.IsControlledBy(live, c.EtcdCluster) || !slices.Equal(records(live), records(asEndpoints(c, alias.Name, slice)))
	if !c.Lifecycle().Migrating() {
		return nil
	}
	for _, hostname := range alias.Published {
		name := fmt.Sprintf("%s.%s.%s.svc.%s", hostname, alias.Name, c.Namespace, c.Domain)
		if alias.Unresolved == "" && !slices.Contains(r.Etcd.Resolve(ctx, name+"."), address) {
			alias.Unresolved = name
		}
	}
	left, err := leftoverSlices(ctx, r.Live, c, alias.Name)
	alias.PublishedStale = alias.PublishedStale || len(left) > 0
	return err
}

// records returns the sorted DNS records of an Endpoints object.
func records(object *endpoints) (all []string) {
	for _, subset := range object.Subsets {
		for _, address := range subset.Addresses {
			all = append(all, address.Hostname+" "+address.IP)
		}
	}
	slices.Sort(all)
	return all
}

// leftoverSlices returns the EndpointSlices that Kubernetes created while a Service had a selector. It neither updates nor deletes them afterwards.
func leftoverSlices(ctx context.Context, live client.Reader, c resources.Cluster, alias string) ([]discoveryv1.EndpointSlice, error) {
	var list discoveryv1.EndpointSliceList
	labels := client.MatchingLabels{discoveryv1.LabelServiceName: alias, discoveryv1.LabelManagedBy: "endpointslice-controller.k8s.io"}
	if err := live.List(ctx, &list, client.InNamespace(c.Namespace), labels); err != nil {
		return nil, fmt.Errorf("listing the EndpointSlices of Service %s/%s: %w", c.Namespace, alias, err)
	}
	return list.Items, nil
}

// publishHostnames writes the EndpointSlice of an alias. Once its Service has no selector, it also replaces what Kubernetes had published.
func publishHostnames(ctx context.Context, w *kube.Writer, c resources.Cluster, now time.Time, step plan.PublishHostnames) error {
	service, alias := &corev1.Service{}, &corev1.Service{}
	switch exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: c.Names().ClientService()}, service); {
	case err != nil:
		return err
	case !exists || !metav1.IsControlledBy(service, c.EtcdCluster) && !c.IsOrphan(service):
		return &kube.StaleError{What: fmt.Sprintf("Service %s does not exist yet", c.Names().ClientService())}
	}
	slice := hostnamesSlice(c, step.Name, step.Hostnames, service.Spec.ClusterIP)
	if err := writeSlice(ctx, w, c, now, slice); err != nil {
		return err
	}
	_, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: step.Name}, alias)
	if err != nil || !metav1.IsControlledBy(alias, c.EtcdCluster) || len(alias.Spec.Selector) > 0 || len(step.Hostnames) == 0 {
		return err
	}
	if err := writeEndpoints(ctx, w, asEndpoints(c, step.Name, slice)); err != nil {
		return err
	}
	left, err := leftoverSlices(ctx, w.Live, c, step.Name)
	for i := 0; err == nil && i < len(left); i++ {
		err = w.Delete(ctx, &left[i])
	}
	return err
}

// writeSlice also restarts the wait for DNS caches, because the step runs only if some published record was outdated.
func writeSlice(ctx context.Context, w *kube.Writer, c resources.Cluster, now time.Time, wanted *discoveryv1.EndpointSlice) error {
	live := &discoveryv1.EndpointSlice{}
	markSwitched(&wanted.ObjectMeta, now)
	switch exists, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(wanted), live); {
	case err != nil:
		return err
	case !exists:
		return w.Create(ctx, wanted.DeepCopy())
	case !metav1.IsControlledBy(live, c.EtcdCluster) && !c.IsOrphan(live):
		return kube.NameTaken(live, c.Name)
	}
	changed := live.DeepCopy()
	changed.Endpoints, changed.OwnerReferences = wanted.Endpoints, wanted.OwnerReferences
	delete(changed.Annotations, naming.AnnotationSwitchedAt)
	markSwitched(&changed.ObjectMeta, now)
	return w.Patch(ctx, live, changed)
}

func writeEndpoints(ctx context.Context, w *kube.Writer, wanted *endpoints) error {
	live := &endpoints{}
	switch exists, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(wanted), live); {
	case err != nil:
		return err
	case !exists:
		return w.Create(ctx, wanted)
	}
	changed := live.DeepCopy()
	changed.Labels, changed.OwnerReferences, changed.Subsets = wanted.Labels, wanted.OwnerReferences, wanted.Subsets
	return w.Patch(ctx, live, changed)
}
