//go:build bench

package scale

import (
	"context"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// A busy database starts with 25 MB, and grows by 9 MB per hour.
const firstRevision, writesPerSecond, bytesPerWrite = 100_000, 10, 250

// leader returns the ID of the leader, or 0 without a quorum.
func (c *cluster) leader() uint64 {
	if c.leading == nil {
		return 0
	}
	return c.leading.id
}

// update elects a leader if necessary, and notes the end of an upgrade. The caller holds the lock.
func (*stand) update(c *cluster) {
	voters := slices.DeleteFunc(slices.Clone(c.members), func(m *member) bool { return m.learner })
	up := slices.DeleteFunc(slices.Clone(voters), func(m *member) bool { return !m.up })
	if len(up) <= len(voters)/2 {
		c.leading = nil
	} else if !slices.Contains(up, c.leading) {
		c.leading = up[0]
	}
	c.rolling = c.rolling && slices.ContainsFunc(c.members, func(m *member) bool { return !m.up || m.version == version })
}

// stopAt stops the member at an address: its pod is deleted, or its node is lost.
func (s *stand) stopAt(address string, lost bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	m := s.members[address]
	if m == nil {
		return
	}
	delete(s.members, address)
	m.lost.Store(lost)
	if m.up = false; !lost {
		m.stop()
		m.rolling = m.rolling || slices.Contains(m.members, m)
	}
	s.update(m.cluster)
	rolling := 0
	for _, c := range s.clusters {
		if c.rolling {
			rolling++
		}
	}
	s.mostRolling = max(s.mostRolling, rolling)
}

// change applies a change to a member of the cluster that was called.
func (s *stand) change(ctx context.Context, id uint64, apply func(*member)) (*etcdserverpb.ResponseHeader, error) {
	called, header, err := s.asked(ctx)
	if err != nil {
		return nil, err
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	i := slices.IndexFunc(called.members, func(m *member) bool { return m.id == id })
	if i < 0 {
		return nil, rpctypes.ErrGRPCMemberNotFound
	}
	apply(called.members[i])
	s.update(called.cluster)
	return header, nil
}

// MemberAdd implements etcdserverpb.ClusterServer.
func (s *stand) MemberAdd(ctx context.Context, request *etcdserverpb.MemberAddRequest) (*etcdserverpb.MemberAddResponse, error) {
	called, header, err := s.asked(ctx)
	if err != nil {
		return nil, err
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	url := request.PeerURLs[0]
	called.members = append(called.members, &member{cluster: called.cluster, id: idOf(url), peerURL: url, learner: request.IsLearner})
	return &etcdserverpb.MemberAddResponse{Header: header, Member: &etcdserverpb.Member{ID: idOf(url)}}, nil
}

// MemberPromote implements etcdserverpb.ClusterServer.
func (s *stand) MemberPromote(ctx context.Context, request *etcdserverpb.MemberPromoteRequest) (*etcdserverpb.MemberPromoteResponse, error) {
	header, err := s.change(ctx, request.ID, func(m *member) { m.learner = false })
	return &etcdserverpb.MemberPromoteResponse{Header: header}, err
}

// MemberRemove implements etcdserverpb.ClusterServer.
func (s *stand) MemberRemove(ctx context.Context, request *etcdserverpb.MemberRemoveRequest) (*etcdserverpb.MemberRemoveResponse, error) {
	header, err := s.change(ctx, request.ID, func(m *member) {
		m.members = slices.DeleteFunc(m.members, func(other *member) bool { return other == m })
		s.removed[m.cluster.name+"/"+m.name] = time.Now()
	})
	return &etcdserverpb.MemberRemoveResponse{Header: header}, err
}

// MoveLeader implements etcdserverpb.MaintenanceServer.
func (s *stand) MoveLeader(ctx context.Context, request *etcdserverpb.MoveLeaderRequest) (*etcdserverpb.MoveLeaderResponse, error) {
	header, err := s.change(ctx, request.TargetID, func(m *member) { m.leading = m })
	return &etcdserverpb.MoveLeaderResponse{Header: header}, err
}

// Alarm implements etcdserverpb.MaintenanceServer. No member has one.
func (s *stand) Alarm(ctx context.Context, _ *etcdserverpb.AlarmRequest) (*etcdserverpb.AlarmResponse, error) {
	_, header, err := s.asked(ctx)
	return &etcdserverpb.AlarmResponse{Header: header}, err
}

// Compact implements etcdserverpb.KVServer.
func (s *stand) Compact(ctx context.Context, _ *etcdserverpb.CompactionRequest) (*etcdserverpb.CompactionResponse, error) {
	_, header, err := s.asked(ctx)
	return &etcdserverpb.CompactionResponse{Header: header}, err
}
