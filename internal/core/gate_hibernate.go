package core

import (
	"fmt"
	"slices"
)

// hibernate stops the members of a cluster that has run. The volumes stay, and with them the members' IDs: to etcd, size 0 is a cluster whose
// members are all down. A member is stopped only after the version and the cluster's ID were recorded on its claims, without which it could
// not be started again, and none while a claim is being deleted, since its volume would go with the pod. A restore does not wait for either,
// since it has to work for broken clusters, too. If the members cannot be stopped, they serve on.
func hibernate(v *view) (plan, bool) {
	spec := v.Cluster.Spec
	if spec.Size != 0 {
		return plan{}, false
	}
	switch {
	case spec.InMemory && spec.Restore != "":
		return v.servesOn(Problem{ReasonRestoreRefused, fmt.Sprintf("EtcdRestore %s cannot give the cluster other data: the members keep theirs in memory", spec.Restore)}), true
	case spec.InMemory:
		return v.servesOn(Problem{ReasonHibernationRefused, "spec.size is 0 but the members keep their data in memory and would lose it: set spec.size to what it was"}), true
	}
	if deleted := v.deletedClaims(); !deleted.IsZero() && spec.Restore == "" {
		deleted.Message = "spec.size is 0, but the members would lose their data: set spec.size to what it was; " + deleted.Message
		return v.servesOn(deleted), true
	}
	p := v.stoppedPlan()
	if away := v.outOfReach(); !away.IsZero() && spec.Restore == "" {
		p.doing.Cause = away.Message
	}
	p.actions = v.markVolumes()
	for _, m := range slices.Concat(v.members, v.leftovers) {
		if m.Workload.Exists() && !m.Workload.Stopped && (len(v.unmarked(m)) == 0 || spec.Restore != "") {
			p.actions = append(p.actions, v.apply(m))
		}
	}
	return p, true
}

// servesOn is the plan for members that are to stop and cannot. Nobody may see to that for months: their certificates are renewed, their history is
// removed, and so are alarms whose cause is gone. All that depends on how many of them there are to be waits.
func (v *view) servesOn(why Problem) plan {
	p := v.writeCertificates()
	p.actions, p.blocked = append(p.actions, v.compact()...), why
	disarm(v, &p)
	return p
}

// stoppedPlan is the plan for a cluster of which no member is to run.
func (v *view) stoppedPlan() plan {
	doing := v.whyStopped()
	if v.Cluster.Spec.Restore == "" {
		return plan{fixedPhase: PhaseHibernated, doing: doing}
	}
	doing.Cause = v.Cluster.ActiveRestore.Message
	return plan{fixedPhase: PhaseRestoring, doing: doing, blocked: v.Cluster.ActiveRestore.problem()}
}

// whyStopped is why no member is to run. It does not say what an EtcdRestore says of itself: that repeats what Available says, and both would grow with
// every look.
func (v *view) whyStopped() Progress {
	if holder := v.Cluster.Spec.Restore; holder != "" {
		return Progress{Reason: ReasonRestoring, Activity: StoppedForRestore, Name: holder}
	}
	return Progress{Reason: ReasonHibernated, Activity: Hibernated}
}
