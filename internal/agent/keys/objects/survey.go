package objects

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// window is the part of the history that is searched for deletions. It always ends in the present, because a deletion can take any time.
type window struct {
	since time.Time
	first int64
	// Objects that were created after the time until or the revision last are ignored. Zero is no limit.
	until time.Time
	last  int64
}

func (w window) isLate(revision int64, when task.Change) bool {
	return w.last > 0 && revision > w.last || !w.until.IsZero() && cmp.Or(when.Time, when.After).After(w.until)
}

// survey is a first pass over the history. It finds the keys of deleted objects, so that the values of no others are held in memory.
type survey struct {
	controlPlane
	window
	clock past.Clock
	// marks has the revisions at which a key was deleted or terminating, or at which a Helm release was written.
	marks map[string][]int64
	// ignored has the revision from which the marks of a key do not matter, and opaque the last update of each encrypted key.
	ignored, opaque map[string]int64
	hooks           []hook
}

// keyVersion is a value of a key, or its deletion.
type keyVersion struct {
	past.Value
	removed bool
	when    past.Period
}

// readDeletions finds the deletions of Kubernetes objects in a window.
func (s Reader) readDeletions(ctx context.Context, plane controlPlane, w window) (*deletionLog, error) {
	found := &survey{
		controlPlane: plane, window: w, clock: past.Clock{Seen: map[int64]int64{}},
		marks: map[string][]int64{}, ignored: map[string]int64{}, opaque: map[string]int64{},
	}
	query := task.Query{Selector: task.Selector{Prefixes: []string{string(plane) + "/"}}, From: task.Point{Time: w.since}}
	h := &past.HistoryReader{Sources: s.Sources, Query: query, First: w.first, Visit: found.observe}
	if err := h.Read(ctx); err != nil {
		return nil, err
	}
	found.clock.Finish()
	log := &deletionLog{controlPlane: plane, notes: h.Notes, gaps: h.Unknown}
	for _, part := range withoutGaps(h.Unknown) {
		timelines, err := found.readTimelines(ctx, s.Sources, query, part, log)
		if err != nil {
			return nil, err
		}
		log.add(timelines, found.hooks)
	}
	log.link()
	return log, nil
}

func (s *survey) observe(_ string, row snapshot.Row, when task.Change) {
	path := string(row.KV.Key)
	key, is := kubeobject.ParseKey(string(s.controlPlane), path)
	if !is || key.Directory == "events" {
		return
	}
	object := kubeobject.Parse(row.KV.Value)
	if object != nil {
		s.clock.Observe(row.Revision, object.LastWritten())
		if events := object.Annotations[helmHook]; events != "" && row.KV.Version == 1 {
			s.hooks = append(s.hooks, hook{row.Revision, events})
		}
	}
	switch _, isRecord := releaseRecordOf(key); {
	case slices.Contains(transientDirectories, key.Directory):
	case key.Directory == kubeobject.Pods && len(kubeobject.OwnersOf(object)) > 0:
		s.ignored[path] = 0
	case row.Deleted || isRecord || kubeobject.IsTerminating(object):
		s.marks[path] = append(s.marks[path], row.Revision)
	case row.KV.Version == 1 && s.isLate(row.Revision, when):
		if from, known := s.ignored[path]; !known || row.Revision < from {
			s.ignored[path] = row.Revision
		}
	case row.KV.Version > 1 && kubeobject.IsEncrypted(row.KV.Value):
		s.opaque[path] = max(s.opaque[path], row.Revision)
	}
}

// withoutGaps returns the ranges of revisions between the gaps.
func withoutGaps(gaps []past.Hole) (parts []past.Hole) {
	slices.SortFunc(gaps, func(a, b past.Hole) int { return cmp.Compare(a.First, b.First) })
	next := int64(1)
	for _, gap := range gaps {
		parts = append(parts, past.Hole{First: next, Last: gap.First - 1})
		if next = max(next, gap.First); !gap.Replaced {
			next = max(next, gap.Last+1)
		}
	}
	return append(parts, past.Hole{First: next, Last: math.MaxInt64})
}

// keysIn returns the keys that were deleted in a range of revisions, and the first revision with a mark. An encrypted object hides its
// deletionTimestamp, so it counts if it was updated after the deletion of its Namespace or CRD began.
func (s *survey) keysIn(part past.Hole) (paths map[string]bool, first int64) {
	paths, first = map[string]bool{}, math.MaxInt64
	for path, revisions := range s.marks {
		from, ignored := s.ignored[path]
		for _, revision := range revisions {
			if part.First <= revision && revision <= part.Last && (!ignored || revision < from) {
				paths[path], first = true, min(first, revision)
			}
		}
	}
	for path, revision := range s.opaque {
		key, _ := kubeobject.ParseKey(string(s.controlPlane), path)
		if revision > first && slices.ContainsFunc(s.containersOf(key), func(container string) bool { return paths[container] }) {
			paths[path] = true
		}
	}
	return paths, first
}

// readTimelines returns all versions of the keys that were deleted in a range of revisions, from before its first deletion.
func (s *survey) readTimelines(ctx context.Context, sources past.Sources, query task.Query, part past.Hole, log *deletionLog) (map[string][]keyVersion, error) {
	paths, first := s.keysIn(part)
	if len(paths) == 0 {
		return nil, nil
	}
	scope := past.ScopeOfKeys(slices.Collect(maps.Keys(paths)))
	base, err := sources.At(ctx, scope, task.Point{Revision: first - 1})
	if errors.Is(err, past.ErrUnavailable) { // The history begins with that deletion.
		log.gaps = append(log.gaps, past.Hole{First: first, Last: first})
		first++
		base, err = sources.At(ctx, scope, task.Point{Revision: first - 1})
	}
	if err != nil {
		return nil, err
	}
	log.source = base.Source
	timelines := map[string][]keyVersion{}
	for path, value := range base.Keys {
		timelines[path] = []keyVersion{{Value: value}}
	}
	h := &past.HistoryReader{Sources: sources, Query: query, First: first, Visit: func(_ string, row snapshot.Row, when task.Change) {
		if path := string(row.KV.Key); paths[path] && row.Revision <= part.Last {
			timelines[path] = append(timelines[path], keyVersion{past.ValueOf(row.KV, row.Revision), row.Deleted, s.clock.PeriodOf(row.Revision, when)})
		}
	}}
	err = h.Read(ctx)
	for path, versions := range timelines {
		slices.SortStableFunc(versions, func(a, b keyVersion) int { return cmp.Compare(a.Revision, b.Revision) })
		timelines[path] = slices.CompactFunc(versions, func(a, b keyVersion) bool { return a.Revision == b.Revision })
	}
	return timelines, err
}
