package past

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// origin is where a point in the history can be read: the archive, a backup, or else the live cluster.
type origin struct {
	// revision is 0 for all that a backup has, until it was read.
	revision int64
	recovery *archive.Recovery
	backup   *snapshot.Manifest
	// gaps and remark are set if the data is older than the requested point.
	gaps   []task.Gap
	remark string
}

func (o *origin) isLive() bool { return o.recovery == nil && o.backup == nil }

func (o *origin) String() string {
	source := "the live cluster"
	if o.recovery != nil {
		source = "the archive"
	} else if o.backup != nil {
		source = fmt.Sprintf("the backup %s of %s", o.backup.Name, human.Time(o.backup.Ended))
	}
	return fmt.Sprintf("revision %d from %s%s", o.revision, source, o.remark)
}

// etcdID returns the ID of the etcd cluster whose data an origin has.
func (s Sources) etcdID(ctx context.Context, o *origin) (id string, err error) {
	switch {
	case o.recovery != nil:
		return o.recovery.Base.Cluster.EtcdID, nil
	case o.backup != nil:
		return o.backup.Cluster.EtcdID, nil
	}
	id, _, err = Position(ctx, s.Live)
	return id, err
}

// leadsTo reports whether the stored rows of an origin are the first rows of another one.
func (o *origin) leadsTo(later *origin) bool {
	if o.recovery != nil && later.recovery != nil {
		return o.recovery.History == later.recovery.History && o.recovery.Base.Name == later.recovery.Base.Name && o.revision <= later.revision
	}
	return o.backup != nil && later.backup != nil && o.backup.Name == later.backup.Name &&
		o.revision > 0 && (o.revision <= later.revision || later.revision == 0)
}

// target receives the rows that make up the state of an origin. A later row of a key replaces an earlier one.
type target struct {
	*origin
	apply func(snapshot.Row)
}

// read passes the rows of a scope to targets. If there are several, each one must lead to the last one.
func (s Sources) read(ctx context.Context, scope Scope, targets ...target) error {
	last := targets[len(targets)-1]
	if last.isLive() {
		return ScanLive(ctx, s.Live, scope, last.revision, func(kv *mvccpb.KeyValue) { last.apply(snapshot.Row{Revision: kv.ModRevision, KV: kv}) })
	}
	visit := func(row snapshot.Row) {
		if !scope.Matches(row.KV.Key) {
			return
		}
		for _, t := range targets {
			if t.revision == 0 || row.Revision <= t.revision {
				row.Deleted = row.Deleted || !scope.keeps(row.KV)
				t.apply(row)
			}
		}
	}
	m := last.backup
	if m == nil {
		m = &last.recovery.Base
	}
	inBase := m.State.Revision
	compacted, err := snapshot.Scan(ctx, s.Store, *m, s.Identities, s.Scratch, func(row snapshot.Row) {
		inBase = max(inBase, row.Revision)
		visit(row)
	})
	if err != nil {
		return err
	}
	if last.recovery != nil {
		return last.recovery.Rows(ctx, s.Store, s.Identities, func(row snapshot.Row, _ archive.Timing) {
			if row.Revision > inBase {
				visit(row)
			}
		})
	}
	if last.revision == 0 {
		last.revision = inBase
	}
	if first := targets[0].revision; first < compacted {
		return fmt.Errorf("%w: revision %d is not archived, and the next backup, %s, has only revisions %d to %d",
			ErrUnavailable, first, m.Name, compacted, m.State.Revision)
	}
	return nil
}

// retryCompacted runs a function that locates and reads points. If a compaction interrupts it, the second run finds them in the store.
func retryCompacted(read func() error) error {
	if err := read(); !isOutsideHistory(err) {
		return err
	}
	return read()
}
