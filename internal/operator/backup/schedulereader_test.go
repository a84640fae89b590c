package backup_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// A backup that had to wait for its cluster, such as one without a quorum, makes up for all runs until it was begun. Another one for them would be the same.
func TestMissedRunsAreMadeUpForOnce(t *testing.T) {
	day := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	hour := func(n float64) time.Time { return day.Add(time.Duration(n * float64(time.Hour))) }
	for name, c := range map[string]struct {
		begun, now time.Time
		complete   bool
		made       string
	}{
		"it waited":            {hour(8.2), hour(8.5), true, ""},
		"another run comes":    {hour(8.2), hour(9), true, "demo-260301-0900"},
		"it did not wait":      {hour(3), hour(3.5), true, ""},
		"it took long":         {hour(3), hour(8.5), true, "demo-260301-0800"},
		"it is made just now":  {hour(8.2), hour(8.5), false, ""},
		"it was never started": {time.Time{}, hour(8.5), false, ""},
	} {
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "demo", CreationTimestamp: metav1.NewTime(day)}}
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@hourly"}
		backup := backupctrl.ScheduledBackup(cluster, "first", hour(3), false)
		if !c.begun.IsZero() {
			backup.Status.StartedAt = new(metav1.NewTime(c.begun))
		}
		if c.complete {
			backup.Status.CompletedAt = new(metav1.NewTime(c.now))
			backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}}
		}
		d, err := schedule.Decide(backupctrl.ObserveSchedule(cluster, []v1alpha1.EtcdBackup{*backup}, c.now))
		if err != nil {
			t.Fatal(err)
		}
		made := ""
		if d.Create != nil {
			made = d.Create.Name
		}
		if made != c.made {
			t.Errorf("%s: %q is made, want %q", name, made, c.made)
		}
	}
}

// Whoever writes yes or True wants to keep a backup as well: it must not be deleted for the spelling.
func TestBackupsAreKeptWhateverThatIsCalled(t *testing.T) {
	for said, want := range map[string]bool{"true": true, "True": true, "yes": true, "": true, "until the audit": true, "false": false, " False": false} {
		backup := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.AnnotationKeep: said}}}
		if backupctrl.ObserveScheduled(&backup).Kept != want {
			t.Errorf("%q: kept is not %t", said, want)
		}
	}
	if backupctrl.ObserveScheduled(&v1alpha1.EtcdBackup{}).Kept {
		t.Error("a backup without the annotation is kept")
	}
}

// A backup that cannot be deleted, as its store was told to keep it, keeps no others from being deleted.
func TestABackupWhoseDeletionFailed(t *testing.T) {
	for reason, stuck := range map[reporting.Reason]bool{v1alpha1.ReasonDeletionFailed: true, v1alpha1.ReasonDeleting: false} {
		backup := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{}}}
		backup.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue, Reason: reason}}
		if backupctrl.ObserveScheduled(&backup).Stuck != stuck {
			t.Errorf("%s: stuck is not %t", reason, stuck)
		}
		backup.Status.Conditions[0].Message = "access is denied"
		if trouble := backupctrl.ObserveScheduled(&backup).Trouble; (trouble.Message == "access is denied") != stuck {
			t.Errorf("%s: the trouble is %+v", reason, trouble)
		}
	}
}
