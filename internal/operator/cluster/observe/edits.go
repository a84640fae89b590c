package observe

import (
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// workloadEdits returns the fields of a member's StatefulSet that other clients have set.
func workloadEdits(live, wanted *appsv1.StatefulSet) (resources.Edits, error) {
	if !slices.ContainsFunc(live.ManagedFields, resources.IsForeignEdit) {
		return resources.Edits{}, nil
	}
	applied, err := resources.Applied(wanted)
	if err != nil {
		return resources.Edits{}, err
	}
	return resources.FindEdits(live, applied)
}

// hasRevertedEdits reports whether a pod was created from an edited template and has to be restarted: it has etcd settings that the template no
// longer has, or a placement that keeps it from being scheduled. A pod of the newest revision never counts, because an admission policy would change
// the next pod in the same way.
func hasRevertedEdits(pod *corev1.Pod, set *appsv1.StatefulSet) bool {
	newest := set.Status.UpdateRevision
	if newest == "" || createdFrom(pod) == newest {
		return false
	}
	template := &set.Spec.Template.Spec
	moved := !reflect.DeepEqual(pod.Spec.NodeSelector, template.NodeSelector) || !reflect.DeepEqual(pod.Spec.Affinity, template.Affinity)
	if moved && !kube.Unschedulable(pod).IsZero() {
		return true
	}
	wanted := directSettings(template)
	return slices.ContainsFunc(directSettings(&pod.Spec), func(setting string) bool { return !slices.Contains(wanted, setting) })
}

// directSettings returns the ETCD_* variables of a pod's etcd container, and its force-new-cluster flag. The operator passes its own settings
// in a ConfigMap or by the downward API.
func directSettings(pod *corev1.PodSpec) (settings []string) {
	for i := range pod.Containers {
		container := &pod.Containers[i]
		if container.Name != naming.ContainerName {
			continue
		}
		for _, variable := range container.Env {
			if strings.HasPrefix(variable.Name, "ETCD_") && (variable.ValueFrom == nil || variable.ValueFrom.FieldRef == nil) {
				settings = append(settings, variable.Name)
			}
		}
		for _, arg := range slices.Concat(container.Command, container.Args) {
			if strings.Contains(arg, "-force-new-cluster") {
				settings = append(settings, arg)
			}
		}
	}
	return settings
}
