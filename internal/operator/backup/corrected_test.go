package backup_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func TestSchedule_RepeatsAFailedBackupOnceForEachCorrection(t *testing.T) {
	cluster := controllertest.Demo()
	cluster.CreationTimestamp = metav1.NewTime(controllertest.Noon.Add(-time.Minute))
	cluster.Spec.Backup = &v1alpha1.BackupSpec{
		Schedule: "@weekly", Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "typo", CredentialsSecret: &v1alpha1.SecretName{Name: "s3"}}},
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "s3"}}
	s, now := controllertest.NewSituation(t, cluster, secret), controllertest.Noon
	s.Controller, s.Frame.Reader.Now = &backupctrl.ScheduleReconciler{Frame: s.Frame}, func() time.Time { return now }
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	// expect reconciles several times, and lets each backup fail.
	expect := func(count int) {
		t.Helper()
		var all v1alpha1.EtcdBackupList
		for range 3 {
			// The fake API server replaces all conditions when one is applied.
			live := s.Cluster()
			meta.SetStatusCondition(&live.Status.Conditions, metav1.Condition{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue})
			must(s.Status().Update(t.Context(), live))
			result, err := s.Reconcile()
			if must(err); result.RequeueAfter > time.Minute {
				t.Errorf("the next reconcile is after %s", result.RequeueAfter)
			}
			must(s.List(t.Context(), &all))
			for i := range all.Items {
				if b := &all.Items[i]; b.Status.Phase == "" {
					b.CreationTimestamp = metav1.NewTime(now)
					must(s.Update(t.Context(), b))
					b.Status.Phase = v1alpha1.BackupPhaseFailed
					must(s.Status().Update(t.Context(), b))
				}
			}
			now = now.Add(time.Minute)
		}
		if len(all.Items) != count {
			t.Fatalf("got %d backups, want %d", len(all.Items), count)
		}
	}
	expect(1)
	cluster = s.Cluster()
	cluster.Spec.Backup.Store.S3.Bucket = "corrected"
	must(s.Update(t.Context(), cluster))
	expect(2)
	secret.Data = map[string][]byte{"access-key-id": []byte("corrected")}
	must(s.Update(t.Context(), secret))
	expect(3)
}
