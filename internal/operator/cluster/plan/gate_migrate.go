package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// migrate replaces the rules of an ordinary cluster until the migration has completed. It never bootstraps, and changes nothing in the source
// but its member list: users, history and alarms are left alone, and healthy voters are not restarted.
func migrate(v *state.View) (Plan, bool) {
	if !v.Migrating() {
		return Plan{}, false
	}
	p := Plan{Blocked: namesTaken(v), Actions: slices.Concat(
		writeCertificates(v).Actions, authplan.TokenKeyActions(v.Auth.Tokens), applyObjects(v), sealPods(v), markVolumes(v), expandVolumes(v),
		retryRefused(v), deleteStaleConfigs(v),
	)}
	conflict := migrationplan.Conflict(v)
	if conflict.IsZero() {
		p.Actions = append(p.Actions, applyMembers(v)...)
	}
	switch {
	case v.Migration.Stage == state.StageAbort:
		leaveSource(v, &p)
	case !hasJoined(v) && !checkSource(v, &p):
	case !v.Etcd.List.Known:
		p.Progress = Progress{Reason: v1alpha1.ReasonMigrating, Activity: Joining, Waiting: []Blocker{{Reason: MemberListUnknown}}}
	case !conflict.IsZero():
		p.Blocked = conflict
	default:
		joinSource(v, &p)
	}
	if p.Migration == v1alpha1.ReasonRemovingSource || p.Migration == "" && v.MigrationStep() == v1alpha1.ReasonRemovingSource {
		p.Actions = slices.Concat(migrationplan.Aliases(v), p.Actions)
	}
	p.tryRefused()
	return p, true
}

// hasJoined reports whether the source's member list has, or may have, a member of this cluster.
func hasJoined(v *state.View) bool {
	return len(v.ClusterMembers) > 0 || !v.Etcd.List.Known && v.ClusterID != ""
}

// checkSource reports whether the first member may be added: the source can be joined, all objects exist, and the backup has completed.
func checkSource(v *state.View, p *Plan) bool {
	refusal, backup := migrationplan.Refusal(v), v.Migration.Backup
	doing := Progress{Reason: v1alpha1.ReasonMigrating, Activity: CheckingSource}
	switch {
	case !p.Blocked.IsZero():
	case !refusal.IsZero():
		p.Blocked = refusal
	case !v.Migration.Checks.Done, slices.ContainsFunc(v.Objects, isAwaited):
		p.Progress = doing
	case backup.Name != "" && !backup.Completed:
		doing.Activity, doing.Name = BackingUpSource, backup.Name
		if p.Progress = doing; !backup.Exists {
			p.Actions = append(p.Actions, migrationplan.BackUpSource{Name: backup.Name})
		}
	default:
		return true
	}
	p.Migration = v1alpha1.ReasonCheckingSource
	cleanUp(v, p)
	return false
}

// isAwaited reports whether an object is missing that must exist before the first member is added. The PDB is only
// created with that member's StatefulSet.
func isAwaited(o state.Object) bool { return o.State == state.Missing && o.Kind != KindBudget }

// joinSource adds members one at a time. After the confirmation, it removes the source once they are complete.
func joinSource(v *state.View, p *Plan) {
	p.Migration = v1alpha1.ReasonJoiningSource
	if v.MigrationStep() == v1alpha1.ReasonRemovingSource {
		p.Migration = v1alpha1.ReasonRemovingSource
	}
	confirmed := v.Migration.Stage == state.StageConfirm
	if set := v.Migration.StatefulSet; confirmed && mustLock(v) {
		p.Actions = append(p.Actions, migrationplan.LockSource{Name: set.Name, UID: set.UID})
	}
	for _, rule := range []func(*state.View, *Plan) bool{recreate, cleanUp, removeStoppedSource, replaceBroken, removeUnwantedLearner, updateSparable, promote} {
		if rule(v, p) {
			return
		}
	}
	blockers := joinBlockers(v)
	p.Progress = Progress{Reason: v1alpha1.ReasonMigrating, Activity: JoiningSource, Count: len(v.ClusterMembers), Total: membersToJoin(v)}
	switch {
	case len(v.ClusterMembers) < membersToJoin(v):
		if keepsSourceMajority(v) {
			p.Progress.Waiting = unhealthySource(v)
		}
		if len(p.Progress.Waiting) == 0 {
			scaleOut(v, p, false)
		}
	case len(blockers) > 0:
		p.Progress.Waiting = blockers
	case !confirmed:
		p.Migration = v1alpha1.ReasonAwaitingConfirmation
		p.Progress = Progress{Reason: v1alpha1.ReasonMigrating, Activity: AwaitingConfirmation, Count: v.SourceVoters(), Total: v.Voters(), Cause: v.Commands().ConfirmMigration()}
	default:
		finishMigration(v, p)
	}
}

