package agent_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The list of a store has its backups and the reach of its archives. Its last line says that it is complete.
func TestAStoreIsListed(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	last := put(t, client, "archived")
	a.stored(t, last)
	a.end()
	a.ends(t)
	one := a.task
	one.Kind, one.Name = task.Backup, "one"
	if _, err := a.Do(t.Context(), one); err != nil {
		t.Fatal(err)
	}
	folder := filepath.Join(a.Root, task.Volume, *a.task.Store.Folder)
	for name, content := range map[string]string{"odd/manifest.json": "{}", "none/snapshot-a": ""} {
		file := filepath.Join(folder, owner.Folder(), name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o750), os.WriteFile(file, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	listed := func(prefix string) (found []task.Found) {
		t.Helper()
		list := a.task
		list.Kind, list.Name = task.List, prefix
		var out bytes.Buffer
		a.Output = &out
		if _, err := a.Do(t.Context(), list); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(out.String()) {
			var f task.Found
			if err := json.Unmarshal([]byte(line), &f); err != nil {
				t.Fatal(err)
			}
			found = append(found, f)
		}
		return found
	}
	all := listed("")
	if len(all) != 5 || all[4].End == nil || all[4].End.Count != 4 {
		t.Fatalf("it is %+v", all)
	}
	base, odd, found, archived := all[0].Backup, all[1].Backup, all[2].Backup, all[3].Archive
	if base == nil || !strings.HasPrefix(base.Path, owner.Folder()+"/base-") || base.Problem != "" {
		t.Errorf("the base is %+v", base)
	}
	if archived == nil || archived.Last != last || archived.First > last || archived.Cluster.UID != owner.UID || archived.Until.Before(archived.From) {
		t.Errorf("the archive is %+v", archived)
	}
	if odd == nil || !strings.Contains(odd.Problem, "it has format 0") {
		t.Errorf("what is no backup is %+v", odd)
	}
	if found == nil || found.Path != owner.Folder()+"/one" || found.Stored.Revision != last || found.Stored.StoredSize == 0 {
		t.Errorf("the backup is %+v", found)
	}
	if other := listed("another/"); len(other) != 1 || other[0].End == nil || other[0].End.Count != 0 {
		t.Errorf("of another namespace there is %+v", other)
	}
}
