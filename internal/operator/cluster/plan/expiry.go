package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// preventExpiry adds to the plan of a closed gate what keeps the certificates valid: renewals, an urgent CA rotation,
// and the restarts after an expiry. A gate can stay closed for months. Only a pause and a deletion stop this too.
func preventExpiry(v *state.View, p *Plan) {
	if p.FixedPhase == v1alpha1.PhasePaused {
		p.Progress.Cause = tlsplan.NextExpiry(v)
	}
	if p.FixedPhase == v1alpha1.PhasePaused || p.FixedPhase == v1alpha1.PhaseDeleting {
		return
	}
	p.Actions = append(p.Actions, renewals(v, p)...)
	disrupts := slices.ContainsFunc(p.Actions, func(a state.Action) bool { return a.Describe().Disruptive })
	if disrupts || p.Progress.Activity == RollingUpdate { // A migration updates its learners itself.
		return
	}
	var restart Plan
	if !restartRejecting(v, &restart) && !restartForRotation(v, &restart) {
		return
	}
	for _, action := range applyObjects(v) {
		if apply, is := action.(ApplyObject); is && apply.Kind == "ConfigMap" && !slices.Contains(p.Actions, action) {
			p.Actions = append(p.Actions, action) // The new pods mount the trust bundle from it.
		}
	}
	if gate := p.Progress; !gate.IsZero() {
		restart.Progress.Also = &gate
	}
	p.Actions, p.Progress = append(p.Actions, restart.Actions...), restart.Progress
}

// renewals returns the certificate steps that the gate has not planned itself. Secrets have to be adopted first, since
// they may be copies of another cluster's.
func renewals(v *state.View, p *Plan) (actions []state.Action) {
	isWrite := func(a state.Action) bool { _, is := a.(tlsplan.WriteCertificates); return is }
	isOrphan := func(o state.Object) bool { return o.Kind == "Secret" && o.State == state.Orphaned }
	if slices.ContainsFunc(p.Actions, isWrite) || slices.ContainsFunc(v.Objects, isOrphan) {
		return nil
	}
	for _, write := range tlsplan.Renewals(v) {
		actions = append(actions, write)
	}
	return actions
}

// restartForRotation runs the rolling update of an urgent CA rotation, with the usual guards.
func restartForRotation(v *state.View, p *Plan) bool {
	pending := restartable(v, func(plane state.Plane, m *state.MemberView) bool {
		return v.RotationIsUrgent(plane) && slices.Contains(plane.LackNextCA, m.Name)
	})
	if len(pending) == 0 {
		return false
	}
	p.Progress = Progress{
		Reason: v1alpha1.ReasonRollingOut, Activity: RotatingUrgently, Count: len(pending), Total: len(v.ClusterMembers),
		Waiting: rotationBlockers(v, pending[0]),
	}
	if len(p.Progress.Waiting) == 0 {
		restartUrgently(v, p, pending[0])
	}
	return true
}

// rotationBlockers returns what the restart of a member waits for. During a migration, that includes the source but not
// the learner, which is promoted only after the confirmation.
func rotationBlockers(v *state.View, next *state.MemberView) []Blocker {
	if !next.Pod.Running {
		return nil
	}
	blockers := slices.DeleteFunc(waitsForNodes(v), func(b Blocker) bool { return b.Reason == LearnerUnpromoted })
	for _, m := range v.ClusterMembers {
		if len(blockers) == 0 && m != next && !m.Status.Learner && !m.Pod.Ready {
			blockers = []Blocker{{Reason: PodUnready, Member: m.Name}}
		}
	}
	if blockers = append(blockers, unhealthySource(v)...); len(blockers) > 0 {
		return blockers
	}
	return restartBlockedBy(v, next).list()
}

