package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// gcPercent is by how many percent the heap of an agent that makes a backup grows before Go collects garbage. The heap is mostly buffers: with
// Go's 100 the process would take twice their size, and more than the 64 MiB that it may have.
const gcPercent = 50

func (a Agent) backup(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent))
	from := a.members(t)
	if t.Source != nil {
		from = a.source(t)
	}
	member, client, err := from.choose(ctx)
	if err != nil {
		return task.Result{}, err
	}
	defer func() { _ = client.Close() }()
	return result(snapshot.Take(ctx, s, snapshot.Request{
		Name: t.Name, Cluster: cluster(t), Member: member.Name, Endpoint: member.URL, Client: client,
		Recipients: t.Recipients, Operator: t.OperatorVersion, Spec: t.Spec,
	}))
}

// candidate is a member that answers.
type candidate struct {
	member task.Member
	client *clientv3.Client
	status *clientv3.StatusResponse
}

// choose connects to the member to ask for a snapshot: rather a follower than the leader, which has enough to do, and of those the
// one that is furthest.
func (p etcdAccess) choose(ctx context.Context) (task.Member, *clientv3.Client, error) {
	var answering []candidate
	var failed []error
	for _, member := range p.members {
		found, err := p.ask(ctx, member)
		if err != nil {
			failed = append(failed, fmt.Errorf("member %s at %s: %w", member.Name, member.URL, err))
			continue
		}
		answering = append(answering, found)
	}
	if len(answering) == 0 {
		return task.Member{}, nil, fmt.Errorf("no member of %s can provide a snapshot: %w", p.name, errors.Join(failed...))
	}
	slices.SortStableFunc(answering, func(x, y candidate) int {
		if leads := func(c candidate) bool { return c.status.Leader == c.status.Header.MemberId }; leads(x) != leads(y) {
			if leads(x) {
				return 1
			}
			return -1
		}
		return int(y.status.Header.Revision - x.status.Header.Revision)
	})
	var chosen *candidate
	for i := range answering {
		found := &answering[i]
		if chosen == nil {
			err := found.catchUp(ctx)
			if err == nil {
				chosen = found
				continue
			}
			failed = append(failed, fmt.Errorf("member %s at %s is lagging: %w", found.member.Name, found.member.URL, err))
		}
		_ = found.client.Close()
	}
	if chosen == nil {
		return task.Member{}, nil, fmt.Errorf("no member of %s can provide a snapshot: %w", p.name, errors.Join(failed...))
	}
	return chosen.member, chosen.client, nil
}

// catchUp waits until a member has all that was acknowledged so far. A follower may lag, and its snapshot would lack the last writes.
func (c candidate) catchUp(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 2*answerLimit)
	defer cancel()
	_, err := c.client.Get(ctx, "\x00")
	return err
}

// ask connects to one member, which has to be a voter that knows its leader, and whose data nobody doubts.
func (p etcdAccess) ask(ctx context.Context, member task.Member) (candidate, error) {
	client, err := p.connect(ctx, member.URL)
	if err != nil {
		// With a login it needs an answer. The client's library only says that time is over.
		return candidate{}, cmp.Or(p.checkReachable(ctx, member.URL), err)
	}
	limited, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	status, err := client.Status(limited, member.URL)
	switch {
	case err != nil:
		err = cmp.Or(p.checkReachable(ctx, member.URL), err)
	case status.IsLearner:
		err = errors.New("it is a learner")
	case status.Leader == 0:
		err = errors.New("it has no leader")
	case !p.doubtful && slices.ContainsFunc(status.Errors, func(said string) bool {
		return strings.Contains(said, "alarm:"+etcdserverpb.AlarmType_CORRUPT.String())
	}):
		// It answers reads all the same. A backup is compared with the member that it was taken from: wrong data would be called verified.
		err = errors.New("the cluster has a CORRUPT alarm, so this member's data may be wrong: retry when the alarm is cleared")
	default:
		return candidate{member, client, status}, nil
	}
	_ = client.Close()
	return candidate{}, err
}
