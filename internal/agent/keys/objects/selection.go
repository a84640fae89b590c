// Package objects selects the Kubernetes objects that a restore writes, by their owners, finalizers and Helm releases.
package objects

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Reader finds Kubernetes objects and their deletions in the past.
type Reader struct{ past.Sources }

// Planner plans the restore of Kubernetes objects, and its rollback.
type Planner struct {
	task.KeyRestore
	writeback.Writer
	Sources Reader
	// OwnWrites reads what earlier restores have written. It may omit the writes of other keys than these.
	OwnWrites func(ctx context.Context, paths []string) (OwnWrites, error)
}

// request is what the user wants undeleted.
type request struct {
	task.Deleted
	controlPlane
	targets []target
	// existing are the named objects that get their earlier content instead. They are not among the targets.
	existing []stored
}

// target is an object or a Helm release that the user has named.
type target struct {
	name string
	// paths are the keys that an object can have.
	paths   []string
	release release
	// inDefault reports that the user has named no namespace for the object.
	inDefault bool
}

// advice is the first thing to check for a target that was not found.
func (t target) advice() string {
	if t.inDefault {
		return "check its name, and add --in unless it is cluster-scoped or in the namespace default"
	}
	return "check its name and namespace"
}

// selection has the deletions that an undelete reverses.
type selection struct {
	*deletionLog
	// named are the roots that the user has named, and must therefore return.
	roots, named []*deletion
	// state is set if the objects were read at one point, and not found in the history.
	state    *past.State
	warnings []string
}

func (r Planner) parseRequest(ctx context.Context) (request, error) {
	var q request
	if r.Deleted != nil {
		q.Deleted = *r.Deleted
	} else {
		q.Deleted = task.Deleted{Objects: []task.Object{*r.Object}, Namespace: r.Object.Namespace, Prefix: r.Object.Prefix}
	}
	live := Reader{past.Sources{Live: r.Etcd}}
	prefix, err := live.etcdPrefix(ctx, q.Prefix)
	if err != nil {
		return q, err
	}
	q.controlPlane = controlPlane(prefix)
	for _, object := range q.Objects {
		object.Namespace, object.Prefix = cmp.Or(object.Namespace, q.Namespace), q.flag()
		location, err := live.Locate(ctx, object)
		if err != nil {
			return q, err
		}
		q.targets = append(q.targets, target{name: object.String(), paths: location.Keys, inDefault: object.Namespace == ""})
	}
	if q.HelmRelease != "" {
		stored := release{cmp.Or(q.Namespace, "default"), q.HelmRelease}
		q.targets = append(q.targets, target{name: "Helm release " + stored.namespace + "/" + stored.name, release: stored})
	}
	return q, nil
}

// selector selects the keys of the object, or the records of the release.
func (t target) selector(plane controlPlane) task.Selector {
	selector := task.Selector{Keys: t.paths}
	if t.release.name != "" {
		for _, directory := range []string{"secrets", "configmaps"} {
			key := kubeobject.Key{Directory: directory, Namespace: t.release.namespace, Name: "sh.helm.release.v1." + t.release.name + ".v"}
			selector.Prefixes = append(selector.Prefixes, plane.path(key))
		}
	}
	return selector
}

// lastDeletion returns the target's last deletion in a log, or nil.
func (t target) lastDeletion(log *deletionLog) (last *deletion, err error) {
	for _, d := range log.all {
		switch {
		case d.release != "" && t.release == release{d.key.Namespace, d.release}:
			last = d
		case d.release != "" || !slices.Contains(t.paths, d.path):
		case last != nil && last.path != d.path:
			return nil, fmt.Errorf("%w: %s matches the keys %s and %s; add the API group to the kind", writeback.ErrRefused, t.name, last.path, d.path)
		default:
			last = d
		}
	}
	return last, nil
}

// searchStarts returns the times from which a search reads the history in turn. The recent history comes first, because the archive may be large.
func searchStarts() []time.Time {
	return []time.Time{time.Now().Add(-time.Hour), time.Now().Add(-24 * time.Hour), {}}
}

