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

// DeletedClaims tells of the members that lose their data as soon as they stop, for whatever reason that is, and how to have others take their place before.
func DeletedClaims(v *state.View) reporting.Problem {
	var members []string
	for _, m := range v.ClusterMembers {
		if m.LosesVolume() {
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
	if slices.ContainsFunc(v.Planes, func(plane state.Plane) bool { return plane.LostSecrets != "" }) { // No new member can join.
		after = "first keep their volumes: " + kubectl.Namespace(v.Cluster.Namespace).RetainVolumes(v.Cluster.Spec.Selector) +
			"\nIf you have a copy of the Secrets, restore it; " + after +
			"\nOtherwise, disable spec.deletionProtection, delete the EtcdCluster, and follow docs/disaster-recovery.md#recover-from-retained-volumes"
	}
	return reporting.Problem{Reason: v1alpha1.ReasonClaimDeleted, Message: fmt.Sprintf("the PVCs of %s are terminating, so their data will be deleted when the pods stop; %s", state.Enumerate(members), after)}
}
