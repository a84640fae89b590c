package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// quorumAvailable is about what clients get: a quorum that answers linearizable reads, and a member that the client
// Service leads to.
func quorumAvailable(v *state.View, r state.Report, p plan.Plan) reporting.Condition {
	c := reporting.Condition{Type: v1alpha1.ConditionAvailable, Status: reporting.False}
	ready := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Pod.Ready })
	switch {
	case asleep(v, p):
		asleep := plan.WhyStopped(v)
		c.Reason, c.Message = asleep.Reason, ProgressMessage(asleep)
	case servedBySource(v):
		c.Reason, c.Message = v1alpha1.ReasonMigrating, "The cluster has no ready voter; clients use the source"
	case v.ClusterID == "":
		c.Reason, c.Message = v1alpha1.ReasonCreating, "The cluster has not been bootstrapped yet"
	case v.Etcd.List.Known && v.Cluster.FrozenFor != "":
		c.Reason, c.Message = v1alpha1.ReasonRestoring, fmt.Sprintf("EtcdRestore %s has blocked writes so that all members stop at the same revision", v.Cluster.FrozenFor)
	case v.Etcd.List.Known && v.RaisedAlarm() != "":
		c.Reason, c.Message = v1alpha1.ReasonAlarmRaised, fmt.Sprintf("etcd rejects writes because of the %s alarm; see the condition %s", v.RaisedAlarm(), toldBy[v.RaisedAlarm()])
	case v.Etcd.List.Known && ready:
		c.Status, c.Reason = reporting.True, v1alpha1.ReasonQuorumServes
		healthy := int(r.ReadyMembers) + v.ServingSourceVoters()
		if c.Message = fmt.Sprintf("%d of %d voters are healthy", healthy, v.Voters()); healthy < state.Quorum(v.Voters()) {
			c.Message = fmt.Sprintf("etcd has a quorum, but only %d of %d voters have passed the operator's health check", healthy, v.Voters())
		}
	case v.Etcd.List.Known:
		c.Reason, c.Message = v1alpha1.ReasonNoReadyMember, "etcd has a quorum, but no pod is ready, so the client Service has no endpoints"
		c.Message += firstUnreadyPod(v)
	case v.MayServe():
		c.Status, c.Reason = reporting.Unknown, v1alpha1.ReasonNotAnswering
		c.Message = withPartition(v, unresponsiveQuorum(v)) + cpuLimitHint(v)
	default:
		cause := plannedStart(v, p)
		if cause.IsZero() {
			cause = reporting.Problem{Reason: v1alpha1.ReasonQuorumLost, Message: withPartition(v, quorumLostMessage(v))}
		}
		c.Reason, c.Message = cause.Reason, cause.Message
	}
	return c
}

// unresponsiveQuorum describes a cluster whose pods are ready, although the operator cannot read its member list.
func unresponsiveQuorum(v *state.View) string {
	if slow := v.Etcd.SlowWatchers; len(slow) > 0 {
		return fmt.Sprintf("enough pods are ready for a quorum, but etcd does not respond in time; slow watchers may be blocking %s: %s",
			state.Enumerate(slow), state.SlowWatchersAdvice)
	}
	return "enough pods are ready for a quorum, but the operator cannot reach them"
}

// asleep is whether no member runs since none is to. Members serve on with size 0 while they cannot be stopped, or the cluster is paused.
func asleep(v *state.View, p plan.Plan) bool {
	stopped := p.FixedPhase == v1alpha1.PhaseHibernated || p.FixedPhase == v1alpha1.PhaseRestoring || !slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		return m.Workload.Exists() && !m.Workload.Stopped
	})
	return v.Cluster.Spec.Size == 0 && !v.Etcd.List.Known && stopped
}

// toldBy are the conditions that say what to do about an alarm.
var toldBy = map[string]string{state.AlarmNoSpace: v1alpha1.ConditionSpaceAvailable, state.AlarmCorrupt: v1alpha1.ConditionDegraded}

