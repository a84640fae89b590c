package metrics_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func scheduled(mode v1alpha1.VerificationMode) *v1alpha1.EtcdCluster {
	return &v1alpha1.EtcdCluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "present", CreationTimestamp: metav1.Unix(50, 0)},
		Spec:       v1alpha1.EtcdClusterSpec{Backup: &v1alpha1.BackupSpec{Verification: v1alpha1.BackupVerification{Mode: mode}}},
	}
}

// made is a backup of a time; it is verified ten seconds later if it is.
func made(seconds int64, phase v1alpha1.BackupPhase, verified metav1.ConditionStatus) v1alpha1.EtcdBackup {
	at := metav1.Unix(seconds, 0)
	b := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: at}}
	b.Status.Phase = phase
	if phase == v1alpha1.BackupPhaseFailed {
		return b
	}
	b.Status.CompletedAt = &at
	b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}, {Type: v1alpha1.ConditionVerified, Status: verified}}
	if verified == metav1.ConditionTrue {
		later := metav1.Unix(seconds+10, 0)
		b.Status.VerifiedAt, b.Status.VerificationTook = &later, &metav1.Duration{Duration: 3 * time.Second}
	}
	return b
}

// ofEarlier is a backup of an earlier EtcdCluster of the name.
func ofEarlier(b v1alpha1.EtcdBackup) v1alpha1.EtcdBackup {
	b.Status.Path = "default/demo/earlier/demo-260301-0315"
	return b
}

// triedAgain is a backup whose trial was repeated later.
func triedAgain(b v1alpha1.EtcdBackup) v1alpha1.EtcdBackup {
	later := metav1.Unix(400, 0)
	b.Status.VerifiedAt = &later
	return b
}

// TestScheduledBackups: what alerts are made of.
func TestScheduledBackups(t *testing.T) {
	t.Cleanup(func() { metrics.ForgetBackups("default", "demo") })
	const completed, unknown = v1alpha1.BackupPhaseCompleted, metav1.ConditionUnknown
	next := metrics.Schedule{Next: time.Unix(1000, 0), Overdue: time.Unix(2000, 0)}
	for _, c := range []struct {
		situation string
		mode      v1alpha1.VerificationMode
		made      []v1alpha1.EtcdBackup
		next      metrics.Schedule
		want      map[string]float64
	}{
		{"none yet", v1alpha1.VerifyAlways, nil, next, map[string]float64{"next": 1000, "overdue": 2000}},
		{
			"one is good, and a later one has failed", v1alpha1.VerifyAlways, []v1alpha1.EtcdBackup{made(100, completed, metav1.ConditionTrue), made(200, v1alpha1.BackupPhaseFailed, "")}, next,
			map[string]float64{"next": 1000, "overdue": 2000, "completed": 100, "verified": 110, "trial": 3, "failing": 1},
		},
		{
			"another is not what the cluster had", v1alpha1.VerifyAlways, []v1alpha1.EtcdBackup{made(300, completed, metav1.ConditionFalse), made(100, completed, metav1.ConditionTrue)}, next,
			map[string]float64{"next": 1000, "overdue": 2000, "completed": 300, "verified": 110, "trial": 3, "unverified": 110, "failing": 1},
		},
		{
			"the newest is good, and an earlier one was tried out again since", v1alpha1.VerifyAlways,
			[]v1alpha1.EtcdBackup{made(300, completed, metav1.ConditionTrue), triedAgain(made(100, completed, metav1.ConditionTrue))}, next,
			map[string]float64{"next": 1000, "overdue": 2000, "completed": 300, "verified": 400, "trial": 3},
		},
		{
			// There may have been others before, which were removed.
			"none could be tried out", v1alpha1.VerifyAlways, []v1alpha1.EtcdBackup{made(300, completed, unknown), made(100, completed, unknown)}, next,
			map[string]float64{"next": 1000, "overdue": 2000, "completed": 300, "unverified": 50},
		},
		{
			"all are of an earlier cluster", v1alpha1.VerifyAlways,
			[]v1alpha1.EtcdBackup{ofEarlier(made(20, completed, metav1.ConditionTrue)), ofEarlier(made(30, completed, unknown)), ofEarlier(made(40, v1alpha1.BackupPhaseFailed, ""))}, next,
			map[string]float64{"next": 1000, "overdue": 2000},
		},
		{
			"none is to be tried out", v1alpha1.VerifyNever, []v1alpha1.EtcdBackup{made(100, completed, unknown)}, next,
			map[string]float64{"next": 1000, "overdue": 2000, "completed": 100},
		},
		{"suspended", v1alpha1.VerifyAlways, []v1alpha1.EtcdBackup{made(100, completed, unknown)}, metrics.Schedule{}, map[string]float64{"completed": 100, "unverified": 50}},
		{
			"suspended after one that is good", v1alpha1.VerifyAlways, []v1alpha1.EtcdBackup{made(100, completed, metav1.ConditionTrue)}, metrics.Schedule{},
			map[string]float64{"completed": 100, "verified": 110, "trial": 3},
		},
	} {
		cluster := scheduled(c.mode)
		cluster.Spec.Backup.Suspend = c.next.Next.IsZero()
		metrics.Backups(cluster, c.made, c.next)
		for short, name := range map[string]string{
			"next": "next_timestamp_seconds", "overdue": "overdue_timestamp_seconds", "completed": "last_completed_timestamp_seconds", "failing": "failing",
			"verified": "last_verified_timestamp_seconds", "unverified": "unverified_since_timestamp_seconds", "trial": "last_verification_seconds",
		} {
			want := map[string]float64{}
			if c.want[short] != 0 {
				want[""] = c.want[short]
			}
			t.Run(c.situation, func(t *testing.T) { expect(t, "etcd_operator_scheduled_backup_"+name, want) })
		}
	}
	metrics.ForgetBackups("default", "demo")
	expect(t, "etcd_operator_scheduled_backup_last_completed_timestamp_seconds", map[string]float64{})
}

