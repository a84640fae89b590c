package preflight

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	podresources "k8s.io/component-helpers/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// demand is what new pods need of the quotas. A dry run cannot show whether they fit: it sees one pod, and the old pods still count.
type demand struct {
	usage corev1.ResourceList
	// exceeded are the quotas that a dry run has named. They apply to the pods, whatever their scopes are.
	exceeded      []string
	priorityClass string
}

var exceededQuota = regexp.MustCompile(`exceeded quota: (\S+), requested: (\S+), used: `)

// add adds a pod with the error of its dry run, and reports whether that is an exceeded quota. The error then has the only figures that include
// the defaults of a LimitRange.
func (d *demand) add(pod *corev1.Pod, err error) (exceeded bool) {
	usage := usageOf(pod)
	match := exceededQuota.FindStringSubmatch(fmt.Sprint(err))
	if match != nil {
		d.exceeded = append(d.exceeded, match[1])
		for figure := range strings.SplitSeq(match[2], ",") {
			name, value, _ := strings.Cut(figure, "=")
			if quantity, err := resource.ParseQuantity(value); err == nil {
				usage[corev1.ResourceName(name)] = quantity
			}
		}
	}
	d.usage, d.priorityClass = sum(d.usage, usage), pod.Spec.PriorityClassName
	return match != nil
}

// quotas checks that the demand fits once the old pods have stopped.
func (c Check) quotas(ctx context.Context, needs demand, stopping []corev1.Pod) string {
	var quotas corev1.ResourceQuotaList
	if !answered(ctx, c.Reader.Live.List(ctx, &quotas, client.InNamespace(c.Cluster.Namespace))) {
		return ""
	}
	for i := range quotas.Items {
		quota := &quotas.Items[i]
		if (len(quota.Spec.Scopes) > 0 || quota.Spec.ScopeSelector != nil) && !slices.Contains(needs.exceeded, quota.Name) {
			continue
		}
		available := sum(quota.Status.Hard, freedIn(quota, stopping, needs.priorityClass))
		for _, name := range slices.Sorted(maps.Keys(quota.Status.Hard)) {
			needed, left := needs.usage[name], available[name]
			if left.Sub(quota.Status.Used[name]); needed.Sign() > 0 && needed.Cmp(left) > 0 {
				return fmt.Sprintf("the new pods would exceed ResourceQuota %s: they need %s of %s. Increase the quota, or free some of it",
					quota.Name, &needed, name)
			}
		}
	}
	return ""
}

// freedIn returns what pods free in a quota. A quota for the new pods' priority class does not count pods of another one.
func freedIn(quota *corev1.ResourceQuota, stopping []corev1.Pod, priorityClass string) (freed corev1.ResourceList) {
	byClass := quota.Spec.ScopeSelector != nil && slices.ContainsFunc(quota.Spec.ScopeSelector.MatchExpressions,
		func(r corev1.ScopedResourceSelectorRequirement) bool {
			return r.ScopeName == corev1.ResourceQuotaScopePriorityClass && r.Operator == corev1.ScopeSelectorOpIn && len(r.Values) == 1
		})
	for i := range stopping {
		if pod := &stopping[i]; !kube.Ended(pod) && (!byClass || priorityClass == "" || pod.Spec.PriorityClassName == priorityClass) {
			freed = sum(freed, usageOf(pod))
		}
	}
	return freed
}

// usageOf returns what a pod counts for, by the names of https://kubernetes.io/docs/concepts/policy/resource-quotas/.
func usageOf(pod *corev1.Pod) corev1.ResourceList {
	one := resource.MustParse("1")
	usage := corev1.ResourceList{corev1.ResourcePods: one, "count/pods": one}
	for name, quantity := range podresources.PodRequests(pod, podresources.PodResourcesOptions{}) {
		usage[name], usage["requests."+name] = quantity, quantity
	}
	for name, quantity := range podresources.PodLimits(pod, podresources.PodResourcesOptions{}) {
		usage["limits."+name] = quantity
	}
	return usage
}

func sum(a, b corev1.ResourceList) corev1.ResourceList {
	total := corev1.ResourceList{}
	maps.Copy(total, a.DeepCopy())
	for name, quantity := range b {
		added := total[name]
		added.Add(quantity)
		total[name] = added
	}
	return total
}
