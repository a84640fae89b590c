package mirror

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
)

// transaction is a revision as it is written to the target. Its guards hold right before that revision, and not after it: so it is
// not written twice if it is not known what has become of the first time.
//
// There is one hole that etcd's comparisons cannot close. A revision that makes a key, and is still on its way when a later one has
// deleted that key, finds nothing that tells it so. The lock keeps other mirrors off, and what comes of it is seen at once, since the
// target has one revision too many then.
type transaction struct {
	guards []clientv3.Cmp
	ops    []clientv3.Op
	// deletes are how many keys each operation has to delete; -1 where that is not looked at.
	deletes []int64
	// size is about that of the request, in bytes.
	size int
}

// maxKeyByKey is the largest revision that is first tried with one operation for each change. A mass deletion would need too much memory.
const maxKeyByKey = 10_000

// write makes a revision on the target with one transaction.
func (m *Mirror) write(ctx context.Context, events []*mvccpb.Event) error {
	var t transaction
	var refused, err error
	if len(events) <= maxKeyByKey {
		t = keyByKey(events)
		if refused, err = m.commit(ctx, t, events); refused == nil {
			return err
		}
	}
	// It may have been the end of a lease, or a deletion of many keys.
	if revoked, err := m.revokeFor(ctx, events, false); revoked || err != nil {
		return err
	}
	together, err := m.withRangeDeletes(ctx, events)
	if err != nil {
		return err
	}
	if refused == nil || len(together.ops) < len(t.ops) {
		if refused, err = m.commit(ctx, together, events); refused == nil {
			return err
		}
		t = together
	}
	if revoked, err := m.revokeFor(ctx, events, true); revoked || err != nil {
		return err
	}
	return refusal(refused, m.options.Cluster, len(events), t)
}

// refusal says what to do about a transaction that the target does not take.
func refusal(refused error, cluster string, changes int, t transaction) error {
	switch {
	case errors.Is(refused, rpctypes.ErrTooManyOps):
		return fmt.Errorf(
			"%w: its %d changes need %d operations in one transaction. Set spec.config.max-txn-ops of EtcdCluster %s to at least %d (etcd's default is 128) to continue: %w",
			ErrRefused, changes, len(t.ops), cluster, len(t.ops)+1, refused)
	case errors.Is(refused, rpctypes.ErrDuplicateKey):
		return fmt.Errorf("%w: it changes a key in a way that a single transaction cannot reproduce: %w", ErrRefused, refused)
	}
	return fmt.Errorf(
		"%w: its %d changes need a request of %d bytes. Set spec.config.max-request-bytes of EtcdCluster %s to at least %d (etcd's default is 1572864) to continue: %w",
		ErrRefused, changes, t.size, cluster, t.size+t.size/8, refused)
}

// isRefusal is whether the target will never take such a request.
func isRefusal(err error) bool {
	return errors.Is(err, rpctypes.ErrTooManyOps) || errors.Is(err, rpctypes.ErrRequestTooLarge) || errors.Is(err, rpctypes.ErrDuplicateKey) ||
		status.Code(err) == codes.ResourceExhausted && strings.Contains(err.Error(), "larger than max")
}

// commit writes a transaction. It was refused, or failed in another way, or neither.
func (m *Mirror) commit(ctx context.Context, t transaction, events []*mvccpb.Event) (refused, err error) {
	revision := events[0].Kv.ModRevision
	limited, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	done, err := m.target.Txn(limited).If(t.guards...).Then(t.ops...).Commit()
	switch {
	case err != nil && isRefusal(err):
		return err, nil
	case errors.Is(err, rpctypes.ErrLeaseNotFound):
		// It was revoked or has expired. It is granted again when this is tried again.
		for _, e := range events {
			if e.Kv.Lease != 0 {
				m.leases.drop(e.Kv.Lease)
			}
		}
		return nil, err
	case err != nil:
		return nil, err
	case !done.Succeeded && done.Header.Revision >= revision:
		return nil, m.checkWritten(ctx, events)
	case !done.Succeeded:
		return nil, fmt.Errorf("%w: the target is at revision %d, and its keys differ from the source's before %d",
			ErrDiverged, done.Header.Revision, revision)
	case done.Header.Revision != revision:
		return nil, writtenByOthers(revision, done.Header.Revision)
	}
	for i, want := range t.deletes {
		if want < 0 {
			continue
		}
		if got := done.Responses[i].GetResponseDeleteRange().GetDeleted(); got != want {
			return nil, fmt.Errorf("%w: revision %d deletes %d keys on the target where it deletes %d on the source", ErrDiverged, revision, got, want)
		}
	}
	return nil, nil
}

