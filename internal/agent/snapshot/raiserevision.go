package snapshot

import (
	"errors"
	"fmt"
	"io/fs"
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

// RaiseRevision has a member go on at a later revision than it has, and marks all before as compacted, so that clients that watch from an earlier
// one are told to begin anew. It changes the member's own database as "etcdutl snapshot restore" changes a copy with --bump-revision and
// --mark-compacted. All members must have the same keys by then (see [Target.EarlierRevision]), or their revisions would differ for good. It can be
// repeated.
func RaiseRevision(t Target) error {
	path := databaseOf(t.Data)
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return nil // The member had nothing.
	}
	if err := CheckVersion(path); err != nil {
		return err
	}
	// Unlike what is prepared, this database is the only one that the member has: each change is on the disk before the next.
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Second, NoFreelistSync: true, FreelistType: bbolt.FreelistMapType})
	if err != nil {
		return fmt.Errorf("the database %s cannot be changed: %w; stop etcd of %s first", path, err, t.Member)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		last, err := LastRevision(tx)
		if err != nil || last >= t.RaiseTo {
			return err
		}
		if err := tx.Bucket(KeyBucket).Put(RowName(t.RaiseTo, 0, false), nil); err != nil {
			return err
		}
		return MarkCompacted(tx, t.RaiseTo)
	})
	if err = errors.Join(err, db.Close()); err != nil {
		return fmt.Errorf("raising the revision of %s to %d: %w", t.Member, t.RaiseTo, err)
	}
	return nil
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
// the member has a snapshot. Without one a member that joins later would be given the log from its beginning, of which [RaiseRevision] knows nothing,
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

// LastRevision is that of a database of etcd. A deletion that was compacted leaves no row, but is noted.
func LastRevision(tx *bbolt.Tx) (int64, error) {
	keys := tx.Bucket(KeyBucket)
	if keys == nil {
		return 0, fmt.Errorf("it is not an etcd database: it has no bucket %q", KeyBucket)
	}
	last, _ := keys.Cursor().Last()
	revision := RevisionOf(last)
	if meta := tx.Bucket(metaBucket); meta != nil {
		revision = max(revision, RevisionOf(meta.Get(scheduledCompactKey)))
	}
	return revision, nil
}
