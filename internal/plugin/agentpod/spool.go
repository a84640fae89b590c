package agentpod

import (
	"bytes"
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"io"
	"os"
	"sync"
)

// spoolMemory is how much a spool keeps in memory.
const spoolMemory = 1 << 20

// spool reads a stream ahead of a slow consumer, such as a pager. Otherwise pods/exec would time out, or drop the end
// of the stream. Beyond spoolMemory, it uses an unlinked file, and a key that exists only in memory. If that file
// cannot be written, the stream waits for the consumer.
type spool struct {
	mutex   sync.Mutex
	changed sync.Cond
	// head precedes the part of the file from offset to size.
	head             bytes.Buffer
	file             *os.File
	offset, size     int64
	encrypt, decrypt cipher.Stream
	noSpace          bool
	// end is the error that ended the stream.
	end error
}

func readAhead(stream io.Reader) *spool {
	s := &spool{}
	s.changed.L = &s.mutex
	go func() {
		_, err := io.Copy(s, stream)
		s.mutex.Lock()
		defer s.mutex.Unlock()
		s.end = cmp.Or(s.end, err, io.EOF)
		s.changed.Broadcast()
	}()
	return s
}

// Write implements io.Writer.
func (s *spool) Write(p []byte) (int, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	defer s.changed.Broadcast()
	for s.end == nil {
		switch {
		case s.offset == s.size && s.head.Len() < spoolMemory:
			return s.head.Write(p)
		case s.noSpace:
			s.changed.Wait()
		default:
			if s.noSpace = s.spill(p) != nil; !s.noSpace {
				return len(p), nil
			}
		}
	}
	return 0, s.end
}

func (s *spool) spill(p []byte) error {
	if s.file == nil {
		key, counter := make([]byte, 32), make([]byte, aes.BlockSize)
		_, _ = rand.Read(key) // It never fails.
		_, _ = rand.Read(counter)
		block, err := aes.NewCipher(key)
		if err != nil {
			return err
		}
		s.encrypt, s.decrypt = cipher.NewCTR(block, counter), cipher.NewCTR(block, counter)
		if s.file, err = os.CreateTemp("", "kubectl-etcd-"); err != nil {
			return err
		}
		_ = os.Remove(s.file.Name())
	}
	_, err := cipher.StreamWriter{S: s.encrypt, W: io.NewOffsetWriter(s.file, s.size)}.Write(p)
	if err == nil {
		s.size += int64(len(p))
	}
	return err
}

// Read implements io.Reader.
func (s *spool) Read(p []byte) (int, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	defer s.changed.Broadcast()
	for {
		switch {
		case s.head.Len() > 0:
			return s.head.Read(p)
		case s.offset < s.size:
			n, err := cipher.StreamReader{S: s.decrypt, R: io.NewSectionReader(s.file, s.offset, s.size-s.offset)}.Read(p)
			if s.offset += int64(n); s.offset == s.size {
				s.offset, s.size, err = 0, 0, nil
			}
			return n, err
		case s.end != nil:
			return 0, s.end
		}
		s.changed.Wait()
	}
}

func (s *spool) close() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.end = io.ErrClosedPipe; s.file != nil {
		_ = s.file.Close()
	}
	s.changed.Broadcast()
}
