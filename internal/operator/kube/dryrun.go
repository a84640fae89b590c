package kube

import (
	"context"
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DryRunSuffix ends the name of a pod in a dry run. The API server returns no result if the name is taken.
const DryRunSuffix = "-dry-run"

// dryRunTimeout exceeds the default timeout of an admission webhook, whose failure is an answer too.
const dryRunTimeout = 15 * time.Second

// PodFor returns the pod that a controller would create from a template.
func PodFor(controller client.Object, template *corev1.PodTemplateSpec) *corev1.Pod {
	template = template.DeepCopy()
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: controller.GetNamespace(), Name: controller.GetName(), Labels: template.Labels, Annotations: template.Annotations,
		},
		Spec: template.Spec,
	}
}

// DryRunPod returns a pod as the API server would admit it.
func DryRunPod(ctx context.Context, api client.Writer, pod *corev1.Pod) (*corev1.Pod, error) {
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	admitted := pod.DeepCopy()
	admitted.Name += DryRunSuffix
	if err := api.Create(ctx, admitted, client.DryRunAll); err != nil {
		return nil, err
	}
	admitted.Name = pod.Name
	return admitted, nil
}

// missingLimit matches the errors for a container without a limit: a ResourceQuota or a LimitRange requires one, or the default of a
// LimitRange is below the request.
var missingLimit = regexp.MustCompile(`limits\.(cpu|memory) for|equal to (cpu|memory) limit|(cpu|memory) [^.,]*(?:\.|, but) +[Nn]o limit is specified`)

// fallbackLimits suffice for an agent unless its request is higher.
var fallbackLimits = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("512Mi")}

// AddRequiredLimits gives the containers of a template the limits without which the API server would reject its pod. It prefers the given
// limits. Other namespaces keep pods without a limit, which cannot run out of memory because of an estimate.
func AddRequiredLimits(ctx context.Context, api client.Writer, controller client.Object, template *corev1.PodTemplateSpec, preferred corev1.ResourceList) {
	for range len(fallbackLimits) { // A rejection may name only one resource.
		_, err := DryRunPod(ctx, api, PodFor(controller, template))
		if err == nil || !missingLimit.MatchString(err.Error()) {
			return
		}
		for _, match := range missingLimit.FindAllStringSubmatch(err.Error(), -1) {
			name := corev1.ResourceName(match[1] + match[2] + match[3])
			limit, has := preferred[name]
			if !has {
				limit = fallbackLimits[name]
			}
			addLimit(template.Spec.InitContainers, name, limit)
			addLimit(template.Spec.Containers, name, limit)
		}
	}
}

// KeepRequiredLimits adds the limits that [AddRequiredLimits] would have given to a live template, without a dry run.
func KeepRequiredLimits(template, live *corev1.PodTemplateSpec) {
	for name, limit := range fallbackLimits {
		if slices.ContainsFunc(live.Spec.Containers, func(c corev1.Container) bool { _, has := c.Resources.Limits[name]; return has }) {
			addLimit(template.Spec.InitContainers, name, limit)
			addLimit(template.Spec.Containers, name, limit)
		}
	}
}

// addLimit sets a limit, but at least the request, on the containers that have none.
func addLimit(containers []corev1.Container, name corev1.ResourceName, limit resource.Quantity) {
	for i := range containers {
		resources := containers[i].Resources.DeepCopy() // Containers may share their maps.
		if _, has := resources.Limits[name]; has {
			continue
		}
		if resources.Limits == nil {
			resources.Limits = corev1.ResourceList{}
		}
		resources.Limits[name] = limit
		if request := resources.Requests[name]; request.Cmp(limit) > 0 {
			resources.Limits[name] = request
		}
		containers[i].Resources = *resources
	}
}
