package backup

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// history is a cluster with a schedule, whose backups end as soon as they are created.
type history struct {
	*testing.T
	now      time.Time
	cluster  *v1alpha1.EtcdCluster
	backups  []v1alpha1.EtcdBackup
	restores []v1alpha1.EtcdRestore
	// failing lets new backups fail. unscheduled counts those that were created outside the schedule.
	failing     bool
	unscheduled int
}

func newHistory(t *testing.T, cron string, retention v1alpha1.BackupRetention) *history {
	t.Helper()
	h := &history{T: t, now: time.Date(2030, 1, 20, 0, 0, 0, 0, time.UTC), cluster: &v1alpha1.EtcdCluster{}}
	c := h.cluster
	c.Name, c.UID, c.CreationTimestamp = "demo", "uid", metav1.NewTime(h.now)
	c.Spec.Backup = &v1alpha1.BackupSpec{
		Schedule: cron, Retention: &retention, Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b"}},
		Verification: v1alpha1.BackupVerification{Mode: v1alpha1.VerifySampled, Every: 3},
	}
	c.Status.ClusterID, c.Status.Auth = "first", &v1alpha1.AuthStatus{Revision: 1}
	c.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ConditionAvailable, Status: reporting.True}, {Type: v1alpha1.ConditionBackedUp},
	}
	return h
}

func isExtra(name string) bool { return !strings.HasPrefix(name, "demo-30") }

func (h *history) decide(change func(*schedule.Observation)) schedule.Decision {
	o := ObserveSchedule(h.cluster, h.backups, h.now)
	markOutdated(&o, h.cluster, h.backups, h.restores)
	change(&o)
	d, err := schedule.Decide(o)
	if err != nil {
		h.Fatal(err)
	}
	return d
}

// settle applies decisions until there is nothing left to do, and returns the last one.
func (h *history) settle() schedule.Decision {
	for range 20 {
		d := h.decide(func(*schedule.Observation) {})
		if d.Create == nil && len(d.Delete) == 0 {
			return d
		}
		h.checkAgainstEarlierRelease(d.Delete)
		h.backups = slices.DeleteFunc(h.backups, func(b v1alpha1.EtcdBackup) bool { return slices.Contains(d.Delete, b.Name) })
		if d.Create != nil {
			h.create(d.Create)
		}
	}
	h.Fatalf("the schedule does not settle at %s", h.now)
	return schedule.Decision{}
}

// checkAgainstEarlierRelease compares with 3c9436c4, which counted every backup as a scheduled one.
func (h *history) checkAgainstEarlierRelease(deleted []string) {
	for _, name := range deleted {
		// All others are kept, so that the limit on concurrent deletions does not hide this one.
		earlier := h.decide(func(o *schedule.Observation) {
			for i, b := range o.Backups {
				o.Backups[i].Name, o.Backups[i].Kept = b.Name+".", b.Name != name
			}
		})
		if len(earlier.Delete) == 0 {
			h.Fatalf("at %s, %s is deleted, which 3c9436c4 would keep", h.now, name)
		}
	}
}

func (h *history) create(next *schedule.NewBackup) {
	b := ScheduledBackup(h.cluster, next.Name, next.Scheduled, next.Verify)
	b.CreationTimestamp, b.Status.Phase = metav1.NewTime(h.now), v1alpha1.BackupPhaseFailed
	if !h.failing {
		b.Status = v1alpha1.EtcdBackupStatus{
			Phase: v1alpha1.BackupPhaseCompleted, Path: "default/demo/uid/" + b.Name, CompletedAt: reporting.TimeTo(h.now),
			ClusterID: h.cluster.Status.ClusterID, Store: h.cluster.Spec.Backup.Store.DeepCopy(),
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: reporting.True}},
		}
		if next.Verify {
			b.Status.Conditions = append(b.Status.Conditions, metav1.Condition{Type: v1alpha1.ConditionVerified, Status: reporting.True})
		}
	}
	if h.backups = append(h.backups, *b); isExtra(b.Name) {
		h.unscheduled++
	}
}

func (h *history) names() (names []string) {
	for i := range h.backups {
		names = append(names, h.backups[i].Name)
	}
	return names
}

// disturb applies one of the events that start a backup outside the schedule.
func (h *history) disturb(random *rand.Rand) {
	restore := v1alpha1.EtcdRestore{Spec: v1alpha1.EtcdRestoreSpec{ClusterRef: v1alpha1.ClusterReference{Name: "demo"}}}
	restore.Status.Conditions = []metav1.Condition{{LastTransitionTime: metav1.NewTime(h.now)}}
	switch random.IntN(6) {
	case 0:
		h.cluster.Status.ClusterID = h.now.String()
	case 1:
		restore.Status.Phase, restore.Status.AvailableAt = v1alpha1.RestorePhaseRolledBack, reporting.TimeTo(h.now)
		h.restores = []v1alpha1.EtcdRestore{restore}
	case 2:
		restore.Status.Phase, restore.Spec.Keys = v1alpha1.RestorePhaseCompleted, &v1alpha1.KeyRestoreSpec{}
		h.restores = []v1alpha1.EtcdRestore{restore}
	case 3:
		h.cluster.Status.Auth.Revision++
	case 4:
		h.cluster.Spec.Backup.Store.S3.Bucket = fmt.Sprint("bucket-", h.now.Unix())
	default:
		h.create(h.decide(func(o *schedule.Observation) { o.Downtime.FinalBackupAt = h.now }).Create)
	}
}

