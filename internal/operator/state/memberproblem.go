package state

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// memberProblem says why a member is not healthy, or nothing if it is.
func (v *View) memberProblem(m *MemberView) reporting.Problem {
	s := m.Status
	if m.Pod.Proxy != "" && s.LeaderID == "" && len(v.ClusterMembers) > 1 && !m.Pod.Ready && !m.Node.Gone && v.UnhealthyFor(m) >= proxyGracePeriod &&
		(m.Pod.Running || m.Pod.Problem.Reason == v1alpha1.ReasonCrashLooping && !v.HasRun(m)) {
		return reporting.Problem{Reason: v1alpha1.ReasonContainerConfigError, Message: m.Pod.Proxy}
	}
	return v.statusProblem(m)
}

// ImportGuide is the section of the manual that recovers the data of a member without a WAL.
const ImportGuide = "docs/disaster-recovery.md#import-one-database-file"

// proxyGracePeriod is how long a member may take to find a leader before its proxy is reported.
const proxyGracePeriod = 30 * time.Second

// statusProblem returns the problem that follows from a member's response, or from the lack of one.
func (v *View) statusProblem(m *MemberView) reporting.Problem {
	s := m.Status
	if !s.Answered {
		return v.absenceProblem(m)
	}
	switch {
	case v.ClusterID != "" && s.ClusterID != v.ClusterID:
		return reporting.Problem{Reason: v1alpha1.ReasonClusterIDMismatch, Message: fmt.Sprintf("member %s belongs to etcd cluster %s instead of %s: its volume contains another cluster's data, which clients may read", m.Name, s.ClusterID, v.ClusterID)}
	case s.LeaderID == "":
		return reporting.Problem{Reason: v1alpha1.ReasonMemberUnhealthy, Message: fmt.Sprintf("member %s has no leader", m.Name)}
	case len(s.Errors) > 0:
		return reporting.Problem{Reason: v1alpha1.ReasonMemberUnhealthy, Message: fmt.Sprintf("member %s reports: %s", m.Name, strings.Join(s.Errors, "; "))}
	case v.Etcd.List.Known && (m.Listed == nil || m.WrongMember):
		return reporting.Problem{Reason: v1alpha1.ReasonForeignMember, Message: fmt.Sprintf("member %s runs with ID %s, which differs from its ID in the member list", m.Name, s.ID)}
	case v.Outvoted(m):
		return reporting.Problem{Reason: v1alpha1.ReasonDataDiffers, Message: fmt.Sprintf("the data of member %s is inconsistent: %s", m.Name, v.Data.Who)}
	case len(s.Alarms) > 0:
		return reporting.Problem{Reason: v1alpha1.ReasonAlarmRaised, Message: alarmMessage(m.Name, s.Alarms)}
	}
	return reporting.Problem{}
}

// absenceProblem says why a member does not answer, by the first thing that is missing on the way to a running process.
func (v *View) absenceProblem(m *MemberView) reporting.Problem {
	if v.LeftBehind(m) {
		return reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: fmt.Sprintf("a restore excluded member %s, so it cannot start on its volume again", m.Name)}
	}
	for _, volume := range m.Volumes {
		if !volume.Problem.IsZero() && (!volume.Bound || volume.Problem.Reason == v1alpha1.ReasonVolumeLost) {
			return volume.Problem
		}
	}
	switch {
	case m.Node.Gone:
		return v.nodeProblem(m)
	case m.Workload.State == Foreign:
		return reporting.NameTaken("StatefulSet", m.Name, "")
	case !m.Workload.Exists():
		return reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: fmt.Sprintf("member %s has no StatefulSet", m.Name)}
	case !m.Pod.Exists && !m.Workload.Problem.IsZero():
		return m.Workload.Problem
	case !m.Pod.Exists:
		return reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: fmt.Sprintf("member %s has no pod yet", m.Name)}
	case m.Pod.Deleting:
		return reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: fmt.Sprintf("the pod of member %s is terminating", m.Name)}
	case !m.Pod.Problem.IsZero():
		return v.podProblem(m)
	case !m.Pod.Running:
		return reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: fmt.Sprintf("the pod of member %s is starting", m.Name)}
	case m.Loading():
		return reporting.Problem{Reason: v1alpha1.ReasonMemberDown, Message: fmt.Sprintf("member %s is starting: etcd is loading its database", m.Name)}
	}
	return v.unresponsiveProblem(m)
}

