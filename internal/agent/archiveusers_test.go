package agent_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestArchive_TakesOneBaseForManyChangesOfUsers(t *testing.T) {
	t.Parallel()
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.task.Login = true
	for _, name := range []string{"username", "password"} {
		if err := os.WriteFile(filepath.Join(a.Root, task.Login, name), []byte("archiver"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	addRole := func(name string) {
		if _, err := client.RoleAdd(t.Context(), name); err != nil {
			t.Fatal(err)
		}
	}
	a.start(t)
	a.archived(t)
	addRole("first")
	eventually(t, "the first change has a base", func() bool { return len(a.bases(t)) == 2 })
	for _, name := range []string{"second", "third"} {
		addRole(name)
		time.Sleep(20 * a.task.Archive.FlushInterval) // The archiver checks the users ten times.
		if bases := a.bases(t); len(bases) != 2 {
			t.Fatalf("after the %s change, the bases are %v, want two", name, bases)
		}
		// A change of the spec restarts the archiver.
		a.end()
		a.ends(t)
		a.start(t)
		a.archived(t)
	}
	a.end()
	a.ends(t)
}
