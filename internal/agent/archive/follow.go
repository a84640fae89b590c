package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"filippo.io/age"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// Options say what is archived and how.
type Options struct {
	Cluster snapshot.Cluster
	// Recipients are public keys of age. With any, only who has one of the private keys can read the segments.
	Recipients []string
	// Operator is the version of who archives.
	Operator string
	// Base makes a backup of the cluster on the same store, with which a recovery can begin. It is called when a history begins
	// and when the last base is due to be replaced, and may take long.
	Base func(context.Context) (snapshot.Manifest, error)
	// Reach says why no member can be reached, if none can: etcd's client only says that time is over. It may be nil.
	Reach func(context.Context) error
	// FlushEvery is after what time a revision is on the store, and FlushBytes how much is held before it is brought there at
	// once. Twice as much is the most that is held, when the store is slow; then reading waits.
	FlushEvery time.Duration
	FlushBytes int64
	// IdleEvery is how often it is stored that there was nothing new.
	IdleEvery time.Duration
	// A new base is made when the segments since the last one have BaseBytes, or when it is as old as BaseAge and there are any.
	BaseBytes int64
	BaseAge   time.Duration
	// CorruptBase is replaced if it is the current base. With Unrestorable, Status.Missing is set until then.
	CorruptBase  string
	Unrestorable bool
	// Snapshots is the source for a large backlog. Without scratch space, the history ends if the archiver has not gained for GainWithin.
	Snapshots  stream.Snapshots
	GainWithin time.Duration
}

func (o Options) withDefaults() Options {
	o.FlushEvery = cmp.Or(o.FlushEvery, 5*time.Second)
	o.IdleEvery = cmp.Or(o.IdleEvery, time.Minute)
	o.BaseAge = cmp.Or(o.BaseAge, 24*time.Hour)
	o.FlushBytes = cmp.Or(o.FlushBytes, 8<<20)
	o.BaseBytes = cmp.Or(o.BaseBytes, 4<<30)
	o.GainWithin = cmp.Or(o.GainWithin, 5*time.Minute)
	return o
}

// Status is how far an archiver is.
type Status struct {
	// History and Base are what is continued: the name of the history, and of the last backup that is a base of it.
	History, Base string
	// EtcdID is the ID of the etcd cluster that the history belongs to.
	EtcdID string
	// Revision is the last one on the store, and Current the moment of which it is certain that all that was acknowledged before is
	// on the store. With an archiver that keeps up, it is never much longer ago than FlushEvery, also if there is nothing new.
	Revision int64
	Current  time.Time
	// ClusterRevision is the last revision that the cluster has reported. NoSnapshot is why a large backlog is not read from a snapshot.
	ClusterRevision int64
	NoSnapshot      error
	// Flushed is when the last segment was stored; Segments and Bytes count what was stored since the archiver began.
	Flushed  time.Time
	Segments int
	Bytes    int64
	// Err is the error that keeps it from archiving; nil again as soon as it archives. Broken is why it began this history; nil for the first.
	Err, Broken error
	// Missing is set while Revision cannot be restored because the store has lost data, or the base is rejected. See [Archiver.Probe].
	Missing error
}

// Lag is how much would be lost if the cluster were lost now.
func (s Status) Lag(now time.Time) time.Duration { return now.Sub(s.Current) }

var (
	// ErrCompacted says that revisions were compacted before they were archived.
	ErrCompacted = errors.New("the cluster has compacted revisions that are not archived")
	// ErrDiverged says that the cluster is another one, or that it was set back: its data does not continue what is archived.
	ErrDiverged = errors.New("the cluster's data has diverged from the archive")
	// errReplaced is the ErrDiverged of a cluster that has another etcd cluster ID.
	errReplaced error = replacedError{}
	// ErrGap says that etcd has left out revisions.
	ErrGap = errors.New("the cluster skipped revisions")
	// ErrBacklog reports a backlog that neither a snapshot nor a watch can read.
	ErrBacklog = errors.New("the archiver could not catch up")
)

// broken is whether a history cannot be continued.
func broken(err error) bool {
	return errors.Is(err, ErrCompacted) || errors.Is(err, ErrDiverged) || errors.Is(err, ErrGap) || errors.Is(err, ErrBacklog)
}

const (
	// retryFirst and retryLimit are how long it is waited after a failure: twice as long each time.
	retryFirst = 200 * time.Millisecond
	retryLimit = 30 * time.Second
	// hashLimit is how long a member may take to read all of its data, which may be 8 GB.
	hashLimit = 10 * time.Minute
)

