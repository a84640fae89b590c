package observe

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// objects compares the supporting objects with what they should be.
func (o *Observer) objects(ctx context.Context, c render.Cluster) ([]state.Object, error) {
	var objects []state.Object
	for _, wanted := range c.Objects() {
		object := state.Object{Kind: wanted.GetObjectKind().GroupVersionKind().Kind, Name: wanted.GetName(), State: state.Missing}
		live, err := render.Empty(wanted)
		if err != nil {
			return nil, err
		}
		exists, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: c.Namespace, Name: object.Name}, live)
		if exists {
			object.State, _, err = o.compareObject(c, live, wanted)
		}
		if err != nil {
			return nil, err
		}
		objects = append(objects, object)
	}
	return o.addObsolete(ctx, c, objects)
}

// addObsolete adds the objects of ours that should not exist any more.
func (o *Observer) addObsolete(ctx context.Context, c render.Cluster, objects []state.Object) ([]state.Object, error) {
	for _, unwanted := range c.Obsolete() {
		kind := unwanted.GetObjectKind().GroupVersionKind().Kind
		live, err := render.Empty(unwanted)
		if err != nil {
			return nil, err
		}
		exists, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: c.Namespace, Name: unwanted.GetName()}, live)
		if err != nil {
			return nil, err
		}
		switch {
		case !exists || live.GetDeletionTimestamp() != nil:
		case metav1.IsControlledBy(live, c.EtcdCluster):
			objects = append(objects, state.Object{Kind: kind, Name: live.GetName(), State: state.Obsolete})
		case c.IsOrphan(live):
			objects = append(objects, state.Object{Kind: kind, Name: live.GetName(), State: state.Orphaned})
		}
	}
	return objects, nil
}

// orphans returns the orphans that [Observer.objects] does not read: Secrets with certificates, and ConfigMaps with earlier settings.
func orphans(c render.Cluster, held inKubernetes) (objects []state.Object) {
	for i := range held.planes {
		for _, name := range held.planes[i].Orphans {
			objects = append(objects, state.Object{Kind: "Secret", Name: name, State: state.Orphaned})
		}
	}
	for i := range held.configs {
		config := &held.configs[i]
		if c.IsOrphan(config) && config.DeletionTimestamp == nil && c.IsConfigName(config.Name) && config.Name != c.ConfigMap() && config.Name != c.TrustConfigMap() {
			objects = append(objects, state.Object{Kind: "ConfigMap", Name: config.Name, State: state.Orphaned})
		}
	}
	return objects
}

// stateOf compares one live object with what would be applied.
func stateOf(c render.Cluster, live client.Object, applied *unstructured.Unstructured) (state.ObjectState, error) {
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
	holds, err := render.IsApplied(live, applied)
	if err != nil {
		return state.Missing, err
	}
	if !holds {
		return state.Drifted, nil
	}
	return state.Current, nil
}

// IsForeign is whether an object belongs neither to the cluster nor to an earlier one of its name, and cannot be adopted.
func IsForeign(live client.Object, c render.Cluster) bool {
	return !metav1.IsControlledBy(live, c.EtcdCluster) && !c.IsOfEarlier(live) && !c.IsOrphan(live)
}

// staleConfigs are the configurations that neither the spec nor any member refers to.
func staleConfigs(c render.Cluster, held clusterObjects) []state.StaleConfig {
	used := []string{c.ConfigMap(), c.TrustConfigMap()}
	for i := range held.workloads {
		used = append(used, configsOf(held.workloads[i].Spec.Template.Spec)...)
	}
	for i := range held.pods {
		used = append(used, configsOf(held.pods[i].Spec)...)
	}
	var stale []state.StaleConfig
	for i := range held.configs {
		config := &held.configs[i]
		if metav1.IsControlledBy(config, c.EtcdCluster) && config.DeletionTimestamp == nil && !slices.Contains(used, config.Name) {
			stale = append(stale, state.StaleConfig{Name: config.Name, UID: string(config.UID)})
		}
	}
	return stale
}

// trustOf is the ConfigMap with whom a pod's etcd trusts; none if it talks no TLS.
func trustOf(pod corev1.PodSpec) (names []string) {
	for i := range pod.Volumes {
		if volume := &pod.Volumes[i]; volume.Name == render.TrustVolume && volume.ConfigMap != nil {
			names = append(names, volume.ConfigMap.Name)
		}
	}
	return names
}

// maxLearners is how many members may join at the same time by the settings of all that run or start next, see [render.LearnersOf].
func (h clusterObjects) maxLearners(c render.Cluster) int {
	var used []string
	for i := range h.pods {
		used = append(used, configsOf(h.pods[i].Spec)...)
	}
	for i := range h.workloads {
		used = append(used, configsOf(h.workloads[i].Spec.Template.Spec)...)
	}
	most := c.MaxLearners()
	for i := range h.configs {
		if config := &h.configs[i]; slices.Contains(used, config.Name) && render.QuotaOf(config) > 0 { // Else it says whom members trust.
			most = min(most, render.LearnersOf(config))
		}
	}
	return most
}

// configsOf are the ConfigMaps that a pod's etcd reads its settings from, and whom it trusts.
func configsOf(pod corev1.PodSpec) []string {
	names := trustOf(pod)
	for _, container := range pod.Containers {
		for _, source := range container.EnvFrom {
			if container.Name == render.ContainerName && source.ConfigMapRef != nil {
				names = append(names, source.ConfigMapRef.Name)
			}
		}
	}
	return names
}
