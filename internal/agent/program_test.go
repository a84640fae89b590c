package agent

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// TestPrograms: etcd's programs are where etcd's makers put them, or else where the image says.
func TestPrograms(t *testing.T) {
	elsewhere, a := t.TempDir(), Agent{Root: t.TempDir()}
	t.Setenv("PATH", elsewhere)
	install := func(path string) string {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, nil, 0o755); err != nil {
			t.Fatal(err)
		}
		return path
	}
	finds := func(want string) {
		t.Helper()
		if got := a.program("etcdutl"); got != want {
			t.Errorf("it is at %s, want %s", got, want)
		}
	}
	usual := a.path(task.Etcd, "etcdutl")
	finds(usual)
	finds(install(filepath.Join(elsewhere, "etcdutl")))
	finds(install(usual))
}
