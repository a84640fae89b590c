package decision_test

import (
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func memberID(name string) string { return "id-of-" + name }

func (w *world) founders() []string {
	if recorded := w.Cluster.Recorded.BootstrapMembers; len(recorded) > 0 {
		return recorded
	}
	for _, m := range w.Members {
		if m.Workload.Exists() && m.Workload.Start == state.StartBootstrap && len(m.Workload.InitialCluster) > 0 {
			return m.Workload.InitialCluster
		}
	}
	return expand("demo-0.." + itoa(w.Cluster.Spec.Size-1))
}

// form makes the member list: founders, and whoever has joined since.
func (w *world) form() {
	if w.formed {
		return
	}
	w.formed = true
	for _, name := range w.founders() {
		e := &entry{name: name}
		if m := w.find(name); m != nil {
			mode := peersOf(m.Workload.MemberHash)
			e.tls = mode == state.PeersTLS || mode == state.PeersBoth && !w.tls
		}
		w.list = append(w.list, e)
	}
	for _, m := range w.Members {
		if w.answers[m.Name].joined && w.entry(m.Name) == nil {
			w.list = append(w.list, &entry{name: m.Name})
		}
	}
}

func (w *world) entry(name string) *entry {
	for _, e := range w.list {
		if e.name == name {
			return e
		}
	}
	return nil
}

// observe is the world as the core sees it: etcd's answers follow from what runs.
func (w *world) observe() state.Observation {
	w.wish()
	if w.leader != "" {
		w.form()
	}
	o := w.Observation
	o.Members = slices.Clone(w.Members)
	o.Etcd = state.Etcd{Disconnected: w.disconnected, PeersError: w.Etcd.PeersError, Rehashing: w.Etcd.Rehashing, Snapshots: w.Etcd.Snapshots}
	o.Etcd.IdleFor, o.Etcd.SlowWatchers = w.Etcd.IdleFor, w.Etcd.SlowWatchers
	for i, m := range o.Members {
		o.Members[i].Workload.Quota = w.quotaOf(m.Workload.MemberHash)
		if !m.Pod.Running {
			continue
		}
		o.Members[i].Pod.Quota = w.quotaOf(m.Pod.MemberHash)
		a, s := w.answers[m.Name], w.status(m.Name)
		o.Etcd.Statuses = append(o.Etcd.Statuses, s)
		if !s.Answered {
			continue
		}
		a.joined = a.joined || s.LeaderID != ""
		o.Etcd.List.Known = o.Etcd.List.Known || w.leader != "" && !w.listHidden && a.clusterID == "" && w.entry(m.Name) != nil
	}
	if o.Etcd.List.Known {
		o.Etcd.List = w.memberList()
	}
	w.readMetrics(&o)
	if due := plan.ComparesData(o); len(due.Members) > 0 {
		o.Compared = state.Comparison{At: w.Now, Revision: due.Revision}
		for _, name := range due.Members {
			o.Compared.Hashes = append(o.Compared.Hashes, state.DataHash{Member: name, Hash: w.answers[name].data, Revision: 100})
		}
		if w.comparisonFails {
			o.Compared.Hashes, o.Compared.Error = nil, "etcdserver: mvcc: required revision has been compacted"
		}
	}
	if plan.AsksLeader(o) != "" {
		o.Etcd.Connected = w.connections()
	}
	return o
}

// memberList is etcd's member list as the core sees it.
func (w *world) memberList() state.MemberList {
	list := state.MemberList{Known: true, ClusterID: "c1"}
	for _, e := range w.list {
		a := w.answers[e.name]
		l := state.ListedMember{
			ID: memberID(e.name), Name: e.name, PeerURL: "http://" + e.name + "-0.demo-peer:2380",
			Started: a != nil && a.joined, Learner: e.learner,
		}
		if e.tls != w.tls {
			l.WantedPeerURL = "https://" + e.name
		}
		if e.url != "" {
			l.Name, l.PeerURL, l.Started = "", e.url, true
		}
		list.Members = append(list.Members, l)
	}
	return list
}

// peers is how members are to talk to each other next.
func (w *world) peers() state.PeerMode {
	wanted := state.PeersPlain
	if w.tls {
		wanted = state.PeersTLS
	}
	known := w.leader != "" && !w.listHidden && w.formed
	for _, e := range w.list {
		if known && e.tls != w.tls {
			return state.PeersBoth
		}
	}
	for _, m := range w.Members {
		if !known && m.Workload.Exists() && peersOf(m.Workload.MemberHash) != wanted {
			return state.PeersBoth
		}
	}
	return wanted
}

// peersOf is how a member talks to others that was made with a hash.
func peersOf(hash string) state.PeerMode {
	for _, mode := range []state.PeerMode{state.PeersBoth, state.PeersTLS} {
		if strings.Contains(hash, "~"+mode.String()) {
			return mode
		}
	}
	return state.PeersPlain
}

// connections are what the leader says of its peers.
func (w *world) connections() state.Connected {
	if w.leaderMute {
		return state.Connected{Error: "reading the metrics of http://10.0.0.1:2379: connection refused"}
	}
	var c state.Connected
	for _, e := range w.list {
		if w.connected(e) && e.name != w.leader {
			c.IDs = append(c.IDs, memberID(e.name))
		}
	}
	return c
}

// status is what a member that runs says.
func (w *world) status(name string) state.MemberStatus {
	a := w.answers[name]
	s := state.MemberStatus{Member: name}
	if a.silent {
		s.Error, s.Listens = "connection refused", a.listens
		if s.Rejects = a.rejects; s.Rejects {
			s.Error = "etcdserver: invalid auth token"
		}
		return s
	}
	leader := a.follows
	if leader == "" {
		leader = w.leader
	}
	s.Answered, s.ID, s.ClusterID = true, memberID(name), "c1"
	if a.clusterID != "" {
		s.ID, s.ClusterID = memberID(name)+"-in-"+a.clusterID, a.clusterID
	}
	if leader != "" && !a.leaderless {
		s.LeaderID = memberID(leader)
		if a.clusterID != "" {
			s.LeaderID += "-in-" + a.clusterID
		}
	}
	s.Version, s.StorageVersion, s.Errors, s.DowngradeTarget = a.version, a.stored, a.errors, w.downgrade
	s.Behind = a.behind
	s.Learner = w.entry(name) != nil && w.entry(name).learner
	s.DBSize, s.DBSizeInUse, s.Revision, s.RaftApplied = max(a.size, 1<<20), max(a.used, 1<<19), max(a.revision, 100), 100_000-a.lag
	for _, raised := range w.alarms {
		if a.clusterID != "" {
			break
		}
		s.ClusterAlarms, s.AlarmIDs = append(s.ClusterAlarms, raised.kind), append(s.AlarmIDs, raised.id())
		if raised.member == name {
			s.Alarms = append(s.Alarms, raised.kind)
		}
	}
	return s
}

// id is that of the member for which an alarm is raised, or of nobody.
func (a alarm) id() string {
	if a.member == "nobody" {
		return "0"
	}
	return memberID(a.member)
}

// connected is whether etcd itself can count on a member.
func (w *world) connected(e *entry) bool {
	m := w.find(e.name)
	a := w.answers[e.name]
	stopping := m != nil && m.Pod.Deleting && !m.Pod.Overdue
	apart := a != nil && (a.leaderless || a.clusterID != "" || a.silent && !a.connected)
	return e.url != "" || m != nil && m.Pod.Running && !stopping && !apart && a.joined
}

func (w *world) find(name string) *state.Member {
	for i := range w.Members {
		if w.Members[i].Name == name {
			return &w.Members[i]
		}
	}
	return nil
}

// refusal is why etcd would refuse a change of its membership, see mayAddMember, mayRemoveMember and mayPromote in
// server/etcdserver/server.go: the cluster is run with strict-reconfig-check. Nothing that the core decides should be
// refused while nothing has changed.
func (w *world) refusal(action state.Action) string {
	voters, connected, learners := 0, 0, 0
	var ids []string
	for _, e := range w.list {
		ids = append(ids, memberID(e.name))
		switch {
		case e.learner:
			learners++
		default:
			voters++
			if w.connected(e) {
				connected++
			}
		}
	}
	slices.Sort(ids)
	switch step := action.(type) {
	case plan.AddMember:
		switch {
		case w.entry(step.Member) != nil:
			return "Peer URLs already exists"
		case learners >= w.Cluster.Spec.MaxLearners:
			return "too many learner members in cluster"
		case voters > 1 && connected < state.Quorum(voters+1):
			return "unhealthy cluster"
		case !slices.Equal(step.ExpectedIDs, ids):
			return "the member list is another one"
		}
	case plan.PromoteMember:
		e := w.entry(step.Member)
		switch {
		case e == nil:
			return "member not found"
		case !e.learner:
			return "can only promote a learner member"
		case w.answers[e.name].lag > 10_000 || !w.connected(e):
			return "can only promote a learner member which is in sync with leader"
		case connected+1 < state.Quorum(voters+1):
			return "not enough started members"
		}
	case plan.RemoveMember:
		e := w.entry(step.Member)
		switch {
		case e == nil:
			return "member not found"
		case !e.learner && !w.connected(e) && connected < state.Quorum(voters-1):
			return "not enough started members"
		case !e.learner && w.connected(e) && connected-1 < 1+(voters-1)/2:
			return "unhealthy cluster"
		case !slices.Equal(step.ExpectedIDs, ids):
			return "the member list is another one"
		}
	}
	return ""
}
