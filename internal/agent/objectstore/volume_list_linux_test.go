package objectstore

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

func TestVolumeList_SkipsOnlyDirectoriesThatAreNotOurs(t *testing.T) {
	const cluster = "prod/db/1b4e28ba-2fa1-11d2-883f-0016d3cca427"
	for _, c := range []struct {
		unreadable, prefix string
		skipped, fails     bool
	}{
		{unreadable: ".snapshot/daily.0"},
		{unreadable: cluster + "/.snapshot", prefix: "prod/db/"},
		{unreadable: "dumps", prefix: "prod/"},
		{unreadable: "prod/db-2", prefix: "prod/db/"},
		{unreadable: "dumps", skipped: true},
		{unreadable: "prod/db/dumps", prefix: "prod/db/", skipped: true},
		{unreadable: "prod", prefix: "prod/db/", fails: true},
		{unreadable: cluster, fails: true},
		{unreadable: cluster + "/newer", prefix: "prod/db/", fails: true},
	} {
		t.Run(c.unreadable+" below "+c.prefix, func(t *testing.T) {
			root := t.TempDir()
			volume, err := NewVolume(root)
			if err != nil {
				t.Fatal(err)
			}
			unreadable := filepath.Join(root, c.unreadable)
			err = errors.Join(volume.Put(t.Context(), cluster+"/b/manifest.json", strings.NewReader("{}")),
				os.MkdirAll(unreadable, 0o750), os.Chmod(unreadable, 0))
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = os.Chmod(unreadable, 0o700) }()
			dropCapabilities(t)

			objects, err := volume.List(t.Context(), c.prefix)
			skipped, isSkipped := errors.AsType[*SkippedError](err)
			switch {
			case c.fails != errors.Is(err, fs.ErrPermission), c.skipped != isSkipped, !c.fails && len(objects) != 1:
				t.Errorf("got %v, %v", objects, err)
			case isSkipped && !slices.Equal(skipped.Directories, []string{c.unreadable}):
				t.Errorf("skipped %v", skipped.Directories)
			}
		})
	}
}

// dropCapabilities subjects root to file permissions, on a thread that ends with the test's goroutine.
func dropCapabilities(t *testing.T) {
	t.Helper()
	runtime.LockOSThread()
	var none [2]unix.CapUserData
	if err := unix.Capset(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &none[0]); err != nil {
		t.Fatal(err)
	}
}
