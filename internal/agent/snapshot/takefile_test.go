package snapshot_test

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// A file of etcdctl becomes a backup like any other, with the same keys and revisions, whether it is compressed or not.
func TestAFileBecomesABackup(t *testing.T) {
	for minor, forms := range map[string]map[string]func([]byte) []byte{
		"3.5": {"old/a.db.gz": func(plain []byte) []byte { return gzipped(t, plain) }},
		"3.6": {"old snapshot.db": bytes.Clone, "db": func(plain []byte) []byte { return plain[:len(plain)-32] }},
		"3.7": {
			"a.zst":                   func(plain []byte) []byte { return zstandard(t, plain) },
			"on-demand-server-17.zip": func(plain []byte) []byte { return zipped(t, plain, zip.Deflate) }, // As K3s calls it.
		},
	} {
		t.Run(minor, func(t *testing.T) {
			m := startMember(t, minor, t.TempDir())
			m.live(t, rand.New(rand.NewPCG(5, 6)), 150)
			want := m.keys(t)
			plain, err := os.ReadFile(m.Snapshot(t))
			if err != nil {
				t.Fatal(err)
			}
			s, folder := volume(t)
			for name, form := range forms {
				content := form(plain)
				put(t, folder, name, content)
				scratch := m.scratch(t)
				made, err := snapshot.TakeFile(t.Context(), s, snapshot.File{Name: name, Version: minor + ".9"}, snapshot.Request{Name: "from-" + strings.ReplaceAll(filepath.Base(name), " ", "-"), Cluster: owner}, scratch)
				if err != nil {
					t.Fatalf("%s: %v", name, err)
				}
				scratch = m.scratch(t)
				if _, err := snapshot.Verify(t.Context(), s, made, "", scratch); err != nil {
					t.Fatalf("%s: %v", name, err)
				}
				if got := startMember(t, minor, filepath.Join(scratch.Folder, "data")).keys(t); got != want {
					guarantee.Violated(t, "%s: the keys are %s, and were %s", name, got, want)
				}
				if kept, err := os.ReadFile(filepath.Join(folder, name)); err != nil || !bytes.Equal(kept, content) {
					t.Errorf("%s has changed: %v", name, err)
				}
			}
		})
	}
}

// What cannot be imported is refused with the reason, before an etcd is started.
func TestFilesThatAreRefused(t *testing.T) {
	m := startMember(t, "3.6", t.TempDir())
	m.live(t, rand.New(rand.NewPCG(7, 8)), 50)
	plain, err := os.ReadFile(m.Snapshot(t))
	if err != nil {
		t.Fatal(err)
	}
	flipped := bytes.Clone(plain)
	flipped[len(flipped)/2] ^= 1
	s, folder := volume(t)
	for says, c := range map[string]struct {
		content []byte
		version string
	}{
		"it is truncated or corrupt":                   {flipped, "3.6.18"},
		"truncated or corrupt ":                        {plain[:len(plain)/3], "3.6.18"},
		"it is truncated: its database has":            {plain[:len(plain)/2/4096*4096], "3.6.18"},
		"it was taken from etcd 3.6 instead of 3.5.21": {plain, "3.5.21"},
		"unpack it, or compress the snapshot with":     {zipped(t, plain, zip.Store), "3.6.18"},
		"unexpected EOF":                               {gzipped(t, plain)[:1000], "3.6.18"},
		"unexpected EOF ":                              {zipped(t, plain, zip.Deflate)[:1000], "3.6.18"},
		"it has no bbolt header":                       {gzipped(t, gzipped(t, plain)), "3.6.18"},
		"once with gzip, zstd or zip":                  {[]byte("<html><body>404</body></html>"), "3.6.18"},
		"not an etcd snapshot in a supported format":   {bytes.Repeat([]byte("text"), 4096), "3.6.18"},
		"no bbolt header":                              {nil, "3.6.18"},
	} {
		put(t, folder, "file", c.content)
		_, err := snapshot.TakeFile(t.Context(), s, snapshot.File{Name: "file", Version: c.version}, snapshot.Request{Name: "a", Cluster: owner}, m.scratch(t))
		if !errors.Is(err, snapshot.ErrFile) || !strings.Contains(err.Error(), strings.TrimSpace(says)) {
			t.Errorf("%s: %v", says, err)
		}
	}
	var differs *snapshot.DiffersError
	if _, err := snapshot.TakeFile(t.Context(), s, snapshot.File{Name: "none", Version: "3.6.18"}, snapshot.Request{Name: "a", Cluster: owner}, m.scratch(t)); !errors.As(err, &differs) {
		t.Errorf("there is none: %v", err)
	}
}

func put(t *testing.T, folder, name string, content []byte) {
	t.Helper()
	file := filepath.Join(folder, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o750), os.WriteFile(file, content, 0o600)); err != nil {
		t.Fatal(err)
	}
}

func gzipped(t *testing.T, content []byte) []byte {
	t.Helper()
	var packed bytes.Buffer
	to := gzip.NewWriter(&packed)
	if _, err := to.Write(content); err != nil || to.Close() != nil {
		t.Fatal(err)
	}
	return packed.Bytes()
}

// zipped is an archive with one file.
func zipped(t *testing.T, content []byte, method uint16) []byte {
	t.Helper()
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	to, err := archive.CreateHeader(&zip.FileHeader{Name: "on-demand-server-17", Method: method, Modified: time.Now()})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := to.Write(content); err != nil || archive.Close() != nil {
		t.Fatal(err)
	}
	return packed.Bytes()
}

func zstandard(t *testing.T, content []byte) []byte {
	t.Helper()
	to, err := zstd.NewWriter(nil)
	if err != nil {
		t.Fatal(err)
	}
	return to.EncodeAll(content, nil)
}
