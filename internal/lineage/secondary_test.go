package lineage_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestCheckSecondary_AsksOnlyIfItHasMore(t *testing.T) {
	primary := []task.Found{backup("a", "1", 1, 10, 5)}
	for revision, wantSwap := range map[int64]bool{10: false, 11: true} {
		earlier := []task.EarlierData{{UID: "a", Backup: primary[0].Backup.Path}}
		err := lineage.CheckSecondary(earlier, primary, []task.Found{primary[0], backup("a", "1", 2, revision, 5)}, cluster("new"))
		if err != nil || earlier[0].Incomplete != wantSwap {
			t.Errorf("with a later backup of revision %d in the secondary store, got %+v: %v", revision, earlier[0], err)
		}
	}
}
