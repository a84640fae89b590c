//go:build integration

package operator

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

var (
	restoreTableRow     = regexp.MustCompile(`(?m)^\| \[(\w+)\].*`)
	restoreTableCommand = regexp.MustCompile("`kubectl etcd ([^`]+)`")
	createdRestore      = regexp.MustCompile(`etcdrestore/(\S+) created`)
)

// followRow runs the commands in a row of the table at the top of docs/restore.md, and confirms a manual restore.
// It replaces each text in pairs with the next one.
func (s *scene) followRow(name string, pairs ...string) {
	s.Helper()
	page, err := os.ReadFile(filepath.Join(root, "docs", "restore.md"))
	if err != nil {
		s.Fatal(err)
	}
	top, _, _ := strings.Cut(string(page), "\n## ")
	rows := map[string]string{}
	for _, row := range restoreTableRow.FindAllStringSubmatch(top, -1) {
		rows[row[1]] = strings.NewReplacer(pairs...).Replace(row[0])
	}
	tested := []string{"import", "recovery", "restore", "undo"}
	if names := slices.Sorted(maps.Keys(rows)); !slices.Equal(names, tested) {
		s.Fatalf("the table has the rows %v, and the tests run %v", names, tested)
	}
	var output string
	for _, command := range restoreTableCommand.FindAllStringSubmatch(rows[name], -1) {
		output = s.kubectlEtcd(append(strings.Fields(command[1]), "--timeout", longPatience.String())...)
		s.Logf("%s\n%s", command[0], output)
	}
	created := createdRestore.FindStringSubmatch(output)
	if created == nil {
		s.Fatalf("the row %s has created no EtcdRestore: %s", name, output)
	}
	if strings.Contains(rows[name], "--manual") {
		s.restoreIs(created[1], "Restored")
		s.kubectlEtcd("restore", "confirm", created[1], "--wait", "--timeout", longPatience.String())
	}
	s.restoreIs(created[1], "Completed")
	s.complete()
}

func TestRestoreTable_UndoLosesNothingAndStopsNoMember(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1, continuous(store))
	s.keepsUp()
	s.put("/app/deleted", "before")
	s.put("/app/changed", "before")
	from, cluster := s.archiveOf(store)
	s.archived(from, cluster, s.revision())
	before := time.Now().Format(time.RFC3339Nano)
	if _, err := s.connect().Delete(t.Context(), "/app/deleted"); err != nil {
		t.Fatal(err)
	}
	s.put("/app/changed", "after")
	s.put("/app/created", "after")
	s.archived(from, cluster, s.revision())
	pods := s.pods()

	s.followRow("undo", "'10m ago'", before)
	s.holds("/app/deleted", "before")
	s.holds("/app/changed", "after")
	s.holds("/app/created", "after")
	s.expectSamePods(pods)
}

func TestRestoreTable_RestoreAndImportReplaceAllData(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.put("key", "of the backup")
	s.kubectlEtcd("backup", "demo", "--name", "before-the-upgrade", "--wait")
	s.put("key", "of the file")
	snapshot, err := s.connect().Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer snapshot.Close()
	to, _ := s.archiveOf(store)
	if err := to.Put(t.Context(), "old/snapshot.db", snapshot); err != nil {
		t.Fatal(err)
	}

	s.put("later", "value")
	s.followRow("restore")
	s.holds("key", "of the backup")
	s.lacks("later")

	s.put("later", "value")
	s.followRow("import")
	s.holds("key", "of the file")
	s.lacks("later")
}

func TestRestoreTable_RecoveryKeepsTheSurvivorsWrites(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.spread(3)
	w, _, lost, _ := s.loseMajority(env.RemoveNode)
	s.forget(lost)
	s.followRow("recovery")
	w.finish()
}
