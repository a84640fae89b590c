package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// archiveExtent describes what the archive is known to contain.
func archiveExtent(s state.Stored) string {
	switch {
	case s.ArchiveRevision == 0:
		return "last revision unknown"
	case s.ArchiveFinal:
		return fmt.Sprintf("revision %d, complete until %s", s.ArchiveRevision, human.Time(s.ArchiveUntil))
	}
	return fmt.Sprintf("revision %d or later, complete until at least %s", s.ArchiveRevision, human.Time(s.ArchiveUntil))
}

// storedRevision returns the highest revision that the offered restore is known to reach, or 0.
func storedRevision(s state.Stored) int64 { return max(s.BackupRevision, s.ArchiveRevision) }

// replaced says why there may be backups that are not restored without a person; empty if that is not so.
func replaced(given string) string {
	if given == "" {
		return ""
	}
	return fmt.Sprintf("; the cluster was restored from EtcdBackup %s, and older backups may contain the replaced data: choose one manually", given)
}

// lostMajority is who is left of a cluster without a quorum.
type lostMajority struct {
	// left are the names of those that answer with their data.
	left []string
	// back can come back, and gone cannot: each with the reason why.
	back, gone []string
	// needed is how many of all voters have to serve.
	needed, voters int
	// misconfigured counts the members that cannot start with their pod template or volume size. A restore changes neither.
	misconfigured int
	// starting is whether those that are away seem to be about to start.
	starting bool
}

var templateProblems = []reporting.Reason{
	v1alpha1.ReasonContainerConfigError, v1alpha1.ReasonImagePullFailed, v1alpha1.ReasonPodRefused, v1alpha1.ReasonQuotaExceeded,
	v1alpha1.ReasonDiskFull,
}

func countVoters(v *state.View) lostMajority {
	lost := lostMajority{starting: true}
	for _, m := range v.ClusterMembers {
		if before, _ := v.Cluster.Recorded.Member(m.Name); before.Role == state.RoleLearner || m.Status.Learner {
			continue // It has no vote.
		}
		lost.voters++
		if m.Status.Answered && m.Problem.Reason != v1alpha1.ReasonClusterIDMismatch {
			lost.left = append(lost.left, m.Name)
			continue
		}
		if why := plan.GoneForGood(v, m); why != "" {
			lost.gone = append(lost.gone, fmt.Sprintf("%s (%s)", m.Name, why))
			lost.starting = false
			continue
		}
		lost.back = append(lost.back, fmt.Sprintf("%s (%s)", m.Name, m.Problem.Message))
		lost.starting = lost.starting && state.IsStartupReason(m.Problem.Reason)
		if slices.Contains(templateProblems, m.Problem.Reason) {
			lost.misconfigured++
		}
	}
	if missing := foundersWithoutClaims(v); missing > 0 {
		lost.voters += missing
		lost.gone = append(lost.gone, fmt.Sprintf("%d of the %d initial members (no PVCs)", missing, len(v.Founders)))
		lost.starting = false
	}
	lost.needed = state.Quorum(lost.voters)
	return lost
}

// foundersWithoutClaims is how many members an EtcdCluster lacks that was made again over the volumes of fewer than it began with. It has never read etcd's list, so
// that nothing else tells of them. They may have been removed before: then the others serve within a minute.
func foundersWithoutClaims(v *state.View) int {
	if v.Cluster.Recorded.MemberCount > 0 || v.Cluster.Restored != "" || v.Now.Sub(plan.LossBegan(v)) < plan.QuorumLossGracePeriod {
		return 0
	}
	return max(0, len(v.Founders)-len(v.ClusterMembers))
}

