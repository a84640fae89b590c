package objectstore_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// The errors of link(2), which gives an upload its name, except for those that mean that there are no hard links.
func TestVolume_ClassifiesEachErrorOfALink(t *testing.T) {
	for _, errno := range []syscall.Errno{
		syscall.EACCES, syscall.EDQUOT, syscall.EEXIST, syscall.EIO, syscall.ELOOP, syscall.EMLINK,
		syscall.ENAMETOOLONG, syscall.ENOENT, syscall.ENOMEM, syscall.ENOSPC, syscall.ENOTDIR, syscall.EROFS,
		syscall.ESTALE, syscall.EXDEV,
	} {
		objectstore.WithoutLinks(t, errno)
		err := volumeAt(t, filepath.Join(t.TempDir(), "store")).Put(t.Context(), "a", strings.NewReader("content"))
		if verdict(err) != "failure" || !errors.Is(err, errno) {
			t.Errorf("%v: got %s: %v", errno, verdict(err), err)
		}
	}
}

func TestVolume_ClassifiesWhatIsInThePlaceOfAnObject(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		prepare func(path string) error
		// want has the verdicts of the calls. A failure has to contain text.
		want map[string]string
		text string
	}{
		"a directory": {
			func(path string) error { return os.MkdirAll(filepath.Join(path, "b"), 0o750) },
			map[string]string{"put": "failure", "stat": "missing"}, "file exists",
		},
		"a broken symbolic link": {
			func(path string) error { return os.Symlink("nowhere", path) },
			map[string]string{"put": "failure", "stat": "missing", "get": "missing"}, "file exists",
		},
		"a loop of symbolic links": {
			func(path string) error { return os.Symlink(path, path) },
			map[string]string{"stat": "failure", "get": "failure"}, "too many levels",
		},
		"a deleted store": {
			func(path string) error { return os.Remove(filepath.Dir(path)) },
			map[string]string{"put": "failure", "list": "failure", "stat": "missing", "delete": "success"},
			"no such file or directory",
		},
		"a file instead of the store": {
			func(path string) error {
				return errors.Join(os.Remove(filepath.Dir(path)), os.WriteFile(filepath.Dir(path), nil, 0o600))
			},
			map[string]string{"put": "failure", "stat": "failure", "get": "failure", "delete": "failure"},
			"not a directory",
		},
	} {
		directory := filepath.Join(t.TempDir(), "store")
		v := volumeAt(t, directory)
		if err := test.prepare(filepath.Join(directory, "a")); err != nil {
			t.Fatal(err)
		}
		for call, want := range test.want {
			err := operate(t.Context(), v, call, nil)
			if verdict(err) != want || (want == "failure" && !strings.Contains(err.Error(), test.text)) {
				t.Errorf("%s with %s: got %s, want %s: %v", call, name, verdict(err), want, err)
			}
		}
	}
}

func TestVolume_FailsAnUploadWhoseFileWasRemoved(t *testing.T) {
	t.Parallel()
	directory := filepath.Join(t.TempDir(), "store")
	removes := readerFunc(func([]byte) (int, error) {
		if err := os.Remove(partials(t, directory)[0]); err != nil {
			t.Error(err)
		}
		return 0, io.EOF
	})
	if err := volumeAt(t, directory).Put(t.Context(), "a", removes); verdict(err) != "failure" {
		t.Errorf("got %s: %v", verdict(err), err)
	}
}
