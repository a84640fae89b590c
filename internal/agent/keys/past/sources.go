// Package past reads selected keys as they were, from the live history, the archive or a backup.
package past

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// ErrUnavailable reports that no source has the requested point in the history.
var ErrUnavailable = errors.New("no data for that point")

// Sources are the places where the past of a cluster can be read.
type Sources struct {
	// Live is nil if the cluster is gone or unreachable, and Store is nil if it has no backups.
	Live    *clientv3.Client
	Store   objectstore.Store
	Cluster snapshot.Cluster
	// Identities are age private keys, and Scratch is a directory with space for one database.
	Identities, Scratch string
	// Memory is the memory of the live cluster's members.
	Memory task.Memory
	// LiveCopy, if set, keeps a snapshot of the live cluster between reads.
	LiveCopy *LiveCopy
	// Approximate allows the nearest earlier data to stand in for a time that is not archived.
	Approximate bool
}

// Scope is what is read of a state.
type Scope struct {
	task.Selector
	// Keep narrows the selection to the versions that it accepts.
	Keep func(key, value []byte) bool
	// Skip may return a later key before which Keep accepts nothing. It saves reading the live cluster.
	Skip func(key string) string
	// KeysOnly reports that no values are needed.
	KeysOnly bool
}

// ScopeOfKeys selects keys, of which there must be at least one. Many keys are read as the range of their common prefix.
func ScopeOfKeys(keys []string) Scope {
	const few = 100
	if len(keys) <= few {
		return Scope{Selector: task.Selector{Keys: keys}}
	}
	sorted := slices.Sorted(slices.Values(keys))
	prefix := sorted[0]
	for !strings.HasPrefix(sorted[len(sorted)-1], prefix) {
		prefix = prefix[:len(prefix)-1]
	}
	return Scope{
		Selector: task.Selector{Prefixes: []string{prefix}},
		Keep: func(key, _ []byte) bool {
			_, found := slices.BinarySearch(sorted, string(key))
			return found
		},
		Skip: func(key string) string {
			if next, _ := slices.BinarySearch(sorted, key+"\x00"); next < len(sorted) {
				return sorted[next]
			}
			return clientv3.GetPrefixRangeEnd(prefix)
		},
	}
}

func (s Scope) keeps(kv *mvccpb.KeyValue) bool { return s.Keep == nil || s.Keep(kv.Key, kv.Value) }

// Value is the state of one key.
type Value struct {
	Bytes                             []byte
	Lease, Revision, Created, Version int64
}

// ValueOf copies the value of a key.
func ValueOf(kv *mvccpb.KeyValue, revision int64) Value {
	return Value{Bytes: bytes.Clone(kv.Value), Lease: kv.Lease, Revision: revision, Created: kv.CreateRevision, Version: kv.Version}
}

// State has the selected keys at one point in the history.
type State struct {
	Keys     map[string]Value
	Revision int64
	// Source tells the user which revision was read, and where.
	Source string
	// Gaps is set if the state is older than the requested one.
	Gaps []task.Gap
}

// At reads the selected keys at a point into memory.
func (s Sources) At(ctx context.Context, scope Scope, point task.Point) (state State, err error) {
	err = retryCompacted(func() error {
		at, err := s.locate(ctx, point)
		if err != nil {
			return err
		}
		keys := map[string]Value{}
		err = s.read(ctx, scope, target{at, func(row snapshot.Row) {
			if row.Deleted {
				delete(keys, string(row.KV.Key))
			} else {
				keys[string(row.KV.Key)] = ValueOf(row.KV, row.Revision)
			}
		}})
		state = State{Keys: keys, Revision: at.revision, Source: at.String(), Gaps: at.gaps}
		return err
	})
	return state, err
}

// locate finds a point. It prefers the live cluster, then the archive, then a backup.
func (s Sources) locate(ctx context.Context, point task.Point) (*origin, error) {
	switch {
	case point.Backup != "":
		m, err := snapshot.Load(ctx, s.Store, s.Cluster, point.Backup)
		if err != nil {
			return nil, err
		}
		return &origin{backup: &m}, nil
	case !point.Time.IsZero():
		return s.atTime(ctx, point.Time)
	case s.Live != nil:
		found, err := s.fromLive(ctx, point.Revision)
		if !isOutsideHistory(err) {
			return found, err
		}
		if s.Store == nil {
			return nil, fmt.Errorf("%w: revision %d: %w, and the cluster has no backup store", ErrUnavailable, point.Revision, err)
		}
	}
	return s.fromStore(ctx, point.Revision)
}

func isOutsideHistory(err error) bool {
	return errors.Is(err, rpctypes.ErrCompacted) || errors.Is(err, rpctypes.ErrFutureRev)
}

// fromStore finds a revision, or with 0 the most recent data in the store.
func (s Sources) fromStore(ctx context.Context, revision int64) (*origin, error) {
	backups, err := s.backups(ctx)
	if err != nil {
		return nil, err
	}
	recovery, unarchived := s.plan(ctx, archive.Target{Revision: revision})
	if unarchived != nil && !errors.Is(unarchived, archive.ErrUnrecoverable) {
		return nil, unarchived
	}
	if n := len(backups); revision == 0 && n > 0 && (unarchived != nil || backups[n-1].State.Revision > recovery.Last) {
		return &origin{backup: &backups[n-1]}, nil //nolint:nilerr // A backup needs no archive.
	}
	if unarchived == nil {
		return s.fromArchive(ctx, recovery)
	}
	// A backup also has the history since its last compaction.
	if i := slices.IndexFunc(backups, func(m snapshot.Manifest) bool { return m.State.Revision >= revision }); i >= 0 {
		return &origin{revision: revision, backup: &backups[i]}, nil
	}
	return nil, fmt.Errorf("%w: %w", ErrUnavailable, unarchived)
}

