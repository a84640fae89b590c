package core

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Stored is what the cluster's data can be restored from. It is looked up only while etcd's member list cannot be read.
type Stored struct {
	// Known is whether it was looked up.
	Known bool
	// Backup is the newest EtcdBackup of the cluster that can be restored; empty if there is none.
	Backup string
	// BackupAt is when it was whole in the store, and Verified whether it was restored on trial.
	BackupAt time.Time
	Verified bool
	// VerifiedBackup is the newest of those that were restored on trial, and VerifiedAt when it was whole; empty if there is none.
	VerifiedBackup string
	VerifiedAt     time.Time
	// BackupRevision and VerifiedRevision are the revisions of these two backups, or 0 if they predate a restore.
	BackupRevision, VerifiedRevision int64
	// Archived is whether changes are archived continuously, and ArchiveBehindSince since when they may not be; zero if they are.
	Archived           bool
	ArchiveBehindSince time.Time
	// ArchiveRevision is the last revision known to be archived, or 0. All writes acknowledged before ArchiveUntil are archived. ArchiveFinal reports
	// whether the archiver confirmed both after the quorum was lost; otherwise the archive may reach further.
	ArchiveRevision int64
	ArchiveUntil    time.Time
	ArchiveFinal    bool
	// Given is the EtcdBackup whose data the last restore gave the cluster; empty if there was none. Backups from before that restore do not have the latest data.
	Given string
}

// ArchiveReaches reports whether to restore the archive rather than a backup alone. In doubt it is the archive: a restore refuses an archive that ends
// before the backup, whereas the backup alone would silently drop archived writes.
func (s Stored) ArchiveReaches(backupRevision int64, backupAt time.Time) bool {
	switch {
	case !s.Archived:
		return false
	case s.ArchiveRevision > 0 && s.ArchiveRevision >= backupRevision:
		return true
	case s.ArchiveFinal:
		return false
	}
	return s.ArchiveBehindSince.IsZero() || backupAt.Before(s.ArchiveBehindSince)
}

// archiveExtent describes what the archive is known to contain.
func (s Stored) archiveExtent() string {
	switch {
	case s.ArchiveRevision == 0:
		return "last revision unknown"
	case s.ArchiveFinal:
		return fmt.Sprintf("revision %d, complete until %s", s.ArchiveRevision, moment(s.ArchiveUntil))
	}
	return fmt.Sprintf("revision %d or later, complete until at least %s", s.ArchiveRevision, moment(s.ArchiveUntil))
}

// revision returns the highest revision that the offered restore is known to reach, or 0.
func (s Stored) revision() int64 { return max(s.BackupRevision, s.ArchiveRevision) }

// replaced says why there may be backups that are not restored without a person; empty if that is not so.
func replaced(given string) string {
	if given == "" {
		return ""
	}
	return fmt.Sprintf("; an EtcdRestore gave the cluster the data of EtcdBackup %s, and others from before may have what that replaced: choose one yourself", given)
}

// lostMajority is who is left of a cluster without a quorum.
type lostMajority struct {
	// left are the names of those that answer with their data.
	left []string
	// back can come back, and gone cannot: each with the reason why.
	back, gone []string
	// needed is how many of all voters have to serve.
	needed, voters int
	// starting is whether those that are away seem to be about to start.
	starting bool
}

func (v *view) lostMajority() lostMajority {
	lost := lostMajority{starting: true}
	for _, m := range v.members {
		if before, _ := v.Cluster.Recorded.member(m.Name); before.Role == RoleLearner || m.status.Learner {
			continue // It has no vote.
		}
		lost.voters++
		if m.status.Answered && m.problem.Reason != ReasonClusterIDMismatch {
			lost.left = append(lost.left, m.Name)
			continue
		}
		if why := v.goneForGood(m); why != "" {
			lost.gone = append(lost.gone, fmt.Sprintf("%s (%s)", m.Name, why))
			lost.starting = false
			continue
		}
		lost.back = append(lost.back, fmt.Sprintf("%s (%s)", m.Name, m.problem.Message))
		lost.starting = lost.starting && isStartupReason(m.problem.Reason)
	}
	if missing := v.foundersWithoutClaims(); missing > 0 {
		lost.voters += missing
		lost.gone = append(lost.gone, fmt.Sprintf("%d of the %d members that the cluster began with (they have no claims)", missing, len(v.founders)))
		lost.starting = false
	}
	lost.needed = Quorum(lost.voters)
	return lost
}

