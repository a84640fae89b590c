package plan

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Plan is what the rules make of a view.
type Plan struct {
	Actions []state.Action
	// Progress says what is being done or waited for; empty means nothing is.
	Progress Progress
	// Blocked says what is in the way; the user has to act.
	Blocked reporting.Problem
	// FixedPhase is the phase of a cluster whose members are left alone, or stopped; empty for all others.
	FixedPhase v1alpha1.Phase
	// Note is what there is to say of a cluster to which nothing is to be done.
	Note string
	// Auth is what follows for users and roles; nil if they were not looked at.
	Auth *authplan.Plan
	// Migration is the reason of the condition Migrated; empty if it does not change.
	Migration reporting.Reason
	// MemberProgress is the progress of the rules for members alone. It is nil if a gate has kept them from running.
	MemberProgress *Progress
	Refused        refused
	// Pending is the voluntary change that waits, and Rollout the phase of that change or of the one in progress.
	Pending Pending
	Rollout v1alpha1.RolloutPhase
	// Unchecked is a pod for which the plan assumes that it passes the preflight check. The caller runs the check and plans again.
	Unchecked state.Successor
	// RequestsBackup reports that a change of the minor version is ready to start, apart from its backup.
	RequestsBackup bool
	// gated reports that a gate has stopped the other rules.
	gated bool
	// draining is the member that is kept out of the client Services for its removal or its defragmentation.
	draining string
}

// For applies the rules to a cluster. It also adds the time of a planned replacement to the problem of that member.
func For(v *state.View) Plan {
	for _, m := range v.ClusterMembers {
		tellReplacement(v, m)
	}
	p := applyRules(v)
	retryAdoption(v, &p)
	dropUnusedBudget(v, &p)
	if p.FixedPhase == "" {
		cancelDrains(v, &p)
	}
	if v.Waking() && !v.Etcd.List.Known && p.FixedPhase == "" && !p.Progress.IsZero() && p.Progress.Reason != v1alpha1.ReasonWakingUp {
		// The members were stopped on purpose, and are still starting. If the status told of another change alone, the next round would take them for lost, and
		// raise an alarm.
		p.Progress = besides(v, p.Progress)
	}
	if untouched := p.FixedPhase == v1alpha1.PhaseDeleting || p.FixedPhase == v1alpha1.PhasePaused; p.Blocked.IsZero() && !untouched {
		p.Blocked = v.Cluster.Spec.DeferredChanges
	}
	p.Rollout = rolloutPhase(v, p)
	if p.FixedPhase == "" {
		appendRaftEntry(v, &p)
	}
	return p
}

// applyRules asks all rules in their order. Each stands in a file of its name: gate_*.go, upkeep_*.go or rule_*.go.
func applyRules(v *state.View) Plan {
	// While one of the gates is shut, nothing else is done, except what keeps the certificates valid.
	for _, gate := range []func(*state.View) (Plan, bool){
		deleting,           // Leave a cluster that is being deleted to Kubernetes' garbage collector.
		paused,             // Leave a cluster alone while spec.paused is true.
		neverStarted,       // Make nothing for a cluster that was created with size 0.
		adoptOrphans,       // Adopt the objects of this cluster that have no owner.
		earlierMembers,     // Wait until the members of an earlier cluster of this name are gone.
		awaitBootstrapData, // Wait for the data of the backup with which the cluster begins.
		earlierVolumes,     // Found no cluster over the data of an earlier one.
		predecessor,        // Bootstrap no cluster next to its retained PVs, or to the volumes of the etcd that it replaces.
		hibernate,          // Stop all members if the size is 0, or while a restore replaces their data.
		certificates,       // Wait for certificates without which no member can start.
		tokenKey,           // Store the JWT signing key before the first member starts.
		authentication,     // Start no member whose data clients could reach without authentication.
		unconfirmedRemoval, // Delete nothing if voters were dropped from the member list without a majority.
		migrate,            // Join a running etcd and replace its members, instead of bootstrapping.
	} {
		if p, shut := gate(v); shut {
			p.gated = true
			preventExpiry(v, &p)
			return p
		}
	}
	certificates := writeCertificates(v)
	p := Plan{Blocked: namesTaken(v), Actions: certificates.Actions}
	// Upkeep takes nothing from any member, so that all of it is done at once.
	for _, upkeep := range []func(*state.View) []state.Action{
		applyObjects,          // Apply the Services, ConfigMaps and policies that are missing or drifted.
		migrationplan.Aliases, // Keep the additional client Services.
		applyMembers,          // Make the StatefulSets that are missing, and mend those that drifted.
		sealPods,              // Keep pods of members that have run from starting over on an empty volume.
		excludeSlow,           // Keep members with a slow or stalled disk out of the client Service.
		markVolumes,           // Record on claims whose data they hold, in case the status is lost.
		expandVolumes,         // Let volumes grow in place.
		retryRefused,          // Have pods made that Kubernetes has refused, e.g. for a quota.
		deleteStaleConfigs,    // Delete configurations that no member refers to.
		compact,               // Remove the history of keys that is older than the spec asks for.
		endDefragmentations,   // Have pods that have defragmented their database not do so again.
	} {
		p.Actions = append(p.Actions, upkeep(v)...)
	}
	p.Auth = authplan.Decide(v)
	p.Actions = append(p.Actions, p.Auth.Actions...)
	if p.Blocked.IsZero() {
		p.Blocked = undecidedData(v)
	}
	if p.Blocked.IsZero() {
		p.Blocked = OutOfReach(v)
	}
	stopped := applyMemberRules(v, &p)
	checkNewMembers(v, &p)
	if refused := stopped && p.Progress.IsZero(); !refused {
		p.Pending = pendingChange(v)
		p.Pending.Startable = p.Pending.Reason == v1alpha1.ReasonWaitingForSlot && !stopped && len(waitsForNodes(v)) == 0
	}
	if p.Progress.IsZero() && (v.ClusterID == "" || lacksMember(v) || anyStarting(v)) {
		p.Progress = creationProgress(v)
	}
	if !stopped {
		p.Actions = append(p.Actions, deleteReserved(v)...)
	}
	p.MemberProgress = new(p.Progress)
	p.tryRefused()
	p.Note = otherPatch(v) + neverMembers(v)
	if c := p.Auth.Condition; c.Status == reporting.False {
		p.reportAuth(reporting.Problem{Reason: c.Reason, Message: c.Message})
	}
	p.reportAuth(authplan.TokenKeyStatus(v.Auth.Tokens))
	if p.Progress.IsZero() {
		p.Progress = certificates.Progress
	}
	if p.Progress.IsZero() && p.Pending.IsZero() {
		p.Progress = underWay(v)
	}
	return p
}

