package observe_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestMaintenance: what the spec, the annotation and the archive say about databases. It is noon.
func TestMaintenance(t *testing.T) {
	hours := func(n int) metav1.Duration { return metav1.Duration{Duration: time.Duration(n) * time.Hour} }
	window := func(schedule v1alpha1.CronSchedule, zone v1alpha1.TimeZone, open int) func(*v1alpha1.EtcdCluster) {
		return func(c *v1alpha1.EtcdCluster) {
			c.Spec.Maintenance.Defragmentation = &v1alpha1.DefragmentationSpec{FreePercent: 30, Window: &v1alpha1.MaintenanceWindow{Schedule: schedule, TimeZone: zone, Duration: hours(open)}}
		}
	}
	const quota = 318 << 20
	for name, test := range map[string]struct {
		change func(*v1alpha1.EtcdCluster)
		want   state.Maintenance
	}{
		"nothing is said": {func(*v1alpha1.EtcdCluster) {}, state.Maintenance{}},
		"compaction": {func(c *v1alpha1.EtcdCluster) {
			c.Spec.Maintenance.Compaction = v1alpha1.CompactionSpec{Mode: v1alpha1.CompactionPeriodic, Retention: hours(3)}
		}, state.Maintenance{Compaction: v1alpha1.CompactionPeriodic, Retention: 3 * time.Hour}},
		"etcd compacts": {func(c *v1alpha1.EtcdCluster) {
			c.Spec.Config = map[string]v1alpha1.ConfigValue{"auto-compaction-retention": "10"}
		}, state.Maintenance{EtcdCompacts: true}},
		"etcd does not": {func(c *v1alpha1.EtcdCluster) {
			c.Spec.Config = map[string]v1alpha1.ConfigValue{"auto-compaction-retention": "0"}
		}, state.Maintenance{}},
		"etcd keeps nothing for 0 hours": {func(c *v1alpha1.EtcdCluster) {
			c.Spec.Config = map[string]v1alpha1.ConfigValue{"auto-compaction-retention": "0h"}
		}, state.Maintenance{}},
		"etcd keeps half an hour": {func(c *v1alpha1.EtcdCluster) {
			c.Spec.Config = map[string]v1alpha1.ConfigValue{"auto-compaction-retention": "30m"}
		}, state.Maintenance{EtcdCompacts: true}},
		"by itself":            {func(c *v1alpha1.EtcdCluster) { c.Spec.Maintenance.Defragmentation = &v1alpha1.DefragmentationSpec{} }, state.Maintenance{FreePercent: 50, WindowOpen: true}},
		"the window is open":   {window("0 10 * * *", "", 3), state.Maintenance{FreePercent: 30, HasWindow: true, WindowOpen: true}},
		"the window was open":  {window("0 10 * * *", "", 2), state.Maintenance{FreePercent: 30, HasWindow: true}},
		"in another time zone": {window("0 12 * * *", "Europe/Berlin", 2), state.Maintenance{FreePercent: 30, HasWindow: true, WindowOpen: true}},
		"a request": {func(c *v1alpha1.EtcdCluster) {
			c.Annotations = map[string]string{v1alpha1.AnnotationDefragment: strings.Repeat("x", 100)}
		}, state.Maintenance{Request: strings.Repeat("x", 64)}},
		"an archive that lags":  {archives(metav1.ConditionFalse), state.Maintenance{ArchiveBehind: true, ArchiveLag: 170 * time.Second}},
		"an archive that keeps": {archives(metav1.ConditionTrue), state.Maintenance{ArchiveLag: 170 * time.Second}},
	} {
		s := readertest.NewSituation()
		test.change(s.Cluster)
		test.want.Quota, test.want.Volumes.Data, test.want.HasBackups = quota, gib, s.Cluster.Spec.Backup != nil
		if got := s.Observe(t).Cluster.Spec.Maintenance; got != test.want {
			t.Errorf("%s: %+v, want %+v", name, got, test.want)
		}
	}
	s := readertest.NewSituation()
	window("99 10 * * *", "", 2)(s.Cluster)
	if got := s.Observe(t).Cluster.Spec.Maintenance; got.WindowOpen || got.WindowProblem.Reason != v1alpha1.ReasonWindowInvalid || !strings.Contains(got.WindowProblem.Message, "spec.maintenance.defragmentation.window.schedule") {
		t.Errorf("%+v", got)
	}
}

func archives(status metav1.ConditionStatus) func(*v1alpha1.EtcdCluster) {
	return func(c *v1alpha1.EtcdCluster) {
		c.Spec.Backup = &v1alpha1.BackupSpec{Continuous: &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: 5 * time.Second}}}
		c.Status.Conditions = []metav1.Condition{{Type: "Archived", Status: status, Reason: "It"}}
	}
}