// finishMigration moves the leadership and the clients to the new members, and then removes the source.
func finishMigration(v *state.View, p *Plan) {
	p.Migration, p.Progress = v1alpha1.ReasonRemovingSource, removingSource(v)
	switch leader := v.Leader(); {
	case leader == nil:
		p.Progress.Waiting = []Blocker{{Reason: LeaderUnknown}}
	case leader.Listed.Source != "":
		moveLeader(v, p, leader)
	case mustLock(v), removeSource(v, p):
	case len(v.Migration.StatefulSet.Stopping) == 0 && len(migrationplan.Aliases(v)) == 0:
		p.Migration = v1alpha1.ReasonMigrated
	}
}

// keepsSourceMajority reports whether the source must keep a majority of the voters.
func keepsSourceMajority(v *state.View) bool {
	return v.Migration.Stage != state.StageConfirm && len(v.Source) > 0
}

// votersToJoin is the number of voters that the cluster may have now. If the source has lost members by itself, the cluster may have more.
// They are not removed, because the source may be about to lose the rest, for example to preStop hooks during an uninstall.
func votersToJoin(v *state.View) int {
	switch {
	case v.Migration.Stage == state.StageAbort:
		return 0
	case keepsSourceMajority(v):
		return min(v.Cluster.Spec.Size, v.SourceVoters()-1)
	}
	return v.Cluster.Spec.Size
}

// membersToJoin is the number of members that the cluster should have now: the voters, and a learner that waits for the confirmation.
func membersToJoin(v *state.View) int {
	if v.Migration.Stage == state.StageAbort {
		return 0
	}
	return min(v.Cluster.Spec.Size, votersToJoin(v)+1)
}

func ownVoters(v *state.View) int { return v.Voters() - v.SourceVoters() }

// joinBlockers returns what the added members wait for.
func joinBlockers(v *state.View) []Blocker {
	promoted := ownVoters(v) >= votersToJoin(v)
	blockers := slices.DeleteFunc(waitsForNodes(v), func(b Blocker) bool { return b.Reason == LearnerUnpromoted && promoted })
	for _, m := range v.ClusterMembers {
		if len(blockers) == 0 && !m.Listed.Learner && !m.Pod.Ready {
			blockers = append(blockers, Blocker{Reason: PodUnready, Member: m.Name})
		}
	}
	if !promoted && keepsSourceMajority(v) {
		blockers = append(blockers, unhealthySource(v)...)
	}
	return blockers
}

func unhealthySource(v *state.View) (blockers []Blocker) {
	for _, m := range v.Source {
		switch {
		case !m.Serves:
			blockers = append(blockers, unhealthy(m))
		case m.Leaves():
			blockers = append(blockers, Blocker{Reason: PodStopping, Member: m.Name})
		}
	}
	return blockers
}

// removeUnwantedLearner removes a learner that cannot join, or that a smaller spec.size does not need.
func removeUnwantedLearner(v *state.View, p *Plan) bool {
	m := stuckLearner(v)
	for _, other := range v.ClusterMembers {
		if other.Listed.Learner && len(v.ClusterMembers) > v.Cluster.Spec.Size {
			m = other
		}
	}
	if m == nil || v.Leader() == nil {
		return false
	}
	p.Progress = Progress{Reason: v1alpha1.ReasonMigrating, Activity: JoiningSource, Count: len(v.ClusterMembers), Total: membersToJoin(v), Next: m.Name, NextCannotJoin: true}
	removeMember(v, p, m)
	return true
}

// updateSparable applies a corrected spec to learners and to members that do not run.
func updateSparable(v *state.View, p *Plan) bool {
	for _, m := range v.ClusterMembers {
		if !m.Workload.Exists() || !m.Outdated(v.Cluster.Spec.MemberHash) || !m.Listed.Learner && m.Pod.Running || !mayRestart(v, m) || spreadsBadTemplate(v, m) {
			continue
		}
		if bringUpToDate(v, p, m) {
			p.Progress = Progress{Reason: v1alpha1.ReasonMigrating, Activity: RollingUpdate, Count: 1, Total: len(v.ClusterMembers), Next: m.Name}
			return true
		}
	}
	return false
}
