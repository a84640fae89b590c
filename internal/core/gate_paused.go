package core

// paused leaves a cluster alone while spec.paused is true.
func paused(v *view) (plan, bool) {
	return plan{fixedPhase: PhasePaused, doing: Progress{Reason: ReasonPaused, Activity: Paused}}, v.Cluster.Spec.Paused
}
