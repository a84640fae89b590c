package archive

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// specsName is the directory of the archive in which each spec of the EtcdCluster is stored under its time.
const specsName = "specs"

// SaveSpec stores the spec of the EtcdCluster if it differs from the last one. A base backup has only the spec of its own time.
func SaveSpec(ctx context.Context, s objectstore.Store, c snapshot.Cluster, spec json.RawMessage, now time.Time) error {
	last, stored, err := LastSpec(ctx, s, c)
	if err != nil || bytes.Equal(last, spec) {
		return err
	}
	if !now.After(stored) { // The clock was set back.
		now = stored.Add(1)
	}
	if err := s.Put(ctx, path.Join(root(c), specsName, now.UTC().Format(moment)), bytes.NewReader(spec)); err != nil {
		return fmt.Errorf("storing the spec of the cluster: %w", err)
	}
	return nil
}

// LastSpec returns the last valid spec in the archive and its time, or nil.
func LastSpec(ctx context.Context, s objectstore.Store, c snapshot.Cluster) (json.RawMessage, time.Time, error) {
	objects, err := s.List(ctx, path.Join(root(c), specsName)+"/")
	if err != nil {
		return nil, time.Time{}, fmt.Errorf("listing the stored specs of the cluster: %w", err)
	}
	for _, object := range slices.Backward(objects) {
		stored, err := time.Parse(moment, path.Base(object.Name))
		if err != nil {
			continue
		}
		if spec, err := get(ctx, s, object.Name, object.Size); err != nil {
			break // The backups have a spec too, and are newer than one that a lifecycle rule has archived.
		} else if json.Valid(spec) {
			return spec, stored, nil
		}
	}
	return nil, time.Time{}, ctx.Err()
}

// pruneSpecs deletes the specs that a later one had replaced before keepFrom. The one that [LastSpec] returns is kept.
func (p *Pruned) pruneSpecs(ctx context.Context, s objectstore.Store, c snapshot.Cluster, keepFrom time.Time) error {
	objects, err := s.List(ctx, path.Join(root(c), specsName)+"/")
	if err != nil {
		return fmt.Errorf("listing the stored specs of the cluster: %w", err)
	}
	var names []string
	replaced := 0
	for _, object := range objects {
		saved, err := time.Parse(moment, path.Base(object.Name))
		if err != nil {
			continue
		}
		if saved.Before(keepFrom) && object.Modified.Before(keepFrom) {
			replaced = len(names)
		}
		names = append(names, object.Name)
	}
	if replaced == 0 {
		return nil
	}
	_, last, err := LastSpec(ctx, s, c)
	if err != nil {
		return err
	}
	for _, name := range names[:replaced] {
		if path.Base(name) >= last.Format(moment) {
			break // The later ones are damaged or unreadable.
		}
		switch err := s.Delete(ctx, name); {
		case errors.Is(err, objectstore.ErrRetained):
			p.Retained++
		case err != nil:
			return err
		}
	}
	return nil
}
