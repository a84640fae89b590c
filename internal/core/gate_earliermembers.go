package core

// earlierMembers waits while pods of an earlier cluster of this name still run, as they do after an EtcdCluster was deleted and made again at
// once. A new cluster beside them would mix with the old one.
func earlierMembers(v *view) (plan, bool) {
	return plan{doing: Progress{Reason: ReasonCleaningUp, Activity: AwaitingOldMembers}}, v.earlierMembersRun
}
