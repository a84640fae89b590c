package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Target is what a cluster is to be recovered to: a revision, a moment, or with neither the last revision that is archived.
type Target struct {
	Revision int64
	// Time is that of the archiver, which received all of the outcome until then.
	Time time.Time
	// EtcdID is etcd's ID of the cluster whose last revision is meant. Without it, it is that of the one which was archived last.
	EtcdID string
}

// IsLast is whether the last revision is meant.
func (t Target) IsLast() bool { return t.Revision == 0 && t.Time.IsZero() }

func (t Target) String() string {
	switch {
	case t.Revision != 0:
		return fmt.Sprintf("revision %d", t.Revision)
	case !t.Time.IsZero():
		return t.Time.UTC().Format(time.RFC3339Nano)
	}
	return "the last revision"
}

// Recovery is a base and the segments by which it becomes what the target asks for.
type Recovery struct {
	Target  Target
	History string
	Base    snapshot.Manifest
	// Segments is how many have to be read, Bytes how much that is, and Last the last revision that they have.
	Segments int
	Bytes    int64
	Last     int64
	// WithoutHistory is whether [Replay] leaves out what was overwritten or deleted by then, as etcd does when it compacts. Else all revisions since the base can be
	// read, and take their room.
	WithoutHistory bool
	// Exact refuses a time at which the archiver was disconnected even briefly. Otherwise a lag of about a minute is tolerated.
	Exact bool
	// SkippedBases says which later bases would have done and why they do not: the store has not kept them as they were.
	SkippedBases []string
	// CorruptBase is the name of the newest of them that is corrupt, if there is one.
	CorruptBase string

	segments []segment
	// idleUntil is the end of the segments without changes that follow the target revision. changedBy is the end of the first
	// segment with a later revision.
	idleUntil, changedBy time.Time
}

// Time returns the requested point in time, or else when the last segment ends. A revision was received up to one flush interval earlier.
func (r Recovery) Time() time.Time {
	switch {
	case !r.Target.Time.IsZero():
		return r.Target.Time
	case len(r.segments) == 0:
		return r.Base.Begun
	}
	return r.segments[len(r.segments)-1].until
}

// CurrentUntil is like Time, but includes the period in which the cluster stayed at the target revision. It advances while
// an idle cluster is archived.
func (r Recovery) CurrentUntil() time.Time { return cmp.Or(r.idleUntil, r.Time()) }

// Clamp lowers a time at which the data was supposedly current, if the archive has a later revision by then. Segments that are stored
// after that time do not change the result.
func (r Recovery) Clamp(until time.Time) time.Time {
	if !r.changedBy.IsZero() && r.changedBy.Before(until) {
		return r.changedBy
	}
	return until
}

// ErrUnrecoverable says that what is on the store does not reach the target.
var ErrUnrecoverable = errors.New("it is not archived")

// ErrNoHistory says that nothing can be recovered of the cluster of etcd whose last revision is meant.
var ErrNoHistory = errors.New("this etcd cluster has no archive")

// Plan finds how to recover a cluster to a target. Of several histories that have a revision, it is the newest one's, and of its bases
// the last that is not damaged: check says so by a [backup.DiffersError]. [backup.Check] reads a base through for that; who is about to read it anyway
// may rather plan once more if it proves to be damaged.
func Plan(ctx context.Context, s objectstore.Store, c snapshot.Cluster, t Target, check func(context.Context, objectstore.Store, snapshot.Manifest) error) (Recovery, error) {
	r, err := plan(ctx, s, c, t, check)
	if err != nil {
		return Recovery{}, fmt.Errorf("recovering the cluster %s/%s to %s from %s: %w", c.Namespace, c.Name, t, s, err)
	}
	return r, nil
}

func plan(ctx context.Context, s objectstore.Store, c snapshot.Cluster, t Target, check func(context.Context, objectstore.Store, snapshot.Manifest) error) (Recovery, error) {
	if !t.isValid() {
		return Recovery{}, errors.New("specify either a revision of at least 1 or a point in time")
	}
	all, err := list(ctx, s, c)
	if err != nil {
		return Recovery{}, err
	}
	if t.IsLast() {
		if all, err = upToCluster(ctx, s, c, t.EtcdID, all); err != nil {
			return Recovery{}, err
		}
		if all, err = upToFurthest(ctx, s, c, all); err != nil {
			return Recovery{}, err
		}
	}
	var lost, damaged []string
	misdated, laterVersion := "", ""
	corrupt := ""
	for _, h := range slices.Backward(all) {
		for _, b := range slices.Backward(h.bases) {
			chain := h.chain(b)
			if !t.reachable(b, chain) {
				continue
			}
			if before, is := chain.isMisdated(b, t.Time); is {
				misdated = fmt.Sprintf("; the archiver's clock was wrong at that time, so the cluster's state then is unknown; choose an earlier or later time, "+
					"or revision %d, the last one before that period", before)
				continue
			}
			m, err := snapshot.Load(ctx, s, c, b.backup)
			if err == nil {
				err = check(ctx, s, m)
			}
			corrupt = cmp.Or(corrupt, nameIfCorrupt(b.backup, err))
			var differs *snapshot.DiffersError
			switch {
			case err == nil:
				found := t.recovery(h, m, chain)
				found.SkippedBases = damaged
				found.CorruptBase = corrupt
				return found, nil
			case errors.Is(err, snapshot.ErrNoBackup):
				lost = append(lost, b.backup)
			case errors.Is(err, snapshot.ErrLaterVersion):
				laterVersion = cmp.Or(laterVersion, "; "+err.Error())
			case errors.Is(err, snapshot.ErrUnusable), errors.As(err, &differs):
				damaged = append(damaged, err.Error())
			default:
				return Recovery{}, err
			}
		}
		if t.IsLast() && len(h.bases) > 0 {
			break // An older history is not what is asked for.
		}
	}
	err = unrecoverable(available(all)+misdated+laterVersion, lost, damaged)
	if len(lost)+len(damaged)+len(misdated+laterVersion) == 0 {
		err = cmp.Or(inEarlierArchive(ctx, s, c, t), err)
	}
	if corrupt != "" {
		err = &snapshot.CorruptError{Backup: corrupt, Err: err}
	}
	return Recovery{}, err
}

