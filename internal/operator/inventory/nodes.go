package inventory

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Node finds out whether the node of a pod is gone. It is asked only for pods that are not ready, and what cannot be read
// counts as there: only certainty lets a member be replaced.
func Node(ctx context.Context, r *kube.Reader, known Topology, pod *corev1.Pod, claims []corev1.PersistentVolumeClaim) state.Node {
	if ObservePod(pod).Ready {
		return state.Node{}
	}
	if pod.Spec.NodeName != "" {
		node, _ := NodeByName(ctx, r, pod.Spec.NodeName)
		return node
	}
	// A pod that waits for a node may be bound to one by its volume.
	for i := range claims {
		if claims[i].Name != naming.ClaimName(naming.DataVolume, MemberOf(pod)) && claims[i].Name != naming.ClaimName(naming.WALVolume, MemberOf(pod)) {
			continue
		}
		if node, err := OnlyNode(ctx, r, known, &claims[i]); err == nil && node.Gone {
			return node
		}
	}
	return state.Node{}
}

// NodeByName is the node that a pod is bound to.
func NodeByName(ctx context.Context, r *kube.Reader, name string) (state.Node, error) {
	return nodeThat(ctx, r, client.MatchingFields{metav1.ObjectNameField: name}, state.Node{Name: name, Gone: true})
}

// nodeThat is one of some nodes that is there, or else the one that was last. If there are none at all it is what is given. If the operator may not read
// nodes, they count as there.
func nodeThat(ctx context.Context, r *kube.Reader, is client.ListOption, none state.Node) (state.Node, error) {
	var nodes corev1.NodeList
	if err := r.Live.List(ctx, &nodes, is); apierrors.IsForbidden(err) {
		return state.Node{Name: none.Name}, nil
	} else if err != nil {
		return state.Node{Name: none.Name}, fmt.Errorf("listing nodes: %w", err)
	}
	last := none
	for i := range nodes.Items {
		node := state.Node{Name: nodes.Items[i].Name}
		for _, condition := range nodes.Items[i].Status.Conditions {
			if condition.Type == corev1.NodeReady && condition.Status != corev1.ConditionTrue {
				node.Gone, node.Since = true, condition.LastTransitionTime.Time
			}
		}
		if !node.Gone {
			return node, nil
		}
		node.OutOfService = slices.ContainsFunc(nodes.Items[i].Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService })
		if i == 0 || node.Since.After(last.Since) {
			last = node
		}
	}
	return last, nil
}

// OnlyNode is the node that a volume can only be reached from, if all such nodes are gone. The volume is read again before that is said.
func OnlyNode(ctx context.Context, r *kube.Reader, known Topology, claim *corev1.PersistentVolumeClaim) (state.Node, error) {
	terms, err := known.ReachableFrom(ctx, r, claim)
	if err != nil {
		return state.Node{}, err
	}
	if remembered, err := allGone(ctx, r, terms); err != nil || !remembered.Gone {
		return state.Node{}, err
	}
	if terms, err = known.Refresh(ctx, r, claim); err != nil {
		return state.Node{}, err
	}
	return allGone(ctx, r, terms)
}

// allGone is the last of the nodes that some terms fit, if all of them are gone.
func allGone(ctx context.Context, r *kube.Reader, terms []corev1.NodeSelectorTerm) (state.Node, error) {
	var gone state.Node
	for _, term := range terms {
		node, err := nodeOf(ctx, r, term)
		if err != nil || !node.Gone {
			return state.Node{}, err
		}
		last, other := gone, node
		if !gone.Gone || node.Since.After(gone.Since) {
			last, other = node, gone
		}
		last.OutOfService = last.OutOfService && (!other.Gone || IsGoneForGood(other)) // Else the other one may come back.
		gone = last
	}
	return gone, nil
}

