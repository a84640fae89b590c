package inventory

import (
	"context"
	"fmt"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// removalTaintKeys are the taints that cluster-autoscaler, Karpenter and Karpenter before 1.0 put on a node before they drain it.
var removalTaintKeys = []string{"ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted", "karpenter.sh/disruption"}

// RemovalTaints returns the taints that announce the drain of a node. A cordon counts as the taint that Kubernetes adds for it.
func RemovalTaints(node *corev1.Node) (taints []corev1.Taint) {
	if node.Spec.Unschedulable {
		taints = append(taints, corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule})
	}
	for _, taint := range node.Spec.Taints {
		if slices.Contains(removalTaintKeys, taint.Key) {
			taints = append(taints, taint)
		}
	}
	return taints
}

// DrainedNode returns the node of a member if it is being drained: the node of its pod, or the only nodes that its volume allows. It ignores
// taints that new members tolerate, because the replacement could be scheduled to the same node, again and again.
func DrainedNode(ctx context.Context, r *kube.Reader, known Topology, pod *corev1.Pod, claims []corev1.PersistentVolumeClaim, tolerations []corev1.Toleration) (string, error) {
	selector, err := possibleNodes(ctx, r, known, pod, claims)
	if selector == nil {
		return "", err
	}
	var nodes corev1.NodeList
	if err := r.Live.List(ctx, &nodes, selector); err != nil {
		return "", fmt.Errorf("listing nodes: %w", err)
	}
	name := ""
	for i := range nodes.Items {
		if _, drained := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), RemovalTaints(&nodes.Items[i]), tolerations, nil, true); !drained {
			return "", nil
		}
		name = nodes.Items[i].Name
	}
	return name, nil
}

// possibleNodes selects the nodes that a pod can run on. It is nil if the pod is not tied to any.
func possibleNodes(ctx context.Context, r *kube.Reader, known Topology, pod *corev1.Pod, claims []corev1.PersistentVolumeClaim) (client.ListOption, error) {
	if pod.Spec.NodeName != "" {
		return client.MatchingFields{metav1.ObjectNameField: pod.Spec.NodeName}, nil
	}
	for i := range claims {
		if claims[i].Name != naming.ClaimName(naming.DataVolume, MemberOf(pod)) {
			continue
		}
		terms, err := known.ReachableFrom(ctx, r, &claims[i])
		if err != nil || len(terms) != 1 {
			return nil, err
		}
		if selector, ok := SelectorOf(terms[0]); ok {
			return client.MatchingLabelsSelector{Selector: selector}, nil
		}
	}
	return nil, nil
}
