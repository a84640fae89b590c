package archive

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	// goneLeaseTTL is that of a lease which was gone when it was asked for: its keys were about to be deleted. If the cluster
	// could not be asked, its keys may be needed for long: unknownLeaseTTL is the time to notice.
	goneLeaseTTL    = 60
	unknownLeaseTTL = 3600
	// batchBytes and batchRows are how much is written to the database at once.
	batchBytes = 16 << 20
	batchRows  = 20_000
	// batchPages is the limit for rows that may each be on a page of their own.
	batchPages = batchBytes / pageOfRow
	// With more than manyLeases, maps are most of the heap. They have no pointers, so frequent garbage collection is
	// cheap. With a small heap, tightGCPercent would slow a replay by a fifth.
	manyLeases     = 100_000
	tightGCPercent = 25
)

// Replayed is what a recovery has come to.
type Replayed struct {
	// Revision is that of the outcome, and Received when the archiver got it; if the base has it already, that is not known.
	Revision int64
	Received time.Time
	// Next is when it got the following one, if it is in what was read.
	Next time.Time
	// Rows and Bytes are what was added to the base.
	Rows, Bytes int64
}

// Replay makes of the database of the recovery's base, in a file as backup.Read writes it, the one that the cluster would have had at the
// target. It is good only if there is no error, and may not be on the disk yet. Identities are private keys of age, one a line.
func Replay(ctx context.Context, s objectstore.Store, r Recovery, identities, file string) (Replayed, error) {
	out, err := replay(ctx, s, r, identities, file)
	if err != nil {
		c := r.Base.Cluster
		return Replayed{}, fmt.Errorf("recovering the cluster %s/%s to %s from its backup %q: %w", c.Namespace, c.Name, r.Target, r.Base.Name, err)
	}
	return out, nil
}

func replay(ctx context.Context, s objectstore.Store, r Recovery, identities, file string) (Replayed, error) {
	d, err := openDatabase(file, r.Base.State.Revision)
	if err != nil {
		return Replayed{}, err
	}
	if r.WithoutHistory {
		d.overwritten = &overwritten{base: d.revision, last: map[keyID]lastChange{}}
	}
	p := &player{database: d, target: r.Target, out: Replayed{Revision: d.revision}}
	err = p.play(ctx, s, r, identities)
	if err == nil {
		err = d.finish()
	}
	if closed := d.close(); err == nil {
		err = closed
	}
	if err != nil {
		return Replayed{}, err
	}
	return p.out, nil
}

// Check reads all that a recovery adds to its base through, as Replay does, and changes nothing. Added is how many bytes that are at most if what was overwritten
// or deleted is left out.
func Check(ctx context.Context, s objectstore.Store, r Recovery, identities string) (added int64, err error) {
	g := growth{rows: map[keyID]int{}}
	err = r.fetchAll(ctx, s, func(seg segment, h header, content []byte) error {
		err := r.read(h, content, identities, g.visit)
		if err == nil || errors.Is(err, ErrUnrecoverable) {
			return err
		}
		if err = refused(s, seg.object, err); errors.Is(err, errNoKey) {
			return err
		}
		return &snapshot.DiffersError{Err: err}
	})
	if err != nil {
		c := r.Base.Cluster
		return 0, fmt.Errorf("recovering the cluster %s/%s to %s from its backup %q: %w", c.Namespace, c.Name, r.Target, r.Base.Name, err)
	}
	return g.most, nil
}

// read visits all records of a segment, as long as none of them shows that nobody knows what the cluster had at the moment that is wanted.
func (r Recovery) read(h header, content []byte, identities string, visit func(record) error) error {
	return h.read(content, identities, func(next record) error {
		if err := r.checkMoment(h, next); err != nil {
			return err
		}
		return visit(next)
	})
}

// checkMoment refuses a moment if a revision was received after it that may have been made before, since the archiver was behind: the recovery would lack it.
func (r Recovery) checkMoment(h header, next record) error {
	moment, since := r.Target.Time, h.BehindSince
	if r.Exact {
		since = h.earliest(next)
	}
	if next.mark != revisionMark || since.IsZero() || !moment.After(since) || !next.received.After(moment) || !h.Until.After(moment) {
		return nil
	}
	return &LagError{Since: since, Until: next.received, Revision: max(next.revision-1, r.Base.State.LastRevision)}
}

