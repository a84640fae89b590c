package snapshot

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

// Names in etcd's databases (server/storage/schema/bucket.go).
var (
	metaBucket          = []byte("meta")
	alarmBucket         = []byte("alarm")
	scheduledCompactKey = []byte("scheduledCompactRev")
	finishedCompactKey  = []byte("finishedCompactRev")
)

// Advance changes the database of a stopped member after a rollback, as a restore changes a backup: it revokes the leases that
// are shorter than its age, and raises its revision and its auth revision. It returns the number of those leases.
//
// All members must have been frozen with the same keys (see [Target.EarlierRevision]), or they would diverge. It can be repeated.
func Advance(t Target, age time.Duration) (expired int64, err error) {
	path := databaseOf(t.Data)
	if t.RaiseTo == 0 && t.Auth.Revision == 0 && age <= 0 || !exists(path) {
		return 0, nil
	}
	if err := CheckVersion(path); err != nil {
		return 0, err
	}
	preload(path)
	// This is the member's only database, so the change is on the disk when it is committed.
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Second, NoFreelistSync: true, FreelistType: bbolt.FreelistMapType})
	if err != nil {
		return 0, fmt.Errorf("the database %s cannot be changed: %w; stop etcd of %s first", path, err, t.Member)
	}
	expired, err = t.expireLeases(db, age)
	if err == nil {
		err = db.Update(func(tx *bbolt.Tx) error {
			return errors.Join(raiseAuthRevision(tx, t.Auth.Revision, 0), raiseRevision(tx, t.RaiseTo))
		})
	}
	if err = errors.Join(err, db.Close()); err != nil {
		return 0, fmt.Errorf("advancing the previous data of %s: %w", t.Member, err)
	}
	return expired, nil
}

// preload reads a file into the page cache. To open a database for writing, bbolt visits all its pages without readahead.
func preload(path string) {
	if file, err := os.Open(path); err == nil { // bbolt reports errors.
		_, _ = io.Copy(io.Discard, file)
		_ = file.Close()
	}
}

// raiseRevision does what "etcdutl snapshot restore" does with --bump-revision and --mark-compacted, so that clients that
// watch from an earlier revision relist.
func raiseRevision(tx *bbolt.Tx, revision int64) error {
	last, err := LastRevision(tx)
	if err != nil || last >= revision {
		return err
	}
	if err := tx.Bucket(KeyBucket).Put(RowName(revision, 0, false), nil); err != nil {
		return err
	}
	return MarkCompacted(tx, revision)
}

// MarkCompacted has etcd compact a database at a revision when it starts.
func MarkCompacted(tx *bbolt.Tx, revision int64) error {
	meta, err := tx.CreateBucketIfNotExists(metaBucket)
	if err != nil {
		return err
	}
	return meta.Put(scheduledCompactKey, RowName(revision, 0, false))
}

// EarlierRevision is the last revision of what a member had before its volume was given other data, or is to be; 0 if it had nothing. Frozen is
// whether that can be raised if it is given back: its cluster had an alarm for the given mark by then, after which etcd changes no key, and
// the member has a snapshot. Without one a member that joins later would be given the log from its beginning, of which [Advance] knows nothing,
// and would count on from lower revisions than all others.
func (t Target) EarlierRevision(mark uint64) (revision int64, frozen bool, err error) {
	// A damaged database must not stop the restore that is to replace it.
	defer func() {
		if panicked := recover(); panicked != nil {
			revision, frozen, err = 0, false, fmt.Errorf("the database of %s is corrupt: %v", t.Member, panicked)
		}
	}()
	path := databaseOf(t.Data)
	if aside := databaseOf(t.dataFolder(t.Data).aside); exists(aside) {
		path = aside
	} else if _, err := t.marker(); err == nil && !exists(t.dataFolder(t.Data).staged) {
		return 0, false, nil // The new data is in its place, and nothing had to be moved aside for it.
	}
	if !exists(path) {
		return 0, false, nil
	}
	if err := CheckVersion(path); err != nil {
		return 0, false, err
	}
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return 0, false, fmt.Errorf("the database %s cannot be read: %w", path, err)
	}
	defer func() { _ = db.Close() }()
	err = db.View(func(tx *bbolt.Tx) error {
		if revision, err = LastRevision(tx); err != nil {
			return err
		}
		alarms := tx.Bucket(alarmBucket)
		if alarms == nil {
			return nil
		}
		return alarms.ForEach(func(name, _ []byte) error {
			var alarm etcdserverpb.AlarmMember
			if err := proto.Unmarshal(name, &alarm); err != nil {
				return fmt.Errorf("the database %s has an invalid alarm %x: %w", path, name, err)
			}
			frozen = frozen || alarm.MemberID == mark && alarm.Alarm == etcdserverpb.AlarmType_CORRUPT
			return nil
		})
	})
	snapshots, _ := filepath.Glob(filepath.Join(filepath.Dir(path), "*.snap"))
	return revision, frozen && len(snapshots) > 0, err
}

var errNoKeyBucket = fmt.Errorf("it is not an etcd database: it has no bucket %q", KeyBucket)

// LastRevision is that of a database of etcd. A deletion that was compacted leaves no row, but is noted.
func LastRevision(tx *bbolt.Tx) (int64, error) {
	keys := tx.Bucket(KeyBucket)
	if keys == nil {
		return 0, errNoKeyBucket
	}
	last, _ := keys.Cursor().Last()
	revision := RevisionOf(last)
	if meta := tx.Bucket(metaBucket); meta != nil {
		revision = max(revision, RevisionOf(meta.Get(scheduledCompactKey)))
	}
	return revision, nil
}
