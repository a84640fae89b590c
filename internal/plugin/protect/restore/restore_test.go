package restore

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestRestore(t *testing.T) {
	lost := plugintest.ClusterOf("lost", 3)
	lost.Status.Conditions = []metav1.Condition{{Type: "Available", Status: "False", Reason: "QuorumLost"}}
	k := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3), lost, &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "good"}})
	said, err := run(t, k, "restore demo --backup good --name undo --manual")
	if err != nil || !strings.Contains(said, "etcdrestore/undo created\n") || !strings.Contains(said, "kubectl etcd restore confirm undo --namespace default") {
		t.Errorf("%s, %v", said, err)
	}
	made := &v1alpha1.EtcdRestore{}
	err = k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "undo"}, made)
	if err != nil || made.Spec.ClusterRef.Name != "demo" || made.Spec.BackupRef.Name != "good" || made.Spec.Completion != v1alpha1.CompleteManually {
		t.Errorf("%+v, %v", made.Spec, err)
	}
	if said, err = run(t, k, "restore lost --survivor --member lost-1 --name rescue"); err != nil || !strings.Contains(said, "etcdrestore/rescue created\n") {
		t.Errorf("%s, %v", said, err)
	}
	made = &v1alpha1.EtcdRestore{}
	err = k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "rescue"}, made)
	if err != nil || made.Spec.ClusterRef.Name != "lost" || made.Spec.Survivor == nil || made.Spec.Survivor.Member != "lost-1" || made.Spec.BackupRef.Name != "" {
		t.Errorf("%+v, %v", made.Spec, err)
	}
	for arguments, want := range map[string]string{
		"restore demo":                          "at least one of the flags in the group [backup at revision latest survivor] is required",
		"restore demo --backup gone":            "EtcdBackup default/gone in --backup does not exist",
		"restore demo --backup etcdbackup/gone": "EtcdBackup default/gone in --backup does not exist",
		"restore lost --backup good":            "kubectl etcd status lost --namespace default for recovery options",
	} {
		if _, err := run(t, k, arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", arguments, err, want)
		}
	}
}

func TestRestore_SkipsTheSafetyBackupWithoutQuorum(t *testing.T) {
	lost := plugintest.ClusterOf("lost", 3)
	lost.Status.Conditions = []metav1.Condition{{Type: "Available", Status: "False", Reason: "QuorumLost"}}
	k := plugintest.ClientWith(t, lost, &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "good"}})
	if output, err := run(t, k, "restore lost --backup good --skip-safety-backup --name rescue"); err != nil {
		t.Fatalf("%s, %v", output, err)
	}
	created := &v1alpha1.EtcdRestore{}
	err := k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "rescue"}, created)
	if err != nil || created.Spec.SafetyBackup != v1alpha1.SafetySkip || created.Spec.BackupRef.Name != "good" {
		t.Errorf("%+v, %v", created.Spec, err)
	}
}

func TestStepsOfRestores(t *testing.T) {
	for _, c := range []struct {
		phase      v1alpha1.RestorePhase
		reason     string
		completion v1alpha1.RestoreCompletion
		want       cli.Step
	}{
		{"", "", v1alpha1.CompleteAutomatically, cli.Step{Doing: "waiting for the operator"}},
		{v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, v1alpha1.CompleteAutomatically, cli.Step{Doing: "Filling, why"}},
		{v1alpha1.RestorePhaseRestored, v1alpha1.ReasonRestored, v1alpha1.CompleteAutomatically, cli.Step{Doing: "Restored, why"}},
		{v1alpha1.RestorePhaseRestored, v1alpha1.ReasonRestored, v1alpha1.CompleteManually, cli.Step{Doing: "Restored, why", Done: true}},
		{v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, v1alpha1.CompleteAutomatically, cli.Step{Doing: "Completed, why", Done: true}},
		{v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, v1alpha1.CompleteManually, cli.Step{Doing: "Comparing, why", Failed: true}},
		{v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, v1alpha1.CompleteAutomatically, cli.Step{Doing: "Failed, why", Failed: true}},
		{v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, v1alpha1.CompleteAutomatically, cli.Step{Doing: "RolledBack, why", Failed: true}},
	} {
		restore := &v1alpha1.EtcdRestore{}
		restore.Spec.Completion, restore.Status.Phase = c.completion, c.phase
		if c.reason != "" {
			restore.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Reason: c.reason, Message: "why"}}
		}
		if got := StepOfRestore(restore); got != c.want {
			t.Errorf("%s, %s: %+v, want %+v", c.phase, c.completion, got, c.want)
		}
	}
}
