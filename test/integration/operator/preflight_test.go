//go:build integration

package operator

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestPreflight_KeepsTheOnlyMemberOnACordonedNode(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	_, place := s.pool(2) // The agent that checks a backup needs a node too.
	store := s.store()
	s.running(1, place, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.sealed()
	node := s.pods()["demo-0-0"].Spec.NodeName
	cause := "node " + node + " is cordoned"
	cordon := func(on bool) {
		s.patch(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}}, fmt.Sprintf(`{"spec": {"unschedulable": %t}}`, on))
	}
	s.backup("good", func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	s.becomes("good", "Completed", "Complete", metav1.ConditionTrue)
	s.put("key", "after the backup")

	cordon(true)
	pods := s.pods()
	s.change(settings("42"))
	s.says("Degraded", v1alpha1.ReasonRestartBlocked, cause, v1alpha1.AnnotationSkipPreflight)
	if plan := s.kubectlEtcd("plan", "demo"); !strings.Contains(plan, cause) || strings.Contains(plan, "RestartMember") {
		t.Errorf("the plan does not show the blocked restart:\n%s", plan)
	}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Config = nil })
	s.settled()
	s.restore("undo", "good", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion, spec.SafetyBackup = v1alpha1.CompleteManually, v1alpha1.SafetySkip
	})
	s.restoreIs("undo", v1alpha1.RestorePhaseStopping, cause)
	s.put("key", "while the restore waits")
	s.expectSamePods(pods)
	cordon(false)
	s.restoreIs("undo", v1alpha1.RestorePhaseRestored)
	s.settled()

	cordon(true)
	pods = s.pods()
	s.changeRestore("undo", v1alpha1.CompleteByRollBack)
	s.restoreIs("undo", v1alpha1.RestorePhaseRollingBack, cause)
	s.put("key", "while the rollback waits")
	s.expectSamePods(pods)
	s.annotate(v1alpha1.AnnotationSkipPreflight, "true")
	s.eventually("the override stops the member", patience, func() error {
		if s.pods()["demo-0-0"] != nil {
			return unmet("its pod still exists")
		}
		return nil
	})
	cordon(false)
	s.restoreIs("undo", v1alpha1.RestorePhaseRolledBack)
	s.settled()
	s.holds("key", "while the restore waits")
}
