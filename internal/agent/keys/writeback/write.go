package writeback

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ErrRefused reports a restore that would fail in the same way if it were retried.
var ErrRefused = errors.New("cannot write the keys")

// At most inFlight writes, with at most inFlightBytes, are sent at the same time. More would delay the writes of clients.
const inFlight, inFlightBytes = 16, 2 << 20

// What a step's revision is if it was not written.
const (
	changedMeanwhile = -1
	leaseExpired     = -2
)

// Write runs the steps, and returns the revision at which each was written. Every key has its own transaction: that stays within etcd's limits, and
// clients such as kube-apiserver, which resume a watch after the revision of the last event, cannot miss another event of the same revision.
//
// resumed means that an earlier attempt may have written some of the steps.
func (r Writer) Write(ctx context.Context, steps []Step, resumed bool) ([]int64, error) {
	revisions, room := make([]int64, len(steps)), semaphore.NewWeighted(inFlightBytes)
	writes, limited := errgroup.WithContext(ctx)
	for i, step := range steps {
		if !step.Writes() {
			continue
		}
		size := min(max(int64(len(step.Value)), inFlightBytes/inFlight), inFlightBytes)
		if room.Acquire(limited, size) != nil {
			break
		}
		writes.Go(func() (err error) {
			defer room.Release(size)
			if revisions[i], err = step.write(limited, r.Etcd, resumed); err == nil {
				r.Progress.Advance()
			}
			return err
		})
	}
	return revisions, errors.Join(writes.Wait(), ctx.Err())
}

func (s Step) write(ctx context.Context, etcd *clientv3.Client, resumed bool) (revision int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, past.RequestTimeout)
	defer cancel()
	key := string(s.Key)
	operation := clientv3.OpPut(key, string(s.Value), clientv3.WithLease(clientv3.LeaseID(s.Lease)))
	if s.Kind == task.Remove {
		operation = clientv3.OpDelete(key)
	}
	response, err := etcd.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", s.Compared)).Then(operation).Else(clientv3.OpGet(key)).Commit()
	switch {
	case errors.Is(err, rpctypes.ErrLeaseNotFound):
		return leaseExpired, nil
	case errors.Is(err, rpctypes.ErrNoSpace), errors.Is(err, rpctypes.ErrRequestTooLarge):
		return 0, fmt.Errorf("%w: writing a key with %d bytes: %w", ErrRefused, len(s.Value), err)
	case err != nil:
		return 0, fmt.Errorf("writing a key: %w", err)
	case response.Succeeded:
		return response.Header.Revision, nil
	case resumed:
		return s.WrittenAt(response.Responses[0].GetResponseRange().Kvs, response.Header.Revision), nil
	}
	return changedMeanwhile, nil
}

// WrittenAt recognizes the result of the step in the state of its key at a revision.
func (s Step) WrittenAt(current []*mvccpb.KeyValue, revision int64) int64 {
	switch {
	case len(current) == 0 && s.Kind == task.Remove:
		return revision
	case len(current) == 1 && s.Kind != task.Remove && current[0].Version == s.Version+1 && current[0].Lease == s.Lease && bytes.Equal(current[0].Value, s.Value):
		return current[0].ModRevision
	case len(current) == 1 && (s.CreatedObject() != nil || s.Terminating && !kubeobject.IsTerminating(kubeobject.Parse(current[0].Value))) && s.isOf(current[0]):
		return current[0].ModRevision // A controller may have updated it, but only a restore can write its UID.
	}
	return changedMeanwhile
}

// Inverse returns the step that undoes this one, which was written at a revision.
func (s Step) Inverse(revision int64) Step {
	undo := Step{Kind: task.Update, Key: s.Key, Object: s.Object, Value: s.Previous, Lease: s.PreviousLease, Compared: revision, Version: s.Version + 1}
	switch s.Kind {
	case task.Create:
		undo.Kind = task.Remove
	case task.Remove:
		undo.Kind, undo.Compared, undo.Version = task.Create, 0, 0
	default:
	}
	return undo
}

// OutcomeAfter counts the steps that were not written as conflicts, or as left alone because of their lease.
func (p Plan) OutcomeAfter(revisions []int64) task.KeyOutcome {
	for i, revision := range revisions {
		switch revision {
		case changedMeanwhile:
			p.Steps[i].Kind = task.Conflict
		case leaseExpired:
			p.Steps[i].Kind = task.Leased
		}
	}
	return p.Outcome()
}

// CheckQuota refuses steps that could fill the database: etcd would then reject the writes of all clients. Free pages do not count as free
// space, because etcd cannot always reuse them. quota is used if the member reports none.
func CheckQuota(ctx context.Context, etcd *clientv3.Client, steps []Step, quota int64) error {
	const rowOverhead, pageOverhead, maxPercent = 64, 2, 95
	var needed int64
	for _, step := range steps {
		if step.Writes() {
			needed += pageOverhead * int64(len(step.Key)+len(step.Value)+rowOverhead)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, past.RequestTimeout)
	defer cancel()
	status, err := etcd.Status(ctx, etcd.Endpoints()[0])
	if err != nil {
		return fmt.Errorf("reading the size of the database: %w", err)
	}
	if status.DbSizeQuota > 0 {
		quota = status.DbSizeQuota
	}
	if needed > 0 && quota > 0 && status.DbSize+needed > quota/100*maxPercent {
		return fmt.Errorf("%w: they need up to %d KiB, and the database has %d KiB of its quota of %d KiB; "+
			"increase the quota or select fewer keys. Do not compact before you back up the cluster: its history may be the only copy of these keys",
			ErrRefused, needed>>10, status.DbSize>>10, quota>>10)
	}
	return nil
}
