package plan

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// longestDefragmentWait is how long a member stays out of the client Service without a running Defragment call.
const longestDefragmentWait = 5 * time.Minute

// DefragmentMember starts etcd's Defragment call on a member that has no clients.
type DefragmentMember struct {
	Member, PodUID string
	// Drained reports that the pod must still be out of the client Service.
	Drained bool
	// Size is the size of its database file.
	Size    int64
	Timeout time.Duration
}

// Describe implements [Action].
func (a DefragmentMember) Describe() state.Description {
	text := fmt.Sprintf("Defragmenting member %s online, because its database still has many free pages after the restart", a.Member)
	return state.Description{Step: "DefragmentMember", Text: text, Disruptive: true}
}

// defragmentOnline completes a defragmentation that a snapshot has undone. A member that misses too many writes during its restart receives the
// leader's file, with all its free pages. During a Defragment call it keeps acknowledging raft entries, so it needs no further snapshot. The call
// blocks its clients, but the restart has moved them to other members, and new ones are kept away.
//
// The rule comes before updates and scaling, so that the call follows the restart before clients return.
func defragmentOnline(v *state.View, p *Plan) bool {
	m := nextForCall(v)
	if m == nil {
		return false
	}
	p.Progress = Progress{Reason: v1alpha1.ReasonDefragmenting, Activity: DefragmentingOnline, Member: m.Name}
	switch call, _ := v.DefragmentCallOf(m.Member); {
	case call.Running, awaitDrain(v, p, m, DrainMember{Member: m.Name, PodUID: m.Pod.UID, ToDefragment: true}):
	case len(callBlockers(v)) > 0:
		p.Progress.Waiting = callBlockers(v)
	case m.Leads:
		moveLeader(v, p, m)
	default:
		p.Progress.Waiting = nil
		p.Actions = append(p.Actions, DefragmentMember{
			Member: m.Name, PodUID: m.Pod.UID, Drained: m.Pod.Draining, Size: m.Status.DBSize, Timeout: defragmentGracePeriod + v.LoadTime(m.Pod),
		})
	}
	return true
}

// nextForCall returns the member whose Defragment call is running or due. One that is out of the client Service goes first.
func nextForCall(v *state.View) (next *state.MemberView) {
	for _, m := range v.ClusterMembers {
		if call, _ := v.DefragmentCallOf(m.Member); call.Running {
			return m
		}
		ended, _ := DefragmentationResult(v, m)
		if m.Pod.Defragments && m.Serves && !m.Leaves() && isVoter(m) && !ended && (next == nil || m.Pod.Draining) {
			next = m
		}
	}
	return next
}

// callBlockers returns what a Defragment call waits for. During a backup, it would block the member until the snapshot has been read.
func callBlockers(v *state.View) []Blocker {
	if v.Backup != "" {
		return []Blocker{{Reason: BackupRunning, Other: v.Backup}}
	}
	return slices.DeleteFunc(unhealthyVoters(v), func(b Blocker) bool { return !isVoter(v.ByName[b.Member]) })
}

// staysOutToDefragment reports whether a member that was drained for its defragmentation has to remain out of the client Service.
func staysOutToDefragment(v *state.View, m *state.MemberView) bool {
	call, _ := v.DefragmentCallOf(m.Member)
	ended, _ := DefragmentationResult(v, m)
	return m.Pod.Defragments && !ended && (call.Running || m.Pod.DrainingFor < longestDefragmentWait)
}

// DefragmentationResult reports whether the defragmentation of a member's pod has ended, and why it has failed if the file has not shrunk.
func DefragmentationResult(v *state.View, m *state.MemberView) (ended bool, failure string) {
	before, _ := v.Cluster.Recorded.Member(m.Name)
	call, called := v.DefragmentCallOf(m.Member)
	switch {
	case FailedToDefragment(m):
		return true, m.Pod.Problem.Message
	case !m.Pod.Defragments, !m.Serves, call.Running:
		return false, ""
	case !m.Status.HasFreePages(), len(v.ClusterMembers) == 1: // A single member receives no snapshot.
		return true, ""
	case DefragmentationRecorded(v, m) && !AsksToDefragment(v, m):
		return true, before.DefragmentationError
	case called && m.Status.DBSize < call.SizeBefore && call.Error == "": // A compaction has freed pages since.
		return true, ""
	case called && call.Error != "":
		return true, call.Error
	case called:
		return true, "its file has grown again since the Defragment call. Retry with fewer writes: " + v.Commands().Defrag()
	case !v.Etcd.List.Known, v.Leader() == nil:
		return false, ""
	case !m.Pod.DrainedToDefragment && freedSinceRestart(v, m):
		return true, ""
	}
	if obstacle := callObstacle(v, m); obstacle != "" {
		return true, "it probably received the leader's file after its restart, and " + obstacle
	}
	return false, ""
}

