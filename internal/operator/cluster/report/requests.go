package report

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// request is something that the user has asked for with an annotation, and that is not finished.
type request struct {
	name, annotation string
	// steps are the reasons of Progressing while the operator works on it.
	steps []reporting.Reason
}

func openRequests(v *state.View) (open []request) {
	if slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return slices.Contains(v.Cluster.Spec.Replace, m.Name) }) {
		open = append(open, request{"replacement", v1alpha1.AnnotationReplaceMembers, []reporting.Reason{
			v1alpha1.ReasonReplacingMember, v1alpha1.ReasonExchangingMember, v1alpha1.ReasonMemberJoining, v1alpha1.ReasonMovingLeader,
			v1alpha1.ReasonMovingClients, v1alpha1.ReasonCleaningUp,
		}})
	}
	if slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return plan.AsksToDefragment(v, m) && !m.Pod.Defragments }) {
		open = append(open, request{"defragmentation", v1alpha1.AnnotationDefragment, []reporting.Reason{
			v1alpha1.ReasonDefragmenting, v1alpha1.ReasonMovingLeader,
		}})
	}
	return open
}

// waitingRequests describes what each open request waits for, and what the user can do.
func waitingRequests(v *state.View, p plan.Plan, degraded bool) (message string) {
	degraded = degraded && !onlyFull(v, p)
	for _, r := range openRequests(v) {
		started := slices.Contains(r.steps, p.Progress.Reason)
		if started && (!degraded || len(p.Progress.Waiting) == 0 && p.Blocked.IsZero()) {
			continue
		}
		message += fmt.Sprintf(". The requested %s %s", r.name, obstacle(v, r, degraded))
	}
	return message
}

// onlyFull reports whether nothing is wrong except for the NOSPACE alarm, which delays no request, and a member that the operator is starting.
func onlyFull(v *state.View, p plan.Plan) bool {
	return v.RaisedAlarm() == state.AlarmNoSpace && p.Blocked.IsZero() && !slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		restarts := state.IsStartupReason(m.Problem.Reason) && p.Progress.Reason == v1alpha1.ReasonDefragmenting && p.Progress.Member == m.Name
		return !m.Serves && !m.Starting && !restarts
	})
}

func obstacle(v *state.View, r request, degraded bool) string {
	cancel := "cancel it with " + v.Commands().RemoveAnnotation(r.annotation)
	switch spec := v.Cluster.Spec; {
	case spec.InMemory && r.annotation == v1alpha1.AnnotationDefragment:
		return "is not possible in memory: " + cancel
	case spec.Paused:
		return "waits for the end of the pause: set spec.paused to false"
	case spec.PinnedFor != "":
		return fmt.Sprintf("waits for EtcdRestore %s: when it is Restored, run %s", spec.PinnedFor, kubectl.Namespace(v.Cluster.Namespace).ConfirmRestore(spec.PinnedFor))
	case spec.Size == 0:
		return "waits for the end of the hibernation: run " + v.Commands().Wake()
	case !v.Etcd.List.Known:
		return "waits for a quorum: see the Available condition"
	case degraded:
		return "waits: fix the problem in the Degraded condition, or " + cancel
	}
	return "will start after the current change or data check: wait, or " + cancel
}
