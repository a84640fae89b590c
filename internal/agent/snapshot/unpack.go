package snapshot

import (
	"archive/tar"
	"bufio"
	"cmp"
	"compress/flate"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"io"
	"strings"

	"github.com/klauspost/compress/zstd"
)

// gzipMagic, zstdMagic and zipMagic are the first bytes of files that gzip, zstd and zip have compressed.
const gzipMagic, zstdMagic, zipMagic = "\x1f\x8b", "\x28\xb5\x2f\xfd", "PK\x03\x04"

// unpack reads what is compressed by gzip, zstd or zip, or is not.
func unpack(from io.Reader) (io.Reader, error) {
	buffered := bufio.NewReader(from)
	begins, err := buffered.Peek(4)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	switch {
	case strings.HasPrefix(string(begins), gzipMagic):
		return gzip.NewReader(buffered)
	case string(begins) == zstdMagic:
		return zstd.NewReader(buffered, zstd.WithDecoderConcurrency(1))
	case string(begins) == zipMagic:
		return unzip(buffered)
	}
	return buffered, nil
}

// unzip reads the first file of a zip archive: K3s and RKE2 compress each snapshot to one. The file follows upon a header of 30 bytes, its name and an
// extra field (https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT, 4.3.7).
func unzip(from *bufio.Reader) (io.Reader, error) {
	header := make([]byte, 30)
	if _, err := io.ReadFull(from, header); err != nil {
		return nil, err
	}
	number := func(at int) int { return int(binary.LittleEndian.Uint16(header[at:])) }
	const encrypted, deflated = 1, 8
	if number(6)&encrypted != 0 || number(8) != deflated {
		return nil, errors.New("it is a zip archive whose first entry is encrypted, a directory, or compressed with an unsupported method: unpack it, or compress the snapshot with gzip")
	}
	_, err := from.Discard(number(26) + number(28))
	return flate.NewReader(from), err
}

// untar returns the database in a tar archive. Any other input passes through.
func untar(from io.Reader) (io.Reader, error) {
	buffered := bufio.NewReader(from)
	if !hasMagic(buffered, 257, "ustar") {
		return buffered, nil
	}
	archive := tarArchive{tar.NewReader(buffered)}
	database, err := archive.nextDatabase()
	if errors.Is(err, io.EOF) {
		return nil, errors.New("it is a tar archive without an uncompressed etcd snapshot")
	}
	return io.MultiReader(database, archive), err
}

type tarArchive struct{ entries *tar.Reader }

func (a tarArchive) nextDatabase() (io.Reader, error) {
	for {
		if _, err := a.entries.Next(); err != nil {
			return nil, err
		}
		if entry := bufio.NewReader(a.entries); isDatabase(entry) {
			return entry, nil
		}
	}
}

// Read returns no data. It verifies that the rest of the archive has no other database.
func (a tarArchive) Read([]byte) (int, error) {
	_, err := a.nextDatabase()
	return 0, cmp.Or(err, errors.New("it is a tar archive with several etcd snapshots: extract the one to import"))
}

// isDatabase reports whether the input starts with bbolt's header.
func isDatabase(from *bufio.Reader) bool { return hasMagic(from, 16, "\xed\xda\x0c\xed") }

func hasMagic(from *bufio.Reader, offset int, magic string) bool {
	start, err := from.Peek(offset + len(magic))
	return err == nil && string(start[offset:]) == magic
}