// foundersWithoutClaims is how many members an EtcdCluster lacks that was made again over the volumes of fewer than it began with. It has never read etcd's list, so
// that nothing else tells of them. They may have been removed before: then the others serve within a minute.
func (v *view) foundersWithoutClaims() int {
	if v.Cluster.Recorded.MemberCount > 0 || v.Cluster.Restored != "" || v.Now.Sub(v.lossBegan()) < quorumLossGracePeriod {
		return 0
	}
	return max(0, len(v.founders)-len(v.members))
}

// goneForGood says why a member cannot come back with its data: that is gone or bad, or can only be reached from a node that does not exist.
// It is empty if the member can.
func (v *view) goneForGood(m *memberView) string {
	switch m.problem.Reason { //nolint:exhaustive // With all others the data may be there.
	case ReasonVolumeLost, ReasonVolumeEmpty, ReasonDataCorrupt, ReasonDataDiffers, ReasonMemberRemoved, ReasonClusterIDMismatch:
		return m.problem.Message
	}
	hasRun := v.hasRun(m)
	switch {
	case v.Cluster.Spec.InMemory && hasRun && (!m.Pod.Exists || m.Pod.Deleting):
		return "its data was in the memory of a pod that is gone"
	case !v.Cluster.Spec.InMemory && hasRun && !m.hasVolume():
		return "its volume is gone"
	case m.Node.Gone && m.Pod.Problem.Reason != ReasonUnschedulable:
		// A pod that was bound to a node which is gone for good is made again elsewhere. Only if it then finds no node, its volume was on that one.
	case m.Node.Gone && m.Node.Since.IsZero():
		return fmt.Sprintf("its volume was on node %s, which does not exist: if its machine is there, let it join again", m.Node.Name)
	case m.Node.Gone && m.Node.OutOfService:
		return fmt.Sprintf("its volume is on node %s, which is said to be out of service: if its machine runs, take that taint away", m.Node.Name)
	}
	return ""
}

// quorumLostMessage says who is missing, and in a line each what the operator does by itself, and the ways out. Moments stand there rather than ages, so that the status rests.
func (v *view) quorumLostMessage() string {
	lost := v.lostMajority()
	left := "none"
	if len(lost.left) > 0 {
		left = strings.Join(lost.left, ", ")
	}
	first := fmt.Sprintf("no quorum: %d of %d members needed, left: %s", lost.needed, lost.voters, left)
	if len(lost.back) > 0 {
		first += ". Can come back: " + strings.Join(lost.back, "; ")
	}
	if len(lost.gone) > 0 {
		first += ". Gone for good: " + strings.Join(lost.gone, "; ")
	}
	lines := []string{first}
	if r := v.quorumRecovery(); r.Restore != nil || !r.Blocker.IsZero() {
		lines = append(lines, recoveryMessage(v.Cluster.Spec.QuorumLoss, r))
	}
	return strings.Join(append(lines, v.waysOut(lost)...), "\n")
}

// waysOut are what a person can do, the way that loses least first.
func (v *view) waysOut(lost lostMajority) []string {
	var ways []string
	kubectl := "kubectl --namespace " + v.Cluster.Namespace
	missing := lost.needed - len(lost.left)
	if missing > 0 && missing <= len(lost.back) && !v.outOfReach().IsZero() {
		return []string{"To lose nothing, set nodeSelector and affinity of spec.podTemplate.spec back. Degraded says which volumes they keep out of reach"}
	}
	switch {
	case missing <= 0:
		ways = append(ways, fmt.Sprintf("Enough members run, but elect no leader. Their logs say whether they reach each other: %s logs --selector %s --tail=20", kubectl, v.Cluster.Spec.Selector))
	case v.waking() && lost.starting:
		return []string{"The operator starts the members: nobody has to do anything"}
	case missing <= len(lost.back):
		ways = append(ways, fmt.Sprintf("To lose nothing, bring back %d of those that can come back. What they wait for: %s describe pods --selector %s", missing, kubectl, v.Cluster.Spec.Selector))
	}
	if missing <= 0 || lost.starting || v.Cluster.Spec.InMemory {
		return ways
	}
	restore, survivor := v.restoreWay(lost), v.survivorWay(lost)
	// The survivor wins a tie, since its WAL may have entries that it has not applied. So does a member whose revision is unknown.
	if _, revision := v.bestSurvivor(lost); len(lost.back) == 0 && v.Stored.revision() > revision {
		return slices.Concat(ways, restore, survivor)
	}
	return slices.Concat(ways, survivor, restore)
}