func (s Sources) atTime(ctx context.Context, at time.Time) (*origin, error) {
	if s.Store == nil {
		return nil, fmt.Errorf("%w: etcd does not record times, and the cluster has no backup store; specify a revision", ErrUnavailable)
	}
	if revision, err := s.awaitArchive(ctx, at); err != nil {
		return nil, err
	} else if revision > 0 {
		return s.locate(ctx, task.Point{Revision: revision})
	}
	recovery, unarchived := s.plan(ctx, archive.Target{Time: at})
	if recovery.Exact = s.Approximate; unarchived == nil {
		found, err := s.fromArchive(ctx, recovery)
		lag, lagged := errors.AsType[*archive.LagError](err)
		if !lagged || !s.Approximate {
			return found, err
		}
		found, err = s.locate(ctx, task.Point{Revision: lag.Revision})
		if err != nil {
			return nil, err
		}
		found.gaps = []task.Gap{{From: lag.Since, Until: lag.Until, Cause: "the archiver lagged, so the times of these changes are unknown"}}
		return found, nil
	}
	if !errors.Is(unarchived, archive.ErrUnrecoverable) || !s.Approximate {
		return nil, unarchived
	}
	return s.nearest(ctx, at, unarchived)
}

// nearest finds the last archived revision or backup before a time that is not archived.
func (s Sources) nearest(ctx context.Context, at time.Time, unarchived error) (*origin, error) {
	backups, err := s.backups(ctx)
	if err != nil {
		return nil, err
	}
	spans, err := archive.Spans(ctx, s.Store, s.Cluster)
	if err != nil {
		return nil, err
	}
	var point task.Point
	var known time.Time
	for _, m := range backups {
		if !m.Ended.After(at) {
			point, known = task.Point{Backup: m.Name}, m.Ended
		}
	}
	for _, span := range spans {
		if span.Until.Before(at) && span.Until.After(known) {
			point, known = task.Point{Time: span.Until}, span.Until
		}
	}
	if known.IsZero() {
		return nil, fmt.Errorf("%w: no backup is that old, and %w", ErrUnavailable, unarchived)
	}
	found, err := s.locate(ctx, point)
	if err != nil {
		return nil, err
	}
	found.remark += fmt.Sprintf(", %s earlier, because the requested time is not archived", at.Sub(known).Round(time.Second))
	found.gaps = append(found.gaps, task.Gap{From: known, Until: at, Cause: "that period is not archived"})
	return found, nil
}

// A time that is at most recentLimit after the end of the archive is waited for, up to archiveWait. An idle archiver uploads once a minute.
const recentLimit, archiveWait = 10 * time.Minute, 30 * time.Second

// awaitArchive waits until the archive reaches a recent time. If nothing was written since the archive's end, it returns that revision instead.
func (s Sources) awaitArchive(ctx context.Context, at time.Time) (revision int64, err error) {
	for deadline := time.Now().Add(archiveWait); s.Live != nil && at.Before(deadline) && time.Now().Before(deadline); {
		spans, err := archive.Spans(ctx, s.Store, s.Cluster)
		if err != nil || len(spans) == 0 {
			return 0, err
		}
		last := spans[len(spans)-1]
		if !at.After(last.Until) || at.Sub(last.Until) > recentLimit {
			return 0, nil
		}
		passed := time.Now().After(at)
		id, current, err := Position(ctx, s.Live)
		if err != nil || id != last.EtcdID {
			return 0, err
		}
		if passed && current == last.Last {
			return current, nil
		}
		if err := timeutil.Sleep(ctx, time.Second); err != nil {
			return 0, err
		}
		s.forgetListing()
	}
	return 0, nil
}

func (s Sources) plan(ctx context.Context, target archive.Target) (archive.Recovery, error) {
	return archive.Plan(ctx, s.Store, s.Cluster, target, func(context.Context, objectstore.Store, snapshot.Manifest) error { return nil })
}

// fromArchive finds the revision of a recovery. If the live cluster still has it, the base backup is not downloaded.
func (s Sources) fromArchive(ctx context.Context, recovery archive.Recovery) (*origin, error) {
	revision, err := recovery.Revision(ctx, s.Store, s.Identities)
	if err != nil {
		return nil, err
	}
	if s.Live != nil {
		if id, _, err := Position(ctx, s.Live); err == nil && id == recovery.Base.Cluster.EtcdID {
			if found, err := s.fromLive(ctx, revision); !isOutsideHistory(err) {
				return found, err
			}
		}
	}
	return &origin{revision: revision, recovery: &recovery}, nil
}

// backups lists the usable backups of the cluster, the oldest first.
func (s Sources) backups(ctx context.Context) ([]snapshot.Manifest, error) {
	listed, err := snapshot.ListComplete(ctx, s.Store, s.Cluster.Folder()+"/")
	var usable []snapshot.Manifest
	for _, b := range listed {
		if b.Manifest.Spec = nil; b.Err == nil {
			usable = append(usable, b.Manifest)
		}
	}
	slices.SortFunc(usable, func(a, b snapshot.Manifest) int { return a.Ended.Compare(b.Ended) })
	return usable, err
}

// fromLive checks that the live cluster has a revision, or with 0 finds the present one.
func (s Sources) fromLive(ctx context.Context, revision int64) (*origin, error) {
	response, err := Get(ctx, s.Live, "\x00", clientv3.WithCountOnly(), clientv3.WithRev(revision))
	if err != nil {
		return nil, err
	}
	return &origin{revision: cmp.Or(revision, response.Header.Revision)}, nil
}
