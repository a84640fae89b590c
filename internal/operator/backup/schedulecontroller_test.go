package backup_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// A schedule makes the backup that is due, and deletes those that retention does not keep.
func TestBackupSchedule(t *testing.T) {
	cluster := controllertest.Demo()
	cluster.CreationTimestamp = metav1.NewTime(controllertest.Noon.AddDate(0, 0, -9))
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@daily", Retention: &v1alpha1.BackupRetention{KeepLast: 1}}
	objects := []client.Object{cluster}
	for _, day := range []string{"2029-12-29", "2029-12-30", "2029-12-31"} {
		backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "demo-" + day, Labels: map[string]string{v1alpha1.LabelScheduledFor: "demo"},
			Annotations: map[string]string{catalog.AnnotationScheduledAt: day + "T00:00:00Z"},
		}}
		backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}, {Type: "Verified", Status: metav1.ConditionTrue}}
		objects = append(objects, backup)
	}
	s := controllertest.NewSituation(t, objects...)
	s.Controller = &backupctrl.ScheduleReconciler{Frame: s.Frame}
	if _, err := s.Reconcile(); err != nil || !slices.Equal(s.Writes, []string{"report demo", "delete demo-2029-12-29", "delete demo-2029-12-30"}) {
		t.Errorf("it does %v: %v", s.Writes, err)
	}
	if !s.Has("demo-300101-0000", &v1alpha1.EtcdBackup{}) {
		t.Error("the backup that is due is not made")
	}
	cluster = s.Cluster()
	cluster.Spec.Backup.Schedule = "at night"
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter != 0 || !strings.Contains(s.Told(), `ScheduleInvalid spec.backup.schedule "at night" is invalid`) {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
	if said := s.Condition("BackedUp"); !strings.HasPrefix(said, "False ScheduleInvalid") {
		t.Errorf("it says %q", said)
	}
	cluster = s.Cluster()
	cluster.Spec.Backup.Schedule = ""
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Reconcile(); err != nil || s.Condition("BackedUp") != "" {
		t.Errorf("without a schedule it says %q: %v", s.Condition("BackedUp"), err)
	}
}

// The next backup is due in months, but the clock may be set, or the machine sleep, and no timer hears of that.
func TestAScheduleIsLookedAtNowAndThen(t *testing.T) {
	cluster := controllertest.Demo()
	cluster.Spec.Backup, cluster.CreationTimestamp = &v1alpha1.BackupSpec{Schedule: "@yearly"}, metav1.NewTime(controllertest.Noon)
	s := controllertest.NewSituation(t, cluster)
	s.Controller = &backupctrl.ScheduleReconciler{Frame: s.Frame}
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Hour {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
}

// Retention keeps the backup whose data a restore has given the cluster, until there is one of what it has written since: nothing else has the latest of it.
func TestARestoredBackupIsKept(t *testing.T) {
	for now, want := range map[string][]string{
		"restored": {"demo-2"}, "another": {"demo-1", "demo-2"},
		// A restore of demo-1 waits for this reason.
		v1alpha1.ReasonWaiting: {"demo-2"}, v1alpha1.ReasonAwaitingApproval: {"demo-1", "demo-2"},
	} {
		cluster := controllertest.Demo()
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@yearly",
			Retention: &v1alpha1.BackupRetention{KeepLast: 1}}
		cluster.Status.ClusterID = now
		cluster.Annotations = map[string]string{naming.AnnotationOrigin: `{"clusterIDs":["restored"],"backup":"demo-1","path":"default/demo/1/demo-1"}`}
		objects := []client.Object{cluster}
		if now == v1alpha1.ReasonWaiting || now == v1alpha1.ReasonAwaitingApproval {
			restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "r1"}}
			restore.Spec.BackupRef.Name, restore.Status.Conditions = "demo-1", []metav1.Condition{{Type: "Complete", Reason: now}}
			objects = append(objects, restore)
		}
		for day := 1; day <= 3; day++ {
			name, at := fmt.Sprint("demo-", day), controllertest.Noon.AddDate(0, 0, day-4)
			backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: name, Labels: map[string]string{v1alpha1.LabelScheduledFor: "demo"},
				Annotations: map[string]string{catalog.AnnotationScheduledAt: at.Format(time.RFC3339)},
			}}
			backup.Spec.ClusterRef.Name, backup.Status.ClusterID, backup.Status.Path = "demo", "before", "default/demo/1/"+name
			backup.Status.CompletedAt = &metav1.Time{Time: at}
			backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}, {Type: "Verified", Status: metav1.ConditionTrue}}
			objects = append(objects, backup)
		}
		s := controllertest.NewSituation(t, objects...)
		s.Controller = &backupctrl.ScheduleReconciler{Frame: s.Frame}
		if _, err := s.Reconcile(); err != nil {
			t.Fatal(err)
		}
		var deleted []string
		for _, write := range s.Writes {
			if name, is := strings.CutPrefix(write, "delete "); is {
				deleted = append(deleted, name)
			}
		}
		if !slices.Equal(deleted, want) {
			t.Errorf("the data of %s: deleted are %v, want %v", now, deleted, want)
		}
	}
}

