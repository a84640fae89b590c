package observe

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// objects compares the supporting objects with what they should be.
func (r *Reader) objects(ctx context.Context, c resources.Cluster) ([]state.Object, error) {
	var objects []state.Object
	for _, wanted := range c.Objects() {
		object := state.Object{Kind: wanted.GetObjectKind().GroupVersionKind().Kind, Name: wanted.GetName(), State: state.Missing}
		// The spec can request a client Service that Kubernetes rejects.
		object.Optional = object.Kind == "PodDisruptionBudget" || object.Kind == "NetworkPolicy" || object.Kind == "Service" && object.Name == c.Names().ClientService()
		live, err := resources.Empty(wanted)
		if err != nil {
			return nil, err
		}
		exists, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: c.Namespace, Name: object.Name}, live)
		if exists {
			object.State, _, err = r.compareObject(c, live, wanted)
			object.OtherCluster = naming.OtherCluster(live, c.Name)
		}
		if err != nil {
			return nil, err
		}
		objects = append(objects, object)
	}
	return r.addObsolete(ctx, c, objects)
}

// addObsolete adds the objects of ours that should not exist any more.
func (r *Reader) addObsolete(ctx context.Context, c resources.Cluster, objects []state.Object) ([]state.Object, error) {
	for _, unwanted := range c.Obsolete() {
		kind := unwanted.GetObjectKind().GroupVersionKind().Kind
		live, err := resources.Empty(unwanted)
		if err != nil {
			return nil, err
		}
		exists, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: c.Namespace, Name: unwanted.GetName()}, live)
		if err != nil {
			return nil, err
		}
		switch {
		case !exists || live.GetDeletionTimestamp() != nil:
		case metav1.IsControlledBy(live, c.EtcdCluster):
			reserved := kind == "Service" && slices.Contains(c.MemberServices.Reserved, live.GetName())
			objects = append(objects, state.Object{Kind: kind, Name: live.GetName(), State: state.Obsolete, Reserved: reserved})
		case c.IsOrphan(live):
			objects = append(objects, state.Object{Kind: kind, Name: live.GetName(), State: state.Orphaned})
		}
	}
	return objects, nil
}

// orphans returns the orphans that [Reader.objects] does not read: Secrets with certificates, and ConfigMaps with earlier settings.
func orphans(c resources.Cluster, held inKubernetes) (objects []state.Object) {
	for i := range held.planes {
		for _, name := range held.planes[i].Orphans {
			objects = append(objects, state.Object{Kind: "Secret", Name: name, State: state.Orphaned})
		}
	}
	for i := range held.Configs {
		config := &held.Configs[i]
		if c.IsOrphan(config) && config.DeletionTimestamp == nil && c.Names().IsConfigName(config.Name) &&
			config.Name != c.Settings().ConfigMap() && config.Name != c.TLS().TrustConfigMap() {
			objects = append(objects, state.Object{Kind: "ConfigMap", Name: config.Name, State: state.Orphaned})
		}
	}
	return objects
}

// stateOf compares one live object with what would be applied.
func stateOf(c resources.Cluster, live client.Object, applied *unstructured.Unstructured) (state.ObjectState, error) {
	switch {
	case c.IsOfEarlier(live):
		return state.Terminating, nil
	case IsForeign(live, c):
		return state.Foreign, nil
	case live.GetDeletionTimestamp() != nil:
		return state.Terminating, nil
	case c.IsOrphan(live):
		return state.Orphaned, nil
	}
	holds, err := resources.IsApplied(live, applied)
	if err != nil {
		return state.Missing, err
	}
	if !holds {
		return state.Drifted, nil
	}
	return state.Current, nil
}

// IsForeign is whether an object belongs neither to the cluster nor to an earlier one of its name, and cannot be adopted.
func IsForeign(live client.Object, c resources.Cluster) bool {
	return !metav1.IsControlledBy(live, c.EtcdCluster) && !c.IsOfEarlier(live) && !c.IsOrphan(live)
}

// staleConfigs are the configurations that neither the spec nor any member refers to.
func staleConfigs(c resources.Cluster, held inventory.Objects) []state.StaleConfig {
	used := []string{c.Settings().ConfigMap(), c.TLS().TrustConfigMap()}
	for _, pod := range held.PodSpecs(c) {
		used = append(used, inventory.ConfigsOf(pod)...)
	}
	var stale []state.StaleConfig
	for i := range held.Configs {
		config := &held.Configs[i]
		if metav1.IsControlledBy(config, c.EtcdCluster) && config.DeletionTimestamp == nil && !slices.Contains(used, config.Name) {
			stale = append(stale, state.StaleConfig{Name: config.Name, UID: string(config.UID)})
		}
	}
	return stale
}

// maxLearners is how many members may join at the same time by the settings of all that run or start next, see [resources.LearnersOf].
func maxLearners(h inventory.Objects, c resources.Cluster) int {
	most := c.Settings().MaxLearners()
	for _, pod := range h.PodSpecs(c) {
		if config := settingsOf(h, pod); config.Name != "" {
			most = min(most, resources.LearnersOf(config))
		}
	}
	return most
}
