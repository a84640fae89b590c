//go:build integration

package operator

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// A GitOps tool prunes an EtcdRestore while it waits for its confirmation, and later applies it again.
func TestRestore_IsNeitherUndoneByAPruneNorRepeatedByASync(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.create(s.demo(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} }))
	s.settled()
	s.put("key", "saved")
	s.backup("good")
	s.becomes("good", "Completed", "Complete", metav1.ConditionTrue)

	restore := s.restore("undo", "good", func(spec *v1alpha1.EtcdRestoreSpec) { spec.Completion = v1alpha1.CompleteManually })
	s.restoreIs("undo", v1alpha1.RestorePhaseRestored)
	s.put("key", "later")
	s.delete(restore)
	s.restoreIs("undo", v1alpha1.RestorePhaseRestored, "The deletion waits", "restore confirm undo", "restore rollback undo")
	s.kubectlEtcd("restore", "confirm", "undo")
	s.gone(restore)
	s.holds("key", "later")

	s.restore("undo", "good")
	repeated := s.restoreIs("undo", v1alpha1.RestorePhasePending, "has already run")
	// It blocks no other restore, and still waits when that has completed.
	s.kubectlEtcd("restore", "demo", "--backup", "good", "--prefix", "missing/", "--wait")
	s.restoreIs("undo", v1alpha1.RestorePhasePending, "has already run")
	s.holds("key", "later")

	_, patch, _ := strings.Cut(repeated.Status.Conditions[0].Message, "--patch '")
	if err := env.Client.Patch(t.Context(), repeated, client.RawPatch(types.MergePatchType, []byte(strings.TrimSuffix(patch, "'")))); err != nil {
		t.Fatal(err)
	}
	safety := s.restoreIs("undo", v1alpha1.RestorePhaseCompleted).Status.SafetyBackup
	if safety == "undo-safety" {
		t.Error("it has taken the safety backup of the first restore for its own")
	}
	s.restoreIs("undo", v1alpha1.RestorePhaseCompleted, "the safety backup is EtcdBackup "+safety)
	s.holds("key", "saved")

	s.put("key", "last")
	s.delete(repeated)
	s.gone(repeated)
	s.kubectlEtcd("restore", "demo", "--name", "undo", "--backup", "good", "--key", "key", "--overwrite", "--wait")
	s.holds("key", "saved")
}
