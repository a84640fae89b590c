package agentpod

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/iotest"
)

func TestSpool_KeepsTheOrderAndTheError(t *testing.T) {
	data, broken := make([]byte, 5*spoolMemory), errors.New("broken")
	_, _ = rand.Read(data)
	for _, directory := range []string{t.TempDir(), filepath.Join(t.TempDir(), "missing")} {
		t.Setenv("TMPDIR", directory)
		stream, producer := io.Pipe()
		s, full := readAhead(io.MultiReader(stream, iotest.ErrReader(broken))), make(chan struct{})
		go func() {
			_, _ = producer.Write(data[:spoolMemory+1<<10])
			close(full)
			_, _ = producer.Write(data[spoolMemory+1<<10:])
			_ = producer.Close()
		}()
		<-full
		got, err := io.ReadAll(s)
		if !bytes.Equal(got, data) || !errors.Is(err, broken) {
			t.Errorf("%s: got %d of %d bytes, or other ones: %v", directory, len(got), len(data), err)
		}
		if left, _ := os.ReadDir(directory); len(left) > 0 {
			t.Errorf("%s still has %v", directory, left)
		}
		s.close()
	}
}
