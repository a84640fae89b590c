package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// predecessor keeps a new cluster from starting next to volumes with the data that its clients expect: the PVCs of another
// etcd whose chart a GitOps tool has replaced, or its own retained PVs.
func predecessor(v *state.View) (Plan, bool) {
	started := slices.ContainsFunc(v.Members, func(m state.Member) bool { return m.Workload.Exists() })
	if len(v.EarlierVolumes) == 0 || v.ClusterID != "" || started || v.Cluster.ActiveRestore.Name != "" {
		return Plan{}, false
	}
	var ids []string
	for _, volume := range namedVolumes(v) {
		ids = append(ids, volume.ID)
	}
	list := strings.Join(ids, ",")
	return Plan{Blocked: reporting.Problem{Reason: v1alpha1.ReasonDataVolumesExist, Message: fmt.Sprintf(
		"%s\nIn Git, add %s to the EtcdCluster's annotation %s to start without that data\nTo start without it, run: %s",
		describeEarlierVolumes(v), list, v1alpha1.AnnotationDismiss, kubectl.Cluster(v.Cluster.Namespace, v.Cluster.Name).Dismiss(list),
	)}}, true
}

// namedVolumes limits the length of a message. The next message names the rest.
func namedVolumes(v *state.View) []state.EarlierVolume {
	const most = 18
	return v.EarlierVolumes[:min(len(v.EarlierVolumes), most)]
}

// describeEarlierVolumes names the volumes, and the way to their data.
func describeEarlierVolumes(v *state.View) string {
	var names []string
	for _, volume := range namedVolumes(v) {
		if volume.PV == "" {
			names = append(names, "PVC "+volume.PVC)
		} else {
			names = append(names, fmt.Sprintf("PV %s (was PVC %s)", volume.PV, volume.PVC))
		}
	}
	if slices.ContainsFunc(v.EarlierVolumes, func(volume state.EarlierVolume) bool { return volume.OfMember }) {
		return strings.Join(names, ", ") + " may have the latest data of an earlier cluster with this name" +
			"\nTo recover it, see " + manual + "disaster-recovery.md#recover-from-retained-volumes"
	}
	return strings.Join(names, ", ") + " may have the data of the etcd whose Service name this cluster takes" +
		"\nTo keep it, bring that etcd back and migrate it, or import its file: see " + manual + "migration.md#if-the-old-chart-was-already-replaced"
}
