package core

import (
	"slices"
	"time"
)

// Conditions of every object. They say the same as the others, in the words that deployment tools know.
const (
	// `True`: the object is as its spec asks, and serves. `False`: it is not; the reason and the message say what is in the way. `Unknown`: the operator
	// gets no answer.
	Ready = "Ready"
	// `True`: something is still being done, or waited for. It is absent otherwise.
	Reconciling = "Reconciling"
	// `True`: a person has to act. It is absent otherwise.
	Stalled = "Stalled"
)

// StalledAfter is how long a problem lasts before an object is stalled. Some tools give a deployment up as soon as they see that. Until then the missing
// Secret may be applied, or a node be added.
const StalledAfter = time.Minute

// Readiness are the conditions for deployment tools. An object that is not ready is either reconciling or stalled, never both: tools would believe the
// condition that they read first. before has the last conditions.
func Readiness(before []Condition, now time.Time, ready Condition, stalled bool) []Condition {
	if ready.Reason == "" {
		return nil // Nothing is known of the object yet.
	}
	ready.Type = Ready
	said := []Condition{ready}
	if ready.Status != True {
		why := ready
		why.Type, why.Status = Reconciling, True
		if stalled {
			why.Type = Stalled
		}
		said = append(said, why)
	}
	for i := range said {
		said[i].Since = now
		for _, c := range before {
			if c.Type == said[i].Type && c.Status == said[i].Status {
				said[i].Since = c.Since
			}
		}
	}
	return said
}

// readiness follows from the other conditions of a report.
func (v *view) readiness(r Report) []Condition {
	available, _ := r.condition(Available)
	progress, _ := r.condition(Progressing)
	degraded, _ := r.condition(Degraded)
	ready, stalled := progress, false
	ready.Status = False
	switch {
	case progress.Reason == ReasonDeleting:
	case degraded.Status == True && degraded.Reason != ReasonSlowDisk && degraded.Reason != ReasonClockDiffers: // With these two all members serve.
		// With a slow disk it may have been degraded for days, and ready.
		stalled = needsPerson(available, progress, degraded) && min(v.Now.Sub(degraded.Since), v.unreadyFor()) >= StalledAfter
		if progress.Status == True && !stalled {
			break
		}
		if ready = degraded; available.Reason == ReasonQuorumLost {
			ready = available // It says who is missing, and the ways out.
		}
		if ready.Status = False; available.Status == Unknown {
			ready.Status = Unknown
		}
	case progress.Reason == ReasonHibernated && available.Reason == ReasonHibernated:
		ready.Status = True
	case progress.Reason == ReasonPaused && (available.Status == False || v.hasPendingChanges()):
		stalled = true
	case progress.Reason == ReasonHibernated, progress.Reason == ReasonRestoring:
	case progress.Status == True && (progress.Reason != ReasonCertificates || !v.waitsForClients()): // Clients may take days to trust another authority.
	default:
		ready = available
	}
	return Readiness(v.Cluster.Recorded.Readiness, v.Now, ready, stalled)
}

// hasPendingChanges reports whether the members differ from the spec in their number, their pods or their volumes.
func (v *view) hasPendingChanges() bool {
	spec := v.Cluster.Spec
	return len(v.members) != spec.Size || spec.Version != spec.FinalVersion || len(v.exchanges()) > 0 || slices.ContainsFunc(v.members, func(m *memberView) bool {
		return m.outdated(spec.MemberHash) || slices.ContainsFunc(m.Volumes, Volume.shouldGrow)
	})
}

// unreadyFor is for how long the cluster has been reported as not ready.
func (v *view) unreadyFor() time.Duration {
	for _, c := range v.Cluster.Recorded.Readiness {
		if c.Type == Ready && c.Status != True {
			return v.Now.Sub(c.Since)
		}
	}
	return 0
}

// needsPerson is whether the operator does not get over a problem by itself. Without a quorum, or if something stops it, it replaces no member.
func needsPerson(available, progress, degraded Condition) bool {
	if degraded.Reason == ReasonClaimDeleted && (progress.Reason == ReasonExchanging || progress.Reason == ReasonJoining) {
		return false // Others are about to take the members' place.
	}
	stopped := progress.Status == False && (available.Reason == ReasonQuorumLost || progress.Reason != ReasonSettled)
	return !resolvesItself(degraded.Reason) || stopped && !isStartupReason(degraded.Reason)
}