// quorumLostMessage says who is missing, and in a line each what the operator does by itself, and the ways out. Moments stand there rather than ages, so that the status rests.
func quorumLostMessage(v *state.View) string {
	lost := countVoters(v)
	left := "none"
	if len(lost.left) > 0 {
		left = strings.Join(lost.left, ", ")
	}
	first := fmt.Sprintf("Quorum lost: %d of %d members required, running: %s", lost.needed, lost.voters, left)
	if len(lost.back) > 0 {
		first += ". May recover: " + strings.Join(lost.back, "; ")
	}
	if len(lost.gone) > 0 {
		first += ". Permanently lost: " + strings.Join(lost.gone, "; ")
	}
	lines := append([]string{first + cpuLimitHint(v)}, importWay(v, lost)...)
	if r := plan.QuorumRecovery(v); r.Restore != nil || !r.Blocker.IsZero() {
		lines = append(lines, recoveryMessage(v.Cluster.Spec.QuorumLoss, r))
	}
	if len(v.VolumeCopies) > 0 {
		return strings.Join(lines, "\n") + "\nTo recover without data loss, provide two spare volumes for each PVC, and finish the move: " + v.Commands().Expand()
	}
	return strings.Join(append(lines, waysOut(v, lost)...), "\n")
}

// startupProbeLimit is how long the default startup probe lets a member load its database.
const startupProbeLimit = 30 * time.Minute

// waysOut are what a person can do, the way that loses least first.
func waysOut(v *state.View, lost lostMajority) []string {
	var ways []string
	namespace := kubectl.Namespace(v.Cluster.Namespace)
	missing := lost.needed - len(lost.left)
	if missing > 0 && missing <= len(lost.back) && !plan.OutOfReach(v).IsZero() {
		return []string{"To recover without data loss, revert nodeSelector and affinity in spec.podTemplate.spec. The Degraded condition lists the inaccessible volumes"}
	}
	gracePeriod := state.StartGracePeriod
	if len(lost.left) == 0 {
		gracePeriod = startupProbeLimit // A recovery from a survivor would have to load the same data.
	}
	switch loading := plan.RegainingQuorum(v, gracePeriod); {
	case len(loading) > 0:
		return []string{fmt.Sprintf("Wait until etcd has loaded the database of %s, which can take minutes. To see its progress: %s",
			state.Enumerate(loading), namespace.RecentLogs(v.Cluster.Spec.Selector))}
	case missing <= 0:
		ways = append(ways, "Enough members are running, but they cannot elect a leader. Check their logs for network errors and timeouts: "+namespace.RecentLogs(v.Cluster.Spec.Selector))
	case slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Problem.Reason == v1alpha1.ReasonDiskFull }):
		ways = append(ways, "To recover without data loss, increase the size of the volumes. If they cannot be expanded, then run: "+v.Commands().Expand())
	case v.Waking() && lost.starting:
		return []string{"The operator is starting the members. No action is needed"}
	case missing <= len(lost.back):
		ways = append(ways, fmt.Sprintf("To recover without data loss, bring back %d of the members that may recover. To see what blocks them: %s", missing, namespace.DescribePods(v.Cluster.Spec.Selector)))
	}
	// Members that have not served for this long are not about to start.
	stuck := len(lost.back) > 0 && !v.Cluster.Recorded.QuorumLostSince.IsZero() && v.Now.Sub(plan.LossBegan(v)) > state.StartGracePeriod
	if missing <= lost.misconfigured || lost.starting && !stuck {
		return ways
	}
	if v.Cluster.Spec.InMemory {
		return append(ways, "To recreate this in-memory cluster empty, with new certificates and generated passwords (Helm 4 then needs --force-conflicts): "+v.Commands().Recreate())
	}
	restore, survivor := restoreWay(v, lost), survivorWay(v, lost)
	// The survivor wins a tie, since its WAL may have entries that it has not applied. So does a member whose revision is unknown.
	if _, revision := bestSurvivor(v, lost); len(lost.back) == 0 && storedRevision(v.Stored) > revision {
		return slices.Concat(ways, restore, survivor)
	}
	return slices.Concat(ways, survivor, restore)
}