// TestRestores: one that ended otherwise than it was asked to has failed.
func TestRestores(t *testing.T) {
	const name, unconfirmed = "etcd_operator_restore_failed", "etcd_operator_restore_unconfirmed"
	for _, c := range []struct {
		phase         v1alpha1.RestorePhase
		reason        reporting.Reason
		completion    v1alpha1.RestoreCompletion
		failed, waits bool
	}{
		{v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, v1alpha1.CompleteAutomatically, false, false},
		{v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, v1alpha1.CompleteAutomatically, true, false},
		{v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, v1alpha1.CompleteAutomatically, true, false},
		{v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreFailed, v1alpha1.CompleteManually, true, false},
		{v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, v1alpha1.CompleteAutomatically, true, false},
		{v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRestoreBlocked, v1alpha1.CompleteAutomatically, true, false},
		{v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, v1alpha1.CompleteAutomatically, true, false},
		{v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, v1alpha1.CompleteByRollBack, false, false},
		{v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, v1alpha1.CompleteByRollBack, false, false},
		{v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, v1alpha1.CompleteAutomatically, false, false},
		{v1alpha1.RestorePhaseRestored, v1alpha1.ReasonRestored, v1alpha1.CompleteManually, false, true},
		{v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoreBlocked, v1alpha1.CompleteManually, false, true},
		{v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, v1alpha1.CompleteManually, false, false},
	} {
		restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}}
		restore.Spec.ClusterRef.Name, restore.Spec.Completion = "demo", c.completion
		metrics.Restore(restore, c.phase, c.reason)
		want := map[string]float64{}
		if c.failed {
			want["undo"] = 1
		}
		waits := map[string]float64{}
		if c.waits {
			waits["undo"] = 1
		}
		t.Run(string(c.phase)+string(c.completion), func(t *testing.T) {
			expect(t, name, want)
			expect(t, unconfirmed, waits)
		})
	}
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", Annotations: map[string]string{naming.AnnotationOutOfReach: ""}}}
	restore.Spec.ClusterRef.Name = "demo"
	metrics.Restore(restore, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused)
	expect(t, name, map[string]float64{}) // The operator made it, and needs it no more.
	metrics.Restore(restore, "", v1alpha1.ReasonRestoreFailed)
	expect(t, name, map[string]float64{"undo": 1})
	metrics.Restore(restore, v1alpha1.RestorePhaseRestored, "")
	metrics.ForgetRestore("default", "undo")
	expect(t, name, map[string]float64{})
	expect(t, unconfirmed, map[string]float64{})
}
