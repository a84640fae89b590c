package core

import (
	"slices"
	"strings"
)

// view is an observation with what follows from it, worked out once.
type view struct {
	Observation
	// clusterID is etcd's ID of the cluster, from wherever it was recorded; empty if it was never formed.
	clusterID string
	// founders are the names of the members that the cluster is, or was, founded with.
	founders []string
	// members are those that the cluster has, or is founded with.
	members []*memberView
	// leftovers are what Kubernetes still has of members that are not in the member list any more.
	leftovers []*memberView
	byName    map[string]*memberView
	byID      map[string]*memberView
	// data is whose data is right.
	data verdict
	// earlierMembersRun is whether members of an earlier cluster of this name still answer.
	earlierMembersRun bool
	// partition is how the network between the members is cut.
	partition partition
	// changedPeerURLs are the listed members whose peer URL is not one that the operator assigns.
	changedPeerURLs []ListedMember
	// allRefused is whether to decide as if nothing could be deleted, see [refused].
	allRefused bool
}

// memberView is a member with what follows for it.
type memberView struct {
	Member
	// status is what it says; empty if it was not asked. listed is its entry in etcd's list; nil without one.
	status MemberStatus
	listed *ListedMember
	// wrongMember is whether another member answers at its address, with the data of that one.
	wrongMember bool
	// serves: the member answers, knows a leader, belongs to this cluster and is not corrupt. Its vote counts.
	serves bool
	// healthy members serve and have raised no alarm.
	healthy  bool
	caughtUp bool
	lag      uint64
	leads    bool
	// problem says why it is not healthy.
	problem Problem
	// starting members have never run yet, and nothing says that they will not.
	starting bool
}

// newView works out what follows from an observation.
func newView(o Observation) *view {
	v := &view{Observation: o, byName: map[string]*memberView{}, byID: map[string]*memberView{}}
	v.Members = slices.Clone(o.Members)
	slices.SortStableFunc(v.Members, func(a, b Member) int { return CompareNames(a.Name, b.Name) })
	v.clusterID = o.Cluster.Recorded.ClusterID
	if v.clusterID == "" && !o.awaitsData() {
		v.clusterID = o.markedClusterID()
	}
	if v.clusterID != "" && o.Etcd.List.ClusterID != v.clusterID {
		// The list of another cluster says nothing about this one.
		v.Etcd.List = MemberList{}
	}
	for _, m := range v.Members {
		v.byName[m.Name] = &memberView{Member: m}
	}
	v.ignoreOtherClusters()
	v.ignoreEarlierMembers()
	v.nameListed()
	if v.clusterID == "" && v.Etcd.List.Known {
		v.clusterID = v.Etcd.List.ClusterID
	}
	v.founders = v.findFounders()
	v.findMembers()
	v.markRemounts()
	v.joinEtcd()
	v.data = v.judgeData()
	for _, m := range v.members {
		v.assessHealth(m)
	}
	v.findPartition()
	return v
}

// ignoreOtherClusters leaves out, before it is known which cluster is ours, a list that has none of our members, and the answers of members of
// that cluster: the address of a founder has passed to another pod, and the cache does not show that yet.
func (v *view) ignoreOtherClusters() {
	list := v.Etcd.List
	if v.clusterID != "" || !list.Known || slices.ContainsFunc(list.Members, func(l ListedMember) bool { return l.Name != "" }) {
		return
	}
	v.Etcd.List = MemberList{}
	v.Etcd.Statuses = slices.DeleteFunc(slices.Clone(v.Etcd.Statuses), func(s MemberStatus) bool { return s.ClusterID == list.ClusterID })
}

// ignoreEarlierMembers leaves out what pods say that are not of our StatefulSets, before it is known which cluster is ours: an
// earlier one of this name may still be on its way out.
func (v *view) ignoreEarlierMembers() {
	v.earlierMembersRun = v.clusterID == "" && slices.ContainsFunc(v.Etcd.Statuses, func(s MemberStatus) bool {
		m := v.byName[s.Member]
		return s.Answered && (m == nil || !m.Workload.Exists())
	})
	if v.earlierMembersRun {
		v.Etcd = Etcd{}
	}
}

// nameListed recognizes members by their ID whose peer URL was changed by hand: they answer, or answered before.
func (v *view) nameListed() {
	v.Etcd.List.Members = slices.Clone(v.Etcd.List.Members)
	slices.SortFunc(v.Etcd.List.Members, func(a, b ListedMember) int { return strings.Compare(a.ID, b.ID) })
	for i := range v.Etcd.List.Members {
		l := &v.Etcd.List.Members[i]
		unknownURL := l.Name == ""
		for _, s := range v.Etcd.Statuses {
			if l.Name == "" && s.Answered && s.ID == l.ID {
				l.Name = s.Member
			}
		}
		for _, m := range v.Cluster.Recorded.Members {
			if l.Name == "" && m.ID == l.ID {
				l.Name = m.Name
			}
		}
		if unknownURL && l.Name != "" {
			v.changedPeerURLs = append(v.changedPeerURLs, *l)
		}
	}
}

// joinEtcd connects what Kubernetes has with what etcd said: by the member that was asked, by the peer URL that it was
// added with, and by member ID.
func (v *view) joinEtcd() {
	for _, s := range v.Etcd.Statuses {
		if m := v.byName[s.Member]; m != nil {
			m.status = s
		}
	}
	for i := range v.Etcd.List.Members {
		l := &v.Etcd.List.Members[i]
		m := v.byName[l.Name]
		if m == nil {
			continue
		}
		m.listed = l
		if m.wrongMember = m.status.Answered && m.status.ID != l.ID; !m.wrongMember {
			v.byID[l.ID] = m
		}
	}
}