// importWay names the data PVCs of members that cannot start without their WAL, if no member runs. Every restore deletes their database files.
func importWay(v *state.View, lost lostMajority) []string {
	var pvcs []string
	for _, m := range v.ClusterMembers {
		hasData := func(volume state.Volume) bool {
			return !volume.OnlyLog && volume.ClusterID != "" && !volume.Deleting && !volume.Removed && volume.Problem.IsZero()
		}
		lacksWAL := m.Problem.Reason == v1alpha1.ReasonVolumeLost || m.Problem.Reason == v1alpha1.ReasonVolumeEmpty
		if i := slices.IndexFunc(m.Volumes, hasData); i >= 0 && lacksWAL && !v.LeftBehind(m) {
			pvcs = append(pvcs, m.Volumes[i].Name)
		}
	}
	if len(lost.left) > 0 || len(pvcs) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The database file on PVC %s may be intact. Import it before a restore deletes it: see %s", state.Enumerate(pvcs), state.ImportGuide)}
}

// bestSurvivor returns the responding member with the highest revision, or "" if none responds.
func bestSurvivor(v *state.View, lost lostMajority) (member string, revision int64) {
	for _, name := range lost.left {
		if its := v.ByName[name].Status.Revision; its > revision {
			member, revision = name, its
		}
	}
	return member, revision
}

// survivorWay says how to go on with the data of a member that is left, or may be reached, and what is known of those that answer.
func survivorWay(v *state.View, lost lostMajority) []string {
	damaged := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Problem.Reason == v1alpha1.ReasonDataCorrupt })
	if len(lost.left)+len(lost.back) == 0 && !damaged { // A stale database can be completed from the WAL.
		return nil
	}
	known := ""
	switch member, revision := bestSurvivor(v, lost); {
	case member == "":
	case revision < storedRevision(v.Stored):
		known = fmt.Sprintf(" (%s is at revision %d, but the store has revision %d)", member, revision, storedRevision(v.Stored))
	default:
		known = fmt.Sprintf(" (%s is at revision %d)", member, revision)
	}
	return []string{fmt.Sprintf("To recover from the survivor with the most recent WAL%s, and lose only writes that no remaining member has: %s", known, v.Commands().RestoreSurvivor())}
}

// restoreWay describes what the newest backup or the archive contains, what restoring it loses, and how to restore it.
func restoreWay(v *state.View, lost lostMajority) []string {
	s := v.Stored
	switch {
	case !s.Known:
		return nil
	case s.Backup == "" && s.Archived:
		restore := v.Commands().RestoreArchive()
		return []string{fmt.Sprintf("To restore the continuous archive (%s), and lose all later writes: %s", archiveExtent(s), restore)}
	case s.Backup == "":
		return []string{"This cluster has no EtcdBackup that can be restored" + replaced(s.Given) + "."}
	}
	restore, from, final := v.Commands().RestoreBackup(s.Backup), fmt.Sprintf("EtcdBackup %s from %s", s.Backup, human.Time(s.BackupAt)), true
	switch {
	case s.ArchiveReaches(s.BackupRevision, s.BackupAt):
		restore, from, final = v.Commands().RestoreBackupAndArchive(s.Backup), fmt.Sprintf("the continuous archive (%s)", archiveExtent(s)), s.ArchiveFinal
	case !s.Verified:
		from += ", which is not verified"
	}
	loses := ""
	if member, revision := bestSurvivor(v, lost); final && storedRevision(s) > 0 && revision > storedRevision(s) {
		loses = fmt.Sprintf(", including revisions %d to %d that %s still has", storedRevision(s)+1, revision, member)
	}
	return []string{fmt.Sprintf("To restore %s, and lose all later writes%s: %s", from, loses, restore)}
}

// quorumLostSince is since when too few members serve, for the report. It stays while a restore stops the members: if that fails, the loss is still the same.
func quorumLostSince(v *state.View, p plan.Plan, available reporting.Condition) time.Time {
	before := reporting.TimeOf(v.Cluster.Recorded.QuorumLostSince)
	switch {
	case p.FixedPhase == v1alpha1.PhasePaused:
		return time.Time{}
	case available.Reason == v1alpha1.ReasonQuorumLost && before.IsZero():
		return v.Now
	case available.Reason == v1alpha1.ReasonQuorumLost, available.Reason == v1alpha1.ReasonWakingUp, p.FixedPhase == v1alpha1.PhaseRestoring:
		return before
	}
	return time.Time{}
}
