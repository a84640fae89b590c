package agent

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestDeleteNamed_ChecksAllPathsFirst(t *testing.T) {
	const directory = "default/demo/uid/"
	files := []string{"a-1/manifest.json", "a-1/snapshot-1", "a-12/manifest.json", "a-12/snapshot-1", "archive/h/segments/1", "links/1"}
	for name, c := range map[string]struct {
		other, problem   string
		optional, dryRun bool
		deleted          int
	}{
		"one":            {other: "a-1", deleted: 2},
		"two":            {other: "a-12", deleted: 4},
		"dry run":        {other: "a-12", dryRun: true},
		"already gone":   {other: "b", optional: true, deleted: 2},
		"missing":        {other: "b", problem: "has no backup"},
		"prefix":         {other: "a-", problem: "not a prefix"},
		"archive":        {other: "archive", optional: true, problem: "is a directory"},
		"other files":    {other: "links", problem: "is a directory"},
		"parent element": {other: "..", problem: "is not a backup path"},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			for _, file := range files {
				file = filepath.Join(root, directory, file)
				if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(file, []byte("x"), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			store, err := objectstore.NewVolume(root)
			if err != nil {
				t.Fatal(err)
			}
			paths := map[string]bool{directory + "a-1": true}
			paths[directory+c.other] = !c.optional
			err = Agent{}.deleteNamed(t.Context(), store, task.BackupDeletion{Paths: paths, DryRun: c.dryRun})
			if (err == nil) != (c.problem == "") || err != nil && !strings.Contains(err.Error(), c.problem) {
				t.Errorf("got %v, want %q", err, c.problem)
			}
			if left, err := store.List(t.Context(), ""); err != nil || len(left) != len(files)-c.deleted {
				t.Errorf("%d objects should be deleted, but the store has %v: %v", c.deleted, left, err)
			}
		})
	}
}