func progressing(v *state.View, p plan.Plan) reporting.Condition {
	message := ProgressMessage(p.Progress) + postponedMessage(v, p)
	switch {
	case p.FixedPhase != "" && p.FixedPhase != v1alpha1.PhaseCreating:
		return reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.False, Reason: p.Progress.Reason, Message: message}
	case p.Migration == v1alpha1.ReasonAborted:
		return reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.False, Reason: p.Migration, Message: migrationMessages[p.Migration]}
	case !p.Progress.IsZero():
		return reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.True, Reason: p.Progress.Reason, Message: message}
	case !p.Pending.IsZero():
		return reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.True, Reason: p.Pending.Reason, Message: pendingMessage(v, p.Pending)}
	case !p.Blocked.IsZero():
		return reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.False, Reason: p.Blocked.Reason, Message: p.Blocked.Message}
	}
	return reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.False, Reason: v1alpha1.ReasonSettled, Message: "All members are up to date" + p.Note}
}

// degraded names the first thing that a person should look at: what blocks a change first, then what keeps a member
// from serving.
func degraded(v *state.View, p plan.Plan) reporting.Condition {
	c := reporting.Condition{Type: v1alpha1.ConditionDegraded, Status: reporting.True}
	var why []string
	add := func(problem reporting.Problem) {
		if !problem.IsZero() {
			c.Reason, why = cmp.Or(c.Reason, problem.Reason), append(why, problem.Message)
		}
	}
	add(unlessBlocking(p, plan.UnconfirmedRemovalProblem(v))) // An earlier gate, such as a pause, must not hide it.
	add(p.Blocked)
	for _, problem := range expiryProblems(v, p) { // They explain why members do not respond.
		add(problem)
	}
	add(failedStep(v, p))
	add(partitionProblem(v))
	add(repeatedSnapshots(v))
	for _, m := range v.ClusterMembers {
		if !ails(v, p, m) || cutOff(v, m) {
			continue
		}
		if state.IsStartupReason(c.Reason) && !state.IsStartupReason(m.Problem.Reason) {
			c.Reason = m.Problem.Reason
		}
		if !slices.Contains(why, m.Problem.Message) {
			add(m.Problem)
		}
	}
	add(unhealthySource(v, p))
	add(lostSourceMajority(v))
	add(expansionFailure(v))
	if foreign := plan.ForeignMember(v); !foreign.IsZero() {
		add(reporting.Problem{Reason: v1alpha1.ReasonForeignMember, Message: BlockerMessage(foreign)})
	}
	add(changedPeerURL(v))
	add(v.Cluster.Spec.DrainProblem)
	add(unlessBlocking(p, plan.DeletedClaims(v)))
	if alarm := v.RaisedAlarm(); alarm != "" && len(why) == 0 && v.Cluster.FrozenFor == "" && !clearsForGone(v, p) {
		message := fmt.Sprintf("etcd has raised the %s alarm", alarm)
		if alarm == state.AlarmCorrupt {
			message += state.LeaveCorrupt
		}
		add(reporting.Problem{Reason: v1alpha1.ReasonAlarmRaised, Message: message})
		if v.Compared.Error != "" {
			why = append(why, "cannot determine which data is wrong yet: "+v.Compared.Error)
		}
	}
	for _, problem := range slices.Concat(certificateProblems(v, p), passedLimits(v)) {
		add(problem)
	}
	if len(why) == 0 {
		add(stalledMembershipChange(v, p))
	}
	add(unreadyPods(v))
	add(deferredQuota(v, p))
	add(failingDataCheck(v, p))
	if len(why) > 0 {
		c.Message = strings.Join(why, "; ") + suspendedHealing(v, p) + cpuLimitHintFor(v, c.Reason)
		return c
	}
	if before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionDegraded); tooEarly(v, before) {
		return before
	}
	c.Status, c.Reason, c.Message = reporting.False, v1alpha1.ReasonAllMembersHealthy, noProblems(v)+unusedVolumesHint(v)
	return c
}

