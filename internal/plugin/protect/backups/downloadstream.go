package backups

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	downloadBuffer = 1 << 20
	// maxZstdWindow bounds the memory that a corrupt backup can request.
	maxZstdWindow            = 64 << 20
	downloadProgressInterval = 3 * time.Second
)

// receiveSnapshot reads the output of etcd-agent download, and writes the plain snapshot.
func receiveSnapshot(output io.Reader, to, progress io.Writer) (task.Download, error) {
	stream, meter := bufio.NewReaderSize(output, downloadBuffer), &downloadMeter{out: progress, last: time.Now()}
	for {
		var reply task.DownloadReply
		line, err := stream.ReadSlice('\n')
		if err == nil {
			err = json.Unmarshal(line, &reply)
		}
		switch {
		case err != nil:
			return task.Download{}, agentpod.Incomplete(err)
		case reply.Problem != "":
			return task.Download{}, errors.New(printable.Text([]byte(reply.Problem)))
		case reply.Progress != nil:
			meter.report("Replaying the archive", reply.Progress.Read, reply.Progress.Total)
		case reply.Snapshot != nil:
			fmt.Fprintf(progress, "Downloading revision %d: %s\n", reply.Snapshot.Revision, human.Size(reply.Snapshot.Size))
			err := unpackSnapshot(&io.LimitedReader{R: stream, N: cmp.Or(reply.MaxBytes, math.MaxInt64)}, to, reply.Snapshot, meter)
			return *reply.Snapshot, err
		}
	}
}

// unpackSnapshot verifies the snapshot and sets its SHA256. It writes etcd's trailing checksum only after that, so
// etcdutl rejects whatever a failed download has written to standard output.
func unpackSnapshot(compressed *io.LimitedReader, to io.Writer, snapshot *task.Download, meter *downloadMeter) error {
	plain, err := zstd.NewReader(compressed, zstd.WithDecoderConcurrency(2), zstd.WithDecoderMaxWindow(maxZstdWindow),
		zstd.IgnoreChecksum(true)) // SHA-256 covers the same bytes.
	if err != nil {
		return err
	}
	defer func() { go plain.Close() }() // Close waits for a pending read, which ends only after the agent has exited.
	invalid := func(err error) error {
		// The agent reports a backup that is too short itself. If all bytes have arrived, they are corrupt.
		if (errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF)) && compressed.N > 0 {
			return agentpod.Incomplete(err)
		}
		return fmt.Errorf("the snapshot from %s is corrupt: %w; retry, or choose another backup", snapshot.Backup, err)
	}
	sum, buffer := sha256.New(), make([]byte, downloadBuffer)
	for done, size := int64(0), snapshot.Size-sha256.Size; done < size; {
		n, err := io.ReadFull(plain, buffer[:min(size-done, downloadBuffer)])
		if err != nil {
			return invalid(err)
		}
		sum.Write(buffer[:n])
		if _, err := to.Write(buffer[:n]); err != nil {
			return err
		}
		done += int64(n)
		meter.report("Downloading", done, size)
	}
	trailer := buffer[:sha256.Size]
	if _, err := io.ReadFull(plain, trailer); err != nil {
		return invalid(err)
	}
	if !bytes.Equal(trailer, sum.Sum(nil)) {
		return invalid(errors.New("it does not match etcd's trailing checksum"))
	}
	sum.Write(trailer)
	actual := hex.EncodeToString(sum.Sum(nil))
	if snapshot.SHA256 != "" && snapshot.SHA256 != actual {
		return invalid(fmt.Errorf("its sha256 is %s instead of the %s in the manifest", actual, snapshot.SHA256))
	}
	snapshot.SHA256 = actual
	_, err = to.Write(trailer)
	return err
}

// downloadMeter prints the progress at intervals.
type downloadMeter struct {
	out  io.Writer
	last time.Time
}

func (m *downloadMeter) report(stage string, done, total int64) {
	if time.Since(m.last) >= downloadProgressInterval {
		m.last = time.Now()
		fmt.Fprintf(m.out, "%s: %s of %s\n", stage, human.Size(done), human.Size(total))
	}
}

// writeAtomically creates a file with mode 0600, which gets its name only if write succeeds.
func writeAtomically(name string, overwrite bool, write func(io.Writer) error) error {
	if err := checkDestination(name, overwrite); err != nil {
		return err
	}
	file, err := os.CreateTemp(filepath.Dir(name), ".etcd-download-*.partial")
	if err != nil {
		return fmt.Errorf("cannot create %s: %w", name, errors.Unwrap(err))
	}
	defer func() { _, _ = file.Close(), os.Remove(file.Name()) }()
	if err := write(file); err != nil {
		return err
	}
	if err := errors.Join(file.Sync(), file.Close()); err != nil {
		return err
	}
	// Unlike a rename, a link never replaces a file that has appeared meanwhile. Not every file system has links.
	if os.Link(file.Name(), name) == nil {
		return nil
	}
	if err := checkDestination(name, overwrite); err != nil {
		return err
	}
	return os.Rename(file.Name(), name)
}

func checkDestination(name string, overwrite bool) error {
	switch info, err := os.Lstat(name); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return fmt.Errorf("%s is not a regular file: name a file, or use --file - for standard output", name)
	case !overwrite:
		return fmt.Errorf("%s already exists: name another file, or pass --overwrite", name)
	}
	return nil
}
