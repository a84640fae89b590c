package survivor

import (
	"bufio"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"os"

	"google.golang.org/protobuf/encoding/protowire"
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
		w.writeEntry(entry{position: position{Term: log.last.Term, Index: last}, data: change})
	}
	w.writeState(log.term, 0, last)
	return last, w.to.Flush()
}

// recordWriter writes WAL records. Write errors are returned by the buffer's Flush.
type recordWriter struct {
	to  *bufio.Writer
	crc uint32
}

func (w *recordWriter) write(kind uint64, data []byte) {
	w.crc = crc32.Update(w.crc, castagnoli, data)
	record := appendBytes(appendNumber(appendNumber(nil, 1, kind), 2, uint64(w.crc)), 3, data)
	frame := uint64(len(record))
	if padding := (8 - len(record)%8) % 8; padding > 0 {
		frame |= uint64(0x80|padding) << 56 //nolint:gosec // It is below 8.
		record = append(record, make([]byte, padding)...)
	}
	_, _ = w.to.Write(binary.LittleEndian.AppendUint64(nil, frame))
	_, _ = w.to.Write(record)
}

func (w *recordWriter) writeEntry(e entry) {
	w.write(entryRecord, appendBytes(appendNumber(appendNumber(appendNumber(nil, 1, e.kind), 2, e.Term), 3, e.Index), 4, e.data))
}

func (w *recordWriter) writeState(term, vote, commit uint64) {
	w.write(stateRecord, appendNumber(appendNumber(appendNumber(nil, 1, term), 2, vote), 3, commit))
}

// appendNumber adds a field to a message.
func appendNumber(message []byte, field protowire.Number, value uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(message, field, protowire.VarintType), value)
}
