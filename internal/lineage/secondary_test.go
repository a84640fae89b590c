package lineage_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestCheckSecondary_AsksOnlyIfItHasMore(t *testing.T) {
	primary := []task.Found{backup("a", "1", 1, 10, 5)}
	for name, test := range map[string]struct {
		later    task.Found
		wantSwap bool
	}{
		"the same revision": {backup("a", "1", 2, 10, 5), false},
		"a write":           {backup("a", "1", 2, 11, 5), true},
		"other users":       {backup("a", "1", 2, 10, 5, func(b *task.FoundBackup) { b.Path = "ns/db/a/db-u0123456789-0d8f7a6b5c4d" }), true},
		"another key":       {backup("a", "1", 2, 10, 5, func(b *task.FoundBackup) { b.Stored.Recipients = []string{"age1"} }), true},
	} {
		earlier := []task.EarlierData{{UID: "a", Backup: primary[0].Backup.Path}}
		err := lineage.CheckSecondary(earlier, primary, []task.Found{primary[0], test.later}, cluster("new"))
		if err != nil || earlier[0].Incomplete != test.wantSwap {
			t.Errorf("%s: got %+v: %v", name, earlier[0], err)
		}
	}
}
