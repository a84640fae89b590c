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

	"google.golang.org/protobuf/encoding/protowire"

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

// entry is a change of the cluster. Kind is 0 for those of data.
type entry struct {
	position
	kind uint64
	data []byte
}

// raftLog is what a folder of etcd's log has.
type raftLog struct {
	cluster, member uint64
	// term is the last that the member took part in, and commit the last index that it had noted as committed.
	term, commit   uint64
	last, snapshot position
	// vote is the member that it voted for in that term.
	vote uint64
	// beyond are the entries after a given index.
	beyond []entry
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
func readLog(folder string, after uint64) (*raftLog, error) {
	files, err := filepath.Glob(filepath.Join(folder, "*.wal"))
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		return &raftLog{damage: fmt.Sprintf("there is no WAL in %s", folder)}, nil
	}
	slices.Sort(files)
	log := &raftLog{}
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
func (l *raftLog) next(from io.Reader, size int64) (kind uint64, data []byte, length int64, err error) {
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
	numbers, values, err := fieldsOf(content[:record])
	kind, data = numbers[1], values[3]
	sum := uint32(numbers[2]) //nolint:gosec // It is one.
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
func (l *raftLog) add(kind uint64, data []byte, after uint64) error {
	numbers, values, err := fieldsOf(data)
	if err != nil {
		return damaged("a record is invalid: %w", err)
	}
	switch kind {
	case metadataRecord:
		l.member, l.cluster = numbers[1], numbers[2]
	case stateRecord:
		l.term, l.vote, l.commit = numbers[1], numbers[2], numbers[3]
	case snapshotRecord:
		l.snapshot = position{Term: numbers[2], Index: numbers[1]}
		switch {
		case l.last.Index < l.snapshot.Index, l.last.Term != 0 && l.last.Term < l.snapshot.Term:
			// It came from the leader, to a member that was far behind, in place of all that its log had. What differed there was never committed.
			l.last, l.beyond = l.snapshot, nil
		case l.last.Index == l.snapshot.Index:
			l.last = l.snapshot
		}
	case entryRecord:
		e := entry{position{Term: numbers[2], Index: numbers[3]}, numbers[1], values[4]}
		if e.Index > l.last.Index+1 {
			return damaged("entries %d to %d are missing", l.last.Index+1, e.Index-1)
		}
		// Another leader may have replaced entries that were not committed.
		l.cut(e.Index)
		if e.Index > after {
			l.beyond = append(l.beyond, e)
		}
		l.last = e.position
	case crcRecord:
	default:
		return fmt.Errorf("%s has a record of the unknown type %d: %w", l.end.path, kind, snapshot.ErrUnknownVersion)
	}
	return nil
}

// cut removes the entries from an index on.
func (l *raftLog) cut(from uint64) {
	for len(l.beyond) > 0 && l.beyond[len(l.beyond)-1].Index >= from {
		l.beyond = l.beyond[:len(l.beyond)-1]
	}
}

// fieldsOf are the fields of a message that are numbers, and those that are bytes.
func fieldsOf(message []byte) (numbers map[protowire.Number]uint64, values map[protowire.Number][]byte, err error) {
	numbers, values = map[protowire.Number]uint64{}, map[protowire.Number][]byte{}
	err = parse(message, func(field protowire.Number, number uint64, value []byte) {
		numbers[field], values[field] = number, value
	})
	return numbers, values, err
}

// parse tells of the fields of a message that are numbers or bytes.
func parse(message []byte, tell func(field protowire.Number, number uint64, value []byte)) error {
	for len(message) > 0 {
		field, kind, n := protowire.ConsumeTag(message)
		if n < 0 {
			return protowire.ParseError(n)
		}
		message = message[n:]
		var number uint64
		var value []byte
		switch kind {
		case protowire.VarintType:
			number, n = protowire.ConsumeVarint(message)
		case protowire.BytesType:
			value, n = protowire.ConsumeBytes(message)
		default:
			n = protowire.ConsumeFieldValue(field, kind, message)
		}
		if n < 0 {
			return protowire.ParseError(n)
		}
		message = message[n:]
		tell(field, number, value)
	}
	return nil
}