// selectInHistory finds the requested deletions.
func (r Planner) selectInHistory(ctx context.Context, q request, now present) (s *selection, err error) {
	var missing *target
	for _, since := range searchStarts() {
		w, found, err := r.Sources.windowFor(ctx, q, now, since)
		if err != nil {
			return nil, err
		}
		if !found && !since.IsZero() {
			continue
		}
		s = &selection{}
		if s.deletionLog, err = r.Sources.readDeletions(ctx, q.controlPlane, w); err != nil {
			return nil, err
		}
		if missing, err = s.chooseTargets(q, now, since.IsZero()); err != nil {
			return nil, err
		} else if missing == nil {
			s.choosePeriod(q)
			return s, nil
		}
	}
	return nil, r.errNotInHistory(q, *missing)
}

// errNotInHistory is the error for a target that neither exists nor has a deletion in the history.
func (r Planner) errNotInHistory(q request, t target) error {
	const earlier = "specify a time or a backup in which it existed"
	if r.Policy.Overwrite { // A restore, which is usually meant for an object that exists.
		return fmt.Errorf("%w: found no %s in the cluster or in its history; %s, or %s", past.ErrUnavailable, t.name, t.advice(), earlier)
	}
	return fmt.Errorf("%w: the history has no deletion of %s; %s, or %s. To list recent deletions, run: %s",
		past.ErrUnavailable, t.name, t.advice(), earlier, r.commands(q).ListDeletions(q.Namespace))
}

// windowFor returns the part of the history that has the period, and the deletions of the targets since a time. It reports whether it has found all.
func (s Reader) windowFor(ctx context.Context, q request, now present, since time.Time) (w window, found bool, err error) {
	w = window{since: time.Now(), first: math.MaxInt64}
	if q.HasPeriod() {
		w = windowOf(q.Deleted)
	}
	found, bounded := true, !q.HasPeriod() || w.last > 0
	for _, t := range q.targets {
		history, err := s.History(ctx, task.Query{Selector: t.selector(q.controlPlane), From: task.Point{Time: since}})
		if err != nil {
			return w, false, err
		}
		changes := history.Changes
		if found = found && len(changes) > 0; len(changes) == 0 {
			continue
		}
		// The last deletion of an object began after the one before it had ended.
		from, next := 0, 0
		for i, c := range changes {
			if c.Kind == task.Remove && t.release.name == "" {
				from, next = next, i+1
			}
		}
		began := cmp.Or(changes[from].Time, changes[from].After, since)
		if !began.IsZero() {
			began = began.Add(-lookBack)
		}
		if w.first = min(w.first, changes[from].Revision-lookBackRevisions); began.Before(w.since) {
			w.since = began
		}
		w.last, w.until = max(w.last, changes[len(changes)-1].Revision), time.Time{}
		bounded = bounded && !slices.ContainsFunc(t.paths, func(path string) bool { return now.objects[path].exists() })
	}
	if !bounded && len(q.targets) > 0 {
		w.last = 0
	}
	return w, found, nil
}

// chooseTargets returns the first target whose deletion is not in the log. In the last attempt, a terminating object needs no history.
func (s *selection) chooseTargets(q request, now present, lastAttempt bool) (missing *target, err error) {
	for _, t := range q.targets {
		d, err := t.lastDeletion(s.deletionLog)
		if err != nil {
			return nil, err
		}
		terminating := slices.IndexFunc(t.paths, func(path string) bool { return now.objects[path].terminating })
		known := d != nil && !kubeobject.IsTerminating(d.Object) && (terminating < 0 || d.returned == 0)
		if !known && (terminating < 0 || !lastAttempt) {
			return &t, nil
		}
		if !known {
			d = &deletion{stored: now.objects[t.paths[terminating]].stored, began: now.objects[t.paths[terminating]].Revision}
			d.when = past.Period{Earliest: d.DeletionRequested(), Latest: d.DeletionRequested()}
			s.warnings = append(s.warnings, fmt.Sprintf("the history does not reach back to the deletion of %s, so only objects that still exist are kept. "+
				"For the others, repeat the command with --backup BACKUP", d))
		}
		s.roots, s.named = append(s.roots, d), append(s.named, d)
	}
	return nil, nil
}

