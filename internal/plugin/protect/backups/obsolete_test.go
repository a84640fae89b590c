package backups

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func stored(uid string) task.Cluster { return task.Cluster{Namespace: "default", Name: "db", UID: uid} }

func foundBackup(uid string, hours int, revision int64) task.Found {
	ended := at.Add(time.Duration(hours) * time.Hour)
	return task.Found{Backup: &task.FoundBackup{
		Path: stored(uid).Path() + "/nightly", Stored: task.Stored{Began: ended, Ended: ended, ClusterID: uid, Revision: revision, Keys: 1},
	}}
}

func foundLink(uid, earlier string, hours int, revision int64) task.Found {
	return task.Found{Link: &task.Link{Cluster: stored(uid), Earlier: stored(earlier), At: at.Add(time.Duration(hours) * time.Hour), Revision: revision, ClusterID: uid}}
}

func TestPrintObsolete_NamesOnlyWhatNoRecoveryNeeds(t *testing.T) {
	type store = []task.Found
	two := store{foundBackup("a", 0, 10), foundLink("b", "a", 1, 10), foundBackup("b", 30, 20)}
	three := append(store{foundLink("c", "b", 31, 20), foundBackup("c", 60, 30)}, two...)
	for name, test := range map[string]struct {
		store store
		want  []string
	}{
		"a continued cluster":            {store: two, want: []string{"default/db/a, so", "lose 1 backup, from 2026-03-01T03:15:00Z to"}},
		"one that still exists":          {store: append(store{{Cluster: &task.FoundCluster{Cluster: stored("a"), State: stateRunning}}}, two...)},
		"the original of a recent copy":  {store: store{foundBackup("a", 0, 10), foundLink("b", "a", 1, 10), foundBackup("b", 2, 20)}},
		"a chain without inherited link": {store: three},
		"a chain with it":                {store: append(store{foundLink("c", "a", 31, 10)}, three...), want: []string{"default/db/a, so", "default/db/b, so"}},
	} {
		var out strings.Builder
		if err := printObsolete(&out, test.store); err != nil || (out.Len() == 0) != (test.want == nil) {
			t.Errorf("%s: printed %q, %v", name, out.String(), err)
		}
		for _, want := range test.want {
			if !strings.Contains(out.String(), want) {
				t.Errorf("%s: printed %q, want %q", name, out.String(), want)
			}
		}
	}
}
