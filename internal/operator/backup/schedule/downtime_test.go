package schedule

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestDecide_DuringPlannedDowntime(t *testing.T) {
	now := time.Date(2030, 3, 9, 12, 0, 40, 0, time.UTC)
	final := Backup{Name: FinalName("demo", now), Scheduled: now}
	waiting := Backup{Name: "waiting", Scheduled: now.Add(-time.Hour), AwaitsCluster: true, Trouble: reporting.Problem{Reason: "ClusterUnavailable"}}
	kept := waiting
	kept.Kept = true
	for name, c := range map[string]struct {
		downtime Downtime
		backups  []Backup
		creates  string
		deletes  []string
	}{
		"the final backup is requested":      {downtime: Downtime{FinalBackupAt: now}, creates: "demo-h1899288040"},
		"another backup is running":          {downtime: Downtime{FinalBackupAt: now}, backups: []Backup{{Name: "slow"}}, creates: final.Name},
		"the final backup exists":            {downtime: Downtime{FinalBackupAt: now}, backups: []Backup{final}},
		"runs are skipped while hibernated":  {downtime: Downtime{Hibernated: true}},
		"a backup waits for stopped members": {downtime: Downtime{Hibernated: true}, backups: []Backup{waiting}, deletes: []string{"waiting"}},
		"the user keeps that backup":         {downtime: Downtime{Hibernated: true}, backups: []Backup{kept}},
		"the members are starting":           {downtime: Downtime{Returning: true}},
		"the last run is caught up":          {creates: "demo-300309-0000"},
	} {
		week := now.AddDate(0, 0, -7)
		d, err := Decide(Observation{
			Now: now, Cluster: "demo", Since: week, Spec: Spec{Schedule: "@daily"}, Downtime: c.downtime,
			Backups: append(c.backups, Backup{Name: "good", Scheduled: week, Complete: true}),
		})
		creates := ""
		if d.Create != nil {
			creates = d.Create.Name
		}
		if err != nil || creates != c.creates || !slices.Equal(d.Delete, c.deletes) {
			t.Errorf("%s: creates %q and deletes %v, %v", name, creates, d.Delete, err)
		}
		if d.Condition.Reason != v1alpha1.ReasonBackupStored || d.Overdue.IsZero() != c.downtime.Hibernated {
			t.Errorf("%s: reports %s, overdue at %s", name, d.Condition.Reason, d.Overdue)
		}
	}
}
