package sim

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"

func slowDisk(_ *World, s *State, m int, _ *Pass) bool {
	could := s.serves(m) && s.Voters.has(m) && s.Nodes[m].Disk == state.DiskNormal
	if could {
		s.Nodes[m].Disk = state.DiskSlow
	}
	return could
}

func stallDisk(w *World, s *State, m int, p *Pass) bool {
	could := s.Voters.has(m) && partition(w, s, m, p)
	if could {
		s.Nodes[m].Disk = state.DiskStalled
	}
	return could
}

func recoverDisk(_ *World, s *State, m int, _ *Pass) bool {
	node := &s.Nodes[m]
	could := node.Disk != state.DiskNormal
	node.Cut, node.Disk = node.Cut && node.Disk != state.DiskStalled, state.DiskNormal
	node.WasSlow, s.Live.Members[m].Pod.SlowClients = false, false
	return could
}

// observeDisk adds the state of a member's disk. A stalled member still reports a leader, although its vote no longer counts.
func observeDisk(v *State, m int, o *state.Observation) {
	disk := v.Nodes[m].Disk
	if disk == state.DiskNormal {
		return
	}
	o.Etcd.Disks = append(o.Etcd.Disks, state.Disk{Member: memberName(m), State: disk, Since: longAgo})
	if disk == state.DiskStalled && v.Leader != 0 {
		o.Etcd.Statuses[len(o.Etcd.Statuses)-1].LeaderID = memberID(int(v.Leader)-1, v.Live.Members[m].Claim.Data)
	}
}

// exclude takes a pod out of the client Service, or returns it. A quorum of members with fast disks has to remain.
func (s *State) exclude(member, podUID string, excluded bool, p *Pass) bool {
	m := memberOf(member)
	pod := &s.Live.Members[m].Pod
	if !pod.Exists || podUID != uid("pod", m, true) {
		return false
	}
	fast := s.count(func(other int) bool { return other != m && s.Nodes[other].Disk == state.DiskNormal })
	if node := &s.Nodes[m]; excluded && node.Disk == state.DiskSlow && !node.WasSlow {
		node.WasSlow, pod.SlowClients = true, true
	}
	if pod.Excluded, pod.Draining, pod.ToDefragment = excluded, false, false; excluded && fast < s.quorum() {
		p.broke(KeepsQuorum, "%s is taken out of the client Service, while only %d members are fast", member, fast)
	}
	return true
}

func (s *State) slowPodUID(m int) string {
	if !s.Nodes[m].WasSlow {
		return ""
	}
	return uid("pod", m, s.Live.Members[m].Pod.SlowClients)
}