// noProblems does not deny what another condition reports.
func noProblems(v *state.View) string {
	if len(v.UnusedVolumes) == 0 && !v.Etcd.List.Known && slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Status.Answered }) {
		return "No member reports a problem of its own; see the Available condition for the quorum"
	}
	if _, percent := fullest(v); len(v.UnusedVolumes) == 0 && percent >= fillingUntil {
		return "All members are healthy; see the SpaceAvailable condition for the size of their databases"
	}
	return "No problems"
}

// unusedVolumesHint names the PVCs that a scaled StatefulSet has left behind. The operator deletes only the PVCs of removed members.
func unusedVolumesHint(v *state.View) string {
	const mostNamed = 10
	if len(v.UnusedVolumes) == 0 {
		return ""
	}
	return " with the members, but scaling a StatefulSet has left unused PVCs. Run: " +
		kubectl.Namespace(v.Cluster.Namespace).DeletePVCs(v.UnusedVolumes[:min(len(v.UnusedVolumes), mostNamed)]...)
}

// certificateProblems returns what keeps the TLS settings of the spec from taking effect while members run with the certificates that they have.
func certificateProblems(v *state.View, p plan.Plan) (problems []reporting.Problem) {
	if p.FixedPhase == v1alpha1.PhaseHibernated || p.FixedPhase == v1alpha1.PhaseRestoring {
		return nil
	}
	for _, plane := range v.Planes {
		problems = append(problems, unlessBlocking(p, plane.Problem), unlessBlocking(p, plane.Source))
	}
	return problems
}

// unlessBlocking returns a problem unless the plan already reports it.
func unlessBlocking(p plan.Plan, problem reporting.Problem) reporting.Problem {
	if problem.Reason == p.Blocked.Reason {
		return reporting.Problem{}
	}
	return problem
}

// clearsForGone is whether an alarm is cleared that says nothing of any member: a restore raises one for none, and a member that is removed leaves its own.
func clearsForGone(v *state.View, p plan.Plan) bool {
	clears := slices.ContainsFunc(p.Actions, func(a state.Action) bool { _, is := a.(plan.DisarmAlarm); return is })
	return clears && v.RaisedAlarm() == state.AlarmCorrupt && v.SuspectsData() != state.Alarm
}

// ails is whether something is wrong with a member that the operator has not brought about itself.
func ails(v *state.View, p plan.Plan, m *state.MemberView) bool {
	return !m.Healthy && !m.Starting && !planned(v, p, m) && p.FixedPhase != v1alpha1.PhaseHibernated && p.FixedPhase != v1alpha1.PhaseRestoring
}

// fails is the same, but for the only member of a cluster, of which nobody can tell while it restarts for a change.
func fails(v *state.View, p plan.Plan, m *state.MemberView) bool {
	return ails(v, p, m) && (len(v.ClusterMembers) > 1 || plan.RestartedFor(v, v1alpha1.ReasonRollingOut, v1alpha1.ReasonDowngrading, v1alpha1.ReasonDefragmenting) != m)
}

// failedStep is why a step has failed that is still to be taken; empty if none has. It counts even if other steps come before it.
func failedStep(v *state.View, p plan.Plan) reporting.Problem {
	for _, f := range []state.Failure{v.Failure, p.Refused.Failure} {
		if f.PostponedSince.IsZero() && f.Step != "" && (f == p.Refused.Failure || retriesFailure(v, p)) {
			return f.Problem
		}
	}
	return reporting.Problem{}
}

// stalledMembershipChange reports that adding, promoting or removing a member has been refused for much longer than the usual five seconds.
func stalledMembershipChange(v *state.View, p plan.Plan) reporting.Problem {
	f, steps := v.Failure, []string{plan.AddMember{}.Describe().Step, plan.PromoteMember{}.Describe().Step, plan.RemoveMember{}.Describe().Step}
	if !slices.Contains(steps, f.Step) || !retriesFailure(v, p) || f.PostponedSince.IsZero() || v.Now.Sub(f.PostponedSince) < 2*time.Minute {
		return reporting.Problem{}
	}
	message := fmt.Sprintf("step %s has been refused for over 2 minutes: %s", f.Step, f.Problem.Message)
	if strings.Contains(message, "unhealthy cluster") { // The leader may count a working peer as inactive.
		message += ". Run: " + v.Commands().MoveLeader()
	}
	return reporting.Problem{Reason: v1alpha1.ReasonStepFailed, Message: message}
}