// TestQuotaOfPods: it is that of the settings with which a pod was made, whatever others say.
func TestQuotaOfPods(t *testing.T) {
	s := readertest.NewSituation()
	settings, others := &corev1.ConfigMap{}, &corev1.ConfigMap{}
	readertest.Applied(t, s.Render().Objects()[0], settings)
	larger := s.Render()
	larger.EtcdCluster = larger.DeepCopy()
	larger.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "7"}
	readertest.Applied(t, larger.Objects()[0], others)
	pod := s.Pod("demo-0")
	pod.Spec.Containers[0].EnvFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: settings.Name}}}}
	pod.Annotations[naming.AnnotationDefragments] = "1"
	if got := s.Add(others, settings, pod).Member(t, "demo-0").Pod; got.Quota != 318<<20 || !got.Defragments {
		t.Errorf("%+v", got)
	}
}

// TestMaxLearners: members that were told of different numbers would not list the same members if several joined at once. One lets a single one in whose settings
// say nothing of it, as those of etcd 3.5.
func TestMaxLearners(t *testing.T) {
	for name, test := range map[string]struct {
		told string
		want int
	}{"one": {"1", 1}, "nothing": {"", 1}, "more than the operator lets in": {"5", 2}} {
		s := readertest.NewSituation()
		settings, workload := &corev1.ConfigMap{}, s.Workload(t, "demo-0")
		readertest.Applied(t, s.Render().Objects()[0], settings)
		settings.Name, settings.Data["ETCD_MAX_LEARNERS"] = "earlier", test.told
		if s.Add(settings, workload); s.Observe(t).Cluster.Spec.MaxLearners != 2 {
			t.Errorf("settings count that no member has")
		}
		workload.Spec.Template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name = settings.Name
		if got := s.Observe(t).Cluster.Spec.MaxLearners; got != test.want {
			t.Errorf("a member was told %s: %d may join at once, want %d", name, got, test.want)
		}
	}
}

// TestWhetherEtcdCompacts: a member keeps the settings that it was made with, and with them that etcd removes history, until it is rolled.
func TestWhetherEtcdCompacts(t *testing.T) {
	s := readertest.NewSituation()
	before := s.Render()
	before.EtcdCluster = before.DeepCopy()
	before.Spec.Config = map[string]v1alpha1.ConfigValue{"auto-compaction-retention": "1"}
	settings, workload := &corev1.ConfigMap{}, s.Workload(t, "demo-0")
	readertest.Applied(t, before.Objects()[0], settings)
	s.Add(settings, workload)
	for _, test := range []struct {
		from string
		want bool
	}{{workload.Spec.Template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name, false}, {settings.Name, true}} {
		workload.Spec.Template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name = test.from
		if got := s.Member(t, "demo-0").Workload.EtcdCompacts; got != test.want {
			t.Errorf("with the settings %s: %t", test.from, got)
		}
	}
}

// TestWhoFillsTheDatabase: a follower is asked which keys take most, while the status says that the database fills.
func TestWhoFillsTheDatabase(t *testing.T) {
	s := readertest.NewSituation()
	for _, member := range []string{"demo-0", "demo-1"} {
		pod := s.Pod(member)
		pod.Status.PodIP = map[string]string{"demo-0": "10.0.0.1", "demo-1": "10.0.0.2"}[member]
		s.Add(pod)
		s.Etcd.Answer.Statuses = append(s.Etcd.Answer.Statuses, state.MemberStatus{Member: member, Answered: true, ID: member, LeaderID: "demo-0", ClusterID: "c1"})
	}
	if got := s.Observe(t).Largest; got != nil || s.Etcd.Measured != nil {
		t.Errorf("there is space, and it has %v, asked of %v", got, s.Etcd.Measured)
	}
	s.Cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionSpaceAvailable, Status: metav1.ConditionFalse, Reason: "DatabaseFilling"}}
	if got := s.Observe(t).Largest; len(got) != 1 || !slices.Equal(s.Etcd.Measured, []string{"http://10.0.0.2:2379#uid-1"}) {
		t.Errorf("%v, asked of %v", got, s.Etcd.Measured)
	}
}

// TestBackupsBeforeADefragmentation: the backup that is being made is known if a member waits for its end.
func TestBackupsBeforeADefragmentation(t *testing.T) {
	s := readertest.NewSituation()
	running := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly"}, Spec: v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: "demo"}}}
	running.Status.Phase = "Running"
	ended := running.DeepCopy()
	ended.Name, ended.Status.Phase = "earlier", "Completed"
	s.Add(s.Workload(t, "demo-0"), s.Pod("demo-0"), s.Claim("demo-0"), ended, running)
	s.Cluster.Status.ClusterID = "c1"
	s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0", ID: "a"}}
	s.Lists(state.ListedMember{ID: "a", PeerURL: s.Render().PeerURL("demo-0"), Started: true})
	s.Etcd.Answer.Statuses = []state.MemberStatus{{Member: "demo-0", Answered: true, ID: "a", LeaderID: "a", ClusterID: "c1", DBSize: 1 << 20, DBSizeInUse: 1 << 20}}
	if got := s.Observe(t).Backup; got != "" {
		t.Errorf("nobody waits for backup %s", got)
	}
	s.Cluster.Annotations = map[string]string{v1alpha1.AnnotationDefragment: "now"}
	if got := s.Observe(t).Backup; got != "nightly" {
		t.Errorf("it waits for backup %q", got)
	}
}
