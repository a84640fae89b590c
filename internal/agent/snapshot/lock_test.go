package snapshot

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func TestLock_WaitsForALockThatIsAboutToBeReleased(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target := Target{Data: t.TempDir()}
		path := databaseOf(target.Data)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		holder, err := os.Create(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := syscall.Flock(int(holder.Fd()), syscall.LOCK_SH); err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(200*time.Millisecond, func() { _ = holder.Close() })
		unlock, err := target.lock()
		if err != nil {
			t.Fatal(err)
		}
		unlock()
	})
}