// checkWritten is for a revision that the target has: it was written by an earlier try, or by another mirror.
func (m *Mirror) checkWritten(ctx context.Context, events []*mvccpb.Event) error {
	revision := events[0].Kv.ModRevision
	written, err := revisionAt(ctx, m.target, revision, stream.Limited)
	if err != nil {
		return fmt.Errorf("reading this revision from the target: %w", err)
	}
	if !sameEvents(written, events) {
		return fmt.Errorf("%w: revision %d differs on the target, so another client is writing to it or leases have expired there", ErrDiverged, revision)
	}
	return nil
}

// keyByKey is the transaction with one operation for each change.
func keyByKey(events []*mvccpb.Event) transaction {
	var t transaction
	twice := changedTwice(events)
	for len(events) > 0 {
		events = events[t.change(events, twice):]
	}
	return t
}

// change adds the first change with its guard, and returns how many events it reproduces.
func (t *transaction) change(events []*mvccpb.Event, twice map[string]*mvccpb.Event) int {
	e, key := events[0], string(events[0].Kv.Key)
	if last := twice[key]; last != nil && e.Type == mvccpb.Event_DELETE && last.Type == mvccpb.Event_PUT {
		return t.deleteFromKey(events)
	}
	op, guard := clientv3.OpDelete(key), clientv3.Compare(clientv3.Version(key), ">", 0)
	if e.Type == mvccpb.Event_PUT {
		op = clientv3.OpPut(key, string(e.Kv.Value), clientv3.WithLease(clientv3.LeaseID(e.Kv.Lease)))
		guard = clientv3.Compare(clientv3.Version(key), "=", e.Kv.Version-1)
	}
	if twice[key] != nil {
		// Only in transactions of its own, within this one, may etcd change a key again.
		op = clientv3.OpTxn(nil, []clientv3.Op{op}, nil)
	}
	if twice[key] != e {
		t.guards = append(t.guards, guard)
	}
	t.add(op, -1, 2*len(key)+len(e.Kv.Value))
	return 1
}

// deleteFromKey adds the deletion of a key that the revision puts again, and returns how many events it reproduces.
// etcd allows that only for a range without an end, so the source has also deleted all later keys.
func (t *transaction) deleteFromKey(events []*mvccpb.Event) int {
	key, n := string(events[0].Kv.Key), 1
	for n < len(events) && events[n].Type == mvccpb.Event_DELETE && bytes.Compare(events[n-1].Kv.Key, events[n].Kv.Key) < 0 {
		n++
	}
	t.guards = append(t.guards, clientv3.Compare(clientv3.Version(key), ">", 0), clientv3.Compare(clientv3.ModRevision(key), "<", events[0].Kv.ModRevision))
	t.add(clientv3.OpDelete(key, clientv3.WithFromKey()), int64(n), 3*len(key))
	return n
}

func (t *transaction) add(op clientv3.Op, deletes int64, size int) {
	t.ops, t.deletes, t.size = append(t.ops, op), append(t.deletes, deletes), t.size+size+overhead
}

// overhead is about what an operation and its guard have around their keys and values, in bytes.
const overhead = 40

