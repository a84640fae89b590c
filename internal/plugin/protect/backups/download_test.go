package backups

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestDownload_RefusesBadArguments(t *testing.T) {
	k, directory := plugintest.ClientWith(t, plugintest.Serving()), t.TempDir()
	existing := plugintest.SavedAs(t, "precious", false)
	for arguments, want := range map[string]string{
		"--file -":                              "name a backup",
		"--cluster demo --file -":               "name a backup",
		"--cluster demo --revision 0 --file -":  "revisions start at 1",
		"--cluster demo --latest --file -":      "has no spec.backup",
		"b":                                     "--file FILE",
		"b --file -":                            "EtcdBackup default/b does not exist",
		"b --file - -o json":                    "omit --output",
		"b --cluster demo --file -":             "omit --cluster",
		"a/b/c/d --file -":                      "specify the store",
		"a/b/c/ --cluster demo --file -":        "not the path of a backup",
		"b --file " + existing:                  "pass --overwrite",
		"b --overwrite --file " + directory:     "not a regular file",
		"b --file " + directory + "/missing/db": "cannot create " + directory + "/missing/db",
	} {
		if _, err := run(t, k, "backups download "+arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", arguments, err, want)
		}
	}
}

func TestDownload_RefusesATerminal(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Skip(err)
	}
	defer terminal.Close()
	command := downloadCommand(nil)
	command.SetOut(terminal)
	f := downloadFlags{backup: "b", file: standardOutput}
	if err := f.check(command); err == nil || !strings.Contains(err.Error(), "is a terminal") {
		t.Errorf("got %v", err)
	}
}

func TestReceiveSnapshot_WritesTheChecksumOnlyAfterVerifying(t *testing.T) {
	database := make([]byte, 3<<20)
	_, _ = rand.Read(database)
	sum := sha256.Sum256(database)
	whole := slices.Concat(database, sum[:])
	send := func(content []byte, manifestSum string) []byte {
		header, err := json.Marshal(task.DownloadReply{Snapshot: &task.Download{Size: int64(len(whole)), SHA256: manifestSum}})
		encoder, failed := zstd.NewWriter(nil)
		if err != nil || failed != nil {
			t.Fatal(err, failed)
		}
		return encoder.EncodeAll(content, append(header, '\n'))
	}
	good := send(whole, "")
	for name, stream := range map[string][]byte{
		"whole": good, "empty": nil, "cut in the header": good[:10], "cut in the middle": good[:len(good)/2],
		"cut at the end": good[:len(good)-10], "no checksum": send(database, ""), "another backup": send(whole, "00"),
		"altered": send(slices.Concat([]byte{^whole[0]}, whole[1:]), ""),
	} {
		var written bytes.Buffer
		_, err := receiveSnapshot(bytes.NewReader(stream), &written, io.Discard)
		if name == "whole" && (err != nil || !bytes.Equal(written.Bytes(), whole)) ||
			name != "whole" && (err == nil || written.Len() > len(database)) {
			t.Errorf("%s: wrote %d bytes, %v", name, written.Len(), err)
		}
		if strings.HasPrefix(name, "cut") && (!errors.As(err, new(cli.UnknownError)) || strings.Contains(err.Error(), "corrupt")) {
			t.Errorf("%s: the error blames the backup: %v", name, err)
		}
	}
}

func TestWriteAtomically(t *testing.T) {
	directory := t.TempDir()
	name := filepath.Join(directory, "db")
	expect := func(want string, overwrite bool, during func() error) error {
		t.Helper()
		err := writeAtomically(name, overwrite, func(to io.Writer) error {
			_, err := io.WriteString(to, "new")
			return errors.Join(err, during())
		})
		files, _ := os.ReadDir(directory)
		if got, _ := os.ReadFile(name); string(got) != want || len(files) != min(len(want), 1) {
			t.Errorf("the file has %q instead of %q, and the directory has %v", got, want, files)
		}
		return err
	}
	interrupt := func() error { return context.Canceled }
	appear := func() error { return os.WriteFile(name, []byte("other"), 0o644) }
	if expect("", false, interrupt) == nil || expect("other", false, appear) == nil || expect("other", true, interrupt) == nil {
		t.Error("a failure was not reported")
	}
	if err := expect("new", true, func() error { return nil }); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(name); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
}
