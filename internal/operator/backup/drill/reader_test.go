package drill_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// drilled is a cluster whose backups are to be tried.
func drilled() *readertest.Situation {
	s := readertest.BackedUp()
	s.Cluster.Spec.Backup = &v1alpha1.BackupSpec{Drill: &v1alpha1.BackupDrill{Schedule: "@daily"}}
	return s
}

func drill(t *testing.T, s *readertest.Situation) drillctrl.Observed {
	t.Helper()
	observed, err := (&drillctrl.Reader{Reader: s.Reader(t)}).Observe(context.Background(), s.Cluster)
	if err != nil {
		t.Fatal(err)
	}
	return observed
}

// theDrill is the EtcdCluster of a drill, made an hour ago.
func theDrill(changes ...func(*v1alpha1.EtcdCluster)) *v1alpha1.EtcdCluster {
	of := drilled().Render()
	drill := drillctrl.Cluster(of, readertest.Now.Add(-2*time.Hour), "nightly", 1<<30)
	drill.UID, drill.CreationTimestamp = "d1", metav1.NewTime(readertest.Now.Add(-time.Hour).Truncate(time.Second))
	for _, change := range changes {
		change(drill)
	}
	return drill
}

// itsRestore is the EtcdRestore by which it gets its data.
func itsRestore(phase v1alpha1.RestorePhase, owner string) *v1alpha1.EtcdRestore {
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Name, r.OwnerReferences = "demo-drill-bootstrap", []metav1.OwnerReference{{APIVersion: "etcd.etcd.io/v1alpha1", Kind: "EtcdCluster", Name: "demo-drill", UID: "d1"}}
		r.OwnerReferences[0].UID = theDrill().UID
		if owner != "" {
			r.OwnerReferences[0].Name, r.OwnerReferences[0].UID = owner, "d0"
		}
		r.Status.Phase, r.Status.Revision, r.Status.Keys = phase, 42, 7
		r.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue, Message: "all was compared", LastTransitionTime: metav1.NewTime(readertest.Now.Add(-time.Minute).Truncate(time.Second)),
		}}
	})
	return restore
}

func TestADrillIsObserved(t *testing.T) {
	serves := theDrill(func(c *v1alpha1.EtcdCluster) {
		c.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue, Message: "it serves\nand a way out"}}
	})
	notCompared := itsRestore("Completed", "")
	notCompared.Status.NotCompared = "it was compacted"
	made := drillplan.Drill{Scheduled: readertest.Now.Add(-2 * time.Hour).Truncate(time.Second), Started: readertest.Now.Add(-time.Hour).Truncate(time.Second), Backup: "nightly"}
	for name, c := range map[string]struct {
		objects []client.Object
		change  func(*drillplan.Drill)
	}{
		"it was made":        {[]client.Object{theDrill()}, func(*drillplan.Drill) {}},
		"it waits":           {[]client.Object{serves}, func(d *drillplan.Drill) { d.Available, d.Message = true, "it serves" }},
		"its restore runs":   {[]client.Object{theDrill(), itsRestore("Filling", "")}, func(d *drillplan.Drill) { d.Message = "all was compared" }},
		"it is completed":    {[]client.Object{serves, itsRestore("Completed", "")}, func(d *drillplan.Drill) { d.Available, d.Completed, d.Message = true, true, "all was compared" }},
		"it came too late":   {[]client.Object{theDrill(), notCompared}, func(d *drillplan.Drill) { d.Failed, d.Message = true, "all was compared" }},
		"it has failed":      {[]client.Object{theDrill(), itsRestore("Failed", "")}, func(d *drillplan.Drill) { d.Failed, d.Message = true, "all was compared" }},
		"it was rolled back": {[]client.Object{theDrill(), itsRestore("RolledBack", "")}, func(d *drillplan.Drill) { d.Failed, d.Message = true, "all was compared" }},
		"another's restore": {[]client.Object{theDrill(), itsRestore("Completed", "other")}, func(d *drillplan.Drill) {
			d.Message = "EtcdRestore demo-drill-bootstrap exists and does not belong to this drill: delete it"
		}},
	} {
		t.Run(name, func(t *testing.T) {
			want := made
			c.change(&want)
			o := drill(t, drilled().Add(c.objects...))
			got := *o.Drill
			got.Scheduled, got.Started = got.Scheduled.UTC(), got.Started.UTC()
			if got.Completed || got.Failed {
				if !got.Compared.Equal(readertest.Now.Add(-time.Minute).Truncate(time.Second)) || got.Revision != 42 || got.Keys != 7 {
					t.Errorf("it is %+v", got)
				}
			}
			got.Compared, got.Revision, got.Keys = time.Time{}, 0, 0
			if diff := cmp.Diff(want, got); diff != "" || o.Live == nil || !o.NameProblem.IsZero() {
				t.Error(diff)
			}
		})
	}
}