// Archiver follows one cluster.
type Archiver struct {
	connect func() (*clientv3.Client, error)
	// client is nil until there is a connection.
	client     *clientv3.Client
	store      objectstore.Store
	options    Options
	recipients []age.Recipient

	// renew is whether the last base is of no use.
	renew atomic.Bool

	mutex    sync.Mutex
	status   Status
	problems map[problemKind]error
	// probed are the marker of the current base and the last segment with changes since then, if any.
	probed [2]string
	// rejected is why the base backup with the name rejectedBase cannot be restored.
	rejectedBase string
	rejected     error
}

// RejectBase requests a new base backup if this is the current one. Until then, Status.Missing has the cause.
func (a *Archiver) RejectBase(name string, cause error) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if name == a.status.Base && name != a.rejectedBase {
		a.rejectedBase, a.rejected = name, cause
		a.RenewBase()
	}
}

// RenewBase has another base made at once.
func (a *Archiver) RenewBase() { a.renew.Store(true) }

// problemKind is the work that an error keeps an archiver from.
type problemKind int

const (
	problemFollowing problemKind = iota
	problemWatching
	problemAsking
	problemStoring
	problemBase
	problemKinds
)

// New is an archiver that has not begun. It connects by a client that reaches all members of the cluster, and may read all keys; with a password there is
// none as long as no member answers. Who has made the client closes it.
func New(connect func() (*clientv3.Client, error), s objectstore.Store, o Options) (*Archiver, error) {
	recipients, err := snapshot.ParseRecipients(o.Recipients)
	if err != nil {
		return nil, fmt.Errorf("the archive of the cluster %s/%s: %w", o.Cluster.Namespace, o.Cluster.Name, err)
	}
	return &Archiver{connect: connect, store: s, options: o.withDefaults(), recipients: recipients, problems: map[problemKind]error{}}, nil
}

// Status tells how far it is.
func (a *Archiver) Status() Status {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	status := a.status
	if status.Base == a.rejectedBase && status.Missing == nil {
		status.Missing = a.rejected
	}
	if a.options.Unrestorable && status.Base == a.options.CorruptBase && status.Missing == nil {
		status.Missing = fmt.Errorf("a drill has found the base backup %s, or a change after it, corrupt", status.Base)
	}
	var errs []error
	for kind := range problemKinds {
		errs = append(errs, a.problems[kind])
	}
	status.Err = errors.Join(errs...)
	return status
}

// setProblem notes an error that keeps the archiver from its work, or with nil that it is over.
func (a *Archiver) setProblem(kind problemKind, err error) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	a.problems[kind] = err
}

func (a *Archiver) note(change func(*Status)) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	change(&a.status)
}

// Follow archives until the context ends, and then stores what it still has. It goes on where the newest history ends if the
// cluster's data continues it, and begins another one if not. Failures of the cluster and of the store are waited out, and
// told by Status.
func (a *Archiver) Follow(ctx context.Context) {
	backoff := newBackoff()
	resume := true
	for ctx.Err() == nil {
		began := time.Now()
		r, err := a.begin(ctx, resume)
		if ctx.Err() == nil {
			a.setProblem(problemFollowing, err)
		}
		if err == nil {
			err = r.run(ctx)
		}
		if ctx.Err() != nil {
			return
		}
		if resume = !broken(err); !resume {
			a.note(func(s *Status) { s.Broken = err })
		}
		if time.Since(began) > retryLimit {
			backoff = newBackoff()
		}
		_ = timeutil.Sleep(ctx, backoff.Step())
	}
}

// begin continues the newest history, or begins one.
func (a *Archiver) begin(ctx context.Context, resume bool) (*run, error) {
	if a.client == nil {
		client, err := a.connect()
		if err != nil {
			return nil, a.reason(ctx, err)
		}
		a.client = client
	}
	if resume {
		r, err := a.resume(ctx)
		if r != nil || err != nil {
			return r, err
		}
	}
	return a.beginHistory(ctx)
}

// reason is why the cluster has not answered, if that is known better than by the error.
func (a *Archiver) reason(ctx context.Context, err error) error {
	if a.options.Reach == nil {
		return err
	}
	return cmp.Or(a.options.Reach(ctx), err)
}

