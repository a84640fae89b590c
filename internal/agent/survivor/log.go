package survivor

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// The records of etcd's log (server/storage/wal).
const (
	metadataRecord = iota + 1
	entryRecord
	stateRecord
	crcRecord
	snapshotRecord
)

// sector is what a disk writes at once.
const sector = 512

var (
	castagnoli = crc32.MakeTable(crc32.Castagnoli)
	errTorn    = errors.New("the last record is incomplete")
)

// position is that of an entry in a raft log.
type position struct{ Term, Index uint64 }

// raftLog is what a folder of etcd's log has.
type raftLog struct {
	cluster, member uint64
	// term is the last that the member took part in, and commit the last index that it had noted as committed.
	term, commit   uint64
	last, snapshot position
	// vote is the member that it voted for in that term.
	vote uint64
	// beyond are the entries after a given index.
	beyond []*raftpb.Entry
	// consume, if set, receives each such entry in the order of the files, including those that are replaced later.
	// The entries in beyond then have no data.
	consume func(*raftpb.Entry)
	// torn is whether the last record was not written in full, and damage what is wrong before the end.
	torn   bool
	damage string
	end    end
}

// end is where the next record has to be written.
type end struct {
	path   string
	offset int64
	crc    uint32
}

// readLog reads a log as far as it can be read. It remembers the entries after an index.
func readLog(folder string, after uint64) (*raftLog, error) { return streamLog(folder, after, nil) }

// streamLog is like readLog, but passes those entries to consume, if it is set, instead of keeping their data.
func streamLog(folder string, after uint64, consume func(*raftpb.Entry)) (*raftLog, error) {
	files, err := filepath.Glob(filepath.Join(folder, "*.wal"))
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		return &raftLog{damage: fmt.Sprintf("there is no WAL in %s", folder)}, nil
	}
	slices.Sort(files)
	log := &raftLog{consume: consume}
	var previous uint64
	for n, path := range files {
		var number, first uint64
		if _, err := fmt.Sscanf(filepath.Base(path), "%016x-%016x.wal", &number, &first); err != nil {
			return nil, fmt.Errorf("%s is not a valid WAL file name: %w", path, err)
		}
		switch {
		case n == 0 && first > 0:
			log.last.Index = first - 1 // Etcd has deleted the files before. The term of that entry is not known.
		case n > 0 && number != previous+1:
			log.damage = fmt.Sprintf("the file before %s is missing", path)
			return log, nil
		}
		previous = number
		log.end = end{path: path, crc: log.end.crc}
		err := log.readFile(path, after)
		var broken *damageError
		switch {
		case errors.Is(err, errTorn) && n == len(files)-1:
			log.torn = true
			return log, nil
		case errors.Is(err, errTorn) || errors.As(err, &broken):
			log.damage = fmt.Sprintf("%s is corrupt at byte %d: %v", path, log.end.offset, err)
			return log, nil
		case err != nil:
			return nil, err
		}
	}
	return log, nil
}

// damageError is what is wrong with a record.
type damageError struct{ error }

func damaged(format string, values ...any) error { return &damageError{fmt.Errorf(format, values...)} }

func (l *raftLog) readFile(path string, after uint64) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	from := bufio.NewReaderSize(file, 1<<20)
	for {
		kind, data, length, err := l.next(from, info.Size())
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if err := l.add(kind, data, after); err != nil {
			return err
		}
		l.end.offset += length
	}
}