// What has the name of a drill, or would be taken for its data, is somebody's: nothing begins then.
func TestForeignDrills(t *testing.T) {
	labeled := func(name string) *corev1.PersistentVolumeClaim {
		return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, Labels: map[string]string{v1alpha1.LabelCluster: "demo-drill"}}}
	}
	foreign := theDrill(func(c *v1alpha1.EtcdCluster) { c.Labels = nil })
	earlier := theDrill(func(c *v1alpha1.EtcdCluster) { c.OwnerReferences[0].UID = "uid-0" })
	unlabeled := labeled("data-demo-drill-0-0")
	unlabeled.Labels = nil
	for name, c := range map[string]struct {
		object client.Object
		says   string
		reason reporting.Reason
	}{
		"nothing":                       {nil, "", ""},
		"a cluster of somebody else":    {foreign, "EtcdCluster demo-drill exists and is not a drill of this cluster", v1alpha1.ReasonNameTaken},
		"the drill of an earlier one":   {earlier, "EtcdCluster demo-drill is the drill of an earlier cluster with", v1alpha1.ReasonDrillWaiting},
		"a volume":                      {labeled("data-demo-drill-5-0"), "PVC data-demo-drill-5-0 exists. If it is from an earlier drill, it will be deleted automatically", v1alpha1.ReasonDrillWaiting},
		"a volume without a label":      {unlabeled, "PVC data-demo-drill-0-0 exists", v1alpha1.ReasonDrillWaiting},
		"a restore":                     {itsRestore("Completed", "other"), "EtcdRestore demo-drill-bootstrap exists", v1alpha1.ReasonDrillWaiting},
		"a volume of another cluster's": {&corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-other-0-0"}}, "", ""},
	} {
		s := drilled()
		if c.object != nil {
			s.Add(c.object)
		}
		o := drill(t, s)
		if !strings.HasPrefix(o.NameProblem.Message, c.says) || (c.says == "") != o.NameProblem.IsZero() || o.NameProblem.Reason != c.reason || o.Drill != nil || o.Live != nil {
			t.Errorf("%s: %+v, %+v", name, o.NameProblem, o.Drill)
		}
	}
}

func TestDrillsBlockedBy(t *testing.T) {
	for says, change := range map[string]func(*v1alpha1.EtcdCluster){
		"": func(*v1alpha1.EtcdCluster) {},
		"spec.backup.drill requires spec.storage.medium Disk":                                                             func(c *v1alpha1.EtcdCluster) { c.Spec.Storage.Medium = v1alpha1.StorageMediumMemory },
		"spec.backup.drill requires a metadata.name of at most 34 characters, but " + strings.Repeat("a", 35) + " has 35": func(c *v1alpha1.EtcdCluster) { c.Name = strings.Repeat("a", 35) },
		"spec.paused is true":                   func(c *v1alpha1.EtcdCluster) { c.Spec.Paused = true },
		"EtcdRestore undo is in progress":       func(c *v1alpha1.EtcdCluster) { c.Annotations = map[string]string{v1alpha1.AnnotationRestore: "undo"} },
		"the cluster is hibernated":             func(c *v1alpha1.EtcdCluster) { c.Spec.Size = new(int32(0)) },
		"the cluster has not been bootstrapped": func(c *v1alpha1.EtcdCluster) { c.Status.ClusterID = "" },
		"the continuous archive":                func(c *v1alpha1.EtcdCluster) { c.Spec.Backup.Continuous = &v1alpha1.ContinuousBackup{} },
	} {
		s := drilled()
		change(s.Cluster)
		if got := drill(t, s).Blocked; !strings.HasPrefix(got, says) || says == "" && got != "" {
			t.Errorf("it says %q, want %q", got, says)
		}
	}
}