// restartRejecting restarts the members that do not trust the CA that has replaced an expired one. The quorum cannot
// guard these restarts: such members reject the operator or their peers, and only a restart ends that.
func restartRejecting(v *state.View, p *Plan) bool {
	pending := rejectingMembers(v)
	if len(pending) == 0 {
		return false
	}
	p.Progress = Progress{
		Reason: v1alpha1.ReasonChangingCertificates, Activity: RecoveringFromExpiry, Count: len(pending), Total: len(v.ClusterMembers),
	}
	for _, other := range v.ClusterMembers {
		if !slices.Contains(pending, other) && delaysNextRestart(v, other) {
			if p.Progress.Waiting = unhealthy(other).list(); other.Healthy {
				p.Progress.Waiting = []Blocker{{Reason: PodUnready, Member: other.Name}}
			}
			return true
		}
	}
	switch m := pending[0]; {
	case !startsWithCAs(v, m):
		p.Actions = append(p.Actions, applyMember(v, m))
	case m.Workload.Observed:
		p.Actions = append(p.Actions, RestartMember{Member: m.Name, PodUID: m.Pod.UID, RejectsCertificates: true})
	}
	p.Progress.Next = pending[0].Name
	return true
}

// delaysNextRestart reports whether a member has the new trust bundle and is not back yet.
// It cannot become ready before a majority trusts the new peer CA.
func delaysNextRestart(v *state.View, m *state.MemberView) bool {
	switch {
	case !startsWithCAs(v, m), m.Workload.Stopped, m.Node.Gone, GoneForGood(v, m) != "",
		m.Problem.Reason == v1alpha1.ReasonDiskFull, m.Problem.Reason == v1alpha1.ReasonVolumeAttachFailed:
		return false
	case m.Pod.Deleting, !m.Pod.Started:
		return true
	}
	peersReject := slices.ContainsFunc(v.Planes, func(plane state.Plane) bool {
		return plane.Name == state.PlanePeer && len(v.RejectingMembers(plane)) > 0
	})
	learner := m.Status.Learner || m.Workload.Start == state.StartJoin
	return !m.Pod.Ready && !peersReject && !learner && !noneReady(v)
}

// rejectingMembers returns the members that reject the current certificates and can be restarted.
func rejectingMembers(v *state.View) []*state.MemberView {
	return restartable(v, func(plane state.Plane, m *state.MemberView) bool {
		return slices.Contains(v.RejectingMembers(plane), m)
	})
}

// restartable returns the members that need a restart for client TLS or peer TLS and can have it, the next one first.
func restartable(v *state.View, needs func(state.Plane, *state.MemberView) bool) (members []*state.MemberView) {
	for _, m := range v.ClusterMembers {
		needed := slices.ContainsFunc(v.Planes, func(plane state.Plane) bool { return needs(plane, m) })
		if needed && m.Outdated(v.Cluster.Spec.MemberHash) && restartRefusal(v, m) == "" {
			members = append(members, m)
		}
	}
	slices.SortStableFunc(members, func(a, b *state.MemberView) int { return cmp.Compare(turn(a), turn(b)) })
	return members
}

// restartRefusal returns why a member cannot be restarted even to prevent or end an expiry. It is empty if it can.
func restartRefusal(v *state.View, m *state.MemberView) string {
	switch {
	case v.Cluster.Spec.InMemory:
		return "its data is in memory and would be lost. Recreate the cluster"
	case m.LosesVolume():
		return "its PVC is being deleted. Replace the member"
	case v.Cluster.Spec.Size == 0:
		return "the cluster is to be stopped"
	case !m.Workload.Exists(), m.Workload.State == state.Orphaned:
		return "the cluster does not own its StatefulSet"
	}
	return ""
}

// RejectionProblem reports the members that reject the current certificates of client TLS or peer TLS.
func RejectionProblem(v *state.View, plane state.Plane) reporting.Problem {
	var names []string
	remedy := "Restarting them"
	for _, m := range v.RejectingMembers(plane) {
		names = append(names, m.Name)
		if why := restartRefusal(v, m); why != "" {
			remedy = fmt.Sprintf("Member %s cannot be restarted: %s", m.Name, why)
		}
	}
	if len(names) == 0 {
		return reporting.Problem{}
	}
	if v.Cluster.Spec.Paused {
		remedy = "Set spec.paused to false to restart them"
	}
	return reporting.Problem{Reason: v1alpha1.ReasonCertificateExpired, Message: fmt.Sprintf(
		"%s TLS: the invalid certificates were replaced, but some members do not trust the new CA yet (%s). %s",
		plane.Name, state.Enumerate(names), remedy)}
}

// SuspendsHealing reports whether a gate keeps the operator from repairing members. A migration repairs its own.
func (p Plan) SuspendsHealing() bool {
	return p.gated && (p.Migration == "" || !p.Blocked.IsZero())
}
