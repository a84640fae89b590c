package core

import "time"

// plan is what the rules make of a view.
type plan struct {
	actions []Action
	// doing says what is being done or waited for; empty means nothing is.
	doing Progress
	// blocked says what is in the way; the user has to act.
	blocked Problem
	// fixedPhase is the phase of a cluster whose members are left alone, or stopped; empty for all others.
	fixedPhase string
	// note is what there is to say of a cluster to which nothing is to be done.
	note string
	// auth is what follows for users and roles; nil if they were not looked at.
	auth *authPlan
	// meanwhile is as in [Decision].
	meanwhile time.Duration
	refused   refused
}

// Decide decides what happens next. See the package comment for its laws, and docs/architecture for the rules as a
// table.
func Decide(o Observation) Decision {
	v := newView(o)
	p := planFor(v)
	report := v.report(p)
	return Decision{
		Actions:      p.actions,
		Report:       report,
		Events:       v.events(report),
		Cuts:         v.partition.cuts,
		RequeueAfter: v.requeueAfter(p),
		RestsFor:     v.restsFor(p, report),
		Meanwhile:    p.meanwhile,
		Refused:      p.refused.failure,
	}
}

// planFor applies the rules to a cluster. It also adds the time of a planned replacement to the problem of that member.
func planFor(v *view) plan {
	for _, m := range v.members {
		v.tellReplacement(m)
	}
	p := decide(v)
	if v.waking() && !v.Etcd.List.Known && p.fixedPhase == "" && !p.doing.IsZero() && p.doing.Reason != ReasonWaking {
		// The members were stopped on purpose, and are still starting. If the status told of another change alone, the next round would take them for lost, and
		// raise an alarm.
		p.doing = v.besides(p.doing)
	}
	if untouched := p.fixedPhase == PhaseDeleting || p.fixedPhase == PhasePaused; p.blocked.IsZero() && !untouched {
		p.blocked = v.Cluster.Spec.DeferredChanges
	}
	return p
}

// decide asks all rules in their order. Each stands in a file of its name: gate_*.go, upkeep_*.go or rule_*.go.
func decide(v *view) plan {
	// While one of the gates is shut, nothing else is done.
	for _, gate := range []func(*view) (plan, bool){
		deleting,           // Leave a cluster that is being deleted to Kubernetes' garbage collector.
		paused,             // Leave a cluster alone while spec.paused is true.
		neverStarted,       // Make nothing for a cluster that was created with size 0.
		adoptOrphans,       // Adopt the objects of this cluster that have no owner.
		earlierMembers,     // Wait until the members of an earlier cluster of this name are gone.
		awaitBootstrapData, // Wait for the data of the backup with which the cluster begins.
		earlierVolumes,     // Found no cluster over the data of an earlier one.
		hibernate,          // Stop all members if the size is 0, or while a restore replaces their data.
		certificates,       // Wait for certificates without which no member can start.
		tokenKey,           // Store the JWT signing key before the first member starts.
		unconfirmedRemoval, // Delete nothing if voters were dropped from the member list without a majority.
	} {
		if p, shut := gate(v); shut {
			return p
		}
	}
	certificates := v.writeCertificates()
	p := plan{blocked: v.namesTaken(), actions: certificates.actions}
	// Upkeep takes nothing from any member, so that all of it is done at once.
	for _, upkeep := range []func(*view) []Action{
		(*view).applyObjects,        // Apply the Services, ConfigMaps and policies that are missing or drifted.
		(*view).applyMembers,        // Make the StatefulSets that are missing, and mend those that drifted.
		(*view).sealPods,            // Keep pods of members that have run from starting over on an empty volume.
		(*view).markVolumes,         // Record on claims whose data they hold, in case the status is lost.
		(*view).expandVolumes,       // Let volumes grow in place.
		(*view).retryRefused,        // Have pods made that Kubernetes has refused, e.g. for a quota.
		(*view).deleteStaleConfigs,  // Delete configurations that no member refers to.
		(*view).compact,             // Remove the history of keys that is older than the spec asks for.
		(*view).endDefragmentations, // Have pods that have defragmented their database not do so again.
	} {
		p.actions = append(p.actions, upkeep(v)...)
	}
	p.auth = v.reconcileAuth()
	p.actions = append(p.actions, p.auth.actions...)
	if p.blocked.IsZero() {
		p.blocked = v.undecidedData()
	}
	if p.blocked.IsZero() {
		p.blocked = v.outOfReach()
	}
	// These rules take one member at a time: the first that acts, or waits for what it has begun, is the last that is asked.
	for _, rule := range []func(*view, *plan) bool{
		regainQuorum,     // Go on without the majority that is lost, if the spec asks for that.
		recreate,         // Make a member again that waits for volumes that the spec has changed since.
		disarm,           // Clear alarms whose cause is gone, for which etcd refuses all writes.
		cleanUp,          // Delete the StatefulSets and claims of removed members.
		replaceBroken,    // Remove a member that can never serve again with the data it has.
		removeUnneeded,   // Remove a member beyond the size that does not serve, before a rollout waits for it.
		promote,          // Make a learner that has caught up a voter.
		awaitImage,       // Give no other member an image that is of another minor than it is said to be.
		prepareDowngrade, // Tell etcd of a downgrade before any member goes back.
		leaveServices,    // Switch peer URLs to the DNS names of the pods before an external CA issues the peer certificate.
		rollOut,          // Bring the members to the spec, one after the other, the leader last.
		movePeers,        // Have etcd list the URLs at which members reach each other once TLS is turned on or off.
		scale,            // Add or remove a member until there are as many as the spec asks for.
		defragment,       // Have members give back to the disk what is free in their databases.
	} {
		if rule(v, &p) {
			break
		}
	}
	if p.doing.IsZero() && (v.clusterID == "" || v.lacksMember() || v.starting()) {
		p.doing = v.creationProgress()
	}
	if soon := v.requeueAfter(plan{doing: p.doing}); soon < requeueSettled {
		p.meanwhile = soon
	}
	p.tryRefused()
	p.note = v.otherPatch() + v.neverMembers()
	if c := p.auth.condition; c.Status == False {
		p.reportAuth(Problem{c.Reason, c.Message})
	}
	p.reportAuth(v.Auth.Tokens.report())
	if p.doing.IsZero() {
		p.doing = certificates.doing
	}
	if p.doing.IsZero() {
		p.doing = v.underWay()
	}
	return p
}
