package schedule

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestCondition_ReportsAFailingRetention(t *testing.T) {
	at := time.Date(2030, 1, 2, 0, 0, 0, 0, time.UTC)
	latest := Backup{Name: "latest", Scheduled: at, Made: at, Complete: true, Verified: true}
	deleting := Backup{Name: "old", Scheduled: at.AddDate(0, 0, -1), Complete: true, Deleting: true}
	stuck := deleting
	stuck.Stuck = true
	stuck.Trouble = reporting.Problem{Reason: v1alpha1.ReasonDeletionFailed, Message: "access is denied"}
	locked := stuck
	locked.Locked = true
	for name, test := range map[string]struct {
		expired                Backup
		refused, reason, cause string
	}{
		"a deletion in progress": {deleting, "", v1alpha1.ReasonBackupStored, ""},
		"a lock":                 {locked, "", v1alpha1.ReasonBackupStored, ""},
		"a store that refuses":   {stuck, "", v1alpha1.ReasonRetentionFailed, "EtcdBackup old: access is denied"},
		"an admission policy":    {deleting, "denied by policy", v1alpha1.ReasonRetentionFailed, "denied by policy"},
	} {
		d, err := Decide(Observation{
			Now: at.Add(time.Hour), Spec: Spec{Schedule: "@daily"},
			Backups: []Backup{test.expired, latest}, DeletionRefused: test.refused,
		})
		c := d.Condition
		hasCause := strings.Contains(c.Message, test.cause)
		if err != nil || c.Status != reporting.True || c.Reason != test.reason || !hasCause {
			t.Errorf("%s: got %+v and %v, want %s", name, c, err, test.reason)
		}
	}
}
