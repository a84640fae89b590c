package inspect

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestPlan_CountsTheBackupsThatAChangeDeletes(t *testing.T) {
	cluster := plugintest.ClusterOf("demo", 3)
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@hourly", Retention: &v1alpha1.BackupRetention{KeepLast: 9}}
	objects := []client.Object{cluster}
	for i := range 10 {
		at := time.Now().Add(-time.Duration(i+1) * time.Hour)
		b := backup.ScheduledBackup(cluster, fmt.Sprint("demo-", i), at, false)
		b.CreationTimestamp = metav1.NewTime(at)
		b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}}
		if i == 5 {
			b.Annotations[v1alpha1.AnnotationKeep] = "true"
		}
		objects = append(objects, b)
	}
	k := plugintest.ClientWith(t, objects...)
	for want, edit := range map[string]func(*v1alpha1.EtcdClusterSpec){
		// The tenth backup has expired anyway, and the sixth is kept.
		"; 5 backups will be deleted":  func(s *v1alpha1.EtcdClusterSpec) { s.Backup.Retention.KeepLast = 3 },
		"Note: spec.backup is removed": func(s *v1alpha1.EtcdClusterSpec) { s.Backup = nil },
		"added or removed\nThen":       func(s *v1alpha1.EtcdClusterSpec) { s.Backup.Retention.KeepLast, s.Backup.Suspend = 3, true },
	} {
		after := cluster.DeepCopy()
		edit(&after.Spec)
		var output strings.Builder
		plan := planned{Settled: true}
		if err := plan.addBackupEffects(t.Context(), k, change{cluster, after}); err != nil {
			t.Fatal(err)
		}
		if err := plan.print(&output, false); err != nil || !strings.Contains(output.String(), want) {
			t.Errorf("want %q, got %v: %s", want, err, &output)
		}
	}
}
