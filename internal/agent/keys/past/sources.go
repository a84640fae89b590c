// Package past reads selected keys as they were, from the live history, the archive or a backup.
package past

import (
	"bytes"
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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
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

func (s State) apply(scope Scope, row snapshot.Row) {
	switch {
	case !scope.Matches(row.KV.Key):
	case row.Deleted || !scope.keeps(row.KV):
		delete(s.Keys, string(row.KV.Key))
	default:
		s.Keys[string(row.KV.Key)] = ValueOf(row.KV, row.Revision)
	}
}

// At reads the selected keys at a point. It prefers the live cluster, then the archive, then a backup.
func (s Sources) At(ctx context.Context, scope Scope, point task.Point) (State, error) {
	switch {
	case point.Backup != "":
		m, err := snapshot.Load(ctx, s.Store, s.Cluster, point.Backup)
		if err != nil {
			return State{}, err
		}
		return s.fromBackup(ctx, scope, m, 0)
	case !point.Time.IsZero():
		return s.atTime(ctx, scope, point.Time)
	case s.Live != nil:
		state, err := s.fromLive(ctx, scope, point.Revision)
		if !isOutsideHistory(err) {
			return state, err
		}
		if s.Store == nil {
			return State{}, fmt.Errorf("%w: revision %d: %w, and the cluster has no backup store", ErrUnavailable, point.Revision, err)
		}
	}
	return s.fromStore(ctx, scope, point.Revision)
}

func isOutsideHistory(err error) bool {
	return errors.Is(err, rpctypes.ErrCompacted) || errors.Is(err, rpctypes.ErrFutureRev)
}

// fromStore reads a revision, or with 0 the most recent data in the store.
func (s Sources) fromStore(ctx context.Context, scope Scope, revision int64) (State, error) {
	backups, err := s.backups(ctx)
	if err != nil {
		return State{}, err
	}
	recovery, unarchived := s.plan(ctx, archive.Target{Revision: revision})
	if unarchived != nil && !errors.Is(unarchived, archive.ErrUnrecoverable) {
		return State{}, unarchived
	}
	if n := len(backups); revision == 0 && n > 0 && (unarchived != nil || backups[n-1].State.Revision > recovery.Last) {
		return s.fromBackup(ctx, scope, backups[n-1], 0)
	}
	if unarchived == nil {
		return s.fromArchive(ctx, scope, recovery)
	}
	// A backup also has the history since its last compaction.
	if i := slices.IndexFunc(backups, func(m snapshot.Manifest) bool { return m.State.Revision >= revision }); i >= 0 {
		return s.fromBackup(ctx, scope, backups[i], revision)
	}
	return State{}, fmt.Errorf("%w: %w", ErrUnavailable, unarchived)
}

func (s Sources) atTime(ctx context.Context, scope Scope, at time.Time) (State, error) {
	if s.Store == nil {
		return State{}, fmt.Errorf("%w: etcd does not record times, and the cluster has no backup store; specify a revision", ErrUnavailable)
	}
	if revision, err := s.awaitArchive(ctx, at); err != nil {
		return State{}, err
	} else if revision > 0 {
		return s.At(ctx, scope, task.Point{Revision: revision})
	}
	recovery, unarchived := s.plan(ctx, archive.Target{Time: at})
	if recovery.Exact = s.Approximate; unarchived == nil {
		state, err := s.fromArchive(ctx, scope, recovery)
		lag, lagged := errors.AsType[*archive.LagError](err)
		if !lagged || !s.Approximate {
			return state, err
		}
		state, err = s.At(ctx, scope, task.Point{Revision: lag.Revision})
		state.Gaps = []task.Gap{{From: lag.Since, Until: lag.Until, Cause: "the archiver lagged, so the times of these changes are unknown"}}
		return state, err
	}
	if !errors.Is(unarchived, archive.ErrUnrecoverable) || !s.Approximate {
		return State{}, unarchived
	}
	return s.nearest(ctx, scope, at, unarchived)
}

// nearest reads the last archived revision or backup before a time that is not archived.
func (s Sources) nearest(ctx context.Context, scope Scope, at time.Time, unarchived error) (State, error) {
	backups, err := s.backups(ctx)
	if err != nil {
		return State{}, err
	}
	spans, err := archive.Spans(ctx, s.Store, s.Cluster)
	if err != nil {
		return State{}, err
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
		return State{}, fmt.Errorf("%w: no backup is that old, and %w", ErrUnavailable, unarchived)
	}
	state, err := s.At(ctx, scope, point)
	state.Source += fmt.Sprintf(", %s earlier, because the requested time is not archived", at.Sub(known).Round(time.Second))
	state.Gaps = append(state.Gaps, task.Gap{From: known, Until: at, Cause: "that period is not archived"})
	return state, err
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
	}
	return 0, nil
}

