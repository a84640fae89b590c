package survivor

import (
	"bufio"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"os"

	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// appendCommitted writes changes of data at the end of a log that no etcd has open, all of them as committed. It tells the index of the last one.
func appendCommitted(folder string, changes [][]byte) (last uint64, err error) {
	log, err := readLog(folder, 0)
	if err != nil {
		return 0, err
	}
	file, err := os.OpenFile(log.end.path, os.O_WRONLY, 0)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if _, err := file.Seek(log.end.offset, io.SeekStart); err != nil {
		return 0, err
	}
	w := recordWriter{to: bufio.NewWriterSize(file, 1<<20), crc: log.end.crc}
	last = log.last.Index
	for _, change := range changes {
		last++
		w.write(entryRecord, &raftpb.Entry{Type: raftpb.EntryNormal.Enum(), Term: &log.last.Term, Index: &last, Data: change})
	}
	w.write(stateRecord, &raftpb.HardState{Term: &log.term, Vote: new(uint64(0)), Commit: &last})
	return last, w.to.Flush()
}

// recordWriter writes WAL records. Write errors are returned by the buffer's Flush.
type recordWriter struct {
	to  *bufio.Writer
	crc uint32
}

func (w *recordWriter) write(kind int64, message proto.Message) {
	data := marshal(message)
	w.crc = crc32.Update(w.crc, castagnoli, data)
	record := marshal(&walpb.Record{Type: &kind, Crc: &w.crc, Data: data})
	frame := uint64(len(record))
	if padding := (8 - len(record)%8) % 8; padding > 0 {
		frame |= uint64(0x80|padding) << 56 //nolint:gosec // It is below 8.
		record = append(record, make([]byte, padding)...)
	}
	_, _ = w.to.Write(binary.LittleEndian.AppendUint64(nil, frame))
	_, _ = w.to.Write(record)
}

// marshal encodes a message of raft or the WAL. That cannot fail, because they have no strings and no required fields.
func marshal(message proto.Message) []byte {
	encoded, _ := proto.Marshal(message)
	return encoded
}
