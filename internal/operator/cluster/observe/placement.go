package observe

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const (
	// nodeListTTL is how long all clusters share one list of the nodes. If a member runs on a node that it lacks, nodeListMinAge applies.
	nodeListTTL    = 5 * time.Minute
	nodeListMinAge = 10 * time.Second
	// nodeListTimeout and nodePageSize bound the time and the memory that listing thousands of nodes takes.
	nodeListTimeout = 15 * time.Second
	nodePageSize    = 250
)

// nodeList caches the nodes for the condition MembersSpread and the order of a scale-in. Nodes are not always watched.
type nodeList struct {
	mutex    sync.Mutex
	listedAt time.Time
	// nodes have only their name, labels and spec.taints, spec.unschedulable. The map is replaced, never changed.
	nodes map[string]*corev1.Node
}

// placement reads where the members run, and counts the nodes and zones that the spec allows.
func (r *Reader) placement(ctx context.Context, c resources.Cluster, pods []corev1.Pod) state.Placement {
	if *c.Spec.Size <= 1 || !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.Spec.NodeName != "" }) {
		return state.Placement{}
	}
	nodes := r.nodeList.get(ctx, r.Live, r.Now(), pods)
	placement, occupied := state.Placement{Members: map[string]state.Location{}}, map[string]bool{}
	for i := range pods {
		if node := nodes[pods[i].Spec.NodeName]; node != nil {
			placement.Members[inventory.MemberOf(&pods[i])], occupied[node.Name] = state.Location{Node: node.Name, Zone: node.Labels[corev1.LabelTopologyZone]}, true
		}
	}
	spec, zones := &c.Spec.PodTemplate.Spec, map[string]bool{}
	terms := askedNodes(spec)
	allowed := nodeaffinity.NewLazyErrorNodeSelector(&corev1.NodeSelector{NodeSelectorTerms: terms})
	for _, node := range nodes {
		matches, _ := allowed.Match(node) // An invalid term matches no node.
		if !occupied[node.Name] && (len(terms) > 0 && !matches || !accepts(node, spec.Tolerations)) {
			continue
		}
		placement.Nodes++
		if zone := node.Labels[corev1.LabelTopologyZone]; zone != "" {
			zones[zone] = true
		}
	}
	placement.Zones = len(zones)
	return placement
}

// accepts reports whether the scheduler may put a pod with these tolerations on a node. Nodes that are not ready have a taint.
func accepts(node *corev1.Node, tolerations []corev1.Toleration) bool {
	hard := func(taint *corev1.Taint) bool { return taint.Effect != corev1.TaintEffectPreferNoSchedule }
	_, tainted := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, tolerations, hard, true)
	return !tainted && !node.Spec.Unschedulable
}

// get returns the nodes by name, and lists them first if that is due. Other reconciles use the previous list meanwhile, and after an error.
func (l *nodeList) get(ctx context.Context, live client.Reader, now time.Time, pods []corev1.Pod) map[string]*corev1.Node {
	l.mutex.Lock()
	nodes, age := l.nodes, now.Sub(l.listedAt).Abs()
	incomplete := nodes != nil && slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return nodes[pod.Spec.NodeName] == nil && inventory.ObservePod(&pod).Ready })
	due := age >= nodeListTTL || incomplete && age >= nodeListMinAge
	if due {
		l.listedAt = now
	}
	l.mutex.Unlock()
	if !due {
		return nodes
	}
	listed, err := listNodes(ctx, live)
	if err != nil {
		logr.FromContextOrDiscard(ctx).V(1).Info("Cannot check how members are spread", "error", err)
		return nodes
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.nodes = listed
	return listed
}

func listNodes(ctx context.Context, live client.Reader) (map[string]*corev1.Node, error) {
	ctx, cancel := context.WithTimeout(ctx, nodeListTimeout)
	defer cancel()
	nodes := map[string]*corev1.Node{}
	for next := ""; ; {
		var page corev1.NodeList
		if err := live.List(ctx, &page, client.Limit(nodePageSize), client.Continue(next)); err != nil {
			return nil, fmt.Errorf("listing nodes: %w", err)
		}
		for i := range page.Items {
			node := &page.Items[i]
			nodes[node.Name] = &corev1.Node{
				ObjectMeta: metav1.ObjectMeta{Name: node.Name, Labels: node.Labels},
				Spec:       corev1.NodeSpec{Taints: node.Spec.Taints, Unschedulable: node.Spec.Unschedulable},
			}
		}
		if next = page.Continue; next == "" {
			return nodes, nil
		}
	}
}
