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

const (
	manual = "https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/main/docs/"
	// retainedDataAdvice names the way to the data before the way that deletes it.
	retainedDataAdvice = "To recover their data, see " + manual + "disaster-recovery.md#recover-from-retained-volumes. To start empty, rename the cluster, or delete them and their data"
)

// earlierVolumes keeps a cluster from being founded if volumes of an earlier one of its name exist: new members would run on old data. If
// all volumes say that they hold the data of the same cluster, this gate is open, and that cluster comes back. But if that cluster is still there under another
// name or in another namespace, the volumes are copies. Members on them have the IDs of its members and know these by their names: they would take their places, and
// confirm writes that the members themselves never get.
func earlierVolumes(v *state.View) (Plan, bool) {
	if copied := copiedVolumes(v); !copied.IsZero() {
		return Plan{Blocked: copied}, true
	}
	if v.ClusterID != "" {
		return Plan{}, false
	}
	var data, unlabeled, leaving []string
	var unused Plan
	for _, m := range v.Members {
		var unbound []state.Volume
		for _, volume := range m.Volumes {
			switch {
			case volume.OwnerUID == v.Cluster.UID && volume.ClusterID == "":
			case volume.OwnerUID != v.Cluster.UID && volume.WillBeDeleted(v.Cluster.UID):
				leaving = append(leaving, volume.Name)
			case volume.Unlabeled:
				unlabeled = append(unlabeled, volume.Name)
			case volume.MayHoldData():
				data = append(data, volume.Name)
			default:
				unbound = append(unbound, volume)
			}
		}
		if len(unbound) > 0 && len(unused.Actions) == 0 && !m.Workload.Exists() {
			unused.Actions = []state.Action{RecreateMember{Member: m.Name, Volumes: unbound}}
		}
	}
	switch {
	case len(leaving) > 0:
		return Plan{Progress: Progress{Reason: v1alpha1.ReasonCleaningUp, Activity: AwaitingOldPVCs, Name: strings.Join(leaving, ", ")}}, true
	case len(unlabeled) > 0:
		return Plan{Blocked: reporting.Problem{Reason: v1alpha1.ReasonDataVolumesExist, Message: fmt.Sprintf("PVCs %s have the names of this cluster's PVCs but not its labels, and may contain data. %s", strings.Join(unlabeled, ", "), retainedDataAdvice)}}, true
	case len(data) > 0:
		return Plan{Blocked: reporting.Problem{Reason: v1alpha1.ReasonDataVolumesExist, Message: describeEarlierData(v, data)}}, true
	case len(unused.Actions) > 0:
		unused.Progress = Progress{Reason: v1alpha1.ReasonCleaningUp, Activity: DeletingUnboundPVCs}
		return unused, true
	}
	return Plan{}, false
}

// describeEarlierData explains why a new cluster does not start on these PVCs, and names the ways out.
func describeEarlierData(v *state.View, pvcs []string) string {
	names := strings.Join(pvcs, ", ")
	if !v.RejectsEarlierData() {
		return fmt.Sprintf("PVCs %s belong to an earlier cluster named %s, but their annotations do not identify a single etcd cluster. %s",
			names, v.Cluster.Name, retainedDataAdvice)
	}
	message := fmt.Sprintf("PVCs %s have the data of an earlier cluster with this name, "+
		"but spec.bootstrap requests other data"+
		"\nTo continue with the data on the PVCs, remove spec.bootstrap"+
		"\nTo start from spec.bootstrap, give the cluster another name, or delete the PVCs and their data: %s",
		names, kubectl.Namespace(v.Cluster.Namespace).Delete("pvc", pvcs...))
	if v.Cluster.Spec.PrefersStore {
		message += "\nBefore you delete them, set spec.backup.initialData to Empty, " +
			"or the store's latest data may be used"
	}
	return message
}

// copiedVolumes tells of claims with a copy of the data of another cluster, which exists.
func copiedVolumes(v *state.View) reporting.Problem {
	var copies, running []string
	of := ""
	for _, m := range v.Members {
		for _, volume := range m.Volumes {
			if volume.CopyOf != "" {
				copies, of = append(copies, volume.Name), volume.CopyOf
			}
		}
		if m.Workload.State != state.Missing && slices.ContainsFunc(m.Volumes, func(volume state.Volume) bool { return volume.CopyOf != "" }) {
			running = append(running, m.Name)
		}
	}
	if len(copies) == 0 {
		return reporting.Problem{}
	}
	message := fmt.Sprintf("PVCs %s are copies from EtcdCluster %s, and members started on them would interfere with that cluster", strings.Join(copies, ", "), of)
	if len(running) > 0 {
		message += ". Stop the copied members now: " + kubectl.Namespace(v.Cluster.Namespace).Delete("statefulsets", running...)
	}
	return reporting.Problem{
		Reason: v1alpha1.ReasonDataVolumesExist, Message: message + ". Delete the copied PVCs to start empty, or recreate this cluster with a backup in spec.bootstrap",
	}
}