func (s Sources) plan(ctx context.Context, target archive.Target) (archive.Recovery, error) {
	return archive.Plan(ctx, s.Store, s.Cluster, target, func(context.Context, objectstore.Store, snapshot.Manifest) error { return nil })
}

// fromArchive finds the revision of a recovery. If the live cluster still has it, the base backup is not downloaded.
func (s Sources) fromArchive(ctx context.Context, scope Scope, recovery archive.Recovery) (State, error) {
	revision, err := recovery.Revision(ctx, s.Store, s.Identities)
	if err != nil {
		return State{}, err
	}
	if s.Live != nil {
		if id, _, err := Position(ctx, s.Live); err == nil && id == recovery.Base.Cluster.EtcdID {
			if state, err := s.fromLive(ctx, scope, revision); !isOutsideHistory(err) {
				return state, err
			}
		}
	}
	state, inBase := State{Keys: map[string]Value{}, Revision: revision, Source: fmt.Sprintf("revision %d from the archive", revision)}, recovery.Base.State.Revision
	_, err = snapshot.Scan(ctx, s.Store, recovery.Base, s.Identities, s.Scratch, func(row snapshot.Row) {
		inBase = max(inBase, row.Revision)
		state.apply(scope, row)
	})
	if err != nil {
		return State{}, err
	}
	return state, recovery.Rows(ctx, s.Store, s.Identities, func(row snapshot.Row, _ archive.Timing) {
		if row.Revision > inBase && row.Revision <= revision {
			state.apply(scope, row)
		}
	})
}

// fromBackup reads a revision in the history of a backup, or with 0 all that it has.
func (s Sources) fromBackup(ctx context.Context, scope Scope, m snapshot.Manifest, revision int64) (State, error) {
	state, last := State{Keys: map[string]Value{}}, m.State.Revision
	compacted, err := snapshot.Scan(ctx, s.Store, m, s.Identities, s.Scratch, func(row snapshot.Row) {
		if revision == 0 || row.Revision <= revision {
			last = max(last, row.Revision)
			state.apply(scope, row)
		}
	})
	if revision != 0 {
		last = revision
	}
	if err == nil && last < compacted {
		err = fmt.Errorf("%w: revision %d is not archived, and the next backup, %s, has only revisions %d to %d", ErrUnavailable, revision, m.Name, compacted, m.State.Revision)
	}
	state.Revision, state.Source = last, fmt.Sprintf("revision %d from the backup %s of %s", last, m.Name, human.Time(m.Ended))
	return state, err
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

// fromLive reads a revision of the live cluster, or with 0 the present.
func (s Sources) fromLive(ctx context.Context, scope Scope, revision int64) (state State, err error) {
	if revision == 0 {
		if _, revision, err = Position(ctx, s.Live); err != nil {
			return State{}, err
		}
	}
	state = State{Keys: map[string]Value{}, Revision: revision, Source: fmt.Sprintf("revision %d from the live cluster", revision)}
	return state, ScanLive(ctx, s.Live, scope, revision, func(kv *mvccpb.KeyValue) {
		state.Keys[string(kv.Key)] = ValueOf(kv, kv.ModRevision)
	})
}
