package initialdata_test

import (
	"errors"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func withStore(initial v1alpha1.InitialData) *v1alpha1.EtcdCluster {
	cluster := controllertest.Demo()
	cluster.Spec.Backup = &v1alpha1.BackupSpec{InitialData: initial, Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}}
	return cluster
}

func reconcileTimes(t *testing.T, s *controllertest.Situation, times int) (requeueAfter time.Duration) {
	t.Helper()
	for range times {
		result, err := s.Reconcile()
		if requeueAfter = result.RequeueAfter; err != nil {
			t.Fatal(err)
		}
	}
	return requeueAfter
}

// A choice without a hash names only a cluster, which also matches the backups before the damaged one.
func TestFailedRestore_EndsAChoiceWithoutAHash(t *testing.T) {
	cluster := withStore(v1alpha1.InitialDataLatest)
	cluster.Annotations = map[string]string{v1alpha1.AnnotationContinue: string(cluster.UID) + "/aaaa"}
	cluster.Status.Phase = v1alpha1.PhaseRestoring
	cluster.Status.Recovery = &v1alpha1.RecoveryStatus{InitialData: v1alpha1.InitialDataLatest, Source: &v1alpha1.StoredData{UID: "aaaa", Backup: "damaged"}}
	s, restore := controllertest.NewSituation(t, cluster), &v1alpha1.EtcdRestore{}
	s.Controller = initialdata.BootstrapReconciler{Frame: s.Frame}
	if reconcileTimes(t, s, 2); !s.Has("demo-bootstrap", restore) {
		t.Fatal("the restore has not started")
	}
	restore.Status.Phase = v1alpha1.RestorePhaseFailed
	restore.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionFalse, Message: "the backup is damaged"}}
	if err := s.Status().Update(t.Context(), restore); err != nil {
		t.Fatal(err)
	}
	s.Controller = initialdata.NewReconciler(s.Frame, controllertest.Agents)
	if reconcileTimes(t, s, 1); s.Cluster().Annotations[v1alpha1.AnnotationContinue] != "" || lifecycle.Of(s.Cluster()).AwaitsStore() {
		t.Fatalf("the choice must be removed before older data is looked for: %v, %+v", s.Cluster().Annotations, s.Cluster().Status.Recovery)
	}
	if reconcileTimes(t, s, 1); s.Condition(v1alpha1.ConditionDataContinued) == "" {
		t.Error("the store is not checked for older data")
	}
}

func TestPeriodicCheck_IsFrequentOnlyIfACopyCouldWinUnnoticed(t *testing.T) {
	for name, test := range map[string]struct {
		initial  v1alpha1.InitialData
		archived metav1.ConditionStatus
		frequent bool
	}{
		"no automatic recovery": {"", metav1.ConditionFalse, false},
		"a working archive":     {v1alpha1.InitialDataLatest, metav1.ConditionTrue, false},
		"no working archive":    {v1alpha1.InitialDataLatest, metav1.ConditionFalse, true},
	} {
		cluster := withStore(test.initial)
		cluster.Status.ClusterID = "c1"
		cluster.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue}, {Type: v1alpha1.ConditionArchived, Status: test.archived},
		}
		s := controllertest.NewSituation(t, cluster)
		s.Controller = initialdata.NewReconciler(s.Frame, controllertest.Agents)
		// The first check fails for the missing PVC, and records its inputs. Without that condition, the cluster is settled.
		reconcileTimes(t, s, 1)
		settled := s.Cluster()
		settled.Status.Conditions = cluster.Status.Conditions
		if err := s.Status().Update(t.Context(), settled); err != nil {
			t.Fatal(err)
		}
		if after := reconcileTimes(t, s, 1); (after == 5*time.Minute) != test.frequent {
			t.Errorf("%s: the next reconcile is after %s", name, after)
		}
	}
}

// A Job that was created before a change has not recorded that change in the store.
func TestCheck_IsRepeatedIfTheClusterChangedMeanwhile(t *testing.T) {
	waiting := v1alpha1.EtcdClusterStatus{Phase: v1alpha1.PhaseRestoring}
	running := v1alpha1.EtcdClusterStatus{ClusterID: "c1", Conditions: []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue}}}
	for name, test := range map[string]struct {
		before      v1alpha1.EtcdClusterStatus
		annotations map[string]string
		repeated    bool
	}{
		"no change":   {before: running},
		"has started": {before: waiting, repeated: true},
		"a restore":   {before: running, annotations: map[string]string{naming.AnnotationRestoredRevision: "42"}, repeated: true},
		"a dismissal": {before: running, annotations: map[string]string{v1alpha1.AnnotationDismiss: "aaaa"}, repeated: true},
	} {
		t.Run(name, func(t *testing.T) {
			cluster, job := withStore(v1alpha1.InitialDataLatest), &batchv1.Job{}
			cluster.Status = test.before
			s := controllertest.NewSituation(t, cluster, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "backups"}})
			s.Controller = initialdata.NewReconciler(s.Frame, controllertest.Agents)
			if reconcileTimes(t, s, 1); !s.Has("demo-survey", job) {
				t.Fatalf("the check has not started: %s", s.Condition(v1alpha1.ConditionDataContinued))
			}
			cluster = s.Cluster()
			cluster.Annotations = test.annotations
			errUpdate := s.Update(t.Context(), cluster)
			cluster.Status = running
			finished := readertest.PodOf(job, "finished", 0, 0, `{"survey":{"digest":"d"}}`)
			if err := errors.Join(errUpdate, s.Status().Update(t.Context(), cluster), s.Create(t.Context(), finished)); err != nil {
				t.Fatal(err)
			}
			reconcileTimes(t, s, 2)
			recorded, exists := lifecycle.Of(s.Cluster()).Recovery().Timeline != "", s.Has("demo-survey", job)
			if recorded == test.repeated || exists != test.repeated {
				t.Errorf("the status has the timeline as recorded: %t; a Job exists: %t", recorded, exists)
			}
		})
	}
}

func TestFailedCheck_LeavesNoJobWhileTheClusterIsDown(t *testing.T) {
	cluster := withStore(v1alpha1.InitialDataEmpty)
	cluster.Status.ClusterID = "c1"
	job := readertest.OwnJob("demo-survey", "EtcdCluster", cluster.UID, batchv1.JobFailed)
	s := controllertest.NewSituation(t, cluster, job)
	s.Controller = initialdata.NewReconciler(s.Frame, controllertest.Agents)
	if reconcileTimes(t, s, 2); s.Has(job.Name, &batchv1.Job{}) {
		t.Error("the failed Job stays, or another one has started")
	}
}
