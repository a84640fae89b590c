package survivor

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// State is what a member that is stopped has.
type State struct {
	// ClusterID and MemberID are etcd's, in hexadecimal.
	ClusterID, MemberID string
	// Members are those that its database knows.
	Members []Member
	// Term is the last that it took part in.
	Term uint64
	// LastTerm and LastIndex are those of the last entry of its log, by which survivors are compared.
	LastTerm, LastIndex uint64
	// Commit is the last entry that it knew to be committed, and Applied the last that is in its database.
	Commit, Applied uint64
	// Revision is that of the database. Beyond is how many entries its log has after that.
	Revision int64
	Beyond   int
	// TornLog is whether it was stopped while it wrote to its log. That is no damage: what was not written in full was not acknowledged.
	TornLog bool
	// LogDamage and DatabaseDamage say what is wrong, if anything is. Of a damaged log, the rest of the state tells of what can be read before.
	LogDamage, DatabaseDamage string

	// database is the file that etcd would go on with, and log what it would add to that.
	database string
	log      *raftLog
}

// Member is a member of the survivor's cluster.
type Member struct {
	ID                   string
	Name                 string
	PeerURLs, ClientURLs []string
	Learner              bool
}

// Name is how the member is called, or its ID if its database does not say.
func (s State) Name() string {
	for _, m := range s.Members {
		if m.ID == s.MemberID && m.Name != "" {
			return m.Name
		}
	}
	return "member " + s.MemberID
}

// Inspect reads a data directory of etcd, and the folder of its log if that is elsewhere. It changes nothing, and is an error if etcd runs. What is
// damaged is told in the state.
func Inspect(data, wal string) (State, error) {
	if wal == "" {
		wal = filepath.Join(data, "member", "wal")
	}
	snapshots := filepath.Join(data, "member", "snap")
	database := filepath.Join(snapshots, "db")
	if err := snapshot.CheckVersion(database); err != nil {
		return State{}, err
	}
	content, err := readDatabase(database)
	if err != nil {
		return State{}, err
	}
	log, err := readLog(wal, content.applied.Index)
	if err != nil {
		return State{}, err
	}
	// A snapshot from the leader is put into the database's place after the log has noted it.
	received := filepath.Join(snapshots, fmt.Sprintf("%016x.snap.db", log.snapshot.Index))
	if _, err := os.Stat(received); err == nil && content.applied.Index < log.snapshot.Index {
		database = received
		if content, err = readDatabase(database); err != nil {
			return State{}, err
		}
		if log, err = readLog(wal, content.applied.Index); err != nil {
			return State{}, err
		}
	}
	next := log.last.Index + 1
	if len(log.beyond) > 0 {
		next = log.beyond[0].GetIndex()
	}
	if content.damage == "" && next > content.applied.Index+1 {
		content.damage = fmt.Sprintf("%s ends at entry %d, but the WAL continues at %d", database, content.applied.Index, next)
	}
	last := log.last
	if last.Index < content.applied.Index {
		last = content.applied // The log is damaged before that.
	}
	return State{
		ClusterID: snapshot.HexID(log.cluster), MemberID: snapshot.HexID(log.member), Members: content.members, Term: max(log.term, last.Term),
		LastTerm: last.Term, LastIndex: last.Index, Commit: max(log.commit, content.applied.Index), Applied: content.applied.Index,
		Revision: content.revision, Beyond: len(log.beyond), TornLog: log.torn, LogDamage: log.damage, DatabaseDamage: content.damage,
		database: database, log: log,
	}, nil
}

// contentOf is what a database has.
type contentOf struct {
	members  []Member
	applied  position
	revision int64
	damage   string
}

// readDatabase reads a database of etcd from its beginning to its end.
func readDatabase(path string) (content contentOf, err error) {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return contentOf{damage: path + " does not exist"}, nil
	}
	if err != nil {
		return contentOf{}, err
	}
	if info.Size() == 0 {
		return contentOf{damage: path + " is empty"}, nil
	}
	// A damaged page may point beyond the end of the file. Reading there must not end the program.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if panicked := recover(); panicked != nil {
			content.damage, err = fmt.Sprintf("%s cannot be read: %v", path, panicked), nil
		}
	}()
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	switch {
	case errors.Is(err, bbolterrors.ErrTimeout):
		return contentOf{}, fmt.Errorf("the database %s is in use; stop its etcd first", path)
	case errors.Is(err, fs.ErrPermission):
		return contentOf{}, err
	case err != nil:
		return contentOf{damage: fmt.Sprintf("%s cannot be read: %v", path, err)}, nil
	}
	defer func() { _ = db.Close() }()
	snapshot.ReadAround(db)
	err = db.View(func(tx *bbolt.Tx) error {
		if tx.Size() > info.Size() {
			return fmt.Errorf("it has %d bytes, and lacks %d", info.Size(), tx.Size()-info.Size())
		}
		if err := content.read(tx); err != nil {
			return err
		}
		return tx.ForEach(checkRows)
	})
	if err != nil {
		content.damage = fmt.Sprintf("%s is corrupt: %v", path, err)
	}
	return content, nil
}

// read reads what a database tells of itself.
func (c *contentOf) read(tx *bbolt.Tx) (err error) {
	if c.revision, err = snapshot.LastRevision(tx); err != nil {
		return err
	}
	if meta := tx.Bucket([]byte("meta")); meta != nil {
		for name, number := range map[string]*uint64{"consistent_index": &c.applied.Index, "term": &c.applied.Term} {
			if value := meta.Get([]byte(name)); len(value) == 8 {
				*number = binary.BigEndian.Uint64(value)
			}
		}
	}
	members := tx.Bucket([]byte("members"))
	if members == nil {
		return nil
	}
	return members.ForEach(func(_, row []byte) error {
		var m struct {
			ID                   uint64
			Name                 string
			PeerURLs, ClientURLs []string
			IsLearner            bool
		}
		if err := json.Unmarshal(row, &m); err != nil {
			return fmt.Errorf("a member record is not valid JSON: %w", err)
		}
		c.members = append(c.members, Member{ID: snapshot.HexID(m.ID), Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.IsLearner})
		return nil
	})
}

// checkRows refuses rows that are not in order, and keys that are none.
func checkRows(name []byte, bucket *bbolt.Bucket) error {
	var previous []byte
	var kv mvccpb.KeyValue
	rows := bucket.Cursor()
	for row, value := rows.First(); row != nil; row, value = rows.Next() {
		if previous != nil && bytes.Compare(previous, row) >= 0 {
			return fmt.Errorf("the rows of the bucket %q are not in order at %x", name, row)
		}
		previous = row
		if !bytes.Equal(name, snapshot.KeyBucket) {
			continue
		}
		if len(row) < 17 {
			return fmt.Errorf("the row %x is not a revision", row)
		}
		if err := snapshot.ReadRow(value, &kv); err != nil {
			return fmt.Errorf("the row %x is not a key: %w", row, err)
		}
	}
	return nil
}
