package snapshot

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// More of bbolt's file format, see [pageHeader].
const (
	kindBranch        = 0x01
	branchElementSize = 16
	atRoot            = 16
)

// authEnabledRow is a key followed by its value, as in a leaf page.
var authEnabledRow = append(slices.Clone(authEnabledKey), 1)

// AuthDetector finds out whether the database that is written to it requires authentication, without storing it.
//
// The bucket "auth" is so small that bbolt keeps it inside a leaf of the root bucket. Free pages and values can
// contain the same bytes, so only the leaves of the current root count.
type AuthDetector struct {
	pending  []byte
	pageSize int
	// next is the number of the page in pending. node is the last page with a header, and nodeEnd its last overflow page.
	next, node, nodeEnd uint64
	// tail is the end of the previous page, because a row can span overflow pages.
	tail              []byte
	root, transaction uint64
	// leaves are the children of the root, if it is a branch. matches are the nodes that contain authEnabledRow.
	leaves, matches []uint64
}

// Enabled reports whether the database requires authentication. It is valid once all of it has been written.
func (d *AuthDetector) Enabled() bool {
	return slices.ContainsFunc(d.matches, func(node uint64) bool { return node == d.root || slices.Contains(d.leaves, node) })
}

// Write implements [io.Writer].
func (d *AuthDetector) Write(p []byte) (int, error) {
	d.pending = append(d.pending, p...)
	if d.pageSize == 0 && len(d.pending) >= pageHeader+metaSize {
		d.pageSize = min(max(int(binary.NativeEndian.Uint32(d.pending[pageHeader+atPageSize:])), pageHeader+metaSize), 1<<20)
	}
	rest := d.pending
	for ; d.pageSize > 0 && len(rest) >= d.pageSize; d.next++ {
		d.readPage(rest[:d.pageSize])
		rest = rest[d.pageSize:]
	}
	d.pending = append(d.pending[:0], rest...)
	return len(p), nil
}

func (d *AuthDetector) readPage(page []byte) {
	order, overlap := binary.NativeEndian, len(authEnabledRow)
	if d.next < 2 { // The meta page with the later transaction is the current one.
		if transaction := order.Uint64(page[pageHeader+atTransaction:]); transaction >= d.transaction {
			d.root, d.transaction = order.Uint64(page[pageHeader+atRoot:]), transaction
		}
		return
	}
	if order.Uint64(page) == d.next {
		d.node, d.nodeEnd, d.tail = d.next, d.next+uint64(order.Uint32(page[12:])), d.tail[:0]
	}
	if d.next == d.root && order.Uint16(page[8:]) == kindBranch {
		for i := range min(int(order.Uint16(page[10:])), (len(page)-pageHeader)/branchElementSize) {
			d.leaves = append(d.leaves, order.Uint64(page[pageHeader+i*branchElementSize+8:]))
		}
	}
	found := bytes.Contains(page, authEnabledRow) || bytes.Contains(append(d.tail, page[:overlap]...), authEnabledRow)
	if found && d.next <= d.nodeEnd {
		d.matches = append(d.matches, d.node)
	}
	d.tail = append(d.tail[:0], page[len(page)-overlap:]...)
}