// freedSinceRestart reports whether the free pages of a member are from a recent compaction: its file is clearly not the leader's, or the leader
// has just been defragmented too.
func freedSinceRestart(v *state.View, m *state.MemberView) bool {
	leader := v.Leader()
	recorded, _ := v.Cluster.Recorded.Member(leader.Name)
	recently := v.Now.Sub(reporting.TimeOf(recorded.DefragmentedAt)).Abs() < time.Hour
	shrunk := recently && recorded.DefragmentationError == "" && recorded.DefragmentedFor == v.Cluster.Spec.Maintenance.Request && defragmentationDue(v, leader) == ""
	return m.Status.DBSize < leader.Status.DBSize/10*9 || shrunk && m.Status.DBSize < leader.Status.DBSize/10*11
}

// DefragmentationRecorded reports whether the status has the result for the current pod of a member. A clock that was ahead may have recorded a
// time in the future.
func DefragmentationRecorded(v *state.View, m *state.MemberView) bool {
	before, _ := v.Cluster.Recorded.Member(m.Name)
	at := reporting.TimeOf(before.DefragmentedAt)
	return !at.IsZero() && !at.Before(m.Pod.Created) && !at.After(v.Now)
}

// callObstacle returns why a member cannot get a Defragment call, and what to do about that.
func callObstacle(v *state.View, m *state.MemberView) string {
	retry := ", and run " + v.Commands().Defrag()
	needed := max(time.Duration(m.Status.DBSizeInUse/sizing.DefragmentRate)*time.Second, m.Pod.LoadDuration)
	down := slices.IndexFunc(v.ClusterMembers, func(other *state.MemberView) bool { return isVoter(other) && !other.Serves && !other.Pod.Ready })
	switch patch := advisory.SafeDefragmentPatch(m.Status.Version); {
	case patch != "":
		return fmt.Sprintf("etcd %s can corrupt data in an online defragmentation. Set spec.version to %s or later%s", m.Status.Version, patch, retry)
	case volumeTooSmall(m):
		return "its volume lacks free space for another copy. Increase spec.storage.size" + retry
	case m.Pod.LivenessTolerance > 0 && needed > m.Pod.LivenessTolerance:
		return fmt.Sprintf("its liveness probe would kill an online defragmentation after %s. Raise spec.podTemplate.spec.probes.liveness.failureThreshold%s",
			m.Pod.LivenessTolerance, retry)
	case down >= 0:
		return fmt.Sprintf("member %s became unhealthy before the online defragmentation. Wait until it recovers%s", v.ClusterMembers[down].Name, retry)
	case !hasOtherEndpoint(v, m):
		return "no other member is in the client Service during an online defragmentation. Wait until one is" + retry
	case m.Pod.DrainingFor >= longestDefragmentWait:
		return "the online defragmentation waited too long for a backup or another member. Wait until the cluster is idle" + retry
	}
	return ""
}

// shrunkOnline returns the follower whose file a Defragment call has shrunk, if the leader has yet to defragment. With it as the leader, the
// other members receive a small file, and need no call.
func shrunkOnline(v *state.View) *state.MemberView {
	if leader := v.Leader(); leader == nil || defragmentationDue(v, leader) == "" || !leader.Status.HasFreePages() {
		return nil
	}
	for _, m := range v.ClusterMembers {
		_, called := v.DefragmentCallOf(m.Member)
		if called && !m.Leads && !m.Status.HasFreePages() && defragmentationDue(v, m) == "" && m.Disk.State < state.DiskRecovering {
			return m
		}
	}
	return nil
}
