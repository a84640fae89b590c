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
	"google.golang.org/protobuf/encoding/protowire"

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
	log, err := readLog(walDir, snapshot.Index)
	if err != nil {
		return false, err
	}
	if log.damage != "" {
		return false, nil // etcd cannot start on this WAL. An error would keep the other members down, too.
	}
	if len(log.beyond) > 0 && log.beyond[0].Index != snapshot.Index+1 || log.snapshot.Index > snapshot.Index {
		return false, fmt.Errorf("the WAL in %s does not continue the snapshot at index %d", walDir, snapshot.Index)
	}
	offset := floor - previous
	snapshot.Index += offset
	if err := snapshot.write(snapDir); err != nil {
		return false, err
	}
	if err := stageWAL(walDir, log, snapshot, offset); err != nil {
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

// raftSnapshot is the content of a .snap file (raftpb.Snapshot).
type raftSnapshot struct {
	position
	data, confState []byte
}

// newestSnapshot reads the newest intact snapshot that the database has applied.
func newestSnapshot(snapDir string, applied uint64) (raftSnapshot, error) {
	files, err := filepath.Glob(filepath.Join(snapDir, "*.snap"))
	if err != nil {
		return raftSnapshot{}, err
	}
	for _, path := range slices.Backward(files) {
		content, err := os.ReadFile(path)
		if err != nil {
			return raftSnapshot{}, err
		}
		if snapshot, intact := parseSnapshot(content); intact && snapshot.Index <= applied {
			return snapshot, nil
		}
	}
	return raftSnapshot{}, fmt.Errorf("%s has no snapshot up to index %d", snapDir, applied)
}

func parseSnapshot(content []byte) (snapshot raftSnapshot, intact bool) {
	checksum, file, fileErr := fieldsOf(content)
	_, parts, partsErr := fieldsOf(file[2])
	numbers, metadata, metadataErr := fieldsOf(parts[2])
	snapshot = raftSnapshot{position{Term: numbers[3], Index: numbers[2]}, parts[1], metadata[1]}
	return snapshot, errors.Join(fileErr, partsErr, metadataErr) == nil && snapshot.Index > 0 && checksum[1] == uint64(crc32.Checksum(file[2], castagnoli))
}

// write stores the snapshot. etcd ignores it until a WAL refers to it.
func (s raftSnapshot) write(snapDir string) error {
	metadata := appendNumber(appendNumber(appendBytes(nil, 1, s.confState), 2, s.Index), 3, s.Term)
	content := appendBytes(appendBytes(nil, 1, s.data), 2, metadata)
	return writeSynced(filepath.Join(snapDir, fmt.Sprintf("%016x-%016x.snap", s.Term, s.Index)), func(to *bufio.Writer) {
		_, _ = to.Write(appendBytes(appendNumber(nil, 1, uint64(crc32.Checksum(content, castagnoli))), 2, content)) // Flush returns the error.
	})
}

// stageWAL writes one WAL file with the already shifted snapshot, and the entries after it and the hard state shifted by offset.
func stageWAL(walDir string, log *raftLog, snapshot raftSnapshot, offset uint64) error {
	if err := removeAll(filepath.Join(walDir, "*"+stagedSuffix)); err != nil {
		return err
	}
	return writeSynced(filepath.Join(walDir, fmt.Sprintf("%016x-%016x.wal%s", 0, snapshot.Index, stagedSuffix)), func(to *bufio.Writer) {
		w := recordWriter{to: to}
		w.write(crcRecord, nil)
		w.write(metadataRecord, appendNumber(appendNumber(nil, 1, log.member), 2, log.cluster))
		w.write(snapshotRecord, appendBytes(appendNumber(appendNumber(nil, 1, snapshot.Index), 2, snapshot.Term), 3, snapshot.confState))
		for _, e := range log.beyond {
			e.Index += offset
			w.writeEntry(e)
		}
		w.writeState(log.term, log.vote, max(log.commit+offset, snapshot.Index))
	})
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

func appendBytes(message []byte, field protowire.Number, value []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(message, field, protowire.BytesType), value)
}