func TestRetention_KeepsABackupUntilItsDrillHasEnded(t *testing.T) {
	const request = "1 backup=demo-1"
	ended := &v1alpha1.BackupStatus{ChosenDrill: &v1alpha1.DrillStatus{Request: request, EndedAt: new(metav1.NewTime(controllertest.Noon))}}
	for name, c := range map[string]struct {
		status        *v1alpha1.BackupStatus
		running, kept bool
	}{"requested": {kept: true}, "its cluster exists": {status: ended, running: true, kept: true}, "ended": {status: ended}} {
		cluster := controllertest.Demo()
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@yearly",
			Retention: &v1alpha1.BackupRetention{KeepLast: 1}}
		cluster.Annotations, cluster.Status.Backup = map[string]string{v1alpha1.AnnotationDrill: request}, c.status
		objects := []client.Object{cluster}
		if c.running {
			drill := controllertest.Demo()
			drill.Name, drill.Labels, drill.Status.ClusterID = "demo-drill", map[string]string{v1alpha1.LabelDrillOf: "demo"}, "c2"
			drill.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "demo-1"}}
			objects = append(objects, drill)
		}
		for day := 1; day <= 2; day++ {
			backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: fmt.Sprint("demo-", day), Labels: map[string]string{v1alpha1.LabelScheduledFor: "demo"},
				Annotations: map[string]string{catalog.AnnotationScheduledAt: controllertest.Noon.AddDate(0, 0, day-4).Format(time.RFC3339)},
			}}
			backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: "True"}, {Type: "Verified", Status: "True"}}
			objects = append(objects, backup)
		}
		s := controllertest.NewSituation(t, objects...)
		s.Controller = &backupctrl.ScheduleReconciler{Frame: s.Frame}
		if _, err := s.Reconcile(); err != nil || slices.Contains(s.Writes, "delete demo-1") == c.kept {
			t.Errorf("%s: got the writes %v and %v", name, s.Writes, err)
		}
	}
}

func TestSchedule_ReportsARefusedBackupUntilItExists(t *testing.T) {
	cluster := controllertest.Demo()
	cluster.CreationTimestamp = metav1.NewTime(controllertest.Noon.AddDate(0, 0, -1))
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@daily"}
	s := controllertest.NewSituation(t, cluster)
	s.Controller = &backupctrl.ScheduleReconciler{Frame: s.Frame}
	unlimited := s.Frame.Writer.Client
	s.Frame.Writer.Client = exhaustedQuota{unlimited}
	_, _ = s.Reconcile() // The retry reports the refusal.
	for _, writes := range []bool{true, false} {
		_, err := s.Reconcile()
		said := s.Condition("BackedUp")
		if err == nil || !strings.HasPrefix(said, "False BackupBlocked") ||
			slices.Contains(s.Writes, "report demo") != writes {
			t.Errorf("it says %q after %v: %v", said, s.Writes, err)
		}
	}
	s.Frame.Writer.Client = unlimited
	for range 2 {
		if _, err := s.Reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	if said := s.Condition("BackedUp"); !strings.HasPrefix(said, "Unknown BackupPending") {
		t.Errorf("it says %q", said)
	}
}

// exhaustedQuota refuses all new objects.
type exhaustedQuota struct{ client.Client }

func (exhaustedQuota) Create(context.Context, client.Object, ...client.CreateOption) error {
	return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("exceeded quota"))
}
