package core

// deleting leaves a cluster that is being deleted alone: Kubernetes' garbage collector deletes all it owns, and claims carry the retention
// policy themselves. Nothing is left to do that could keep the deletion from ending.
func deleting(v *view) (plan, bool) {
	return plan{fixedPhase: PhaseDeleting, doing: Progress{Reason: ReasonDeleting, Activity: Deleting}}, v.Cluster.Deleting
}