// changedTwice returns the second event of each key that a revision both puts and deletes.
func changedTwice(events []*mvccpb.Event) map[string]*mvccpb.Event {
	seen, twice := make(map[string]bool, len(events)), map[string]*mvccpb.Event{}
	for _, e := range events {
		key := string(e.Kv.Key)
		if seen[key] {
			twice[key] = e
		}
		seen[key] = true
	}
	return twice
}

// withRangeDeletes deletes ranges instead of keys, where there is nothing else between them on the target. It counts the keys before. No one
// else writes to the target, and afterwards it compares how many keys were deleted.
func (m *Mirror) withRangeDeletes(ctx context.Context, events []*mvccpb.Event) (transaction, error) {
	var t transaction
	twice := changedTwice(events)
	var puts []string
	for _, e := range events {
		if e.Type == mvccpb.Event_PUT {
			puts = append(puts, string(e.Kv.Key))
		}
	}
	slices.Sort(puts)
	for len(events) > 0 {
		n, err := largestWhere(ascending(events, puts, twice), func(n int) (bool, error) {
			return m.hasOnlyKeys(ctx, events[0].Kv.Key, events[n-1].Kv.Key, int64(n))
		})
		if err != nil {
			return transaction{}, err
		}
		if n < 2 {
			n = t.change(events, twice)
		} else {
			first, end := string(events[0].Kv.Key), string(events[n-1].Kv.Key)+"\x00"
			t.guards = append(t.guards, clientv3.Compare(clientv3.Version(first), ">", 0).WithRange(end))
			t.add(clientv3.OpDelete(first, clientv3.WithRange(end)), int64(n), 2*(len(first)+len(end)))
		}
		events = events[n:]
	}
	return t, nil
}

// ascending is how many of the first events delete keys in their order, with none between the first and the last that is put. It is at
// least one.
func ascending(events []*mvccpb.Event, puts []string, twice map[string]*mvccpb.Event) int {
	single := func(e *mvccpb.Event) bool { return e.Type == mvccpb.Event_DELETE && twice[string(e.Kv.Key)] == nil }
	if !single(events[0]) {
		return 1
	}
	next, _ := slices.BinarySearch(puts, string(events[0].Kv.Key))
	n := 1
	for n < len(events) && single(events[n]) && bytes.Compare(events[n-1].Kv.Key, events[n].Kv.Key) < 0 &&
		(next == len(puts) || string(events[n].Kv.Key) < puts[next]) {
		n++
	}
	return n
}

// largestWhere is the largest number from 1 to a limit for which something holds, that holds for all smaller ones as well, and for 1. It asks
// for one if that is it, and else for about twice the logarithm of the number.
func largestWhere(limit int, holds func(int) (bool, error)) (int, error) {
	if limit > 1 {
		// Most deletions are of a whole range.
		if all, err := holds(limit); err != nil || all {
			return limit, err
		}
	}
	good, bad := 1, limit
	for step := 1; good+step < bad; step *= 2 {
		yes, err := holds(good + step)
		if err != nil {
			return 0, err
		}
		if !yes {
			bad = good + step
			break
		}
		good += step
	}
	for good+1 < bad {
		middle := good + (bad-good)/2
		yes, err := holds(middle)
		if err != nil {
			return 0, err
		}
		if yes {
			good = middle
		} else {
			bad = middle
		}
	}
	return good, nil
}

// hasOnlyKeys is whether the target has just so many keys from the first to the last.
func (m *Mirror) hasOnlyKeys(ctx context.Context, first, last []byte, keys int64) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	got, err := m.target.Get(ctx, string(first), clientv3.WithRange(string(last)+"\x00"), clientv3.WithCountOnly())
	if err != nil {
		return false, fmt.Errorf("counting the keys of the target: %w", err)
	}
	return got.Count == keys, nil
}

// writtenByOthers returns the error for a write that got another revision on the target than on the source.
func writtenByOthers(source, target int64) error {
	return fmt.Errorf("%w: revision %d of the source became %d on the target, so another client is writing to it", ErrDiverged, source, target)
}
