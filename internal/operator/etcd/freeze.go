package etcd

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// freezeGracePeriod is for how long members are waited for that have not heard of it.
const freezeGracePeriod = 2 * time.Second

// Freeze has a cluster change no key any more, until the alarm is disarmed: it raises CORRUPT for the ID of no member, which goes through the
// raft log, so that all members stop at the same revision. As every alarm of a member that is not there it is disarmed by the operator once
// the cluster runs without a restore. It needs only a quorum, and briefly waits for the members that know a leader.
//
// Before, members of a young cluster are made to write their first snapshot, which etcd does after snapshotCount entries of the log: only with one
// can their revisions be raised later (see backup.Target.EarlierRevision).
func Freeze(ctx context.Context, endpoints []Endpoint, mark uint64, snapshotCount int) error {
	pool := NewPool() // The members stop right after: no connection to them is to stay.
	defer pool.Close()
	endpoints, statuses := pool.withLeader(ctx, endpoints)
	lacks := 0
	for _, s := range statuses {
		switch {
		case preventsFreeze(s, mark):
			return fmt.Errorf("member %s has raised an alarm", s.Member)
		case s.RaftApplied <= math.MaxInt32:
			lacks = max(lacks, snapshotCount+1-int(s.RaftApplied))
		}
	}
	if len(endpoints) == 0 {
		return errors.New("no member knows a leader")
	}
	if lacks > 0 {
		if err := pool.FlushLog(ctx, endpoints[0].Address, lacks); err != nil {
			return err
		}
	}
	if err := pool.alarm(ctx, endpoints, etcdserverpb.AlarmRequest_ACTIVATE, mark); err != nil {
		return err
	}
	unaware := func(s state.MemberStatus) bool { return !slices.Contains(s.AlarmIDs, ID(mark)) }
	applied := func(ctx context.Context) (bool, error) {
		return !slices.ContainsFunc(pool.Observe(ctx, endpoints).Statuses, unaware), nil
	}
	if wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, freezeGracePeriod, true, applied) != nil {
		return errors.New("not all members have applied the alarm that blocks writes")
	}
	return nil
}

// withLeader returns the members that respond and know a leader, with their statuses.
func (p *Pool) withLeader(ctx context.Context, endpoints []Endpoint) (found []Endpoint, statuses []state.MemberStatus) {
	p.SetCredentials(endpoints)
	for i, s := range p.Observe(ctx, endpoints).Statuses {
		if s.Answered && s.LeaderID != "" {
			found, statuses = append(found, endpoints[i]), append(statuses, s)
		}
	}
	return found, statuses
}

// preventsFreeze reports whether a member has another alarm that rules a freeze out. With CORRUPT, the members' data may differ.
// etcd 3.5 stops enforcing NOSPACE when the freeze is cleared, but enforces it again after a restart, so members would diverge.
func preventsFreeze(s state.MemberStatus, mark uint64) bool {
	if slices.Contains(s.AlarmIDs, ID(mark)) {
		return false
	}
	return slices.ContainsFunc(s.ClusterAlarms, func(alarm string) bool {
		return alarm != state.AlarmNoSpace || strings.HasPrefix(s.Version, "3.5.")
	})
}

// Unfreeze takes that back.
func Unfreeze(ctx context.Context, endpoints []Endpoint, mark uint64) error {
	pool := NewPool()
	defer pool.Close()
	pool.SetCredentials(endpoints)
	return pool.alarm(ctx, endpoints, etcdserverpb.AlarmRequest_DEACTIVATE, mark)
}

// alarm raises the alarm, or disarms it, by the first member that can.
func (p *Pool) alarm(ctx context.Context, endpoints []Endpoint, action etcdserverpb.AlarmRequest_AlarmAction, mark uint64) error {
	failed := errors.New("no member accepted the alarm that blocks writes")
	for _, endpoint := range endpoints {
		err := p.call(ctx, endpoint.Address, "raising the alarm that blocks writes", callTimeout, func(ctx context.Context, c *clientv3.Client) error {
			request := &etcdserverpb.AlarmRequest{Action: action, MemberID: mark, Alarm: etcdserverpb.AlarmType_CORRUPT}
			_, err := etcdserverpb.NewMaintenanceClient(c.ActiveConnection()).Alarm(ctx, request, grpc.WaitForReady(false))
			return err
		})
		if err == nil {
			return nil
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// HighestRevision is the highest that a member has which answers.
func HighestRevision(ctx context.Context, endpoints []Endpoint) (revision int64) {
	pool := NewPool()
	defer pool.Close()
	for _, status := range pool.Observe(ctx, endpoints).Statuses {
		revision = max(revision, status.Revision)
	}
	return revision
}
