package snapshot

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestCopyVolume_NeverReplacesNewerDataOnTheWayBack(t *testing.T) {
	const wal = "data/member/wal/0.wal"
	for _, test := range []struct {
		existing, want string
		keepData       bool
	}{{wal, "source", false}, {wal, "target", true}, {"data/member/snap/db", "source", true}, {".copying/member/wal/0.wal", "source", true}} {
		from, to := t.TempDir(), t.TempDir()
		err := errors.Join(
			os.CopyFS(from, fstest.MapFS{wal: {Data: []byte("source")}, "marker": {}}),
			os.CopyFS(to, fstest.MapFS{test.existing: {Data: []byte("target")}}),
			CopyVolume(from, to, test.keepData))
		if got, _ := fs.ReadFile(os.DirFS(to), wal); err != nil || string(got) != test.want || !exists(filepath.Join(to, "marker")) {
			t.Errorf("%+v: got %q and %v", test, got, err)
		}
	}
}
