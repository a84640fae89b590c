package core

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// available is about what clients get: a quorum that answers linearizable reads, and a member that the client
// Service leads to.
func (v *view) available(r Report, p plan) Condition {
	c := Condition{Type: Available, Status: False}
	ready := slices.ContainsFunc(v.members, func(m *memberView) bool { return m.Pod.Ready })
	switch {
	case v.asleep(p):
		asleep := v.whyStopped()
		c.Reason, c.Message = asleep.Reason, ProgressMessage(asleep)
	case v.clusterID == "":
		c.Reason, c.Message = ReasonCreating, "the cluster has not been formed yet"
	case v.Etcd.List.Known && v.Cluster.FrozenFor != "":
		c.Reason, c.Message = ReasonRestoring, fmt.Sprintf("EtcdRestore %s has had etcd refuse writes, so that all members stop with the same keys", v.Cluster.FrozenFor)
	case v.Etcd.List.Known && v.raisedAlarm() != "":
		c.Reason, c.Message = ReasonAlarmRaised, fmt.Sprintf("the alarm %s is raised: writes are refused; the condition %s says more", v.raisedAlarm(), toldBy[v.raisedAlarm()])
	case v.Etcd.List.Known && ready:
		c.Status, c.Reason = True, ReasonQuorumServes
		c.Message = fmt.Sprintf("%d of %d voters are healthy", r.ReadyMembers, v.voters())
	case v.Etcd.List.Known:
		c.Reason, c.Message = ReasonNoReadyMember, "a quorum serves but no pod is ready, so that the client Service leads nowhere"
	case v.mayServe():
		c.Status, c.Reason = Unknown, ReasonNotAnswering
		c.Message = v.withPartition("enough pods are ready for a quorum, but the operator got no answer from it")
	default:
		c.Reason, c.Message = ReasonQuorumLost, v.withPartition(v.quorumLostMessage())
	}
	return c
}

// asleep is whether no member runs since none is to. Members serve on with size 0 while they cannot be stopped, or the cluster is paused.
func (v *view) asleep(p plan) bool {
	stopped := p.fixedPhase == PhaseHibernated || p.fixedPhase == PhaseRestoring || !slices.ContainsFunc(v.members, func(m *memberView) bool {
		return m.Workload.Exists() && !m.Workload.Stopped
	})
	return v.Cluster.Spec.Size == 0 && !v.Etcd.List.Known && stopped
}

// toldBy are the conditions that say what to do about an alarm.
var toldBy = map[string]string{alarmNoSpace: SpaceAvailable, alarmCorrupt: Degraded}

// raisedAlarm is an alarm that some member has raised, also one that does not answer: then etcd refuses the writes of all.
func (v *view) raisedAlarm() string {
	for _, alarm := range []string{alarmCorrupt, alarmNoSpace} {
		for _, m := range v.members {
			if slices.Contains(m.status.Alarms, alarm) || slices.Contains(m.status.ClusterAlarms, alarm) {
				return alarm
			}
		}
	}
	return ""
}

func (v *view) progressing(p plan) Condition {
	message := ProgressMessage(p.doing) + v.postponedMessage(p)
	switch {
	case p.fixedPhase != "":
		return Condition{Type: Progressing, Status: False, Reason: p.doing.Reason, Message: message}
	case !p.doing.IsZero():
		return Condition{Type: Progressing, Status: True, Reason: p.doing.Reason, Message: message}
	case !p.blocked.IsZero():
		return Condition{Type: Progressing, Status: False, Reason: p.blocked.Reason, Message: p.blocked.Message}
	}
	return Condition{Type: Progressing, Status: False, Reason: ReasonSettled, Message: "nothing is left to change" + p.note}
}

// degraded names the first thing that a person should look at: what blocks a change first, then what keeps a member
// from serving.
func (v *view) degraded(p plan) Condition {
	c := Condition{Type: Degraded, Status: True}
	var why []string
	add := func(problem Problem) {
		if !problem.IsZero() {
			c.Reason, why = cmp.Or(c.Reason, problem.Reason), append(why, problem.Message)
		}
	}
	add(unlessBlocking(p, v.unconfirmedRemovalProblem())) // An earlier gate, such as a pause, must not hide it.
	add(p.blocked)
	add(v.failedStep(p))
	add(v.partitionProblem())
	for _, m := range v.members {
		if !v.ails(p, m) || v.cutOff(m) {
			continue
		}
		if isStartupReason(c.Reason) && !isStartupReason(m.problem.Reason) {
			c.Reason = m.problem.Reason
		}
		if !slices.Contains(why, m.problem.Message) {
			add(m.problem)
		}
	}
	add(v.expansionFailure())
	if foreign := v.foreignMember(); !foreign.IsZero() {
		add(Problem{ReasonForeignMember, BlockerMessage(foreign)})
	}
	add(v.changedPeerURL())
	add(unlessBlocking(p, v.deletedClaims()))
	if alarm := v.raisedAlarm(); alarm != "" && len(why) == 0 && v.Cluster.FrozenFor == "" && !v.clearsForGone(p) {
		message := fmt.Sprintf("the alarm %s is raised", alarm)
		if alarm == alarmCorrupt {
			message += leaveCorrupt
		}
		add(Problem{ReasonAlarmRaised, message})
		if v.Compared.Error != "" {
			why = append(why, "whose data is wrong is not known yet: "+v.Compared.Error)
		}
	}
	for _, problem := range slices.Concat(v.certificateProblems(p), v.passedLimits()) {
		add(problem)
	}
	if before, _ := v.Cluster.Recorded.condition(Degraded); len(why) == 0 && v.tooEarly(before) {
		return before
	}
	if len(why) == 0 {
		return Condition{Type: Degraded, Status: False, Reason: ReasonAllHealthy, Message: "nothing is wrong" + v.unusedVolumesHint()}
	}
	c.Message = strings.Join(why, "; ")
	return c
}