// The newest backup of the cluster itself is tried that is complete, and as far as known good.
func TestWhichBackupIsTried(t *testing.T) {
	backup := func(name string, day int, changes ...func(*v1alpha1.EtcdBackup)) *v1alpha1.EtcdBackup {
		b := readertest.AGoodBackup()
		at := metav1.NewTime(readertest.Now.AddDate(0, 0, -day).Truncate(time.Second))
		b.Name, b.UID, b.Status.CompletedAt = name, "", &at
		for _, change := range changes {
			change(b)
		}
		return b
	}
	s := drilled()
	if got := drill(t, s).Backup; got != "" {
		t.Errorf("without backups it is %s", got)
	}
	s.Add(backup("oldest", 9), backup("good", 8), backup("elsewhere", 7, func(b *v1alpha1.EtcdBackup) { b.Status.Path = "default/demo/uid-0/a" }),
		backup("outside", 6, func(b *v1alpha1.EtcdBackup) { b.Spec.Source = &v1alpha1.ExternalEtcd{} }),
		backup("anothers", 5, func(b *v1alpha1.EtcdBackup) { b.Spec.ClusterRef.Name = "other" }),
		backup("bad", 4, func(b *v1alpha1.EtcdBackup) { b.Status.Conditions[1].Status = metav1.ConditionFalse }),
		backup("failed", 3, func(b *v1alpha1.EtcdBackup) {
			b.Status.Phase, b.Status.Conditions[0].Status = v1alpha1.BackupPhaseFailed, metav1.ConditionFalse
		}),
		backup("going", 2, func(b *v1alpha1.EtcdBackup) { b.DeletionTimestamp, b.Finalizers = b.Status.CompletedAt, []string{"x"} }),
		backup("made", 1, func(b *v1alpha1.EtcdBackup) { b.Status.CompletedAt, b.Status.Conditions = nil, nil }),
		&corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-demo-0-0", Labels: s.Render().Names().MemberLabels("demo-0")},
			Spec:       corev1.PersistentVolumeClaimSpec{Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("3Gi")}}},
		})
	if o := drill(t, s); o.Backup != "good" || o.Volume != 3<<30 {
		t.Errorf("it is %s, on a volume of %d", o.Backup, o.Volume)
	}
}

// After a restore, newer backups may have what it has replaced. With an archive, the one counts that is beside it.
func TestWhichBackupIsTriedAfterARestore(t *testing.T) {
	in := func(bucket string) v1alpha1.BackupStore {
		return v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: bucket}}
	}
	backup := func(name, id, bucket string, day int) *v1alpha1.EtcdBackup {
		b := readertest.AGoodBackup()
		at := metav1.NewTime(readertest.Now.AddDate(0, 0, -day).Truncate(time.Second))
		b.Name, b.UID, b.Status.ClusterID, b.Status.Store, b.Status.CompletedAt = name, "", id, new(in(bucket)), &at
		return b
	}
	for want, continuous := range map[string]*v1alpha1.ContinuousBackup{"restored": nil, "beside": {}} {
		s := drilled()
		s.Cluster.Spec.Backup.Store, s.Cluster.Spec.Backup.Continuous, s.Cluster.Status.ClusterID = in("b"), continuous, "now"
		s.Cluster.Annotations = map[string]string{naming.AnnotationOrigin: `{"clusterIDs":["now"],"backup":"restored","path":"default/demo/uid-1/nightly-b1"}`}
		s.Add(backup("restored", "before", "c", 3), backup("beside", "before", "b", 2), backup("replaced", "before", "c", 1))
		if got := drill(t, s).Backup; got != want {
			t.Errorf("it is %s, want %s", got, want)
		}
	}
}

func TestReadsOfDrillsThatFail(t *testing.T) {
	for name, kind := range map[string]any{
		"reading EtcdCluster":     &v1alpha1.EtcdCluster{},
		"reading EtcdRestore":     &v1alpha1.EtcdRestore{},
		"reading PVC":             &corev1.PersistentVolumeClaim{},
		"listing the PVCs":        &corev1.PersistentVolumeClaimList{},
		"listing the EtcdBackups": &v1alpha1.EtcdBackupList{},
	} {
		s := drilled()
		s.Breaks(kind, readertest.ErrOnFire)
		if _, err := (&drillctrl.Reader{Reader: s.Reader(t)}).Observe(context.Background(), s.Cluster); !errors.Is(err, readertest.ErrOnFire) || !strings.HasPrefix(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestDrillWithoutOwner_IsContinued(t *testing.T) {
	o := drill(t, drilled().Add(theDrill(func(c *v1alpha1.EtcdCluster) { c.OwnerReferences = nil })))
	if !o.NameProblem.IsZero() || o.Drill == nil || o.Live == nil {
		t.Errorf("the problem is %+v, and the drill %+v", o.NameProblem, o.Drill)
	}
}
