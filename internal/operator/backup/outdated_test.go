package backup

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestSchedule_BacksUpAtOnceWhenTheLastBackupIsOutdated(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	type cluster = v1alpha1.EtcdCluster
	type restore = v1alpha1.EtcdRestore
	for name, change := range map[string]func(*cluster, *restore){
		"":        func(*cluster, *restore) {},
		"prefix":  func(c *cluster, _ *restore) { c.Spec.Backup.Store.S3.Prefix = "eu" },
		"restore": func(c *cluster, _ *restore) { c.Status.ClusterID = "c2" },
		"recipients": func(c *cluster, _ *restore) {
			c.Spec.Backup.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}
		},
		"password":  func(c *cluster, _ *restore) { c.Status.Auth.Revision++ },
		"downgrade": func(c *cluster, _ *restore) { c.Status.Members = []v1alpha1.MemberStatus{{Version: "3.5.37"}} },
		"rollback": func(_ *cluster, r *restore) {
			r.Status.Phase, r.Status.AvailableAt = v1alpha1.RestorePhaseRolledBack, reporting.TimeTo(now)
		},
		"keys": func(_ *cluster, r *restore) {
			r.Status.Phase, r.Spec.Keys = v1alpha1.RestorePhaseCompleted, &v1alpha1.KeyRestoreSpec{}
		},
	} {
		c, r := &cluster{}, &restore{}
		c.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@daily", Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b"}}}
		c.Status.ClusterID, c.Status.Auth = "c1", &v1alpha1.AuthStatus{Revision: 5}
		c.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: reporting.True}, {Type: v1alpha1.ConditionBackedUp}}
		r.Status.Conditions = []metav1.Condition{{LastTransitionTime: metav1.NewTime(now.Add(-time.Minute))}}
		var backups []v1alpha1.EtcdBackup
		take := func(at time.Time) {
			b := ScheduledBackup(c, fmt.Sprint(len(backups)), at, false)
			b.Status = v1alpha1.EtcdBackupStatus{
				ClusterID: c.Status.ClusterID, Store: c.Spec.Backup.Store.DeepCopy(), Encryption: c.Spec.Backup.Encryption, Version: []string{"3.6.18", "3.5.37"}[len(c.Status.Members)],
				Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: reporting.True}},
			}
			backups = append(backups, *b)
		}
		decide := func() schedule.Decision {
			o := ObserveSchedule(c, backups, now)
			markOutdated(&o, c, backups, []restore{*r})
			d, _ := schedule.Decide(o)
			return d
		}
		take(now.Add(-time.Hour))
		change(c, r)
		if d := decide(); (d.Create == nil) != (name == "") || name == "prefix" && d.Condition.Status == reporting.True {
			t.Errorf("after the change %q: %+v", name, d)
		}
		if take(now); decide().Create != nil || decide().Condition.Status != reporting.True {
			t.Errorf("after the change %q and a backup: %+v", name, decide())
		}
	}
}