// nameIfCorrupt returns the name of a base backup if its error proves corruption, and otherwise "".
func nameIfCorrupt(name string, err error) string {
	if snapshot.IsCorrupt(err) {
		return name
	}
	return ""
}

func (t Target) isValid() bool { return t.Revision == 0 || t.Revision > 0 && t.Time.IsZero() }

// unrecoverable is the error for a target that no base backup leads to.
func unrecoverable(covered string, lost, damaged []string) error {
	reason := "the archive covers " + covered
	if len(lost) > 0 {
		reason += fmt.Sprintf("; its base backups %s no longer exist", strings.Join(lost, ", "))
	}
	if len(damaged) > 0 {
		reason += "; these base backups are corrupt: " + strings.Join(damaged, ", ")
	}
	return fmt.Errorf("%w: %s; choose a target in that range, or a regular backup", ErrUnrecoverable, reason)
}

// upToCluster leaves out the histories after the last one of a cluster of etcd, if one is named: they are of what it had until a restore was rolled back.
func upToCluster(ctx context.Context, s objectstore.Store, c snapshot.Cluster, id string, all []history) ([]history, error) {
	if id == "" {
		return all, nil
	}
	for n, h := range slices.Backward(all) {
		if len(h.bases) == 0 {
			continue
		}
		its, err := etcdIDOf(ctx, s, c, h)
		if err != nil {
			return nil, err
		}
		if its == id || its == "" { // Of bases that are all lost nobody knows. To pass over them might bring back earlier data.
			return all[:n+1], nil
		}
	}
	return nil, fmt.Errorf("%w: %s", ErrNoHistory, id)
}

// upToFurthest leaves out the histories after the one that reaches furthest. If a history cannot be continued, each of two archivers begins another one and goes
// on with its own. The newest of these may be that of an archiver whose node was cut off, and which ended long ago. A restored cluster is another one for
// etcd: what it had before the restore is not the latest, however far that came.
func upToFurthest(ctx context.Context, s objectstore.Store, c snapshot.Cluster, all []history) ([]history, error) {
	furthest, reaches, of := -1, chain{}, ""
	for n, h := range slices.Backward(all) {
		if len(h.bases) == 0 {
			continue
		}
		its := h.chain(h.newestBase())
		if furthest >= 0 && (its.last <= reaches.last || !its.until.After(reaches.until)) {
			continue
		}
		id, err := etcdIDOf(ctx, s, c, h)
		if err != nil {
			return nil, err
		}
		if furthest >= 0 && (id == "" || id != of) {
			continue
		}
		furthest, reaches, of = n, its, id
	}
	return all[:furthest+1], nil
}

// etcdIDOf is etcd's ID of the cluster that a history is of; empty if none of its bases is left to say so.
func etcdIDOf(ctx context.Context, s objectstore.Store, c snapshot.Cluster, h history) (string, error) {
	for _, b := range slices.Backward(h.bases) {
		m, err := snapshot.Load(ctx, s, c, b.backup)
		if !errors.Is(err, snapshot.ErrNoBackup) && !errors.Is(err, snapshot.ErrUnusable) {
			return m.Cluster.EtcdID, err
		}
	}
	return "", nil
}

// reachable is whether a base and what continues it lead to the target. Not even the base may have more than that.
func (t Target) reachable(b base, c chain) bool {
	switch {
	case t.Revision != 0:
		return b.lastRevision <= t.Revision && t.Revision <= c.last
	case !t.Time.IsZero():
		return !b.ended.After(t.Time) && !t.Time.After(c.until) && c.last >= b.lastRevision
	}
	return c.next == 0 && c.last >= b.lastRevision
}

func (t Target) recovery(h history, m snapshot.Manifest, c chain) Recovery {
	r := Recovery{Target: t, History: h.name, Base: m, Last: m.State.Revision}
	for _, s := range c.segments {
		if t.Revision != 0 && r.Last >= t.Revision {
			break
		}
		r.segments = append(r.segments, s)
		r.Segments, r.Bytes, r.Last = r.Segments+1, r.Bytes+s.size, s.last
		if !t.Time.IsZero() && s.until.After(t.Time) {
			break
		}
	}
	if t.Time.IsZero() {
		r.findEnd(h.segments, cmp.Or(t.Revision, c.last))
	}
	return r
}

// findEnd records what the segments show about how long a revision was the last one.
func (r *Recovery) findEnd(segments []segment, revision int64) {
	for _, s := range segments {
		switch {
		case s.last == revision && s.until.After(r.CurrentUntil()):
			r.idleUntil = s.until
		case s.last > revision && (r.changedBy.IsZero() || s.until.Before(r.changedBy)):
			r.changedBy = s.until
		}
	}
}
