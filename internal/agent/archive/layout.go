// Package archive keeps every revision of an etcd cluster on the store of its backups, and brings the cluster back as it was
// at any of them. It runs in agents, never in the manager: see docs/architecture/backup.md for what is on the store and what
// is guaranteed.
package archive

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	rootName     = "archive"
	basesName    = "bases"
	segmentsName = "segments"
	// moment is how times are written in names: they sort as they follow each other.
	moment = "20060102T150405.000000000Z"
)

// segment is what the name of a stored segment says: it has the revisions first to last, and nothing that was acknowledged
// before the time until is missing after them. A segment of a cluster that had nothing new has first = last+1.
type segment struct {
	object      string
	first, last int64
	until       time.Time
	// behindSince is the header's BehindSince. Segments of earlier releases do not have it in their names.
	behindSince time.Time
	size        int64
	// stored is when it came, by the store's clock.
	stored time.Time
}

func (s segment) empty() bool { return s.last < s.first }

// base is a backup that a recovery can begin with, as the name of its mark says.
type base struct {
	object                 string
	revision, lastRevision int64
	ended                  time.Time
	backup                 string
	// stored is when its mark came, by the store's clock.
	stored time.Time
}

// history is one unbroken life of a cluster: bases, and the segments that continue them. Another one begins when it is not
// certain that the cluster's data continues what is archived.
type history struct {
	name     string
	bases    []base
	segments []segment
}

func (h history) newestBase() base { return h.bases[len(h.bases)-1] }

func root(c snapshot.Cluster) string { return path.Join(c.Folder(), rootName) }

func baseObject(c snapshot.Cluster, history string, m snapshot.Manifest) string {
	name := fmt.Sprintf("%020d-%020d-%s-%s", m.State.Revision, m.State.LastRevision, m.Ended.UTC().Format(moment), m.Name)
	return path.Join(root(c), history, basesName, name)
}

func segmentObject(c snapshot.Cluster, history string, first, last int64, until time.Time) string {
	return path.Join(root(c), history, segmentsName, segmentName(first, last, until))
}

func segmentName(first, last int64, until time.Time) string {
	return fmt.Sprintf("%020d-%020d-%s", first, last, until.UTC().Format(moment))
}

// parseName takes the name of a mark or a segment apart; rest is what comes after the time.
func parseName(name string) (first, last int64, at time.Time, rest string, ok bool) {
	parts := strings.SplitN(name, "-", 4)
	if len(parts) < 3 || len(parts[0]) != 20 || len(parts[1]) != 20 {
		return 0, 0, time.Time{}, "", false
	}
	first, firstErr := strconv.ParseInt(parts[0], 10, 64)
	last, lastErr := strconv.ParseInt(parts[1], 10, 64)
	at, atErr := time.Parse(moment, parts[2])
	if len(parts) == 4 {
		rest = parts[3]
	}
	ok = firstErr == nil && lastErr == nil && atErr == nil && first > 0 && last >= first-1
	return first, last, at, rest, ok
}

// list tells the histories of a cluster, the oldest first, their bases by age and their segments by revision. Objects
// with other names than marks and segments are left out.
func list(ctx context.Context, s objectstore.Store, c snapshot.Cluster) ([]history, error) {
	prefix := root(c) + "/"
	objects, err := s.List(ctx, prefix)
	if err != nil {
		return nil, fmt.Errorf("the archive of the cluster %s/%s: %w", c.Namespace, c.Name, err)
	}
	var all []history
	for _, o := range objects {
		parts := strings.Split(strings.TrimPrefix(o.Name, prefix), "/")
		if len(parts) != 3 {
			continue
		}
		if _, err := time.Parse(moment, parts[0]); err != nil {
			continue
		}
		first, last, at, rest, ok := parseName(parts[2])
		if !ok {
			continue
		}
		if len(all) == 0 || all[len(all)-1].name != parts[0] {
			all = append(all, history{name: parts[0]})
		}
		h := &all[len(all)-1]
		switch {
		case parts[1] == basesName && rest != "" && last >= first:
			h.bases = append(h.bases, base{object: o.Name, revision: first, lastRevision: last, ended: at, backup: rest, stored: o.Modified})
		case parts[1] == segmentsName:
			if since, err := time.Parse(moment, rest); err == nil || rest == "" {
				h.segments = append(h.segments, segment{object: o.Name, first: first, last: last, until: at, behindSince: since, size: o.Size, stored: o.Modified})
			}
		}
	}
	for _, h := range all {
		slices.SortStableFunc(h.bases, func(a, b base) int { return a.ended.Compare(b.ended) })
		slices.SortStableFunc(h.segments, func(a, b segment) int { return cmp.Or(cmp.Compare(a.first, b.first), a.until.Compare(b.until)) })
	}
	return all, nil
}

