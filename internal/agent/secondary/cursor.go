package secondary

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	// CompareEvery is how often large stores are compared completely. That applies the retention, and restores lost copies.
	CompareEvery = 12 * time.Hour
	// onePage is the number of objects in one listing request. Smaller stores are compared in every pass.
	onePage = 1000
	// overlap is the number of known segments that are listed again, in case an upload has finished late.
	overlap = 100
)

// cursor remembers what the copier has seen in the primary store, so that a pass can skip old segments.
type cursor struct {
	compared time.Time
	// skipTo has, for a directory of segments, the name up to which all were seen. seen has all other names.
	skipTo map[string]string
	seen   map[string]bool
	// left are the objects that were seen, but not copied.
	left []objectstore.Object
	// witness is the newest copy at the last comparison. If it disappears, the secondary store has lost data.
	witness objectstore.Object
}

func newCursor(c snapshot.Cluster, both *union, left []objectstore.Object, now time.Time) *cursor {
	if len(both.objects) <= onePage {
		return nil
	}
	at := &cursor{compared: now, skipTo: map[string]string{}, left: left}
	at.advance(c, both.originals)
	for _, object := range both.objects {
		if object.copied && object.Modified.After(at.witness.Modified) {
			at.witness = object.Object
		}
	}
	return at
}

// advance records a sorted listing.
func (at *cursor) advance(c snapshot.Cluster, objects []objectstore.Object) {
	at.seen = map[string]bool{}
	for i, object := range objects {
		if directory := path.Dir(object.Name); archive.IsSegment(c, object.Name) && i+overlap < len(objects) && path.Dir(objects[i+overlap].Name) == directory {
			at.skipTo[directory] = object.Name
		} else {
			at.seen[object.Name] = true
		}
	}
}

func (at *cursor) skips(object objectstore.Object) bool {
	return object.Name <= at.skipTo[path.Dir(object.Name)]
}

// list returns the objects that are not skipped. It lists all of them unless the server can start in the middle.
func (at *cursor) list(ctx context.Context, s objectstore.Store, prefix string) ([]objectstore.Object, error) {
	if walker, can := s.(objectstore.Walker); can {
		if objects, complete := at.walk(ctx, walker, prefix); complete {
			return objects, nil
		}
	}
	objects, err := s.List(ctx, prefix)
	return slices.DeleteFunc(objects, at.skips), err
}

// walk jumps over the skipped segments. It trusts only a server that sorts, and that continues with a known segment after each jump.
func (at *cursor) walk(ctx context.Context, s objectstore.Walker, prefix string) (objects []objectstore.Object, complete bool) {
	for from := ""; ; {
		next, last, sorted, continued := "", from, true, from == ""
		err := s.Walk(ctx, prefix, from, func(object objectstore.Object) bool {
			sorted, last = object.Name >= last, object.Name
			continued = continued || path.Dir(last) == path.Dir(from) && at.seen[last]
			if !at.skips(object) {
				objects = append(objects, object)
			} else if last != from {
				next = at.skipTo[path.Dir(last)]
			}
			return sorted && next == ""
		})
		if complete = err == nil && sorted && continued; !complete || next == "" {
			return objects, complete
		}
		from = next
	}
}

// copyNew copies what was added since the last pass. It reports false if the stores have to be compared instead.
func (c *Copier) copyNew(ctx context.Context, now time.Time) (done bool, err error) {
	at := c.cursor
	if at == nil || now.Sub(at.compared).Abs() >= min(CompareEvery, c.KeepFor/2) {
		return false, nil
	}
	if at.witness.Name != "" {
		if _, err := c.Secondary.Stat(ctx, at.witness.Name); err != nil {
			return !errors.Is(err, objectstore.ErrNotFound), fmt.Errorf("checking the secondary store: %w", err)
		}
	}
	objects, err := at.list(ctx, c.Primary, c.Cluster.Folder()+"/")
	if err != nil {
		return true, fmt.Errorf("listing the primary store: %w", err)
	}
	var manifests, others []objectstore.Object
	for _, object := range objects {
		switch _, isManifest := backupOf(object.Name); {
		case at.seen[object.Name]:
		case isManifest:
			manifests = append(manifests, object)
		case isCopiedAlone(c.Cluster, object.Name):
			others = append(others, object)
		}
	}
	at.advance(c.Cluster, objects)
	at.left, err = c.copyAll(ctx, &union{Store: c.Primary, objects: map[string]located{}}, slices.Concat(manifests, at.left, others))
	return true, err
}