func TestRetention_OnlyTheScheduleShortensTheHistory(t *testing.T) {
	for name, test := range map[string]struct {
		retention v1alpha1.BackupRetention
		// limit is how many good backups the rules keep at most.
		limit int
	}{
		"keepLast 1":   {v1alpha1.BackupRetention{KeepLast: 1}, 1},
		"keepLast 7":   {v1alpha1.BackupRetention{KeepLast: 7}, 7},
		"keepWithin":   {v1alpha1.BackupRetention{KeepWithin: &metav1.Duration{Duration: 30 * time.Hour}}, 30},
		"keepDaily":    {v1alpha1.BackupRetention{KeepDaily: 5}, 5},
		"keepWeekly":   {v1alpha1.BackupRetention{KeepWeekly: 2}, 2},
		"keepMonthly":  {v1alpha1.BackupRetention{KeepMonthly: 2}, 2},
		"several ones": {v1alpha1.BackupRetention{KeepLast: 3, KeepDaily: 7, KeepWeekly: 4}, 14},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "several ones" {
				skip.IfShort(t, "one case has several rules")
			}
			random := seed.Random(t)
			for _, cron := range []string{"15 3 * * *", "0 */8 * * *"} {
				calm, disturbed := newHistory(t, cron, test.retention), newHistory(t, cron, test.retention)
				for range 16 * 24 {
					calm.now, calm.failing = calm.now.Add(time.Hour), random.IntN(8) == 0
					disturbed.now, disturbed.failing = calm.now, calm.failing
					calm.settle()
					if disturbed.settle(); random.IntN(3) == 0 {
						disturbed.now = disturbed.now.Add(time.Minute)
						disturbed.disturb(random)
						disturbed.settle()
					}
					disturbed.checkHistory(calm.names(), test.limit)
				}
				if disturbed.unscheduled < 50 {
					t.Errorf("only %d backups were unscheduled", disturbed.unscheduled)
				}
			}
		})
	}
}

func (h *history) checkHistory(scheduled []string, limit int) {
	names := h.names()
	for _, name := range scheduled {
		if !slices.Contains(names, name) {
			h.Fatalf("at %s, the scheduled backup %s is missing from %v", h.now, name, names)
		}
	}
	// The rules apply to successors and to final backups, each beside three failed ones and the last verified one.
	if extra := len(names) - len(scheduled); extra > 2*(limit+4) {
		h.Fatalf("at %s, there are %d more backups than the schedule alone would leave: %v", h.now, extra, names)
	}
}

func TestSchedule_BacksUpChangedUsersOnceIn15Minutes(t *testing.T) {
	for _, cron := range []string{"@daily", "*/10 * * * *"} {
		h := newHistory(t, cron, v1alpha1.BackupRetention{KeepLast: 1})
		h.now = h.now.Add(24 * time.Hour)
		h.settle()
		var last time.Time
		var d schedule.Decision
		for minute := range 55 {
			h.now, h.cluster.Status.Auth.Revision = h.now.Add(time.Minute), h.cluster.Status.Auth.Revision+1
			before := h.unscheduled
			if d = h.settle(); h.unscheduled > before {
				if h.now.Sub(last) < 15*time.Minute {
					t.Errorf("%s: changes of users started backups at %s and %s", cron, last, h.now)
				}
				last = h.now
			} else if minute == 0 {
				t.Errorf("%s: the first change started no backup", cron)
			}
		}
		if d.RequeueAfter <= 0 || d.RequeueAfter > 15*time.Minute {
			t.Errorf("%s: the last change waits for %s", cron, d.RequeueAfter)
		}
		h.now = h.now.Add(d.RequeueAfter)
		if h.settle(); outdatedCause(h.cluster, &h.backups[len(h.backups)-1]) != "" {
			t.Errorf("%s: no backup has the last change: %v", cron, h.names())
		}
	}
}

func TestSchedule_ASlowUnscheduledBackupReplacesNoRun(t *testing.T) {
	h := newHistory(t, "@daily", v1alpha1.BackupRetention{KeepLast: 7})
	h.now = h.now.Add(24 * time.Hour)
	h.settle()
	h.now, h.cluster.Status.ClusterID = h.now.Add(24*time.Hour-time.Second), "restored"
	h.settle()
	h.now = h.now.Add(time.Minute)
	h.backups[1].Status.StartedAt = reporting.TimeTo(h.now)
	if h.settle(); !slices.Contains(h.names(), "demo-300122-0000") {
		t.Errorf("the run at midnight is missing from %v", h.names())
	}
}