// chain are the segments that continue a base without a gap, each of them from the revision after that of the one before.
// Segments of two archivers may overlap, and say the same. Of those, whichever was done first is taken: an archiver on a node that was cut off for an hour
// stores late what another one has stored in time, and only that one knows when it was made.
type chain struct {
	segments []segment
	// last is the revision that they lead to, and until the time until which there was nothing after it.
	last  int64
	until time.Time
	// next is the first revision that is archived after a gap, if there is one.
	next int64
}

// isMisdated is whether the clock of the archiver was ahead when it received what comes after a moment, and was set back later. A recovery to that moment
// would lack what was received until then. Before is the last revision that is dated well. A recovery to a revision, or to the last one, needs no clock: its
// moment is zero.
func (c chain) isMisdated(b base, moment time.Time) (before int64, is bool) {
	if moment.IsZero() {
		return 0, false
	}
	n := slices.IndexFunc(c.segments, func(s segment) bool { return s.until.After(moment) })
	if n < 0 || !slices.ContainsFunc(c.segments[n:], func(later segment) bool { return later.until.Before(c.segments[n].until) }) {
		return 0, false
	}
	return max(c.segments[n].first-1, b.lastRevision), true
}

// reached is the last moment before now that a chain is known to have reached. A later one was dated by a clock that was ahead.
func (c chain) reached(b base, now time.Time) time.Time {
	if !c.until.After(now) {
		return c.until
	}
	for _, s := range slices.Backward(c.segments) {
		if !s.until.After(now) {
			return s.until
		}
	}
	if b.ended.After(now) {
		return now
	}
	return b.ended
}

func (h history) chain(b base) chain {
	c := chain{last: b.revision, until: b.ended}
	var candidates []segment
	rest := h.segments
	for {
		for ; len(rest) > 0 && rest[0].first <= c.last+1; rest = rest[1:] {
			if rest[0].last > c.last {
				candidates = append(candidates, rest[0])
			}
		}
		candidates = slices.DeleteFunc(candidates, func(s segment) bool { return s.last <= c.last })
		if len(candidates) == 0 {
			break
		}
		best := slices.MinFunc(candidates, func(a, b segment) int { return cmp.Or(a.until.Compare(b.until), cmp.Compare(b.last, a.last)) })
		c.segments, c.last, c.until = append(c.segments, best), best.last, best.until
	}
	if next := slices.IndexFunc(rest, func(s segment) bool { return !s.empty() }); next >= 0 {
		c.next = rest[next].first
	}
	for _, s := range h.segments {
		if s.last == c.last && s.until.After(c.until) {
			c.until = s.until
		}
	}
	return c
}

// Contains reports whether an object belongs to the archive of a cluster.
func Contains(c snapshot.Cluster, object string) bool { return strings.HasPrefix(object, root(c)+"/") }

// IsSegment reports whether an object is a segment of a cluster's archive. The names in one directory grow with their revisions.
func IsSegment(c snapshot.Cluster, object string) bool {
	return Contains(c, object) && path.Base(path.Dir(object)) == segmentsName
}

// Join extends a segment by the next object of a listing, and reports whether that continues it. The result is no object of the store,
// but [Stretches] finds the same in it. A listing then needs memory for each gap, and not for each segment.
func Join(joined *objectstore.Object, next objectstore.Object) bool {
	directory, name := path.Split(joined.Name)
	first, last, until, rest, ok := parseName(name)
	nextFirst, nextLast, nextUntil, nextRest, nextOK := parseName(strings.TrimPrefix(next.Name, directory))
	if !ok || !nextOK || rest+nextRest != "" || path.Base(directory) != segmentsName || nextFirst < first || nextFirst > last+1 {
		return false
	}
	if nextLast > last || nextLast == last && nextUntil.After(until) {
		joined.Name = directory + segmentName(first, nextLast, nextUntil)
	}
	joined.Size += next.Size
	return true
}
