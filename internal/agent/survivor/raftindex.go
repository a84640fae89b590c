package survivor

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap/snappb"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Names in etcd's database. indexOffsetKey is ours: it holds the total by which raft indexes have been shifted. Members that join later
// get it with the database.
var (
	metaBucket      = []byte("meta")
	appliedIndexKey = []byte("consistent_index")
	indexOffsetKey  = []byte("etcd-operator/raft-index-offset")
)

// stagedSuffix marks a WAL file that is complete but not in use yet.
const stagedSuffix = ".staged"

// RaiseIndex shifts every raft index of a stopped member above floor. walDir is empty if the WAL is in the data directory.
//
// A simple token ends in the raft index of its login, and etcd waits for that index before it checks the token (isValidSimpleToken in
// server/auth/simple_token.go). If a restore or rollback lowered the index, clients with an earlier token would hang instead of logging in again.
//
// All members of the cluster must be given the same floor before any of them starts. They then shift by the same offset, so their logs
// compare exactly as before, even where they differ. RaiseIndex can be repeated after an error or a crash: the database transaction is the
// commit point, and the old WAL is not touched before it.
func RaiseIndex(data, walDir string, floor uint64) (err error) {
	if walDir == "" {
		walDir = filepath.Join(data, "member", "wal")
	}
	snapDir := filepath.Join(data, "member", "snap")
	path := filepath.Join(snapDir, "db")
	if _, err := os.Stat(path); floor == 0 || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := snapshot.CheckVersion(path); err != nil {
		return err
	}
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Second, NoFreelistSync: true, FreelistType: bbolt.FreelistMapType})
	if err != nil {
		return fmt.Errorf("opening %s to raise the raft index: %w", path, err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	raised := false
	err = db.Update(func(tx *bbolt.Tx) (err error) {
		raised, err = shiftIndexes(tx, snapDir, walDir, floor)
		return err
	})
	if err == nil && raised {
		err = activateStagedWAL(walDir)
	}
	if err != nil {
		return fmt.Errorf("raising the raft index of %s to %d: %w", data, floor, err)
	}
	return nil
}

// shiftIndexes stages a shifted snapshot and WAL and updates the database. It reports whether the database is shifted to floor.
func shiftIndexes(tx *bbolt.Tx, snapDir, walDir string, floor uint64) (bool, error) {
	meta := tx.Bucket(metaBucket)
	if meta == nil {
		return false, errors.New("the database has no meta bucket")
	}
	applied, previous := uint64Of(meta.Get(appliedIndexKey)), uint64Of(meta.Get(indexOffsetKey))
	if previous > applied {
		previous = 0 // The value came with a backup, and etcdutl has reset the index since.
	}
	if previous >= floor {
		return previous == floor, nil
	}
	snapshot, err := newestSnapshot(snapDir, applied)
	if err != nil {
		return false, err
	}
	index := snapshot.GetMetadata().GetIndex()
	log, err := streamLog(walDir, index, func(*raftpb.Entry) {}) // Their data can exceed the agent's memory.
	if err != nil {
		return false, err
	}
	if log.damage != "" {
		return false, nil // etcd cannot start on this WAL. An error would keep the other members down, too.
	}
	if len(log.beyond) > 0 && log.beyond[0].GetIndex() != index+1 || log.snapshot.Index > index {
		return false, fmt.Errorf("the WAL in %s does not continue the snapshot at index %d", walDir, index)
	}
	offset := floor - previous
	snapshot.Metadata.Index = new(index + offset)
	if err := writeSnapshot(snapDir, snapshot); err != nil {
		return false, err
	}
	if err := stageWAL(walDir, log, snapshot.GetMetadata(), offset); err != nil {
		return false, err
	}
	return true, errors.Join(
		meta.Put(appliedIndexKey, binary.BigEndian.AppendUint64(nil, applied+offset)), meta.Put(indexOffsetKey, binary.BigEndian.AppendUint64(nil, floor)))
}

func uint64Of(value []byte) uint64 {
	if len(value) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(value)
}

// newestSnapshot reads the newest intact snapshot that the database has applied.
func newestSnapshot(snapDir string, applied uint64) (*raftpb.Snapshot, error) {
	files, err := filepath.Glob(filepath.Join(snapDir, "*.snap"))
	if err != nil {
		return nil, err
	}
	for _, path := range slices.Backward(files) {
		content, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		file, snapshot := &snappb.Snapshot{}, &raftpb.Snapshot{}
		intact := proto.Unmarshal(content, file) == nil && file.GetCrc() == crc32.Checksum(file.GetData(), castagnoli) &&
			proto.Unmarshal(file.GetData(), snapshot) == nil
		if index := snapshot.GetMetadata().GetIndex(); intact && index > 0 && index <= applied {
			return snapshot, nil
		}
	}
	return nil, fmt.Errorf("%s has no snapshot up to index %d", snapDir, applied)
}

// writeSnapshot stores a snapshot. etcd ignores it until a WAL refers to it.
func writeSnapshot(snapDir string, snapshot *raftpb.Snapshot) error {
	at, data := snapshot.GetMetadata(), marshal(snapshot)
	return writeSynced(filepath.Join(snapDir, fmt.Sprintf("%016x-%016x.snap", at.GetTerm(), at.GetIndex())), func(to *bufio.Writer) {
		_, _ = to.Write(marshal(&snappb.Snapshot{Crc: new(crc32.Checksum(data, castagnoli)), Data: data})) // Flush returns the error.
	})
}

// stageWAL writes one WAL file with the already shifted snapshot, and the entries after it and the hard state shifted by offset.
func stageWAL(walDir string, log *raftLog, snapshot *raftpb.SnapshotMetadata, offset uint64) error {
	if err := removeAll(filepath.Join(walDir, "*"+stagedSuffix)); err != nil {
		return err
	}
	index := snapshot.GetIndex()
	path := filepath.Join(walDir, fmt.Sprintf("%016x-%016x.wal%s", 0, index, stagedSuffix))
	var copyErr error
	err := writeSynced(path, func(to *bufio.Writer) {
		w := recordWriter{to: to}
		w.write(crcRecord, nil)
		w.write(metadataRecord, &etcdserverpb.Metadata{NodeID: &log.member, ClusterID: &log.cluster})
		w.write(snapshotRecord, &walpb.Snapshot{Index: &index, Term: snapshot.Term, ConfState: snapshot.GetConfState()})
		copyErr = copyEntries(&w, walDir, log.beyond, offset)
		w.write(stateRecord, &raftpb.HardState{Term: &log.term, Vote: &log.vote, Commit: new(max(log.commit+offset, index))})
	})
	return errors.Join(copyErr, err)
}

// copyEntries reads the WAL again, and writes the wanted entries with their data, shifted by offset.
// In raft, the index and the term identify an entry.
func copyEntries(to *recordWriter, walDir string, wanted []*raftpb.Entry, offset uint64) error {
	if len(wanted) == 0 {
		return nil
	}
	_, err := streamLog(walDir, wanted[0].GetIndex()-1, func(e *raftpb.Entry) {
		if len(wanted) == 0 || e.GetIndex() != wanted[0].GetIndex() || e.GetTerm() != wanted[0].GetTerm() {
			return
		}
		wanted = wanted[1:]
		index := e.GetIndex() + offset
		to.write(entryRecord, &raftpb.Entry{Type: e.Type, Term: e.Term, Index: &index, Data: e.Data})
	})
	if err == nil && len(wanted) > 0 {
		return fmt.Errorf("the WAL in %s no longer has the entry %d", walDir, wanted[0].GetIndex())
	}
	return err
}

// activateStagedWAL replaces the WAL with the staged file, if there is one. The rename comes last, so a retry cannot delete the new WAL.
func activateStagedWAL(walDir string) error {
	staged, err := filepath.Glob(filepath.Join(walDir, "*"+stagedSuffix))
	if err != nil || len(staged) == 0 {
		return err
	}
	if err := errors.Join(removeAll(filepath.Join(walDir, "*.wal")), snapshot.SyncPath(walDir)); err != nil {
		return err
	}
	if err := os.Rename(staged[0], strings.TrimSuffix(staged[0], stagedSuffix)); err != nil {
		return err
	}
	return snapshot.SyncPath(walDir)
}

func removeAll(pattern string) error {
	paths, err := filepath.Glob(pattern)
	for _, path := range paths {
		err = errors.Join(err, os.Remove(path))
	}
	return err
}

// writeSynced creates or replaces a file and syncs it and its directory.
func writeSynced(path string, write func(*bufio.Writer)) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	to := bufio.NewWriterSize(file, 1<<20)
	write(to)
	return errors.Join(to.Flush(), file.Sync(), file.Close(), snapshot.SyncPath(filepath.Dir(path)))
}