// unusedVolumesHint names the PVCs that a scaled StatefulSet has left behind. The operator deletes only the PVCs of removed members.
func (v *view) unusedVolumesHint() string {
	const mostNamed = 10
	if len(v.UnusedVolumes) == 0 {
		return ""
	}
	return fmt.Sprintf(" with the members, but scaling a StatefulSet has left unused PVCs. Run: kubectl --namespace %s delete pvc %s",
		v.Cluster.Namespace, strings.Join(v.UnusedVolumes[:min(len(v.UnusedVolumes), mostNamed)], " "))
}

// certificateProblems returns what keeps the TLS settings of the spec from taking effect while members run with the certificates that they have.
func (v *view) certificateProblems(p plan) (problems []Problem) {
	if p.fixedPhase == PhaseHibernated || p.fixedPhase == PhaseRestoring {
		return nil
	}
	for _, plane := range v.Planes {
		problems = append(problems, unlessBlocking(p, plane.Problem), unlessBlocking(p, plane.Source))
	}
	return problems
}

// unlessBlocking returns a problem unless the plan already reports it.
func unlessBlocking(p plan, problem Problem) Problem {
	if problem.Reason == p.blocked.Reason {
		return Problem{}
	}
	return problem
}

// clearsForGone is whether an alarm is cleared that says nothing of any member: a restore raises one for none, and a member that is removed leaves its own.
func (v *view) clearsForGone(p plan) bool {
	clears := slices.ContainsFunc(p.actions, func(a Action) bool { _, is := a.(DisarmAlarm); return is })
	return clears && v.raisedAlarm() == alarmCorrupt && v.suspectsData() != Alarm
}

// ails is whether something is wrong with a member that the operator has not brought about itself.
func (v *view) ails(p plan, m *memberView) bool {
	return !m.healthy && !m.starting && !v.planned(p, m) && p.fixedPhase != PhaseHibernated && p.fixedPhase != PhaseRestoring
}

// fails is the same, but for the only member of a cluster, of which nobody can tell while it restarts for a change.
func (v *view) fails(p plan, m *memberView) bool {
	return v.ails(p, m) && (len(v.members) > 1 || v.restartedFor(ReasonRollingOut, ReasonDowngrading, ReasonDefragmenting) != m)
}

// failedStep is why a step has failed that is still to be taken; empty if none has. It counts even if other steps come before it.
func (v *view) failedStep(p plan) Problem {
	for _, f := range []Failure{v.Failure, p.refused.failure} {
		if f.PostponedSince.IsZero() && f.Step != "" && (f == p.refused.failure || v.retriesFailure(p)) {
			return f.Problem
		}
	}
	return Problem{}
}

// retriesFailure is whether what failed last is to be tried again.
func (v *view) retriesFailure(p plan) bool {
	return slices.ContainsFunc(p.actions, func(a Action) bool { return a.Describe().Step == v.Failure.Step })
}

// postponedGracePeriod is for how long etcd, or the API server, may refuse a step before the status says so. etcd refuses to change its
// members until they have been connected for five seconds, so that a short delay is normal.
const postponedGracePeriod = 10 * time.Second

// postponedMessage says why the next step has been refused for long. One that was set aside does not hold up the others.
func (v *view) postponedMessage(p plan) string {
	since, aside := v.Failure.PostponedSince, p.refused.failure == v.Failure && !p.refused.reported
	if !v.retriesFailure(p) || since.IsZero() || v.Now.Sub(since) < postponedGracePeriod || aside {
		return ""
	}
	return "; put off: " + v.Failure.Problem.Message
}

// planned is whether a member is away because the rollout restarts it, and all others serve.
func (v *view) planned(p plan, m *memberView) bool {
	rolling := slices.Contains([]Reason{ReasonRollingOut, ReasonLeaderMoving, ReasonDowngrading, ReasonDefragmenting}, p.doing.Reason)
	away := 0
	for _, other := range v.members {
		if !other.healthy {
			away++
		}
	}
	return rolling && away == 1 && v.Etcd.List.Known && v.restarting(m) && m.Workload.MemberHash == v.Cluster.Spec.MemberHash
}

// isStartupReason is whether every member has this problem for a moment when it starts.
func isStartupReason(reason Reason) bool {
	return reason == ReasonMemberDown || reason == ReasonNotAnswering || reason == ReasonMemberUnhealthy || reason == ReasonVolumePending
}

// resolvesItself is whether nobody has to do anything about a problem: the member is about to start, or the operator replaces it.
func resolvesItself(reason Reason) bool {
	switch reason {
	case ReasonVolumeLost, ReasonVolumeEmpty, ReasonDataCorrupt, ReasonDataDiffers, ReasonClusterIDMismatch, ReasonMemberRemoved, ReasonNodeGone:
		return true
	default:
		return isStartupReason(reason)
	}
}
