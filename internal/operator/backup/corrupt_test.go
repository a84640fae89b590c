package backup_test

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestReader_TakesCorruptionOnlyFromTheFindingOfADrill(t *testing.T) {
	for _, corrupt := range []string{"nightly-b1", ""} {
		drilled := readertest.AGoodBackup()
		drilled.Status.LastDrill = &v1alpha1.DrillStatus{Outcome: "Failed", Corrupt: corrupt, Message: "it is corrupt"}
		got := backup(t, readertest.BackedUp(), drilled).Corruption
		reported := strings.Contains(got, "it is corrupt") && strings.Contains(got, "backups adopt")
		if reported != (corrupt != "") {
			t.Errorf("with status.lastDrill.corrupt %q, the corruption is %q", corrupt, got)
		}
	}
}