// applyMemberRules applies the rules that change one member at a time, until one of them acts or waits for its own work. It reports
// whether one did.
func applyMemberRules(v *state.View, p *Plan) bool {
	for _, rule := range []func(*state.View, *Plan) bool{
		regainQuorum,     // Go on without the majority that is lost, if the spec asks for that.
		removeSource,     // Stop and remove a member of a migration's source that has returned.
		recreate,         // Make a member again that waits for volumes that the spec has changed since.
		disarm,           // Clear alarms whose cause is gone, for which etcd refuses all writes.
		cleanUp,          // Delete the StatefulSets and claims of removed members.
		replaceBroken,    // Remove a member that can never serve again with the data it has.
		removeUnneeded,   // Remove a member beyond the size that does not serve, before a rollout waits for it.
		promote,          // Make a learner that has caught up a voter.
		leaveSlowLeader,  // Transfer the leadership from a member with a slow disk.
		restartSlow,      // Restart a member with a slow disk once, so that its open connections move to other members.
		defragmentOnline, // Shrink the file of a member that has restarted to defragment, and received the leader's file.
		awaitImage,       // Give no other member an image that is of another minor than it is said to be.
		backUpForUpgrade, // Take a backup before the first step to another minor version.
		prepareDowngrade, // Tell etcd of a downgrade before any member goes back.
		leaveServices,    // Switch peer URLs to the DNS names of the pods before an external CA issues the peer certificate.
		rollOut,          // Bring the members to the spec, one after the other, the leader last.
		movePeers,        // Have etcd list the URLs at which members reach each other once TLS is turned on or off.
		scale,            // Add or remove a member until there are as many as the spec asks for.
		defragment,       // Have members give back to the disk what is free in their databases.
		stopRehashing,    // Transfer the leadership to a follower that hashes its whole database every minute.
	} {
		if rule(v, p) {
			return true
		}
	}
	return false
}

// neverMembers tells of a name in an annotation that no member ever had: whoever has mistyped it waits in vain for something to happen.
func neverMembers(v *state.View) string {
	for _, name := range slices.Concat(v.Cluster.Spec.Replace, v.Cluster.Spec.WrongData) {
		ordinal, is := strings.CutPrefix(name, v.Cluster.Name+"-")
		if n, err := strconv.Atoi(ordinal); !is || err != nil || n >= v.NextOrdinal() {
			var members []string
			for _, m := range v.ClusterMembers {
				members = append(members, m.Name)
			}
			return fmt.Sprintf("; an annotation names the unknown member %s (the members are %s)", name, state.Enumerate(members))
		}
	}
	return ""
}
