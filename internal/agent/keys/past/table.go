package past

import (
	"bufio"
	"bytes"
	"cmp"
	"container/heap"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	// tableBytes is the memory of a table, in which each entry counts with entryBytes more than its content.
	tableBytes, entryBytes = 8 << 20, 80
	// runBuffer is the memory for reading one run.
	runBuffer = 16 << 10
	// A table drops its overwritten values whenever its runs have grown by the factor runGrowth.
	runGrowth = 4
)

// table is a map that is filled first, and then read in the order of its keys. Beyond tableBytes, it moves its entries
// to a scratch file as a sorted run. If the node's disk has no space for that, the runs stay in memory.
type table struct {
	scratch string
	// keepFirst makes the first value of a key win instead of the last one.
	keepFirst bool

	entries map[string][]byte
	size    int
	runs    []*io.SectionReader
	file    *snapshot.ScratchFile
	written int64
	full    bool
	// neededRuns is the number of runs when they last had no overwritten value.
	neededRuns int
	err        error
}

func (s Sources) newTable() *table { return &table{scratch: s.Scratch, entries: map[string][]byte{}} }

func (t *table) close() {
	if t.file != nil {
		_ = t.file.Close()
	}
}

// put keeps the value without copying it.
func (t *table) put(key string, value []byte) {
	if t.add(key, value); len(t.runs) >= runGrowth*max(t.neededRuns, 1) {
		t.dropOverwritten()
	}
}

func (t *table) dropOverwritten() {
	merged, c := table{scratch: t.scratch, keepFirst: t.keepFirst, entries: map[string][]byte{}}, t.cursor()
	for c.next() {
		merged.add(c.key, c.value)
	}
	t.close()
	merged.neededRuns, merged.err = len(merged.runs), c.err
	*t = merged
}

func (t *table) add(key string, value []byte) {
	if old, exists := t.entries[key]; exists && t.keepFirst {
		return
	} else if exists {
		t.size -= len(key) + cap(old) + entryBytes
	}
	t.entries[key] = value
	if t.size += len(key) + cap(value) + entryBytes; t.size >= tableBytes {
		t.runs = append(t.runs, t.store(t.takeRun()))
	}
}

// takeRun empties the map. In a run, each entry has the lengths of its key and value, and then both.
func (t *table) takeRun() []byte {
	run := make([]byte, 0, t.size)
	for _, key := range slices.Sorted(maps.Keys(t.entries)) {
		value := t.entries[key]
		run = binary.AppendUvarint(binary.AppendUvarint(run, uint64(len(key))), uint64(len(value)))
		run = append(append(run, key...), value...)
	}
	clear(t.entries)
	t.size = 0
	return run
}

func (t *table) store(run []byte) *io.SectionReader {
	var err error
	if t.file == nil && !t.full {
		t.file, err = snapshot.Space{Directory: t.scratch}.Create(0)
	}
	if err == nil && !t.full {
		_, err = t.file.Write(run)
	}
	if t.full = t.full || err != nil; t.full {
		return inMemory(run)
	}
	t.written += int64(len(run))
	return io.NewSectionReader(t.file, t.written-int64(len(run)), int64(len(run)))
}

func inMemory(run []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(run), 0, int64(len(run)))
}

// cursor returns a cursor before the first entry.
func (t *table) cursor() *cursor {
	if len(t.entries) > 0 {
		t.runs, t.entries = append(t.runs, inMemory(t.takeRun())), nil
	}
	c := &cursor{err: t.err}
	for i, run := range t.runs {
		r := &runReader{Reader: bufio.NewReaderSize(io.NewSectionReader(run, 0, run.Size()), runBuffer), rank: -i}
		if t.keepFirst {
			r.rank = i
		}
		if c.advance(r) {
			heap.Push(&c.runs, r)
		}
	}
	return c
}

// each visits the entries in the order of their keys.
func (t *table) each(ctx context.Context, visit func(key string, value []byte) error) error {
	c := t.cursor()
	for c.next() {
		if err := cmp.Or(ctx.Err(), visit(c.key, c.value)); err != nil {
			return err
		}
	}
	return c.err
}

// cursor merges the runs of a table. It holds only one value, however many runs there are.
type cursor struct {
	key   string
	value []byte
	err   error
	runs  runHeap
}

// next moves to the next key. It returns false at the end and after an error.
func (c *cursor) next() bool {
	if len(c.runs) == 0 || c.err != nil {
		return false
	}
	c.key, c.value = c.runs[0].key, nil
	for c.err == nil && len(c.runs) > 0 && c.runs[0].key == c.key {
		r := c.runs[0]
		if value := c.read(r, r.valueSize); c.value == nil {
			c.value = value
		}
		if c.advance(r) {
			heap.Fix(&c.runs, 0)
		} else {
			heap.Pop(&c.runs)
		}
	}
	return c.err == nil
}

// advance reads the next entry of a run up to its value, and reports whether there is one.
func (c *cursor) advance(r *runReader) bool {
	keySize, err := binary.ReadUvarint(r)
	if errors.Is(err, io.EOF) {
		return false
	}
	c.check(err)
	r.valueSize, err = binary.ReadUvarint(r)
	if c.check(err); c.err == nil {
		r.key = string(c.read(r, keySize))
	}
	return c.err == nil
}

func (c *cursor) read(from io.Reader, size uint64) []byte {
	data := make([]byte, size)
	_, err := io.ReadFull(from, data)
	c.check(err)
	return data
}

func (c *cursor) check(err error) {
	if err != nil && c.err == nil {
		c.err = fmt.Errorf("reading a temporary file: %w", err)
	}
}

type runReader struct {
	*bufio.Reader
	key       string
	valueSize uint64
	// rank is lowest in the run whose value wins.
	rank int
}

// runHeap implements [heap.Interface].
type runHeap []*runReader

func (h *runHeap) Len() int      { return len(*h) }
func (h *runHeap) Swap(i, j int) { (*h)[i], (*h)[j] = (*h)[j], (*h)[i] }
func (h *runHeap) Push(r any)    { *h = append(*h, r.(*runReader)) } //nolint:errcheck // Nothing else is pushed.

func (h *runHeap) Less(i, j int) bool {
	a, b := (*h)[i], (*h)[j]
	return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.rank, b.rank)) < 0
}

func (h *runHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