// next reads a record, and its length in the file. Like etcd it tells a record that was not written in full from one that was changed.
func (l *raftLog) next(from io.Reader, size int64) (kind int64, data []byte, length int64, err error) {
	var frame [8]byte
	switch _, err := io.ReadFull(from, frame[:]); {
	case errors.Is(err, io.ErrUnexpectedEOF):
		return 0, nil, 0, errTorn
	case err != nil:
		return 0, nil, 0, err
	}
	// The lower 56 bits are the length. If the highest bit is set, the lowest three of the first byte are that of the padding.
	number := binary.LittleEndian.Uint64(frame[:])
	if number == 0 {
		return 0, nil, 0, io.EOF // The rest of the file is reserved.
	}
	record, padding := int64(number&(1<<56-1)), int64(0)
	if number>>63 == 1 {
		padding = int64(number >> 56 & 7)
	}
	if length = 8 + record + padding; length > size-l.end.offset {
		return 0, nil, 0, errTorn
	}
	content := make([]byte, record+padding)
	if _, err := io.ReadFull(from, content); err != nil {
		return 0, nil, 0, err
	}
	var decoded walpb.Record
	err = proto.Unmarshal(content[:record], &decoded)
	kind, data, sum := decoded.GetType(), decoded.GetData(), decoded.GetCrc()
	if err == nil && kind == crcRecord {
		// A file begins with the checksum of those before.
		if l.end.crc != 0 && l.end.crc != sum {
			return 0, nil, 0, damaged("it does not continue the previous file")
		}
		l.end.crc = sum
		return kind, nil, length, nil
	}
	crc := crc32.Update(l.end.crc, castagnoli, data)
	if err != nil || crc != sum {
		if isTorn(content, l.end.offset+8) {
			return 0, nil, 0, errTorn
		}
		return 0, nil, 0, damaged("the checksum of a record is wrong")
	}
	l.end.crc = crc
	return kind, data, length, nil
}

// isTorn is whether a sector of a record was not written.
func isTorn(content []byte, offset int64) bool {
	for len(content) > 0 {
		n := min(int(sector-offset%sector), len(content))
		if !slices.ContainsFunc(content[:n], func(b byte) bool { return b != 0 }) {
			return true
		}
		content, offset = content[n:], offset+int64(n)
	}
	return false
}

// add takes in a record.
func (l *raftLog) add(kind int64, data []byte, after uint64) error {
	var message proto.Message
	switch kind {
	case metadataRecord:
		message = &etcdserverpb.Metadata{}
	case stateRecord:
		message = &raftpb.HardState{}
	case snapshotRecord:
		message = &walpb.Snapshot{}
	case entryRecord:
		message = &raftpb.Entry{}
	case crcRecord:
		return nil
	default:
		return fmt.Errorf("%s has a record of the unknown type %d: %w", l.end.path, kind, snapshot.ErrUnknownVersion)
	}
	if err := proto.Unmarshal(data, message); err != nil {
		return damaged("a record is invalid: %w", err)
	}
	switch m := message.(type) {
	case *etcdserverpb.Metadata:
		l.member, l.cluster = m.GetNodeID(), m.GetClusterID()
	case *raftpb.HardState:
		l.term, l.vote, l.commit = m.GetTerm(), m.GetVote(), m.GetCommit()
	case *walpb.Snapshot:
		l.snapshot = position{Term: m.GetTerm(), Index: m.GetIndex()}
		switch {
		case l.last.Index < l.snapshot.Index, l.last.Term != 0 && l.last.Term < l.snapshot.Term:
			// It came from the leader, to a member that was far behind, in place of all that its log had. What differed there was never committed.
			l.last, l.beyond = l.snapshot, nil
		case l.last.Index == l.snapshot.Index:
			l.last = l.snapshot
		}
	case *raftpb.Entry:
		if m.GetIndex() > l.last.Index+1 {
			return damaged("entries %d to %d are missing", l.last.Index+1, m.GetIndex()-1)
		}
		// Another leader may have replaced entries that were not committed.
		l.cut(m.GetIndex())
		if m.GetIndex() > after {
			l.keep(m)
		}
		l.last = position{Term: m.GetTerm(), Index: m.GetIndex()}
	}
	return nil
}

func (l *raftLog) keep(e *raftpb.Entry) {
	if l.consume != nil {
		l.consume(e)
		e.Data = nil
	}
	l.beyond = append(l.beyond, e)
}

// cut removes the entries from an index on.
func (l *raftLog) cut(from uint64) {
	for len(l.beyond) > 0 && l.beyond[len(l.beyond)-1].GetIndex() >= from {
		l.beyond = l.beyond[:len(l.beyond)-1]
	}
}