// player reads records and adds to the database what belongs to it.
type player struct {
	database *database
	target   Target
	out      Replayed
	// adding is whether the rows that follow are to be added, and whole whether all of the segment are, whatever time a wrong clock has given them.
	adding, enough, whole bool
}

func (p *player) play(ctx context.Context, s objectstore.Store, r Recovery, identities string) error {
	err := r.fetchAll(ctx, s, func(seg segment, h header, content []byte) error {
		p.adding, p.whole = false, !h.Until.After(r.Target.Time)
		return refusedUnlessUnrecoverable(s, seg, r.read(h, content, identities, p.visit))
	})
	if err != nil {
		return err
	}
	if r.Target.Revision != 0 && p.out.Revision != r.Target.Revision {
		return fmt.Errorf("it ends at revision %d; choose another target", p.out.Revision)
	}
	return nil
}

func (p *player) visit(r record) error {
	switch r.mark {
	case leaseMark:
		// An archiver that was started again asks for the TTL once more, and the lease may be gone by then. What the archiver before it was told counts still.
		p.database.grant(r.lease, r.ttl)
	case revisionMark:
		beyond := p.target.Revision != 0 && r.revision > p.target.Revision || !p.target.Time.IsZero() && !p.whole && r.received.After(p.target.Time)
		if beyond && p.out.Next.IsZero() && r.revision == p.out.Revision+1 {
			p.out.Next = r.received
		}
		p.enough = p.enough || beyond
		// Revisions of the base, or of a segment that overlaps with this one, are not added again.
		p.adding = !p.enough && r.revision > p.out.Revision
		if p.adding {
			if r.revision != p.out.Revision+1 {
				return fmt.Errorf("it continues with revision %d, and %d was the last", r.revision, p.out.Revision)
			}
			p.out.Revision = r.revision
		}
		if r.revision == p.out.Revision && p.out.Received.IsZero() || p.adding {
			p.out.Received = r.received
		}
		p.database.sub = 0
	case putMark, tombstoneMark:
		if !p.adding {
			return nil
		}
		p.out.Rows++
		p.out.Bytes += int64(len(r.row))
		return p.database.add(p.out.Revision, r.mark == tombstoneMark, r.row)
	}
	return nil
}

// database is one of etcd that revisions are added to.
type database struct {
	bolt *bolt.DB
	// revision is the last one that it had itself.
	revision int64
	sub      int64
	tx       *bolt.Tx
	keys     *bolt.Bucket
	rows     int
	bytes    int
	// leased reports whether an added row has a lease. granted has the TTLs of leases, and 0 for one that had ended.
	leased  bool
	granted map[int64]int64
	// gcPercent is the setting to restore at the end, or 0 if it is unchanged.
	gcPercent int
	// overwritten is nil if history is to stay. Last is the last revision that was added.
	overwritten *overwritten
	last        int64
}

func openDatabase(file string, revision int64) (*database, error) {
	db, err := snapshot.OpenSnapshot(file)
	if err != nil {
		return nil, err
	}
	d := &database{bolt: db, revision: revision, granted: map[int64]int64{}}
	err = db.View(func(tx *bolt.Tx) error {
		keys := tx.Bucket(snapshot.KeyBucket)
		if keys == nil || tx.Bucket(snapshot.LeaseBucket) == nil {
			return fmt.Errorf("%s is not an etcd database: its buckets are missing", file)
		}
		last, _ := keys.Cursor().Last()
		d.revision = max(d.revision, snapshot.RevisionOf(last))
		return nil
	})
	if err != nil {
		_ = db.Close()
		return nil, err
	}
	return d, nil
}

// grant records the TTL of a lease, unless a longer one is known.
func (d *database) grant(lease, ttl int64) {
	d.granted[lease] = max(d.granted[lease], ttl)
	if len(d.granted) > manyLeases && d.gcPercent == 0 {
		d.gcPercent = debug.SetGCPercent(tightGCPercent)
	}
}

