package core

import "slices"

// spacePercent is how much of its quota a database may have for the alarm NOSPACE to be cleared: it would be raised again at once.
const spacePercent = 90

// disarm clears alarms whose cause is gone: those of members that have been removed, NOSPACE once all databases have space, and CORRUPT once all voters
// hold the same data. An alarm outlives its cause, and as long as one is raised, etcd refuses the writes of all.
func disarm(v *view, p *plan) bool {
	for _, m := range v.members {
		if !m.serves || !v.Etcd.List.Known || v.leader() == nil {
			continue
		}
		for i, id := range m.status.AlarmIDs {
			listed := slices.IndexFunc(v.Etcd.List.Members, func(l ListedMember) bool { return l.ID == id })
			cleared := DisarmAlarm{ID: id, Alarm: m.status.ClusterAlarms[i], Via: v.leader().Name}
			switch {
			case cleared.Alarm == alarmNoSpace && v.raisedAlarm() == alarmCorrupt:
				continue // etcd 3.5 would forget that data is corrupt, and accept writes.
			case id != nobody && listed < 0:
				p.doing = Progress{Reason: ReasonDisarming, Activity: ClearingStaleAlarm, Name: cleared.Alarm, Member: id}
			case cleared.Alarm == alarmCorrupt && v.isUnfounded(id):
				cleared.IfAllAgree = true
				p.doing = Progress{Reason: ReasonDisarming, Activity: ClearingCorruptAlarm}
			case cleared.Alarm == alarmNoSpace && listed >= 0 && v.allHaveSpace():
				cleared.Member = v.Etcd.List.Members[listed].Name
				p.doing = Progress{Reason: ReasonDisarming, Activity: ClearingSpaceAlarm, Name: cleared.Alarm, Member: cleared.Member}
			default:
				continue
			}
			p.actions, p.doing = append(p.actions, cleared), v.besides(p.doing)
			return true
		}
	}
	return false
}

// isUnfounded is whether the alarm CORRUPT is raised for nothing by now: the member whose data was wrong has been replaced, and all voters hold the
// same. If it blames a member that can be replaced, that is done all the same: etcd has seen its data differ before.
func (v *view) isUnfounded(id string) bool {
	if blamed := v.byID[id]; id != nobody && (blamed == nil || v.voters() < 2 || v.servingWithout(blamed.Name) >= 2) {
		return false
	}
	// Nobody writes while the alarm is raised: who has another revision lacks something.
	hashes := v.Compared.Hashes
	return v.data.same && !slices.ContainsFunc(hashes, func(h DataHash) bool { return h.Revision != hashes[0].Revision })
}

// allHaveSpace is whether the database of every member is known to be well below its quota.
func (v *view) allHaveSpace() bool {
	return !slices.ContainsFunc(v.Etcd.List.Members, func(l ListedMember) bool {
		m := v.byID[l.ID]
		return m == nil || !m.serves || m.Pod.Quota <= 0 || m.status.DBSize*100 >= m.Pod.Quota*spacePercent
	})
}
