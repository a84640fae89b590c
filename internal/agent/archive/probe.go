package archive

import (
	"context"
	"errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Probe checks with a few requests that the store still has the current base, its marker and the last segment. If one of them is missing, it requests a
// new base and returns the cause; Status.Missing is then set until the latest revision can be restored again. Other store errors prove nothing, and are
// ignored.
func (a *Archiver) Probe(ctx context.Context) error {
	a.mutex.Lock()
	before, objects := a.status, a.probed
	a.mutex.Unlock()
	if before.Base == "" {
		return nil
	}
	err := snapshot.Present(ctx, a.store, a.options.Cluster, before.Base)
	for _, object := range objects {
		if err == nil && object != "" {
			_, err = a.store.Stat(ctx, object)
		}
	}
	if err != nil && !errors.Is(err, objectstore.ErrNotFound) {
		return nil
	}
	missing := err
	if err != nil && before.Missing == nil && a.restorable(ctx, before) {
		missing = nil
	}
	a.note(func(s *Status) {
		if s.Base != before.Base { // A new base has replaced the probed one.
			err = nil
			return
		}
		if s.Missing = missing; err != nil {
			a.RenewBase()
		}
	})
	return err
}

// restorable reports whether an earlier base still leads to the last stored revision.
func (a *Archiver) restorable(ctx context.Context, status Status) bool {
	found, err := Plan(ctx, a.store, a.options.Cluster, Target{EtcdID: status.EtcdID}, func(ctx context.Context, s objectstore.Store, m snapshot.Manifest) error {
		_, err := s.Stat(ctx, m.Stored.Object)
		if errors.Is(err, objectstore.ErrNotFound) {
			return &snapshot.DiffersError{Err: err}
		}
		return err
	})
	return err == nil && found.Last >= status.Revision
}