// unresponsiveProblem returns why a member does not respond although its etcd has started.
func (v *View) unresponsiveProblem(m *MemberView) reporting.Problem {
	switch {
	case m.Pod.DrainedToDefragment:
		return reporting.Problem{Reason: v1alpha1.ReasonNotAnswering, Message: fmt.Sprintf("member %s does not respond while it defragments its database", m.Name)}
	case m.Status.Refused:
		return reporting.Problem{Reason: v1alpha1.ReasonLoginRefused, Message: v.LoginRefusedMessage(m)}
	case v.RejectsSourceTokens(m):
		return reporting.Problem{Reason: v1alpha1.ReasonNotAnswering, Message: fmt.Sprintf("member %s rejects the source's tokens: %s. "+
			"If the source issues simple tokens, set spec.security.auth.tokens.type to Simple. "+
			"If it issues JWTs, set tokens.signingKey to a Secret with its key, and raise tokens.keyVersion", m.Name, m.Status.Error)}
	case m.Status.Rejects && m.Listed != nil && m.Listed.Learner:
		return reporting.Problem{Reason: v1alpha1.ReasonNotAnswering, Message: fmt.Sprintf("member %s responds with an error: %s", m.Name, m.Status.Error)}
	case m.Status.Error != "":
		message := fmt.Sprintf("member %s is unreachable: %s", m.Name, m.Status.Error)
		if v.TakesPart(m) || v.leaderHears(m) {
			message += ", but it is still connected to the leader"
		}
		return reporting.Problem{Reason: v1alpha1.ReasonNotAnswering, Message: message}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonNotAnswering, Message: fmt.Sprintf("member %s is not responding yet", m.Name)}
}

func (v *View) nodeProblem(m *MemberView) reporting.Problem {
	p := reporting.Problem{Reason: v1alpha1.ReasonNodeGone, Message: fmt.Sprintf("node %s of member %s is deleted or not ready", m.Node.Name, m.Name)}
	if v.Cluster.Spec.UnhealthyAfter > 0 && v.Etcd.List.Known { // Without a quorum none is replaced.
		p.Message += fmt.Sprintf("; unless the node recovers, the member will be replaced at %s", v.DueWithoutNode(m).UTC().Format(time.RFC3339))
	}
	return p
}

// podProblem says why the pod of a member does not run. The reader has found the reason, such as a full disk. But if nothing is
// recorded on the PVC of a sealed member, or etcd finds no WAL, the member cannot rejoin. Its database file may still be intact.
func (v *View) podProblem(m *MemberView) reporting.Problem {
	// A member in memory has no claim that could say anything, and its data outlives the process.
	unsaid := m.Pod.Problem.Reason == v1alpha1.ReasonCrashLooping && !m.Marked() && len(m.Volumes) > 0
	empty := m.Pod.Problem.Reason == v1alpha1.ReasonVolumeEmpty || unsaid
	if empty && m.Workload.Start == StartSealed {
		message := fmt.Sprintf("etcd found no WAL on the volume of member %s", m.Name)
		if unsaid {
			message = fmt.Sprintf("a PVC of member %s has no record of its data (%s)", m.Name, m.Pod.Problem.Message)
		}
		return reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: message}
	}
	problem := m.Pod.Problem
	if problem.Reason == v1alpha1.ReasonVolumeAttachFailed {
		problem.Message += ". If the disk is lost, run: " + v.Commands().Replace(m.Name)
	}
	return problem
}

// DueWithoutNode is when a member whose node is gone is replaced: both the node and the member have been away for long
// enough then.
func (v *View) DueWithoutNode(m *MemberView) time.Time {
	away := v.Now.Add(-v.UnhealthyFor(m))
	if m.Node.Since.After(away) {
		away = m.Node.Since
	}
	return away.Add(v.Cluster.Spec.UnhealthyAfter)
}

// LoginRefusedMessage describes a member that rejects the operator's login.
func (v *View) LoginRefusedMessage(m *MemberView) string {
	secret := "the Secret in spec.security.auth.rootSecret"
	if v.Auth.Wanted && v.Auth.RootSecret != "" {
		secret = "Secret " + v.Auth.RootSecret
	}
	return fmt.Sprintf("member %s rejects the operator's login: %s. Put the root password into %s; "+
		"restored data has the one from the time of the backup", m.Name, m.Status.Error, secret)
}

// Commands returns the commands that messages about the cluster can advise.
func (v *View) Commands() kubectl.ClusterCommands {
	return kubectl.Cluster(v.Cluster.Namespace, v.Cluster.Name)
}