// add puts a row after all others: etcd's name of it is its revision and its place in it.
func (d *database) add(revision int64, tombstone bool, row []byte) error {
	key, created, lease, err := parseRow(row)
	if err != nil {
		return err
	}
	d.leased = d.leased || lease != 0
	if err := d.forgetDeletions(revision); err != nil {
		return err
	}
	if err := d.begin(); err != nil {
		return err
	}
	if d.last = revision; d.overwritten != nil {
		removed, err := d.overwritten.change(d.keys, key, created, revision, d.sub, tombstone)
		if err != nil {
			return err
		}
		d.bytes += removed * pageOfRow
	}
	name := snapshot.RowName(revision, d.sub, tombstone)
	d.sub++
	if err := d.keys.Put(name, append(make([]byte, 0, len(row)), row...)); err != nil {
		return err
	}
	d.rows, d.bytes = d.rows+1, d.bytes+len(row)
	return d.commitIfFull()
}

// forgetDeletions removes the tombstones before a revision, unless history is kept.
// The end of one lease can have deleted millions of keys, so this can take several transactions.
func (d *database) forgetDeletions(revision int64) error {
	for d.overwritten != nil && d.overwritten.deletedAt != 0 && d.overwritten.deletedAt < revision {
		if err := d.begin(); err != nil {
			return err
		}
		removed, err := d.overwritten.forgetDeletions(d.keys)
		if err != nil {
			return err
		}
		d.bytes += removed * pageOfRow
		if err := d.commitIfFull(); err != nil {
			return err
		}
	}
	return nil
}

// begin starts a transaction unless one is open.
func (d *database) begin() (err error) {
	if d.tx != nil {
		return nil
	}
	if d.tx, err = d.bolt.Begin(true); err != nil {
		return err
	}
	d.keys = d.tx.Bucket(snapshot.KeyBucket)
	d.keys.FillPercent = 0.9
	return nil
}

func (d *database) commitIfFull() error {
	if d.rows >= batchRows || d.bytes >= batchBytes {
		return d.commit()
	}
	return nil
}

func (d *database) commit() error {
	if d.tx == nil {
		return nil
	}
	tx := d.tx
	d.tx, d.rows, d.bytes = nil, 0, 0
	return tx.Commit()
}

// finish adds the leases of the keys.
func (d *database) finish() error {
	if err := d.commit(); err != nil {
		return err
	}
	if d.overwritten != nil && d.last > 0 {
		if err := d.overwritten.finish(d.bolt, d.last); err != nil {
			return err
		}
	}
	d.overwritten = nil // Its memory is needed for the next step.
	ids, err := d.leasesInUse()
	if err != nil {
		return err
	}
	// OpenSnapshot needs a commit, even if nothing was added.
	for more := true; more; more = len(ids) > 0 {
		batch := ids[:min(len(ids), batchPages)]
		ids = ids[len(batch):]
		if err := d.bolt.Update(func(tx *bolt.Tx) error { return d.addLeases(tx, batch) }); err != nil {
			return err
		}
	}
	return nil
}

// leasesInUse returns the leases of the added keys that still exist. They are sorted, because bbolt takes quadratic
// time to insert rows in random order.
func (d *database) leasesInUse() (ids []int64, err error) {
	if !d.leased {
		return nil, nil
	}
	err = d.bolt.View(func(tx *bolt.Tx) error {
		return snapshot.CurrentKeys(tx, d.revision, func(kv *mvccpb.KeyValue) {
			if kv.Lease != 0 {
				ids = append(ids, kv.Lease)
			}
		})
	})
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// addLeases adds the leases that the base does not have.
func (d *database) addLeases(tx *bolt.Tx, ids []int64) error {
	leases := tx.Bucket(snapshot.LeaseBucket)
	for _, id := range ids {
		name := snapshot.LeaseName(id)
		if leases.Get(name) != nil {
			continue
		}
		ttl, known := d.granted[id]
		switch {
		case !known:
			ttl = unknownLeaseTTL
		case ttl <= 0:
			ttl = goneLeaseTTL
		}
		lease, _ := proto.Marshal(&leasepb.Lease{ID: id, TTL: ttl}) // Numbers can always be encoded.
		if err := leases.Put(name, lease); err != nil {
			return err
		}
	}
	return nil
}

// close drops what is not committed, without which the database would wait for it.
func (d *database) close() error {
	if d.gcPercent != 0 {
		debug.SetGCPercent(d.gcPercent)
	}
	if d.tx != nil {
		_ = d.tx.Rollback()
	}
	return d.bolt.Close()
}
