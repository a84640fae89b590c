package storage

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller"
)

// location is where a volume is: a node or a zone, and the node label that selects it.
type location struct{ name, label, value string }

// nodeID is a node's value of nodeTopologyKey. It differs from the node's name, as it may with real drivers.
func nodeID(node string) string { return "id-" + node }

// locate chooses the location of a new volume.
func (f *folders) locate(ctx context.Context, options controller.ProvisionOptions) (location, error) {
	node := options.SelectedNodeName
	switch driver := options.StorageClass.Parameters[parameterDriver]; {
	case driver == diskDriver:
		zone, err := f.chooseZone(ctx, node, options.PVC.Name)
		return location{zone, corev1.LabelTopologyZone, zone}, err
	case node == "":
		return location{}, fmt.Errorf("no node is selected: StorageClass %q needs WaitForFirstConsumer", options.StorageClass.Name)
	case driver == localDriver:
		return location{node, nodeTopologyKey, nodeID(node)}, nil
	case driver != "":
		return location{}, fmt.Errorf("StorageClass %q names the unknown driver %q", options.StorageClass.Name, driver)
	}
	return location{node, corev1.LabelHostname, node}, nil
}

// chooseZone returns the zone of the selected node. With Immediate binding no node is selected, and the PVC's name decides.
func (f *folders) chooseZone(ctx context.Context, selected, pvc string) (string, error) {
	nodes, err := f.client.CoreV1().Nodes().List(ctx, metav1.ListOptions{LabelSelector: corev1.LabelTopologyZone})
	if err != nil {
		return "", fmt.Errorf("listing the nodes: %w", err)
	}
	var zones []string
	for i := range nodes.Items {
		if node := &nodes.Items[i]; selected == "" || selected == node.Name {
			zones = append(zones, node.Labels[corev1.LabelTopologyZone])
		}
	}
	if len(zones) == 0 {
		return "", errors.New("no node with a zone was found")
	}
	slices.Sort(zones)
	zones = slices.Compact(zones)
	return zones[zoneIndex(pvc)%uint64(len(zones))], nil
}

// zoneIndex follows the rule of the CSI external-provisioner: for a name such as data-web-2, a hash of the last word of the StatefulSet's name plus the
// ordinal. The pods of one StatefulSet get different zones, but those of different StatefulSets may not.
func zoneIndex(pvc string) uint64 {
	words, ordinal := strings.Split(pvc, "-"), uint64(0)
	if number, err := strconv.ParseUint(words[len(words)-1], 10, 32); err == nil && len(words) > 1 {
		pvc, ordinal = words[len(words)-2], number
	}
	hash := fnv.New32()
	_, _ = hash.Write([]byte(pvc)) // A hash does not fail.
	return uint64(hash.Sum32()) + ordinal
}
