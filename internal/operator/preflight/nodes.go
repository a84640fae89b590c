package preflight

import (
	"context"
	"fmt"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
)

// nodePageSize is small, because the first node usually passes.
const nodePageSize = 20

// nodes checks that a node accepts a pod, among those that its volumes and its node affinity allow. If no such node exists, an autoscaler may add
// one, unless the volumes are on a single node.
func (c Check) nodes(ctx context.Context, pod *corev1.Pod) string {
	if c.anyNode {
		return ""
	}
	volumes, selector := c.volumeAffinities(ctx, pod)
	if len(volumes) == 0 && len(pod.Spec.NodeSelector) == 0 && (pod.Spec.Affinity == nil || pod.Spec.Affinity.NodeAffinity == nil) {
		return ""
	}
	cause := ""
	for next := ""; ; {
		var page corev1.NodeList
		err := c.Reader.Live.List(ctx, &page, client.MatchingLabelsSelector{Selector: selector}, client.Limit(nodePageSize), client.Continue(next))
		if !answered(ctx, err) {
			return ""
		}
		for i := range page.Items {
			node := &page.Items[i]
			if slices.ContainsFunc(volumes, func(volume *corev1.NodeSelector) bool { return !reaches(node, volume) }) {
				continue
			}
			if selected, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node); selected {
				if cause = repels(node, pod); cause == "" {
					return ""
				}
			} else if slices.ContainsFunc(volumes, isLocal) {
				cause = fmt.Sprintf("the volumes of pod %s are on node %s, which its node selector or affinity excludes. Correct the node's labels", pod.Name, node.Name)
			}
		}
		if next = page.Continue; next == "" {
			return cause
		}
	}
}

// volumeAffinities returns the node affinity of each volume of a pod that has one, and a selector for a superset of the nodes that reach them all.
func (c Check) volumeAffinities(ctx context.Context, pod *corev1.Pod) (volumes []*corev1.NodeSelector, selector labels.Selector) {
	selector = labels.SelectorFromSet(pod.Spec.NodeSelector)
	for i := range pod.Spec.Volumes {
		source, pvc := pod.Spec.Volumes[i].PersistentVolumeClaim, &corev1.PersistentVolumeClaim{}
		if source == nil || !c.read(ctx, source.ClaimName, pvc) {
			continue
		}
		terms, err := inventory.Topology(nil).ReachableFrom(ctx, c.Reader, pvc)
		if !answered(ctx, err) || len(terms) == 0 {
			continue
		}
		volumes = append(volumes, &corev1.NodeSelector{NodeSelectorTerms: terms})
		if narrow, ok := inventory.SelectorOf(terms[0]); ok && len(terms) == 1 {
			selector = narrow
		}
	}
	return volumes, selector
}

func reaches(node *corev1.Node, volume *corev1.NodeSelector) bool {
	matches, _ := scheduling.MatchNodeSelectorTerms(node, volume) // An invalid term matches no node.
	return matches
}

func isLocal(volume *corev1.NodeSelector) bool {
	return slices.ContainsFunc(volume.NodeSelectorTerms[0].MatchExpressions, func(r corev1.NodeSelectorRequirement) bool {
		return inventory.NodeKey.MatchString(r.Key)
	})
}

// repels returns the cordon or the taint that keeps a pod from a node.
func repels(node *corev1.Node, pod *corev1.Pod) string {
	isHard := func(taint *corev1.Taint) bool { return taint.Effect != corev1.TaintEffectPreferNoSchedule }
	taints := slices.Concat(inventory.RemovalTaints(node), node.Spec.Taints)
	taint, tainted := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), taints, pod.Spec.Tolerations, isHard, true)
	switch {
	case !tainted:
		return ""
	case taint.Key == corev1.TaintNodeUnschedulable:
		return fmt.Sprintf("node %s is cordoned, and no other node can take pod %s. Uncordon the node, or replace the member", node.Name, pod.Name)
	}
	return fmt.Sprintf("node %s has the taint %s, and no other node can take pod %s. Remove or tolerate the taint, or replace the member",
		node.Name, taint.ToString(), pod.Name)
}
