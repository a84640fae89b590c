package backups

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestPrintObsolete_NamesOnlyWhatNoRecoveryNeeds(t *testing.T) {
	type store = []task.Found
	backup := func(uid string, hours int, revision int64) task.Found {
		ended := at.Add(time.Duration(hours) * time.Hour)
		return task.Found{Backup: &task.FoundBackup{
			Path: "ns/db/" + uid + "/nightly", Stored: task.Stored{Began: ended, Ended: ended, ClusterID: uid, Revision: revision, Keys: 1},
		}}
	}
	link := func(uid, earlier string, hours int, revision int64) task.Found {
		return task.Found{Link: &task.Link{
			Cluster: task.Cluster{Namespace: "ns", Name: "db", UID: uid}, Earlier: task.Cluster{Namespace: "ns", Name: "db", UID: earlier},
			At: at.Add(time.Duration(hours) * time.Hour), Revision: revision, ClusterID: uid,
		}}
	}
	two := store{backup("a", 0, 10), link("b", "a", 1, 10), backup("b", 30, 20)}
	three := append(store{link("c", "b", 31, 20), backup("c", 60, 30)}, two...)
	for name, test := range map[string]struct {
		store    store
		existing metav1.ObjectMeta
		want     []string
	}{
		"a continued cluster":            {store: two, want: []string{"ns/db/a/, so", "lose 1 backup, from 2026-03-01T03:15:00Z to"}},
		"one that still exists":          {store: two, existing: metav1.ObjectMeta{UID: "a"}},
		"the original of a recent copy":  {store: store{backup("a", 0, 10), link("b", "a", 1, 10), backup("b", 2, 20)}},
		"a chain without inherited link": {store: three},
		"a chain with it":                {store: append(store{link("c", "a", 31, 10)}, three...), want: []string{"ns/db/a/, so", "ns/db/b/, so"}},
	} {
		var out strings.Builder
		if err := printObsolete(&out, test.store, []v1alpha1.EtcdCluster{{ObjectMeta: test.existing}}); err != nil || (out.Len() == 0) != (test.want == nil) {
			t.Errorf("%s: printed %q, %v", name, out.String(), err)
		}
		for _, want := range test.want {
			if !strings.Contains(out.String(), want) {
				t.Errorf("%s: printed %q, want %q", name, out.String(), want)
			}
		}
	}
}
