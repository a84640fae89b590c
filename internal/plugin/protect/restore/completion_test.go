package restore

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestRestore_ConfirmAndRollback(t *testing.T) {
	for _, test := range []struct {
		arguments string
		phase     v1alpha1.RestorePhase
		want      v1alpha1.RestoreCompletion
		fails     bool
	}{
		{"confirm undo", "Restored", "Confirm", false},
		{"rollback etcdrestore/undo", "Restored", "RollBack", false},
		{"rollback undo --wait", "RolledBack", "RollBack", false},
		{"rollback undo", "Completed", "Manual", true},
		{"confirm undo", "RolledBack", "Manual", true},
		{"confirm other", "Restored", "Manual", true},
	} {
		restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}}
		restore.Spec.Completion, restore.Status.Phase = v1alpha1.CompleteManually, test.phase
		k := plugintest.ClientWith(t, restore)
		_, err := run(t, k, "restore "+test.arguments)
		if k.Get(t.Context(), client.ObjectKeyFromObject(restore), restore) != nil || restore.Spec.Completion != test.want || (err != nil) != test.fails {
			t.Errorf("%s in phase %s: got %s and %v, want %s", test.arguments, test.phase, restore.Spec.Completion, err, test.want)
		}
	}
}

func TestRollback_IsRefusedWithoutPreviousData(t *testing.T) {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}}
	restore.Spec = v1alpha1.EtcdRestoreSpec{
		ClusterRef: v1alpha1.ClusterReference{Name: "demo"},
		Completion: v1alpha1.CompleteManually,
	}
	restore.Status = v1alpha1.EtcdRestoreStatus{
		Phase:        v1alpha1.RestorePhaseRestored,
		NoRollback:   "the previous data is gone",
		SafetyBackup: "undo-safety",
	}
	k := plugintest.ClientWith(t, restore)
	_, err := run(t, k, "restore rollback undo")
	if err == nil || !strings.Contains(err.Error(), "--backup undo-safety") {
		t.Errorf("got %v, want a refusal that names the safety backup", err)
	}
	if err := k.Get(t.Context(), client.ObjectKeyFromObject(restore), restore); err != nil {
		t.Fatal(err)
	}
	if restore.Spec.Completion != v1alpha1.CompleteManually {
		t.Errorf("spec.completion is %s", restore.Spec.Completion)
	}
}