// bestSurvivor returns the responding member with the highest revision, or "" if none responds.
func (v *view) bestSurvivor(lost lostMajority) (member string, revision int64) {
	for _, name := range lost.left {
		if its := v.byName[name].status.Revision; its > revision {
			member, revision = name, its
		}
	}
	return member, revision
}

// survivorWay says how to go on with the data of a member that is left, or may be reached, and what is known of those that answer.
func (v *view) survivorWay(lost lostMajority) []string {
	if len(lost.left)+len(lost.back) == 0 {
		return nil
	}
	known := ""
	switch member, revision := v.bestSurvivor(lost); {
	case member == "":
	case revision < v.Stored.revision():
		known = fmt.Sprintf(" (%s answers with revision %d, but the store has revision %d)", member, revision, v.Stored.revision())
	default:
		known = fmt.Sprintf(" (%s answers with revision %d)", member, revision)
	}
	return []string{fmt.Sprintf("To lose only writes that no remaining member has, go on with the one that has the latest log%s: %s", known, v.applies("s", `"survivor":{}`))}
}

// applies is the command that makes an EtcdRestore. Names have no letters that JSON or a shell would read otherwise. The EtcdRestore is named for the
// cluster and the time of the loss: another cluster of the namespace may be lost at the same time, and this one again. The name has 50 characters at most, since
// Jobs are named for it, and is none that the operator gives, see [view.restoreName].
func (v *view) applies(kind, source string) string {
	return fmt.Sprintf(`echo '{"apiVersion":"etcd.etcd.io/v1alpha1","kind":"EtcdRestore","metadata":{"namespace":"%s","name":"%s-%s%s"},`+
		`"spec":{"clusterRef":{"name":"%s"},%s,"completion":"Manual"}}' | kubectl apply -f -`,
		v.Cluster.Namespace, v.Cluster.Name, kind, v.unavailableSince().UTC().Format("01021504"), v.Cluster.Name, source)
}

// restoreWay describes what the newest backup or the archive contains, what restoring it loses, and how to restore it.
func (v *view) restoreWay(lost lostMajority) []string {
	s := v.Stored
	switch {
	case !s.Known:
		return nil
	case s.Backup == "" && s.Archived:
		of := fmt.Sprintf("--namespace %s --cluster %s", v.Cluster.Namespace, v.Cluster.Name)
		return []string{fmt.Sprintf("To restore the continuous archive (%s), first adopt one of its backups. The restore command then appears here: "+
			"kubectl etcd backups list %s; kubectl etcd backups adopt PATH --as last %s", s.archiveExtent(), of, of)}
	case s.Backup == "":
		return []string{"There is no EtcdBackup of this EtcdCluster that can be restored" + replaced(s.Given) + "."}
	}
	latest, from, final := "", fmt.Sprintf("EtcdBackup %s of %s", s.Backup, moment(s.BackupAt)), true
	switch {
	case s.ArchiveReaches(s.BackupRevision, s.BackupAt):
		latest, from, final = `,"latest":true`, fmt.Sprintf("the continuous archive (%s)", s.archiveExtent()), s.ArchiveFinal
	case !s.Verified:
		from += ", which was not restored on trial"
	}
	loses := ""
	if member, revision := v.bestSurvivor(lost); final && s.revision() > 0 && revision > s.revision() {
		loses = fmt.Sprintf(", including revisions %d to %d that %s still has", s.revision()+1, revision, member)
	}
	restore := v.applies("b", `"backupRef":{"name":"`+s.Backup+`"}`+latest+`,"safetyBackup":"Skip"`)
	return []string{fmt.Sprintf("To restore %s, and lose all writes since%s: %s", from, loses, restore)}
}

// unavailableSince is since when the cluster is reported not to serve.
func (v *view) unavailableSince() time.Time {
	if before, known := v.Cluster.Recorded.condition(Available); known && before.Status == False {
		return before.Since
	}
	return v.Now
}

func moment(at time.Time) string { return at.UTC().Format(time.RFC3339) }
