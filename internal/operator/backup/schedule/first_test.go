package schedule_test

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
)

func TestDecide_TakesTheFirstBackupAtOnce(t *testing.T) {
	now := time.Date(2030, 3, 1, 12, 0, 40, 0, time.UTC)
	for name, test := range map[string]struct {
		change           func(*schedule.Observation)
		creates, reports bool
	}{
		"a new schedule":           {change: func(*schedule.Observation) {}, creates: true},
		"an unavailable cluster":   {change: func(o *schedule.Observation) { o.Available = false }},
		"an operator upgrade":      {change: func(o *schedule.Observation) { o.New = false }, reports: true},
		"a suspended schedule":     {change: func(o *schedule.Observation) { o.Spec.Suspended = true }, reports: true},
		"the first backup exists":  {change: func(o *schedule.Observation) { o.Backups = []schedule.Backup{{Made: now, Scheduled: now}} }, reports: true},
		"a recreated cluster's ID": {change: func(o *schedule.Observation) { o.Backups = []schedule.Backup{{Cluster: "earlier", Complete: true}} }, creates: true},
	} {
		o := schedule.Observation{Now: now, Cluster: "demo", UID: "1", Since: now.Add(-10 * time.Second), Spec: schedule.Spec{Schedule: "@yearly"}, New: true, Available: true}
		test.change(&o)
		d, err := schedule.Decide(o)
		if err != nil || (d.Create != nil) != test.creates || (d.Condition.Type != "") != test.reports || test.creates && d.Create.Name != "demo-300301-1200" {
			t.Errorf("%s: got %+v, %v", name, d, err)
		}
	}
}
