package archive

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Pruned is what was deleted.
type Pruned struct {
	// Bases are the backups that are no bases any more. They themselves are left to who keeps backups.
	Bases    []string
	Segments int
	Bytes    int64
	// Retained is how many objects are needed no more, and stay since the store was told to keep them.
	Retained int
}

// Bases are the names of the backups that recoveries of a cluster can begin with.
func Bases(ctx context.Context, s objectstore.Store, c snapshot.Cluster) ([]string, error) {
	all, err := list(ctx, s, c)
	var names []string
	for _, h := range all {
		for _, b := range h.bases {
			names = append(names, b.backup)
		}
	}
	return names, err
}

// Prune deletes what is not needed to recover a cluster to any moment from keepFrom on. It deletes only what is older by the archiver's clock and by the store's,
// since either may be wrong. The newest history that has a base always keeps its newest one: without that, nothing could be recovered until the next history has
// one. Marks of bases go first and then segments, oldest first, so that whatever is left at any time is unbroken after each base that is left. What the store was
// told to keep stays, and with a base all that continues it.
func Prune(ctx context.Context, s objectstore.Store, c snapshot.Cluster, keepFrom time.Time) (Pruned, error) {
	var out Pruned
	all, err := list(ctx, s, c)
	if err != nil {
		return out, err
	}
	newest := len(all) - 1
	for newest > 0 && len(all[newest].bases) == 0 {
		newest--
	}
	for number, h := range all {
		if len(h.bases) == 0 && (number == len(all)-1 || !h.newest().Before(keepFrom)) {
			continue // Its first base is being made.
		}
		from, err := h.keepFrom(ctx, s, c, keepFrom, number == newest)
		if err == nil {
			err = out.prune(ctx, s, h, from)
		}
		if err != nil {
			return out, err
		}
	}
	err = out.pruneSpecs(ctx, s, c, keepFrom)
	return out, err
}

// prune deletes what a history has that is not needed from a base on; without one it is all.
func (p *Pruned) prune(ctx context.Context, s objectstore.Store, h history, from *base) error {
	for _, b := range h.bases {
		if from != nil && !b.ended.Before(from.ended) {
			break
		}
		switch err := s.Delete(ctx, b.object); {
		case errors.Is(err, objectstore.ErrRetained):
			from = &b
			p.Retained++
		case err != nil:
			return err
		default:
			p.Bases = append(p.Bases, b.backup)
		}
	}
	latest, after := h.latest(), h.firstNeeded(from)
	for n, seg := range h.segments {
		if from != nil && (n == latest || seg.last > after && !seg.empty()) {
			continue
		}
		switch err := s.Delete(ctx, seg.object); {
		case errors.Is(err, objectstore.ErrRetained):
			p.Retained++
		case err != nil:
			return err
		default:
			p.Segments, p.Bytes = p.Segments+1, p.Bytes+seg.size
		}
	}
	return nil
}

// keepFrom is the base from which on a history is needed, or nothing if it is not needed at all.
func (h history) keepFrom(ctx context.Context, s objectstore.Store, c snapshot.Cluster, moment time.Time, newest bool) (*base, error) {
	if len(h.bases) == 0 || !newest && h.newest().Before(moment) {
		return nil, nil //nolint:nilnil // Nothing is needed.
	}
	for _, b := range slices.Backward(h.bases) {
		if b.ended.After(moment) || b.stored.After(moment) {
			continue
		}
		_, err := snapshot.Load(ctx, s, c, b.backup)
		if err == nil {
			return &b, nil
		}
		if !errors.Is(err, snapshot.ErrNoBackup) && !errors.Is(err, snapshot.ErrUnusable) {
			return nil, err
		}
	}
	return &h.bases[0], nil
}

// firstNeeded is the lowest revision of the bases that stay, after which all is needed. That is not always the one of the first: a clock that was behind dates a
// later base before it.
func (h history) firstNeeded(from *base) (revision int64) {
	for _, b := range h.bases {
		if from != nil && !b.ended.Before(from.ended) && (revision == 0 || b.revision < revision) {
			revision = b.revision
		}
	}
	return revision
}

// latest is the segment from which an archiver goes on, see [history.end]. A clock that was ahead may have given an earlier one a later time.
func (h history) latest() int {
	at := 0
	for n, s := range h.segments {
		if l := h.segments[at]; s.last > l.last || s.last == l.last && s.until.After(l.until) {
			at = n
		}
	}
	return at
}

// newest is the last moment that a history knows of, or was stored at.
func (h history) newest() (last time.Time) {
	note := func(moments ...time.Time) {
		for _, at := range moments {
			if at.After(last) {
				last = at
			}
		}
	}
	for _, s := range h.segments {
		note(s.until, s.stored)
	}
	for _, b := range h.bases {
		note(b.ended, b.stored)
	}
	return last
}
