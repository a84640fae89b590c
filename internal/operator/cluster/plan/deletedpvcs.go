package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// losesVolume is whether somebody has deleted a claim of a member that has a pod. Kubernetes keeps it until the pod has stopped, and then deletes the volume,
// too (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection).
func losesVolume(m *state.MemberView) bool {
	return m.Pod.Exists && !m.Pod.Deleting && slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.Deleting && v.Bound })
}

// DeletedClaims tells of the members that lose their data as soon as they stop, for whatever reason that is, and how to have others take their place before.
func DeletedClaims(v *state.View) reporting.Problem {
	var members []string
	for _, m := range v.ClusterMembers {
		if losesVolume(m) {
			members = append(members, m.Name)
		}
	}
	if len(members) == 0 {
		return reporting.Problem{}
	}
	after := "to replace these members first, set the annotation etcd.etcd.io/replace-members to " + strings.Join(members, ",")
	if !slices.ContainsFunc(members, func(name string) bool { return !slices.Contains(v.Cluster.Spec.Replace, name) }) {
		after = "these members will be replaced first, as the annotation etcd.etcd.io/replace-members requests"
	}
	return reporting.Problem{Reason: v1alpha1.ReasonClaimDeleted, Message: fmt.Sprintf("the PVCs of %s are terminating, so their data will be deleted when the pods stop; %s", state.Enumerate(members), after)}
}