// beginHistory follows the cluster from its present revision on. The first base is made meanwhile: that of a large cluster may take longer than revisions are
// kept, of which a kube-apiserver has all but the last few minutes compacted.
func (a *Archiver) beginHistory(ctx context.Context) (*run, error) {
	asked := time.Now()
	limited, cancel := context.WithTimeout(ctx, askLimit)
	defer cancel()
	now, err := a.client.Get(limited, "\x00", clientv3.WithCountOnly())
	if err != nil {
		return nil, fmt.Errorf("querying the revision of cluster %s/%s: %w", a.options.Cluster.Namespace, a.options.Cluster.Name, a.reason(ctx, err))
	}
	name, err := a.newHistory(ctx, asked)
	if err != nil {
		return nil, err
	}
	revision := now.Header.Revision
	r := &run{a: a, history: name, cluster: a.options.Cluster, uploader: uploader{flushed: revision, stored: asked, fresh: true}}
	r.renewBase, r.current, r.confirmed = true, asked, asked
	r.cluster.EtcdID = fmt.Sprintf("%x", now.Header.ClusterId)
	r.position = position{revision: revision, term: now.Header.RaftTerm, received: asked}
	return r, nil
}

// continueBase is a history that has nothing but a base.
func (a *Archiver) continueBase(history string, m snapshot.Manifest) *run {
	r := &run{a: a, history: history, cluster: a.options.Cluster, uploader: uploader{flushed: m.State.Revision, stored: m.Ended, fresh: true}}
	r.current, r.confirmed = m.Begun, m.Begun
	r.cluster.EtcdID = m.Cluster.EtcdID
	r.position = position{revision: m.State.Revision, term: m.State.RaftTerm, received: m.Ended}
	return r
}

// newHistory is the name of a history that comes after all that are there, also if the clock was set back.
func (a *Archiver) newHistory(ctx context.Context, began time.Time) (string, error) {
	all, err := list(ctx, a.store, a.options.Cluster)
	if err != nil {
		return "", err
	}
	if len(all) > 0 {
		if newest, err := time.Parse(moment, all[len(all)-1].name); err == nil && !began.After(newest) {
			began = newest.Add(1)
		}
	}
	return began.UTC().Format(moment), nil
}

func (a *Archiver) makeBase(ctx context.Context) (snapshot.Manifest, error) {
	m, err := a.options.Base(ctx)
	if err == nil && (m.Cluster.Folder() != a.options.Cluster.Folder() || m.Name == "" || strings.Contains(m.Name, "/")) {
		err = fmt.Errorf("it is the backup %q of %q; give one of %q", m.Name, m.Cluster.Folder(), a.options.Cluster.Folder())
	}
	if err == nil {
		// No one restores the base on trial. If the store has damaged it, this finds out while the cluster can still make another.
		err = snapshot.Check(ctx, a.store, m)
	}
	if err != nil {
		return snapshot.Manifest{}, fmt.Errorf("taking a base backup of cluster %s/%s: %w", a.options.Cluster.Namespace, a.options.Cluster.Name, err)
	}
	return m, nil
}

// resume finds where the newest history ends that has a base. It returns nothing if there is none yet. One without a base is of an archiver that ended before
// it had made one. That may have been cut off, while the archiver in its place went on with the history before.
func (a *Archiver) resume(ctx context.Context) (*run, error) {
	all, err := list(ctx, a.store, a.options.Cluster)
	all = slices.DeleteFunc(all, func(h history) bool { return len(h.bases) == 0 })
	if err != nil || len(all) == 0 {
		return nil, err
	}
	h := all[len(all)-1]
	newest := h.newestBase()
	if len(h.segments) == 0 {
		return a.resumeBase(ctx, h.name, newest)
	}
	c := h.chain(newest)
	if c.next != 0 {
		return nil, fmt.Errorf("%w: the history %s in %s lacks the revisions %d to %d", ErrGap, h.name, a.store, c.last+1, c.next-1)
	}
	end, ok := h.end(c)
	if !ok {
		return nil, fmt.Errorf("%w: the history %s in %s has no segment that identifies the cluster", ErrDiverged, h.name, a.store)
	}
	head, err := a.peek(ctx, end)
	if err != nil {
		return nil, err
	}
	unwritten := head.Shape == "" && c.last == newest.revision
	if head.Cluster.Folder() != a.options.Cluster.Folder() || head.History != h.name || head.Last != c.last || head.Shape == "" && !unwritten {
		return nil, fmt.Errorf("%w: the segment %q in %s does not match its name, or does not identify the cluster", ErrDiverged, end.object, a.store)
	}
	if unwritten {
		return a.resumeBase(ctx, h.name, newest) // Of an empty cluster nothing is received by which it could be known again, but the base has its hash.
	}
	// One that was behind when it ended was no further than this.
	reached := c.reached(newest, time.Now())
	upTo := reached
	if since := head.BehindSince; !since.IsZero() && since.Before(reached) {
		upTo = since
	}
	r := &run{a: a, history: h.name, cluster: head.Cluster, uploader: uploader{flushed: c.last, stored: reached}}
	r.base, r.current, r.confirmed = newest, upTo, upTo
	if r.renewBase, err = a.renewsBase(ctx, newest); err != nil {
		return nil, err
	}
	r.position = position{revision: c.last, shape: head.Shape, term: head.RaftTerm, received: reached}
	for _, s := range c.segments {
		r.sinceBase += s.size
	}
	r.publish()
	return r, nil
}

