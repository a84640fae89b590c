package agent

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestDeleteNamed_ChecksAllPathsFirst(t *testing.T) {
	const directory, data = "default/demo/1b4e28ba-2fa1-11d2-883f-0016d3cca427/", "/snapshot-AAAAAAAAAAAAAAAAAAAAAAAAAA"
	files := []string{
		"a-1/manifest.json", "a-1" + data, "a-1/snapshot-copy.db", "a-12/manifest.json", "a-12" + data,
		"archive/h/segments/1", "links/1",
	}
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
		"archive":        {other: "archive", problem: "has no backup"},
		"other files":    {other: "links", problem: "has no backup"},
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
			err = Agent{Output: t.Output()}.deleteNamed(t.Context(), store,
				task.BackupDeletion{Paths: paths, DryRun: c.dryRun})
			if (err == nil) != (c.problem == "") || err != nil && !strings.Contains(err.Error(), c.problem) {
				t.Errorf("got %v, want %q", err, c.problem)
			}
			if left, err := store.List(t.Context(), ""); err != nil || len(left) != len(files)-c.deleted {
				t.Errorf("%d objects should be deleted, but the store has %v: %v", c.deleted, left, err)
			}
		})
	}
}

// slowDeletions is a store in which each deletion takes 1.2 seconds.
type slowDeletions struct{ listing }

func (slowDeletions) Delete(context.Context, string) error {
	time.Sleep(1200 * time.Millisecond)
	return nil
}

func TestDeleteNamed_DeletesInParallelAndPrintsProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var store slowDeletions
		paths := map[string]bool{}
		for i := range 2 * objectstore.ParallelRequests {
			backup := fmt.Sprintf("%s%03d", listedPath, i)
			paths[backup] = true
			store.objects = append(store.objects, objectstore.Object{Name: backup + "/manifest.json"})
		}
		var output strings.Builder
		err := Agent{Output: &output}.deleteNamed(t.Context(), store, task.BackupDeletion{Paths: paths})
		const want = "progress: Deleting backups: 0 of 64\nprogress: Deleting backups: 32 of 64\n"
		if err != nil || output.String() != want {
			t.Errorf("got %q, want %q: %v", &output, want, err)
		}
	})
}