// nodeOf returns a node that matches a term of a volume's node affinity. If none matches and the term names single nodes, they were deleted. A wider
// topology, such as a zone, may get another node soon.
func nodeOf(ctx context.Context, r *kube.Reader, term corev1.NodeSelectorTerm) (state.Node, error) {
	selector, ok := SelectorOf(term)
	if !ok {
		return state.Node{}, nil
	}
	node, err := nodeThat(ctx, r, client.MatchingLabelsSelector{Selector: selector}, state.Node{Gone: true})
	if err != nil || !IsGoneForGood(node) {
		return node, err
	}
	pin, err := nodePin(ctx, r, term, node.Name)
	switch {
	case err != nil:
		return state.Node{}, err
	case node.Name != "":
		// A machine that is off takes only its own volumes with it. A zonal volume can be attached to another node.
		node.OutOfService = node.OutOfService && len(pin.Values) == 1
		return node, nil
	case pin.Key == "":
		return state.Node{}, nil
	}
	return unlabeledNode(ctx, r, pin)
}

// SelectorOf converts a term of a volume's node affinity, if it only lists values of labels.
func SelectorOf(term corev1.NodeSelectorTerm) (selector labels.Selector, ok bool) {
	selector = labels.NewSelector()
	for _, expression := range term.MatchExpressions {
		requirement, _ := labels.NewRequirement(expression.Key, selection.In, expression.Values)
		if requirement == nil || expression.Operator != corev1.NodeSelectorOpIn {
			return nil, false
		}
		selector = selector.Add(*requirement)
	}
	return selector, !selector.Empty() && len(term.MatchFields) == 0
}

// nodePin returns the requirement of a term that names single nodes, or an empty one. matched is the name of a node that matches the term, if any.
func nodePin(ctx context.Context, r *kube.Reader, term corev1.NodeSelectorTerm, matched string) (corev1.NodeSelectorRequirement, error) {
	for _, expression := range term.MatchExpressions {
		if expression.Key == corev1.LabelHostname || matched != "" && expression.Values[0] == matched {
			return expression, nil
		}
	}
	for _, expression := range term.MatchExpressions {
		if pins, err := identifiesNodes(ctx, r, expression.Key); pins || err != nil {
			return expression, err
		}
	}
	return corev1.NodeSelectorRequirement{}, nil
}

// NodeKey matches the topology keys of node-local CSI drivers, such as openebs.io/nodename, openebs.io/nodeid and topology.topolvm.io/node.
var NodeKey = regexp.MustCompile(`(?i)(^|[/.])(node|host)[-_]?(name|id)?$`)

// sampledNodes is how many nodes are read to classify a topology key.
const sampledNodes = 50

// identifiesNodes reports whether each value of a topology key stands for a single node: no two nodes share a value, and either the key's name indicates it or
// every node has its own name as the value. Distinct values alone prove nothing, because a zone or a rack may have only one node.
func identifiesNodes(ctx context.Context, r *kube.Reader, key string) (bool, error) {
	var nodes corev1.NodeList
	if err := r.Live.List(ctx, &nodes, client.HasLabels{key}, client.Limit(sampledNodes)); err != nil {
		return false, fmt.Errorf("listing the nodes with the label %s: %w", key, err)
	}
	seen, ownNames := map[string]bool{}, len(nodes.Items) > 0
	for i := range nodes.Items {
		node := &nodes.Items[i]
		value := node.Labels[key]
		if seen[value] {
			return false, nil
		}
		seen[value] = true
		ownNames = ownNames && (value == node.Name || value == node.Labels[corev1.LabelHostname])
	}
	return ownNames || NodeKey.MatchString(key), nil
}

// unlabeledNode returns the node that a requirement names although no node has the label. Usually it was deleted. But a node that has registered again
// lacks a driver's label until the driver starts there, and still has the data.
func unlabeledNode(ctx context.Context, r *kube.Reader, pin corev1.NodeSelectorRequirement) (state.Node, error) {
	if pin.Key != corev1.LabelHostname {
		for _, name := range pin.Values {
			if node, err := NodeByName(ctx, r, name); err != nil || !IsGoneForGood(node) {
				return node, err
			}
		}
	}
	return state.Node{Name: pin.Values[0], Gone: true}, nil
}

// IsGoneForGood is whether a node does not exist, or somebody has told Kubernetes that its machine is off.
func IsGoneForGood(node state.Node) bool {
	return node.Gone && (node.Since.IsZero() || node.OutOfService)
}
