package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// hibernate stops the members of a cluster that has run. The volumes stay, and with them the members' IDs: to etcd, size 0 is a cluster whose
// members are all down. A member is stopped only after the version and the cluster's ID were recorded on its claims, without which it could
// not be started again, and none while a claim is being deleted, since its volume would go with the pod. A restore does not wait for either,
// since it has to work for broken clusters, too. If the members cannot be stopped, they serve on.
func hibernate(v *state.View) (Plan, bool) {
	spec := v.Cluster.Spec
	if spec.Size != 0 {
		return Plan{}, false
	}
	switch {
	case spec.InMemory && spec.Restore != "":
		return servesOn(v, reporting.Problem{Reason: v1alpha1.ReasonRestoreRefused, Message: fmt.Sprintf("EtcdRestore %s cannot restore this cluster: its members store their data in memory", spec.Restore)}), true
	case spec.InMemory:
		return servesOn(v, reporting.Problem{Reason: v1alpha1.ReasonHibernationRefused, Message: "spec.size is 0, but the members store their data in memory and would lose it: set spec.size to its previous value"}), true
	}
	if deleted := DeletedClaims(v); !deleted.IsZero() && spec.Restore == "" {
		deleted.Message = "spec.size is 0, but the members would lose their data: set spec.size to its previous value; " + deleted.Message
		return servesOn(v, deleted), true
	}
	if p, waits := awaitFinalBackup(v); waits {
		return p, true
	}
	p := stoppedPlan(v)
	if away := OutOfReach(v); !away.IsZero() && spec.Restore == "" {
		p.Progress.Cause = away.Message
	}
	p.Actions = applyRetention(v)
	for _, m := range slices.Concat(v.ClusterMembers, v.Leftovers) {
		if m.Workload.Exists() && !m.Workload.Stopped && (len(unmarked(v, m)) == 0 || spec.Restore != "") {
			p.Actions = append(p.Actions, applyMember(v, m))
		}
	}
	return p, true
}

// servesOn is the plan for members that are to stop and cannot. Nobody may see to that for months: their certificates are renewed, their history is
// removed, and so are alarms whose cause is gone. All that depends on how many of them there are to be waits.
func servesOn(v *state.View, why reporting.Problem) Plan {
	p := writeCertificates(v)
	p.Actions, p.Blocked = slices.Concat(p.Actions, applyRetention(v), compact(v)), why
	disarm(v, &p)
	return p
}

// stoppedPlan is the plan for a cluster of which no member is to run.
func stoppedPlan(v *state.View) Plan {
	doing := WhyStopped(v)
	if v.Cluster.Spec.Restore == "" {
		return Plan{FixedPhase: v1alpha1.PhaseHibernated, Progress: doing}
	}
	doing.Cause = v.Cluster.ActiveRestore.Message
	return Plan{FixedPhase: v1alpha1.PhaseRestoring, Progress: doing, Blocked: v.Cluster.ActiveRestore.Problem()}
}

// WhyStopped is why no member is to run. It does not say what an EtcdRestore says of itself: that repeats what Available says, and both would grow with
// every look.
func WhyStopped(v *state.View) Progress {
	if holder := v.Cluster.Spec.Restore; holder != "" {
		return Progress{Reason: v1alpha1.ReasonRestoring, Activity: StoppedForRestore, Name: holder}
	}
	return Progress{Reason: v1alpha1.ReasonHibernated, Activity: Hibernated}
}