// renewsBase is whether another base is to be made at once: without that, whoever has today's private keys could restore nothing until the next one is due.
func (a *Archiver) renewsBase(ctx context.Context, b base) (bool, error) {
	m, err := snapshot.Load(ctx, a.store, a.options.Cluster, b.backup)
	if errors.Is(err, snapshot.ErrNoBackup) || errors.Is(err, snapshot.ErrUnusable) {
		return true, nil
	}
	return err == nil && !slices.Equal(m.Stored.Recipients, a.options.Recipients), err
}

// resumeBase continues a base that has no segments yet, if the cluster has the same data at its revision.
func (a *Archiver) resumeBase(ctx context.Context, history string, b base) (*run, error) {
	m, err := snapshot.Load(ctx, a.store, a.options.Cluster, b.backup)
	if errors.Is(err, snapshot.ErrNoBackup) || errors.Is(err, snapshot.ErrUnusable) {
		return nil, fmt.Errorf("%w: %w", ErrDiverged, err)
	}
	if err != nil || !m.State.Hashed() {
		return nil, err // Without a hash, nobody can tell whether the cluster has the same data: another history begins.
	}
	hash, err := a.hash(ctx, m.State.Revision)
	if errors.Is(err, rpctypes.ErrCompacted) {
		return nil, fmt.Errorf("%w: those up to %d, which the backup %q has", ErrCompacted, m.State.Revision, m.Name)
	}
	if err != nil {
		return nil, err
	}
	if !m.State.Fits(hash) {
		return nil, fmt.Errorf("%w: its hash at revision %d is %d, compacted at %d; in the backup %q it was %d, compacted at %d",
			ErrDiverged, m.State.Revision, hash.Hash, hash.CompactRevision, m.Name, m.State.Hash, m.State.CompactRevision)
	}
	r := a.continueBase(history, m)
	r.base, r.renewBase = b, !slices.Equal(m.Stored.Recipients, a.options.Recipients)
	r.publish()
	return r, nil
}

// hash is that of any member which tells it.
func (a *Archiver) hash(ctx context.Context, revision int64) (hash *clientv3.HashKVResponse, err error) {
	for _, endpoint := range a.client.Endpoints() {
		ctx, cancel := context.WithTimeout(ctx, hashLimit)
		hash, err = a.client.HashKV(ctx, endpoint, revision)
		cancel()
		if err == nil || errors.Is(err, rpctypes.ErrCompacted) {
			break
		}
	}
	return hash, err
}

// end is the segment that a chain ends with: also one that says that there was nothing more.
func (h history) end(c chain) (end segment, ok bool) {
	for _, s := range h.segments {
		if s.last == c.last && (!ok || s.until.After(end.until)) {
			end, ok = s, true
		}
	}
	return end, ok
}

// peek reads the header of a segment, which is not encrypted.
func (a *Archiver) peek(ctx context.Context, seg segment) (header, error) {
	content, err := get(ctx, a.store, seg.object, seg.size)
	if err != nil {
		return header{}, err
	}
	h, rest, err := parse(content)
	if err == nil {
		err = h.checkContent(rest)
	}
	if err != nil {
		return header{}, fmt.Errorf("%w: %w", ErrDiverged, refused(a.store, seg.object, err))
	}
	return h, nil
}

func newBackoff() wait.Backoff {
	return wait.Backoff{Duration: retryFirst, Factor: 2, Cap: retryLimit, Steps: math.MaxInt}
}

type replacedError struct{}

func (replacedError) Error() string { return "a restore or a rollback has replaced the cluster's data" }

func (replacedError) Unwrap() error { return ErrDiverged }
