package archive

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// baseScheduler is the part of a run that takes base backups.
type baseScheduler struct {
	// base is the last one; nothing can be recovered before the first.
	base base
	// sinceBase is the size of the segments after it. renewBase is set if there is no base, or if it is encrypted for other recipients.
	sinceBase int64
	renewBase bool
	// basing is set while a backup runs. It then waits in nextBase until the segments have reached its revision.
	basing    bool
	nextBase  *snapshot.Manifest
	baseAfter time.Time
	baseWait  wait.Backoff
	bases     chan baseResult
}

type baseResult struct {
	manifest snapshot.Manifest
	err      error
}

// wantsBase is whether the last base is too old or of no use, or there is too much after it.
func (r *run) wantsBase(now time.Time) bool {
	o := r.a.options
	// The clock may have been ahead when the last one was made.
	old := r.flushed > r.base.lastRevision && now.Sub(r.base.ended).Abs() >= o.BaseAge
	// A corrupt base is replaced like an old one.
	old = old || (o.CorruptBase != "" && r.base.backup == o.CorruptBase)
	return (old || r.renewBase || r.a.renew.Load() || r.sinceBase >= o.BaseBytes) && !r.basing && r.nextBase == nil && !now.Before(r.baseAfter)
}

// baseMade keeps a new base until the segments have come as far.
func (r *run) baseMade(m baseResult) error {
	r.basing = false
	r.setProblem(problemBase, m.err)
	if m.err != nil {
		r.baseAfter = time.Now().Add(r.baseWait.Step())
		return nil //nolint:nilerr // It is told by the status, and tried again.
	}
	if m.manifest.Cluster.EtcdID != r.cluster.EtcdID {
		return fmt.Errorf("%w: the backup %q is of etcd cluster %s instead of %s", errReplaced, m.manifest.Name, m.manifest.Cluster.EtcdID, r.cluster.EtcdID)
	}
	r.nextBase, r.baseWait = &m.manifest, newBackoff()
	r.adoptNext()
	return nil
}

func (r *run) adoptNext() {
	if r.flushed < r.nextBase.State.LastRevision || !r.verified {
		return
	}
	before := r.sinceBase
	if err := r.adopt(r.work, *r.nextBase); err != nil {
		r.sinceBase = before
		r.setProblem(problemBase, err)
		return
	}
	r.a.setProblem(problemBase, nil)
	r.nextBase = nil
	r.publish()
}

// adopt marks a backup as a base of the history.
func (r *run) adopt(ctx context.Context, m snapshot.Manifest) error {
	object := baseObject(r.cluster, r.history, m)
	if err := r.a.store.Put(ctx, object, strings.NewReader("")); err != nil && !errors.Is(err, objectstore.ErrExists) {
		return err
	}
	r.base = base{object: object, revision: m.State.Revision, lastRevision: m.State.LastRevision, ended: m.Ended, backup: m.Name}
	r.sinceBase, r.renewBase = 0, false
	r.a.renew.Store(false)
	return nil
}