func (s *selection) choosePeriod(q request) {
	if !q.HasPeriod() {
		return
	}
	for _, b := range s.bursts(q.Namespace) {
		for _, d := range b {
			if d.isIn(q.Deleted) && (q.Namespace == "" || d.namespace() != "") {
				s.roots = append(s.roots, d)
			}
		}
	}
}

// firstGap returns a gap in which a selected deletion may have had effects.
func (s *selection) firstGap(q request) (gap past.Hole, found bool) {
	i := slices.IndexFunc(s.gaps, func(gap past.Hole) bool {
		inPeriod := q.FirstRevision > 0 && gap.Last >= q.FirstRevision || !q.Since.IsZero() && (gap.Before.IsZero() || gap.Before.After(q.Since))
		return inPeriod || slices.ContainsFunc(s.roots, func(d *deletion) bool { return d.versions != nil && d.began < gap.First })
	})
	if i < 0 {
		return gap, false
	}
	return s.gaps[i], true
}

// selectAt reads the targets at a point. Every object that has changed since then counts as deleted, and the comparison with the present decides.
func (r Planner) selectAt(ctx context.Context, q request, now present, point task.Point) (*selection, error) {
	namespaces := map[string]bool{"": true}
	for _, t := range q.targets {
		for _, path := range t.paths {
			namespaces[q.parse(path, past.Value{}).namespace()] = true
		}
		namespaces[t.release.namespace] = true
	}
	state, err := r.Sources.At(ctx, q.objectScope(func(path string, key kubeobject.Key, value []byte) bool {
		if isTransientKind(key) {
			return slices.ContainsFunc(q.targets, func(t target) bool { return slices.Contains(t.paths, path) }) || q.parse(path, past.Value{Bytes: value}).isBarePod()
		}
		return namespaces[key.Namespace] || !now.objects[path].has(value)
	}), point)
	if err != nil {
		return nil, err
	}
	s := &selection{deletionLog: &deletionLog{controlPlane: q.controlPlane, source: state.Source}, state: &state}
	for _, path := range slices.Sorted(maps.Keys(state.Keys)) {
		s.append(&deletion{stored: q.parse(path, state.Keys[path]), began: state.Revision + 1})
	}
	s.link()
	for _, t := range q.targets {
		found := slices.DeleteFunc(slices.Clone(s.all), func(d *deletion) bool {
			return !slices.Contains(t.paths, d.path) && (t.release.name == "" || !t.release.contains(d.stored))
		})
		switch {
		case len(found) == 0:
			return nil, fmt.Errorf("%w: %s did not exist at %s; %s, and see %s", past.ErrUnavailable, t.name, state.Source, t.advice(), kubectl.Help("history"))
		case t.release.name != "":
		case len(found) > 1:
			return nil, fmt.Errorf("%w: %s matches the keys %s and %s; add the API group to the kind", writeback.ErrRefused, t.name, found[0].path, found[1].path)
		case kubeobject.IsTerminating(found[0].Object):
			return nil, fmt.Errorf("%w: %s was already being deleted at %s; specify an earlier time or revision", writeback.ErrRefused, found[0], state.Source)
		default:
			s.named = append(s.named, found[0])
		}
		s.roots = append(s.roots, found...)
	}
	return s, nil
}

// describe returns the revision that is restored, and where it was read.
func (s *selection) describe() string {
	if s.state != nil {
		return s.source
	}
	first := slices.MinFunc(s.roots, func(a, b *deletion) int { return cmp.Compare(a.began, b.began) })
	_, where, _ := strings.Cut(s.source, " from ")
	return fmt.Sprintf("revision %d from %s, before the deletion of %s at %s", first.root().began-1, cmp.Or(where, "the live cluster"), first.nameOutside(""), first.when)
}
