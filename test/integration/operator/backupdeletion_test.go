//go:build integration

package operator

import (
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestBackupDeletion_KeepsDataUntilThePluginDeletesIt(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.seeded(1)
	complete := func(name string) *v1alpha1.EtcdBackup {
		s.backup(name, func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
		return s.becomes(name, "Completed", "Complete", metav1.ConditionTrue)
	}
	expectStored := func(want ...*v1alpha1.EtcdBackup) {
		t.Helper()
		stored, err := s.storedObjects()
		for _, b := range want {
			if !slices.Equal(stored[b.Status.Path], []string{"manifest.json", "snapshot"}) {
				t.Fatalf("the data of %s is gone; the store has %v: %v", b.Name, slices.Collect(maps.Keys(stored)), err)
			}
		}
	}
	pruned, named := complete("pruned"), complete("named")
	s.delete(pruned)
	s.gone(pruned)
	expectStored(pruned, named)

	command := []string{"backups", "delete", pruned.Status.Path, "named", "--cluster", "demo", "--image", "etcd-operator:test"}
	if out := s.kubectlEtcd(append(command, "--dry-run")...); !strings.Contains(out, "Would delete "+pruned.Status.Path) {
		t.Errorf("the dry run prints %q", out)
	}
	expectStored(pruned, named)
	if s.get("named", named); named.DeletionTimestamp != nil {
		t.Fatal("the dry run deleted the EtcdBackup")
	}

	if out := s.kubectlEtcd(command...); !strings.Contains(out, "Deleted "+named.Status.Path+" and etcdbackup/named") {
		t.Errorf("the command prints %q", out)
	}
	s.gone(named)
	s.eventually("only the backup seed is left", patience, s.nothingOnTheWay)
	s.becomes("seed", "Completed", "Verified", metav1.ConditionTrue)
}