// retriesFailure is whether what failed last is to be tried again.
func retriesFailure(v *state.View, p plan.Plan) bool {
	return slices.ContainsFunc(p.Actions, func(a state.Action) bool { return a.Describe().Step == v.Failure.Step })
}

// postponedMessage says why the next step has been refused for long. One that was set aside does not hold up the others.
func postponedMessage(v *state.View, p plan.Plan) string {
	since, aside := v.Failure.PostponedSince, p.Refused.Failure == v.Failure && !p.Refused.Reported
	if !retriesFailure(v, p) || since.IsZero() || v.Now.Sub(since) < plan.PostponedGracePeriod || aside {
		return ""
	}
	return "; deferred: " + v.Failure.Problem.Message
}

// planned is whether a member is away because the rollout restarts it, and all others serve.
func planned(v *state.View, p plan.Plan, m *state.MemberView) bool {
	rolling := slices.Contains([]reporting.Reason{v1alpha1.ReasonRollingOut, v1alpha1.ReasonMovingLeader, v1alpha1.ReasonDowngrading, v1alpha1.ReasonDefragmenting},
		p.Progress.Reason)
	away := 0
	for _, other := range v.ClusterMembers {
		if !other.Healthy {
			away++
		}
	}
	intended := rolling && m.Workload.MemberHash == v.Cluster.Spec.MemberHash || p.Progress.Reason == v1alpha1.ReasonMovingClients
	return intended && away == 1 && v.Etcd.List.Known && plan.Restarting(v, m)
}

// resolvesItself is whether nobody has to do anything about a problem: the member is about to start, or the operator replaces it.
func resolvesItself(reason reporting.Reason) bool {
	switch reason {
	case v1alpha1.ReasonVolumeLost, v1alpha1.ReasonVolumeEmpty, v1alpha1.ReasonDataCorrupt, v1alpha1.ReasonDataDiffers,
		v1alpha1.ReasonClusterIDMismatch, v1alpha1.ReasonMemberRemoved, v1alpha1.ReasonNodeGone, v1alpha1.ReasonDiskStalled:
		return true
	default:
		return state.IsStartupReason(reason)
	}
}

// expansionFailure reports the first volume whose expansion cannot finish without the user.
func expansionFailure(v *state.View) reporting.Problem {
	for _, m := range v.ClusterMembers {
		for _, volume := range m.Volumes {
			if cause := plan.ExpansionStuck(v, m, volume); cause != "" {
				return reporting.Problem{Reason: v1alpha1.ReasonVolumeExpansionFailed, Message: fmt.Sprintf("PVC %s cannot be expanded to %d MiB: %s. Fix the cause, or run: %s",
					volume.Name, volume.Size>>20, cause, v.Commands().Replace(m.Name))}
			}
		}
	}
	return reporting.Problem{}
}

// changedPeerURL reports a member whose peer URL was changed in etcd. etcd refuses a new member whose initial cluster differs from the member list.
func changedPeerURL(v *state.View) reporting.Problem {
	if len(v.ChangedPeerURLs) == 0 {
		return reporting.Problem{}
	}
	l := v.ChangedPeerURLs[0]
	return reporting.Problem{Reason: v1alpha1.ReasonPeerURLChanged, Message: fmt.Sprintf(
		"the peer URL of member %s was changed to %s, so new members cannot join. Run: etcdctl member update %s --peer-urls=URL, with the --initial-advertise-peer-urls of its pod",
		l.Name, l.PeerURL, l.ID)}
}

// authReady is the condition; as it was if users and roles were not looked at.
func authReady(v *state.View, p plan.Plan) reporting.Condition {
	if p.Auth != nil {
		return withPendingRevocation(v, p, p.Auth.Condition)
	}
	known, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAuthReady)
	return withPendingRevocation(v, p, authplan.WarnIfOpen(v, known))
}
