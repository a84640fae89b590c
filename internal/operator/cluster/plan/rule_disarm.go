package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// spacePercent is how much of its quota a database may have for the alarm NOSPACE to be cleared: it would be raised again at once.
const spacePercent = 90

// disarm clears alarms whose cause is gone: those of members that have been removed, NOSPACE once all databases have space, and CORRUPT once all voters
// hold the same data. An alarm outlives its cause, and as long as one is raised, etcd refuses the writes of all.
func disarm(v *state.View, p *Plan) bool {
	for _, m := range v.ClusterMembers {
		if !m.Serves || !v.Etcd.List.Known || v.Leader() == nil {
			continue
		}
		for i, id := range m.Status.AlarmIDs {
			listed := slices.IndexFunc(v.Etcd.List.Members, func(l state.ListedMember) bool { return l.ID == id })
			cleared := DisarmAlarm{ID: id, Alarm: m.Status.ClusterAlarms[i], Via: v.Leader().Name}
			switch {
			case cleared.Alarm == state.AlarmNoSpace && v.RaisedAlarm() == state.AlarmCorrupt:
				continue // etcd 3.5 would forget that data is corrupt, and accept writes.
			case id != state.Nobody && listed < 0:
				p.Progress = Progress{Reason: v1alpha1.ReasonDisarmingAlarm, Activity: ClearingStaleAlarm, Name: cleared.Alarm, Member: id}
			case cleared.Alarm == state.AlarmCorrupt && isUnfounded(v, id):
				cleared.IfAllAgree = true
				p.Progress = Progress{Reason: v1alpha1.ReasonDisarmingAlarm, Activity: ClearingCorruptAlarm}
			case cleared.Alarm == state.AlarmNoSpace && listed >= 0 && allHaveSpace(v):
				cleared.Member = v.Etcd.List.Members[listed].Name
				p.Progress = Progress{Reason: v1alpha1.ReasonDisarmingAlarm, Activity: ClearingSpaceAlarm, Name: cleared.Alarm, Member: cleared.Member}
			default:
				continue
			}
			p.Actions, p.Progress = append(p.Actions, cleared), besides(v, p.Progress)
			return true
		}
	}
	return false
}

// isUnfounded is whether the alarm CORRUPT is raised for nothing by now: the member whose data was wrong has been replaced, and all voters hold the
// same. If it blames a member that can be replaced, that is done all the same: etcd has seen its data differ before.
func isUnfounded(v *state.View, id string) bool {
	if blamed := v.ByID[id]; id != state.Nobody && (blamed == nil || blamed.Listed.Learner || v.Voters() < 2 || v.ServingWithout(blamed.Name) >= 2) {
		return false
	}
	// Nobody writes while the alarm is raised: who has another revision lacks something.
	hashes := v.Compared.Hashes
	return v.Data.Same && !slices.ContainsFunc(hashes, func(h state.DataHash) bool { return h.Revision != hashes[0].Revision })
}

// allHaveSpace is whether the database of every member is known to be well below its quota.
func allHaveSpace(v *state.View) bool {
	return !slices.ContainsFunc(v.Etcd.List.Members, func(l state.ListedMember) bool {
		m := v.ByID[l.ID]
		return m == nil || !m.Serves || m.Pod.Quota <= 0 || m.Status.DBSize*100 >= m.Pod.Quota*spacePercent
	})
}
