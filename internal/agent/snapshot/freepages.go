package snapshot

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"os"

	"go.etcd.io/bbolt"
	berrors "go.etcd.io/bbolt/errors"
)

// OpenSnapshot opens the database of a snapshot, to change it, without looking for pages that are free. For that, bbolt reads the names of all rows, and
// remembers each page: with 8 GB that takes longer than the changes, and more than 100 MB of memory. What is added comes after all that is there. The
// changes have to be committed: etcd then finds the free pages when it starts.
func OpenSnapshot(path string) (*bbolt.DB, error) {
	if err := CheckVersion(path); err != nil {
		return nil, err
	}
	if err := claimPages(path); err != nil {
		return nil, fmt.Errorf("%s is not an etcd database: %w", path, err)
	}
	return OpenDatabase(path)
}

// Numbers of bbolt's file format, of which there is one version. A page begins with its number (8 bytes), its kind (2), how many elements it has (2) and
// how many pages follow that belong to it (4); go.etcd.io/bbolt/internal/common has the rest.
const (
	pageHeader   = 16
	kindFreelist = 0x10
	metaMagic    = 0xED0CDAED
	metaVersion  = 2
	noFreelist   = 0xffffffffffffffff
	// Places in a meta page, counted from the end of its header.
	atPageSize, atFreelist, atPages, atTransaction, atChecksum, metaSize = 8, 32, 40, 48, 56, 64
)

// claimPages adds an empty list of free pages to a database without a list.
func claimPages(path string) (err error) {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	place, meta, err := lastMeta(file)
	if err != nil || binary.NativeEndian.Uint64(meta[atFreelist:]) != noFreelist {
		return err
	}
	next, size := binary.NativeEndian.Uint64(meta[atPages:]), binary.NativeEndian.Uint32(meta[atPageSize:])
	list := make([]byte, size)
	binary.NativeEndian.PutUint64(list, next)
	binary.NativeEndian.PutUint16(list[8:], kindFreelist)
	if _, err := file.WriteAt(list, int64(next)*int64(size)); err != nil { //nolint:gosec // No file is that large.
		return err
	}
	binary.NativeEndian.PutUint64(meta[atFreelist:], next)
	binary.NativeEndian.PutUint64(meta[atPages:], next+1)
	binary.NativeEndian.PutUint64(meta[atChecksum:], metaChecksum(meta))
	_, err = file.WriteAt(meta, place)
	return err
}

// lastMeta is the one of the two meta pages that counts: the later one that is whole.
func lastMeta(file *os.File) (place int64, last []byte, err error) {
	var size int64
	for page := range int64(2) {
		if page == 1 && size == 0 {
			size = int64(os.Getpagesize()) // The first is damaged, and does not tell.
		}
		meta := make([]byte, metaSize)
		if _, err := file.ReadAt(meta, page*size+pageHeader); err != nil {
			return 0, nil, err
		}
		known := binary.NativeEndian.Uint32(meta) == metaMagic && binary.NativeEndian.Uint32(meta[4:]) == metaVersion
		if !known || binary.NativeEndian.Uint64(meta[atChecksum:]) != metaChecksum(meta) {
			continue
		}
		size = int64(binary.NativeEndian.Uint32(meta[atPageSize:]))
		if last == nil || binary.NativeEndian.Uint64(meta[atTransaction:]) > binary.NativeEndian.Uint64(last[atTransaction:]) {
			place, last = page*size+pageHeader, meta
		}
	}
	if last == nil {
		return 0, nil, berrors.ErrInvalid
	}
	return place, last, nil
}

func metaChecksum(meta []byte) uint64 {
	sum := fnv.New64a()
	_, _ = sum.Write(meta[:atChecksum])
	return sum.Sum64()
}
