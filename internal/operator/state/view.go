// Package state has the observation of a cluster and what follows from it: health, quorum and network partitions. It also has the types that all
// features report in: conditions, reasons and events. It does no I/O.
package state

import (
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// View is an observation with what follows from it, worked out once.
type View struct {
	Observation
	// ClusterID is etcd's ID of the cluster, from wherever it was recorded; empty if it was never formed.
	ClusterID string
	// Founders are the names of the members that the cluster is, or was, founded with.
	Founders []string
	// ClusterMembers are those that the cluster has, or is founded with.
	ClusterMembers []*MemberView
	// Leftovers are what Kubernetes still has of members that are not in the member list any more.
	Leftovers []*MemberView
	// Source are the listed members of a migration's source. They are in ByID, but not in ByName.
	Source []*MemberView
	ByName map[string]*MemberView
	ByID   map[string]*MemberView
	// Data is whose data is right.
	Data verdict
	// EarlierMembersRun is whether members of an earlier cluster of this name still answer.
	EarlierMembersRun bool
	// Partition is how the network between the members is cut.
	Partition partition
	// ChangedPeerURLs are the listed members whose peer URL is not one that the operator assigns.
	ChangedPeerURLs []ListedMember
	// AllRefused is whether to decide as if nothing could be deleted, see [refused].
	AllRefused bool
}

// MemberView is a member with what follows for it.
type MemberView struct {
	Member
	// Status is what it says; empty if it was not asked. listed is its entry in etcd's list; nil without one.
	Status MemberStatus
	Listed *ListedMember
	// WrongMember is whether another member answers at its address, with the data of that one.
	WrongMember bool
	// Serves: the member answers, knows a leader, belongs to this cluster and is not corrupt. Its vote counts.
	Serves bool
	// Healthy members serve and have raised no alarm.
	Healthy  bool
	CaughtUp bool
	Lag      uint64
	Leads    bool
	Disk     Disk
	// Problem says why it is not healthy.
	Problem reporting.Problem
	// Starting members have never run yet, and nothing says that they will not.
	Starting bool
}

// NewView works out what follows from an observation.
func NewView(o Observation) *View {
	v := &View{Observation: o, ByName: map[string]*MemberView{}, ByID: map[string]*MemberView{}}
	v.Members = slices.Clone(o.Members)
	slices.SortStableFunc(v.Members, func(a, b Member) int { return CompareNames(a.Name, b.Name) })
	v.adjustSpecForMigration()
	v.ClusterID = o.Cluster.Recorded.ClusterID
	if v.ClusterID == "" && !o.AwaitsData() && !o.RejectsEarlierData() {
		v.ClusterID = o.markedClusterID()
	}
	if v.ClusterID != "" && o.Etcd.List.ClusterID != v.ClusterID {
		// The list of another cluster says nothing about this one.
		v.Etcd.List = MemberList{}
	}
	for _, m := range v.Members {
		v.ByName[m.Name] = &MemberView{Member: m}
	}
	v.ignoreOtherClusters()
	v.ignoreEarlierMembers()
	v.nameListed()
	if v.ClusterID == "" && v.Etcd.List.Known {
		v.ClusterID = v.Etcd.List.ClusterID
	}
	v.Founders = v.findFounders()
	v.findMembers()
	v.markRemounts()
	v.joinEtcd()
	v.markLargerQuotas()
	v.joinDisks()
	v.Data = v.judgeData()
	for _, m := range v.ClusterMembers {
		v.assessHealth(m)
	}
	v.findSource()
	v.findPartition()
	return v
}

// ignoreOtherClusters leaves out, before it is known which cluster is ours, a list that has none of our members, and the answers of members of
// that cluster: the address of a founder has passed to another pod, and the cache does not show that yet.
func (v *View) ignoreOtherClusters() {
	list := v.Etcd.List
	if v.ClusterID != "" || !list.Known || v.Migrating() || slices.ContainsFunc(list.Members, func(l ListedMember) bool { return l.Name != "" }) {
		return
	}
	v.Etcd.List = MemberList{}
	v.Etcd.Statuses = slices.DeleteFunc(slices.Clone(v.Etcd.Statuses), func(s MemberStatus) bool { return s.ClusterID == list.ClusterID })
}

// ignoreEarlierMembers leaves out what pods say that are not of our StatefulSets, before it is known which cluster is ours: an
// earlier one of this name may still be on its way out.
func (v *View) ignoreEarlierMembers() {
	v.EarlierMembersRun = v.ClusterID == "" && slices.ContainsFunc(v.Etcd.Statuses, func(s MemberStatus) bool {
		m := v.ByName[s.Member]
		return s.Answered && (m == nil || !m.Workload.Exists())
	})
	if v.EarlierMembersRun {
		v.Etcd = Etcd{}
	}
}

// nameListed recognizes members by their ID whose peer URL was changed by hand: they answer, or answered before.
func (v *View) nameListed() {
	v.Etcd.List.Members = slices.Clone(v.Etcd.List.Members)
	slices.SortFunc(v.Etcd.List.Members, func(a, b ListedMember) int { return strings.Compare(a.ID, b.ID) })
	for i := range v.Etcd.List.Members {
		l := &v.Etcd.List.Members[i]
		if l.Source != "" {
			continue
		}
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
			v.ChangedPeerURLs = append(v.ChangedPeerURLs, *l)
		}
	}
}

// joinEtcd connects what Kubernetes has with what etcd said: by the member that was asked, by the peer URL that it was
// added with, and by member ID.
func (v *View) joinEtcd() {
	for _, s := range v.Etcd.Statuses {
		if m := v.ByName[s.Member]; m != nil {
			m.Status = s
		}
	}
	for i := range v.Etcd.List.Members {
		l := &v.Etcd.List.Members[i]
		m := v.ByName[l.Name]
		if m == nil {
			continue
		}
		m.Listed = l
		if m.WrongMember = m.Status.Answered && m.Status.ID != l.ID; !m.WrongMember {
			v.ByID[l.ID] = m
		}
	}
}
